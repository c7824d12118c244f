/** `prepares`, for a program. It cannot be told a round, so it is asked to propose, and times out until it is high enough. */
import { ENGINE_ANY_PROPOSER } from '#protocols/kit/engine.ts';
import type { Obstacle } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { namesRank, type HandAction, type PrepareStep, type Said, type StepPlan } from '#protocols/kit/trace.ts';
import { ballotKey } from '../labels/ballot.ts';
import type { BallotLabel } from '../labels/label.ts';
import { impossible } from './obstacles.ts';
import { askingOthers, beingRefused } from './reach.ts';
import { carries, learnedBy, rankMeant, saidIn, sendersOf, waitingIn, type ProgramView } from './said.ts';
import { timersFor } from './timers.ts';

/** The most ballots that one step begins. A higher round of a trace only orders its ballot. */
const BALLOTS_MAX = 100;
/** A timer may only set another one, such as a backoff. */
const IDLE_TRIES_MAX = 6;
/** A proposer may send a prepare again this often before it begins a new ballot. */
const REPEATS_MAX = 10;

export interface Preparing {
  /** The number of the node's prepares before the step, and before the latest try. */
  readonly first: number;
  readonly count: number;
  readonly idle: number;
  readonly isAsked: boolean;
  /** Set once the step has brought the node a refusal. */
  readonly isRefused?: true;
  /** The ballot that is high enough, and the number of timers fired since to have it sent to the step's acceptors. */
  readonly reaching?: { readonly label: BallotLabel; readonly tries: number };
  /** Set once this prepare has reached the acceptors. */
  readonly delivered?: BallotLabel;
}

export function whyNoProposal({ config }: ProgramView, node: NodeId, slot: number): Obstacle | null {
  if (config.instances === 0) return impossible('takes-no-value', { node });
  return slot > config.instances! ? impossible('no-instance', { last: config.instances! }) : null;
}

/** Whether the scenario's `acceptors` leave the node out. In a program it is one all the same, for its own ballots. */
export function isOnlyProposer({ config }: ProgramView, node: NodeId): boolean {
  return config.acceptors?.includes(node) === false;
}

export function planPrepare(view: ProgramView, step: PrepareStep, slot: number, progress?: Preparing): StepPlan {
  const { node, round, value } = step;
  if (progress?.delivered) return replies(view, step, progress.delivered);
  const own = saidIn(view, slot, 'prepare', node);
  if (progress === undefined) {
    const unfit = value === undefined && view.config.instances === 0 ? null : whyNoProposal(view, node, slot);
    if (unfit !== null) return unfit;
    const start = { first: own.length, count: own.length, idle: 0, isAsked: false };
    const meant = rankMeant(view, { round, node }, slot);
    const held = own.findLast((one) => namesRank(meant, one.label.rank) && (roundOf(one) ?? round) === round);
    const isNew = held === undefined || (value !== undefined && value !== wantedIn(own));
    return isNew ? prompt(view, step, slot, start) : requests(view, step, held.label, start);
  }
  if (progress.reaching)
    return requests(view, step, own.length > progress.count ? own.at(-1)!.label : progress.reaching.label, progress);
  if (own.length === progress.count) return prompt(view, step, slot, { ...progress, idle: progress.idle + 1 });
  const { label } = own.at(-1)!;
  const key = ballotKey(label.ballot);
  const rival = saidIn(view, slot, 'prepare').findLast(
    (one) => one.node !== node && (roundOf(one) ?? round) < round && ballotKey(one.label.ballot) >= key,
  )?.label;
  const isLow = rival !== undefined || (label.rank.round < round && round <= BALLOTS_MAX);
  // A program that repeats its ballot goes on with it, so that the checks see what comes of that.
  const repeats = own.slice(progress.first, -1).filter((one) => one.label.ballot === label.ballot).length;
  if (!isLow) return requests(view, step, label, progress);
  if (repeats > (view.engine >= ENGINE_ANY_PROPOSER ? REPEATS_MAX : 0))
    return refusal(view, step, slot, progress) ?? requests(view, step, label, progress);
  if (own.length - progress.first > BALLOTS_MAX)
    return rival ? impossible('stays-lower', { node, label, rival }) : requests(view, step, label, progress);
  return prompt(view, step, slot, { ...progress, count: own.length, idle: 0 });
}

const roundOf = ({ step }: Said): number | undefined => (step?.type === 'prepare' ? step.round : undefined);

