/**
 * Finds where a mutant departs from the rules, by giving the same input to a correct copy of the node. By hand, nodes
 * report the result in `standing` events, so these types must keep their form once released.
 */
import type { AnyProtocol, Effect, Input, Json, NodeId, Saved } from '../protocol.ts';
import type { Rank } from '../votes/rank.ts';
import { BELIEFS_ENTRY, isInTable, type Belief } from './belief.ts';

export const DEPARTURES_ENTRY = 'departures';

export type NodeAction =
  | Belief
  | { readonly type: 'send' | 'send-unsaved'; readonly to: NodeId; readonly message: unknown }
  | { readonly type: 'learn' | 'decide'; readonly slot: number; readonly value: string }
  | { readonly type: 'lead'; readonly rank: Rank; readonly on: boolean }
  | { readonly type: 'save'; readonly record: Saved }
  | { readonly type: 'save-first' | 'save-last' }
  | { readonly type: 'writes'; readonly count: number };

export interface Departure {
  readonly cause:
    | Extract<Input<unknown, unknown>, { type: 'message' | 'broken' }>
    | { readonly type: 'start' | 'request' | 'timer' };
  /** What only the correct node does, and what only the mutant does. One of them may be empty. */
  readonly demanded: readonly NodeAction[];
  readonly done: readonly NodeAction[];
}

interface StepResult {
  readonly effects: readonly Effect<unknown>[];
  readonly beliefs: readonly Belief[];
}

/** Takes a mutant's step. The departure is `null` if the correct protocol does the same. */
export function watchedStep(mutant: AnyProtocol, correct: AnyProtocol, state: unknown, input: Input<unknown, unknown>) {
  const resultOf = ({ step }: AnyProtocol, own: unknown): StepResult => ({
    effects: step(own, input),
    beliefs: mutant.byHand?.beliefs(own) ?? [],
  });
  const copy = mutant.fork(state);
  const real = resultOf(mutant, state);
  let right: StepResult;
  try {
    right = resultOf(correct, copy);
  } catch {
    // An earlier departure has left a state that the correct code rejects, and for which no rule says anything.
    return { effects: real.effects, departure: null };
  }
  const difference = differenceOf(right, real, input.type === 'start');
  const cause = input.type === 'message' || input.type === 'broken' ? input : { type: input.type };
  return { effects: real.effects, departure: difference && ({ cause, ...difference } satisfies Departure) };
}

/** Returns what a mutant reports beside its standing. */
export function mutantEntries({ byHand }: AnyProtocol, state: unknown, departures: readonly Departure[]) {
  return {
    ...(byHand && { [BELIEFS_ENTRY]: byHand.beliefs(state).filter(isInTable) }),
    ...(departures.length > 0 && { [DEPARTURES_ENTRY]: departures }),
  } as unknown as { readonly [name: string]: Json };
}

const verdicts = ({ effects }: StepResult): NodeAction[] =>
  effects.flatMap((effect): NodeAction[] => {
    if (effect.type === 'lead') return [effect];
    if (effect.type !== 'chosen' && effect.type !== 'decided') return [];
    return [{ type: effect.type === 'chosen' ? 'learn' : 'decide', slot: effect.slot, value: effect.value }];
  });
const sends = ({ effects }: StepResult) => effects.filter((effect) => effect.type === 'send');
const memory = ({ beliefs }: StepResult) => beliefs;
/** A learner that starts counts its own vote, which would repeat that vote. */
const recalled = ({ beliefs }: StepResult) => beliefs.filter(({ type }) => type !== 'votes');
const writes = ({ effects }: StepResult) => effects.filter((effect) => effect.type === 'save');
const saves = (result: StepResult): NodeAction[] =>
  writes(result).flatMap(({ records }) => records.map((record) => ({ type: 'save' as const, record })));

function without<Item>(items: readonly Item[], others: readonly Item[]): Item[] {
  const known = new Set(others.map((other) => JSON.stringify(other)));
  return items.filter((item) => !known.has(JSON.stringify(item)));
}

/** Returns the most visible difference. The others follow from it. */
function differenceOf(right: StepResult, real: StepResult, isStart: boolean): Omit<Departure, 'cause'> | null {
  const aspects: ((result: StepResult) => readonly NodeAction[])[] = isStart
    ? [recalled, saves]
    : [verdicts, sends, memory, saves];
  for (const actionsOf of aspects) {
    const [demanded, done] = [without(actionsOf(right), actionsOf(real)), without(actionsOf(real), actionsOf(right))];
    if (demanded.length + done.length > 0) return { demanded, done };
  }
  const [due, count] = [writes(right).length, writes(real).length];
  if (count > due) return { demanded: [{ type: 'writes', count: due }], done: [{ type: 'writes', count }] };
  const [allowed, early] = [beforeSaving(right), beforeSaving(real)];
  const done = without(sends(early), sends(allowed)).map((send): NodeAction => ({ ...send, type: 'send-unsaved' }));
  if (verdicts(early).length > verdicts(allowed).length) done.push({ type: 'save-last' });
  return done.length === 0 ? null : { demanded: [{ type: 'save-first' }], done };
}

function beforeSaving({ effects, beliefs }: StepResult): StepResult {
  return { effects: effects.slice(0, effects.findIndex(({ type }) => type === 'save') + 1), beliefs };
}
