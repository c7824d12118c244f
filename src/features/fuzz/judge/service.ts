/** Waits for a healed cluster to serve, and says when it does not. */
import { isSuccess, unservedIn, unservedKinds } from '#cluster/checks/incident/no-service.ts';
import { Trail } from '#cluster/checks/incident/trail.ts';
import type { Call } from '#cluster/checks/linearizability/history.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { plural } from '#util/plural.ts';
import { LIVENESS } from '../checks.ts';
import type { JudgedRun } from './judged-run.ts';

/** Service has returned after this many successes, which is enough to expose damage from the faults. */
const SUCCESSES = 12;

interface ServiceDemand {
  /** The number of the first operation that counts. */
  readonly from: number;
  /** How long no operation may succeed, µs. */
  readonly patience: number;
  /** Whether a read, a write and a swap must each succeed. @default false */
  readonly everyKind?: boolean;
}

/** Returns whether the cluster serves; null if the run ended first. */
export function* awaitingService(run: JudgedRun, demand: ServiceDemand): Generator<void, boolean | null> {
  for (;;) {
    run.restart();
    if (!(yield* run.advance(run.config.load.pause))) return null;
    const calls = run.calls.slice(demand.from);
    const successes = calls.filter(isSuccess);
    const hasKinds = !demand.everyKind || unservedKinds(calls).length === 0;
    if (hasKinds && successes.length >= SUCCESSES && !run.cluster.isStarting) return true;
    const hasTriedEnough = successes.length >= 10 * SUCCESSES && ageOf(run, successes[0]) >= demand.patience;
    if (hasTriedEnough || silenceOf(run, calls) >= demand.patience) return false;
  }
}

/** Returns the violation that a wait without service amounts to; null if it was too short to tell. */
export function lackOfService(run: JudgedRun, { from, patience, everyKind }: ServiceDemand): Violation | null {
  const calls = run.calls.slice(from);
  const successes = calls.filter(isSuccess);
  if (silenceOf(run, calls) >= patience) {
    const tries = calls.length - 1 - calls.findLastIndex(isSuccess);
    const text = `none of ${plural(tries, 'operation')} succeeded in ${Math.floor(patience / 1e6)} s without a fault`;
    const lines = [text, ...run.cluster.warnings.slice(0, 1).map((warning) => warning.text)];
    return { check: LIVENESS, slot: 0, text: lines.join('\n'), events: [run.cluster.scheduler.log.seq - 1] };
  }
  // A program that is starved of processor time has few successes of any kind.
  const isTelling = successes.length >= 2 * SUCCESSES && ageOf(run, successes[0]) >= patience;
  return everyKind && isTelling ? unservedKind(calls, from === 0 ? '' : ' after healing') : null;
}

/** Reports a kind of request that never succeeded, although others did. */
export function unservedKind(calls: readonly Call[], when = ''): Violation | null {
  const incident = unservedIn(calls, new Trail());
  return incident && { check: LIVENESS, slot: 0, text: incident.headline + when, events: [incident.seq] };
}

/** Clients wait for a process to start, so counting from a request does not hold a slow start against the program. */
function silenceOf(run: JudgedRun, calls: readonly Call[]): number {
  const last = calls.findLast(isSuccess);
  return last ? run.cluster.now - Math.max(last.at!.returned!, run.silentUntil) : ageOf(run, calls[0]);
}

function ageOf({ cluster, silentUntil }: JudgedRun, call: Call | undefined): number {
  return call ? cluster.now - Math.max(call.at!.invoked, silentUntil) : 0;
}
