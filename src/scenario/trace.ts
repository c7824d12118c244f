/** The field `trace`: steps that a run plays By hand at time 0, before anything else happens (docs/guide/trace.md). */
import * as z from 'zod';
import type { Command, JournalEntry } from '#engine/cluster/commands/commands.ts';
import {
  isBlank,
  readStep,
  readTrace,
  StepError,
  tooManyStepsText,
  type StepScope,
} from '#engine/cluster/hand/read-step.ts';
import type { ScriptedCommand, TimedCommand } from '#engine/cluster/script/scripted.ts';
import { operationFor } from '#engine/cluster/hand/plan-step.ts';
import type { RunHeader } from '#engine/cluster/run.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { textOfOperation } from '#service/command.ts';
import type { Expectation } from './expectations.ts';
import { actorNamed } from '#kit/protocol.ts';
import { matchName } from '#util/spelling.ts';
import { TRACE_STEPS_MAX, type TraceStep } from '#kit/trace.ts';

/** The end of a run that stays By hand, µs. All its events happen at time 0. */
export const TRACE_UNTIL = 1;

/** A trace decides every delivery itself, so it gets one seed, and with it one digest. */
export const TRACE_SEED_DEFAULT = 1;

export interface Trace {
  readonly steps: readonly TraceStep[];
  /** Whether the cluster runs by itself after the last step. */
  readonly thenRuns: boolean;
}

export const traceSchema = z
  .union([z.array(z.unknown()), z.string()])
  .describe('a list of steps, such as "- n1 crashes", or a text with a step in each line');

/** Returns the step, or `null` after adding an issue. */
export function stepIn(given: unknown, scope: StepScope, context: z.RefinementCtx, path: PropertyKey[]) {
  try {
    return readStep(sentenceOf(given), scope);
  } catch (error) {
    if (!(error instanceof StepError)) throw error;
    context.addIssue({ code: 'custom', path, message: error.message });
    return null;
  }
}

/** YAML reads `P1: prepares 1` as an object with one field. */
function sentenceOf(given: unknown): string {
  if (typeof given !== 'object' || given === null) return String(given ?? '');
  const [field, ...others] = Array.isArray(given) ? [] : Object.entries(given);
  if (typeof field?.[1] === 'string' && others.length === 0) return `${field[0]}: ${field[1]}`;
  throw new StepError('a step is one line of text, such as "n1 crashes"');
}

export function stepsIn(given: z.output<typeof traceSchema>, scope: StepScope, context: z.RefinementCtx): TraceStep[] {
  if (typeof given === 'string') {
    const { steps, problems } = readTrace(given, scope);
    for (const { line, message } of problems)
      context.addIssue({ code: 'custom', path: ['trace'], message: `in its line ${line}: ${message}` });
    return [...steps];
  }
  const entries: { text: unknown; readonly index: number }[] = [];
  for (const [index, text] of given.entries()) {
    const last = entries.at(-1);
    // Between brackets, YAML splits `with A, B` at the comma.
    if (typeof last?.text === 'string' && typeof text === 'string' && isNode(text, scope)) last.text += `, ${text}`;
    else if (text !== null && !(typeof text === 'string' && isBlank(text))) entries.push({ text, index });
  }
  if (entries.length > TRACE_STEPS_MAX) {
    context.addIssue({ code: 'custom', path: ['trace'], message: tooManyStepsText(entries.length) });
    return [];
  }
  return entries.flatMap(({ text, index }) => stepIn(text, scope, context, ['trace', index]) ?? []);
}

function isNode(text: string, { names = [] }: StepScope): boolean {
  return actorNamed(text.toLowerCase()) !== null || matchName(text, names) !== undefined;
}

/** Lets the cluster run after the trace, for an `until` that is given besides the file. */
export function withUntil<Read extends { readonly trace?: Trace | undefined; readonly until: number | null }>(
  scenario: Read,
  until: number | null,
): Read {
  if (until === null || scenario.trace?.thenRuns !== false) return scenario;
  return { ...scenario, until, trace: { ...scenario.trace, thenRuns: true } };
}

export function scriptOf({ steps, thenRuns }: Trace): TimedCommand[] {
  const commands: Command[] = [
    { type: 'by-hand', on: true },
    ...steps.map((step) => ({ type: 'step' as const, step })),
    ...(thenRuns ? [{ type: 'by-hand' as const, on: false }] : []),
  ];
  return commands.map((command) => ({ at: 0, command }));
}

/** Returns the number of a script's steps if it ends By hand, where time never passes again; otherwise `null`. */
export function stepsToEnd(script: readonly ScriptedCommand[] = []): number | null {
  const last = script.findLast(({ command }) => command.type === 'by-hand')?.command;
  return last?.type === 'by-hand' && last.on ? script.filter(({ command }) => command.type === 'step').length : null;
}

/** In a log, `n1 proposes red` writes `put x = red`. Lets expectations call that entry by the proposed value. */
export function withProposedWrites(
  list: readonly Expectation[],
  { protocol, script = [] }: RunHeader,
): readonly Expectation[] {
  const proposed = script.flatMap(({ command }) =>
    command.type === 'step' && command.step.type === 'propose' ? [command.step.value] : [],
  );
  if (proposed.length === 0 || protocolNamed(protocol).propose !== null) return list;
  const named = <Part extends object>(part: Part): Part =>
    'value' in part && typeof part.value === 'string' && proposed.includes(part.value)
      ? { ...part, value: textOfOperation(operationFor(part.value)) }
      : part;
  return list.map(({ subject, after, ...rest }) => ({
    ...rest,
    subject: subject.type === 'occurs' ? { ...subject, pattern: named(subject.pattern) } : named(subject),
    after: after && { ...after, pattern: named(after.pattern) },
  }));
}

/** Splits off the trace that a journal begins with; `null` if `trace` cannot say what the run did By hand. */
export function traceIn(journal: readonly JournalEntry[]): (Trace & { readonly rest: readonly JournalEntry[] }) | null {
  const [first, ...others] = journal;
  if (first?.at !== 0 || first.command.type !== 'by-hand') return null;
  const count = others.findIndex(({ command }) => command.type !== 'step');
  const thenRuns = count >= 0;
  if (thenRuns && others[count]!.command.type !== 'by-hand') return null;
  const steps = others.slice(0, thenRuns ? count : undefined).flatMap(({ command }) => {
    return command.type === 'step' ? [command.step] : [];
  });
  return steps.length > TRACE_STEPS_MAX ? null : { steps, thenRuns, rest: thenRuns ? others.slice(count + 1) : [] };
}