/** Returns the value that a node was last asked for, given its prepares. */
function wantedIn(prepares: readonly Said[]): string | undefined {
  return prepares
    .flatMap(({ step }) => ((step?.type === 'prepare' || step?.type === 'propose') && step.value) || [])
    .at(-1);
}

/** Gives the node a reason to begin a ballot: a request, or one of its timers. */
function prompt(view: ProgramView, step: PrepareStep, slot: number, progress: Preparing): StepPlan {
  const { node } = step;
  const { idle, isAsked, first } = progress;
  if (!view.isUp(node)) return impossible('down', { node });
  const own = saidIn(view, slot, 'prepare', node);
  const timers = timersFor(view, node, slot);
  const needsRequest = timers.length === 0 || (!isAsked && (step.value !== undefined || first === 0 || idle > 0));
  const asks = view.config.instances !== 0 && needsRequest;
  if (idle > IDLE_TRIES_MAX || (timers.length === 0 && (!asks || (isAsked && idle > 0))))
    return (
      refusal(view, step, slot, progress) ??
      (own.length > first
        ? requests(view, step, own.at(-1)!.label, progress)
        : impossible('begins-nothing', { node, learned: learnedBy(view, slot, node) }))
    );
  const request = { type: 'propose', instance: slot, value: step.value ?? wantedIn(own) ?? `v${node}` };
  return [
    asks ? { type: 'ask', node, request } : { type: 'fire', node, timer: timers[(idle >> 1) % timers.length]! },
    { type: 'continue', step, stage: 1, progress: { ...progress, isAsked: isAsked || asks } },
  ];
}

/** The last reason to begin a ballot, which a step gives once. */
function refusal(view: ProgramView, step: PrepareStep, slot: number, progress: Preparing): StepPlan | null {
  const own = saidIn(view, slot, 'prepare', step.node);
  const moves = progress.isRefused || own.length === 0 ? [] : beingRefused(view, step.node, own.at(-1)!.label);
  const next: Preparing = { ...progress, count: own.length, idle: 0, isRefused: true };
  return moves.length === 0 ? null : [...moves, { type: 'continue', step, stage: 1, progress: next }];
}

function acceptorsOf(view: ProgramView, { node, to }: PrepareStep): readonly NodeId[] {
  return isOnlyProposer(view, node) && !to.includes(node) ? [node, ...to] : to;
}

function requests(view: ProgramView, step: PrepareStep, label: BallotLabel, progress: Preparing): StepPlan {
  const { node } = step;
  const own = saidIn(view, label.slot, 'prepare', node);
  const tries = progress.reaching?.tries ?? 0;
  const asking = askingOthers(view, node, label, acceptorsOf(view, step), tries);
  if (asking !== null) {
    const next: Preparing = { ...progress, count: own.length, reaching: { label, tries: tries + 1 } };
    return [asking, { type: 'continue', step, stage: 1, progress: next }];
  }
  // The ballots on the way to this one are no part of the trace.
  const skipped = own.slice(progress.first).filter((one) => one.label.ballot !== label.ballot);
  const actions: HandAction[] = view
    .waiting(node, null)
    .filter((one) => skipped.some((old) => carries(one, 'prepare', old.label)))
    .map(({ packet }) => ({ type: 'drop', packet }));
  for (const to of acceptorsOf(view, step)) {
    const packet = waitingIn(view, label, 'prepare', node, to)?.packet;
    if (packet !== undefined) actions.push({ type: 'deliver', packet });
    else if (to !== node && !sendersOf(view, 'promise', label).includes(to) && !hasArrived(view, label, node, to))
      return impossible('not-waiting', { node, to, label });
  }
  return [...actions, { type: 'continue', step, stage: 1, progress: { ...progress, delivered: label } }];
}

/** An acceptor that has refused the prepare, or ignored it, does not need it again. */
function hasArrived({ engine, answers }: ProgramView, label: BallotLabel, from: NodeId, to: NodeId): boolean {
  const arrived = engine >= ENGINE_ANY_PROPOSER ? (answers.arrived ?? []) : [];
  return arrived.some((one) => one.from === from && one.to === to && carries(one, 'prepare', label));
}

function replies(view: ProgramView, step: PrepareStep, label: BallotLabel): StepPlan {
  if (!view.isUp(step.node)) return [];
  return acceptorsOf(view, step)
    .flatMap((from) =>
      (['promise', 'nack'] as const).flatMap((is) => waitingIn(view, label, is, from, step.node) ?? []),
    )
    .map(({ packet }) => ({ type: 'deliver', packet }));
}
