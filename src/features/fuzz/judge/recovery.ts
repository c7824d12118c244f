/**
 * Checks that every server of a healed cluster is of use again. A cluster serves without one of its servers, so the
 * others are cut off until a majority needs it. Lagging alone is no failure: a program may be slow or lazy.
 */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import { isWritten } from '#cluster/checks/incident/no-service.ts';
import { isStep } from '#cluster/events/events.ts';
import { directionsWhere } from '#cluster/network/topology.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { createRandom, shuffled } from '#util/random.ts';
import { RECOVERY } from '../checks.ts';
import type { ProgramFault } from '../program/target.ts';
import type { Recovery } from './doubts.ts';
import type { JudgedRun } from './judged-run.ts';
import { stuckText } from '#protocols/program/stored-text.ts';
import { loopText, Standstills } from './standstills.ts';

const SEED_MAJORITY = 0x4ec0;
/** A server that stands still for this many messages is tried at once. */
const MESSAGES_IN_VAIN = 500;

export interface RecoveryDemand {
  /** The faults that may be used to cut servers off. */
  readonly faults: readonly ProgramFault[];
  /** How long a majority may fail to serve, µs. */
  readonly patience: number;
  /** Is called while a majority has failed to serve for unusually long. */
  readonly onOverdue?: () => void;
  /** Ends the wait before `patience` does. */
  readonly isHopeless?: () => boolean;
}

/** Long enough for a few elections, µs. */
export function briefWait({ config }: JudgedRun): number {
  return Math.max(3_000_000, 24 * config.load.pause);
}

/** Returns a server whose commit index stands still for `wait` µs below the others'; null if all catch up. */
export function* laggardOf(run: JudgedRun, wait: number): Generator<void, NodeId | null | 'time'> {
  const [{ highestCommit }, standstills] = [run, new Standstills(run)];
  for (;;) {
    const behind = standstills.below(highestCommit);
    if (behind.length === 0) return null;
    const laggard = behind.find(({ us, messages }) => us >= wait || messages >= MESSAGES_IN_VAIN);
    if (laggard) return laggard.node;
    run.restart();
    if (!(yield* run.advance(run.config.load.pause))) return 'time';
  }
}

/** Reads alone can look like service. Waits for a write from operation `from` on, if one succeeded before it. */
export function* resumedWrites(run: JudgedRun, from: number, demand: RecoveryDemand): Generator<void, Recovery> {
  if (!run.calls.slice(0, from).some(isWritten) || run.calls.slice(from).some(isWritten)) return 'recovered';
  if (run.hasLostData) return 'disk';
  const writes = yield* writing(run, run.nodes, demand);
  if (writes !== false) return writes ? 'recovered' : 'time';
  const span = `${secondsText(run.calls[from]!.at!.invoked)} to ${secondsText(run.cluster.now)}`;
  const text = `Writes never resumed: from ${span}, after every fault had ended, only reads succeeded.`;
  return failAt(run, run.places.length, { check: RECOVERY, slot: 0, text, events: [] });
}

/** Judges a program that reports its commit index. */
export function* reportedRecovery(run: JudgedRun, demand: RecoveryDemand): Generator<void, Recovery> {
  const { cluster, nodes } = run;
  const node = yield* laggardOf(run, briefWait(run));
  if (node === null || node === 'time') return node ?? 'recovered';
  const doubt = whyUndecidable(run, demand);
  if (doubt !== null) return doubt;
  const [commit, highest, since] = [run.commitOf(node), run.highestCommit, cluster.now];
  // The leader stays, because an election could repair the damage.
  const priority = (one: NodeId) =>
    run.commitOf(one) + (cluster.reported!.servers.get(one)?.role === 'leader' ? highest : 0);
  const others = nodes.filter((one) => one !== node).sort((a, b) => priority(b) - priority(a));
  const majority = [node, ...others].slice(0, quorumOf(run));
  const standstills = new Standstills(run);
  const serves = yield* servingWith(run, majority, { ...demand, isHopeless: () => !!standstills.looping() });
  if (serves === null) return 'time';
  if (serves) return 'recovered';
  if (run.commitOf(node) > commit) return 'needed';
  const loop = standstills.looping();
  const violation = notRecovered(run, node, [
    stuckText(node, commit, highest),
    probeText(run, majority, since),
    ...(loop ? [loopText(loop)] : []),
  ]);
  const end = run.places.length;
  // A program that writes to every server fails with any bare majority.
  const isSpare = yield* servingWith(run, others, demand);
  return isSpare ? failAt(run, end, violation) : isSpare === null ? 'time' : 'needed';
}

/** The majority that a run of a program without reports tries. */
export function sampledMajority(run: JudgedRun): NodeId[] {
  const { cluster, nodes } = run;
  return shuffled(createRandom(cluster.scheduler.header.seed, SEED_MAJORITY), nodes).slice(0, quorumOf(run));
}

