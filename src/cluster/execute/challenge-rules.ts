/** Applies a challenge's rules to a command. The judge and the router ask with a scheduler, the window with a world. */
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import { isObstacle } from '#protocols/kit/obstacle.ts';
import { type HandView, type StepExtra, type TraceStep } from '#protocols/kit/trace.ts';
import { kitNamed, protocolNamed } from '#protocols/kits.ts';
import { handViewIn } from '../by-hand/cluster-view.ts';
import { planStep } from '../by-hand/plan-step.ts';
import { nodesIn } from '../step-syntax/step-text.ts';
import { handViewOf } from '../world/by-hand/world-view.ts';
import type { RunHeader } from '../setup/run.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';
import type { World } from '../world/world-types.ts';
import { isHandCommand, type Command } from '../commands/commands.ts';
import { moveOf, whyForbidden, whyUnmet, type CommandInput, type MoveNeed } from '../commands/moves.ts';

const SETUP_FIRST = 'the challenge’s own steps and commands come first, and cannot be changed or skipped';

const EXTRA_MOVES: Readonly<Record<StepExtra['type'], MoveNeed['anyOf']>> = {
  value: ['propose'],
  rank: ['propose', 'fire'],
  resend: ['duplicate', 'propose'],
};

/** Whether the player may enter and leave By hand. */
export function allowsByHand({ challenge, script = [] }: RunHeader): boolean {
  if (challenge === undefined || script.some(({ command }) => command.type === 'by-hand')) return true;
  return whyForbidden({ type: 'by-hand', on: true }, challenge.moves) === null;
}

/** Explains why the run's challenge forbids a command now; `null` if it does not, or there is no challenge. */
export function whyAgainstRules(scheduler: Scheduler, command: Command): string | null {
  const { header, journal, hand, now } = scheduler;
  if (header.challenge === undefined) return null;
  const played = journal.filter((entry) => entry.scripted !== undefined && entry.command.type === 'step');
  const skipsTrace = played.length < setupSteps(header, now) && !played.some(({ refused }) => refused);
  const skipsCommand = command.type === 'step' && hand !== null && scheduler.isScriptDue();
  if (header.engine >= ENGINE_STEP_RULES && (skipsTrace || skipsCommand)) return SETUP_FIRST;
  return whyNotAmongMoves(header, command, hand && handViewIn(scheduler));
}

/** The same for a shown moment, which may be in the past. */
export function whyAgainstRulesAt(header: RunHeader, world: World, command: CommandInput): string | null {
  if (header.challenge === undefined) return null;
  if (world.steps.length < setupSteps(header, world.at) && !world.steps.some(({ impossible }) => impossible))
    return SETUP_FIRST;
  return whyNotAmongMoves(header, command, world.byHand ? handViewOf(world) : null);
}

/** Whether the run's challenge, if it has one, lists all the moves that a step needs at a shown moment. */
export function isStepAllowed(header: RunHeader, world: World, step: TraceStep): boolean {
  return header.challenge === undefined || whyNotAmongMoves(header, { type: 'step', step }, handViewOf(world)) === null;
}

/** Counts the scripted steps that are due by `now` (µs). */
function setupSteps({ script = [] }: RunHeader, now: number): number {
  return script.filter((one) => 'at' in one && one.at <= now && one.command.type === 'step').length;
}

function whyNotAmongMoves(header: RunHeader, command: CommandInput, view: HandView | null): string | null {
  const { moves } = header.challenge!;
  if (command.type === 'by-hand' && allowsByHand(header)) return null;
  if (command.type !== 'step' || view === null) return whyForbidden(command, moves);
  return whyUnmet(needsOf(header, command.step, view), moves);
}

function needsOf({ protocol, engine }: RunHeader, step: TraceStep, view: HandView): MoveNeed[] {
  const delivery: MoveNeed = { anyOf: ['deliver'] };
  if (step.type === 'prepare' || step.type === 'accept') {
    const isKnown = nodesIn(step).every((node) => view.actors.includes(node));
    const extras = (isKnown && kitNamed(protocol).hand?.phases?.extras(view, step)) || [];
    return [...extras.map(({ type, text }) => ({ anyOf: EXTRA_MOVES[type], because: text })), delivery];
  }
  // In a log, the step sends a client's request, and delivers it.
  if (step.type === 'propose' && protocolNamed(protocol).propose === null && engine >= ENGINE_STEP_RULES)
    return [{ anyOf: ['request', 'propose'] }, delivery];
  if (step.type === 'ask-votes' || step.type === 'elect')
    return [{ anyOf: ['fire'], because: 'an election makes the candidate and its voters time out' }, delivery];
  if (step.type === 'operate') {
    const plan = planStep(protocolNamed(protocol), view, step);
    const movesClient = !isObstacle(plan) && plan.some(({ type }) => type === 'partition');
    const crossing: MoveNeed = {
      anyOf: ['partition'],
      because: `no free client is on the side of ${view.name(step.node)}`,
    };
    return [{ anyOf: ['request'] }, delivery, ...(movesClient ? [crossing] : [])];
  }
  const move = moveOf({ type: 'step', step });
  return move === null ? [] : [{ anyOf: [move] }];
}

/** How a player By hand reaches a challenge's next timed command: `before`, run through the time `at`, then `after`. */
export interface Wait {
  /** µs */
  readonly at: number;
  /** Whether messages are held meanwhile, which costs a move. */
  readonly holds: boolean;
  readonly before: readonly Command[];
  readonly after: readonly Command[];
}

/** @returns `null` if no timed command is left before the time limit */
export function nextWait(
  { challenge, script = [] }: RunHeader,
  { now, hasSteps, isHolding }: { readonly now: number; readonly hasSteps: boolean; readonly isHolding: boolean },
): Wait | null {
  const times = script.flatMap((one) => ('at' in one && one.at > now && !isHandCommand(one.command) ? one.at : []));
  const at = Math.min(...times);
  if (challenge === undefined || at >= challenge.until) return null;
  const holds = hasSteps && !isHolding && challenge.moves.includes('hold');
  const hold = (on: boolean): Command[] => (holds ? [{ type: 'hold', on }] : []);
  return {
    at,
    holds,
    before: [...hold(true), { type: 'by-hand', on: false }],
    after: [{ type: 'by-hand', on: true }, ...hold(false)],
  };
}