/** Judges a program without reports. `stuck` holds only if the drawn majority serves in a run without faults. */
export function* unreportedRecovery(run: JudgedRun, demand: RecoveryDemand): Generator<void, Recovery> {
  const doubt = whyUndecidable(run, demand);
  if (doubt !== null) return doubt;
  const [majority, since] = [sampledMajority(run), run.cluster.now];
  const serves = yield* servingWith(run, majority, demand);
  if (serves !== false) return serves ? 'recovered' : 'time';
  const probe = `${probeText(run, majority, since)} Without the earlier faults, it serves.`;
  const end = run.places.length;
  const spare = run.nodes.filter((node) => !majority.includes(node)).slice(0, 1);
  for (const node of majority) {
    const swapped = [...majority.filter((one) => one !== node), ...spare];
    const helps = yield* servingWith(run, swapped, { ...demand, patience: briefWait(run) });
    if (helps === null) return 'time';
    if (!helps) continue;
    run.places.length = end;
    const headline = `${nameOf(node)} never recovered: ${namesOf(swapped)} serve together, but ${namesOf(majority)} do not.`;
    return failAt(run, end, notRecovered(run, node, [headline, probe]));
  }
  const text = `At least one of ${namesOf(majority)} never recovered.\n${probe}`;
  return failAt(run, end, { check: RECOVERY, slot: 0, text, events: [] });
}

/** Cuts off the other servers until a write succeeds, and heals. @returns null if the run ended first */
export function* servingWith(
  run: JudgedRun,
  servers: readonly NodeId[],
  demand: RecoveryDemand,
): Generator<void, boolean | null> {
  const { cluster, nodes } = run;
  const { faults } = demand;
  const rest = nodes.filter((node) => !servers.includes(node));
  if (rest.length === 0) return true;
  const links = directionsWhere(nodes, (from, to) => rest.includes(from) !== rest.includes(to));
  run.restart();
  if (faults.includes('partition')) cluster.command({ type: 'partition', groups: [[...servers], rest] });
  else if (faults.includes('cut')) cluster.command({ type: 'cut', links });
  else for (const node of rest) cluster.command({ type: 'crash', node, point: 'now' });
  const serves = yield* writing(run, servers, demand);
  if (serves !== null) run.heal();
  return serves;
}

/** Keeps these servers running, and returns whether a new write succeeds; null if the run ended first. */
function* writing(
  run: JudgedRun,
  servers: readonly NodeId[],
  { patience, onOverdue, isHopeless }: RecoveryDemand,
): Generator<void, boolean | null> {
  const { cluster } = run;
  const [from, since] = [run.calls.length, Math.max(cluster.now, run.silentUntil)];
  for (; cluster.now < since + patience; run.restart(servers)) {
    if (isHopeless?.()) break;
    if (!(yield* run.advance(run.config.load.pause))) return null;
    if (cluster.now >= since + briefWait(run)) onOverdue?.();
    if (run.calls.slice(from).some(isWritten)) return true;
  }
  return false;
}

/** The violation names the server's latest step, and the first index that it lacks. */
export function notRecovered(run: JudgedRun, node: NodeId, lines: readonly string[]): Violation {
  const end = run.places.at(-1)!.seq;
  const step = [...run.events()].findLast(
    (one) => one.seq < end && isStep(one.type) && 'node' in one && one.node === node,
  );
  const slot = run.highestCommit === 0 ? 0 : run.commitOf(node) + 1;
  return { check: RECOVERY, slot, text: lines.join('\n'), events: step ? [step.seq] : [] };
}

/** Ends the run after its first `places` places, so that the finding omits the cross-checks. */
function failAt(run: JudgedRun, places: number, violation: Violation): Recovery {
  run.places.length = places;
  run.report(violation);
  return 'stuck';
}

function whyUndecidable(run: JudgedRun, { faults }: RecoveryDemand): Recovery | null {
  if (run.hasLostData) return 'disk';
  return faults.some((fault) => ['partition', 'cut', 'crash'].includes(fault)) ? null : 'faults';
}

function probeText({ cluster }: JudgedRun, majority: readonly NodeId[], since: number): string {
  const seconds = Math.floor((cluster.now - since) / 1e6);
  return `After healing, Synod left only the majority ${namesOf(majority)} at ${secondsText(since)}. It completed no write in ${seconds} s.`;
}

const quorumOf = ({ cluster: { quorumSizes } }: JudgedRun): number => Math.max(quorumSizes.phase1, quorumSizes.phase2);
const namesOf = (nodes: readonly NodeId[]): string =>
  nodes
    .toSorted((a, b) => a - b)
    .map(nameOf)
    .join(', ');
