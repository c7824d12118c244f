import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { CheckFilter } from '#protocols/kit/proofs/model.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { describeOperation } from '#protocols/log-service/operation.ts';
import { readEvents, type LogMark } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunPlace, Run, RunHeader } from '#cluster/setup/run.ts';
import type { AnswerCounts } from '#cluster/checks/linearizability/answered.ts';
import { checkHistory, LINEARIZABILITY, type LinearizabilityFailure } from '#cluster/checks/linearizability/check.ts';
import { watchHistory } from '#cluster/checks/linearizability/history-watch.ts';
import type { ClientHistory, HistoryRecorder } from '#cluster/checks/linearizability/history.ts';
import { InlineCluster, type InlineOptions } from '#cluster/inline/inline.ts';
import { faceOf } from '#protocols/kits.ts';
import type { Coverage } from '#protocols/program/checks/facts.ts';
import type { ProgramSort } from '#protocols/program/checks/unchecked.ts';
import type { Recovery } from './judge/doubts.ts';
import { LIVENESS, MESSAGE_COST } from './checks.ts';
import { Driver } from './deep/driver.ts';
import { watchExceptions } from './deep/exceptions.ts';
import type { LivenessPhase } from './liveness-phase.ts';
import type { FuzzRun } from './fuzz-run.ts';
import { unfinishedIn, unjoinedIn, type Unfinished } from './unfinished.ts';

/**
 * The maximum number of events before the faults are healed. Runs exceed it only when proposers keep preempting each
 * other.
 */
const EVENTS_MAX = 30_000;
/** The event limit per link in a driver-controlled run; exceeding it indicates a message storm. */
const EVENTS_PER_LINK = 5_000;
const EVENTS_HEALED_MAX = 1_000_000;
/** How many times a run is checked for violations before the faults are healed, and after. */
const POLLS = 8;
const POLLS_HEALED = 400;
/** State limit of the linearizability check. Giving up is no finding, but leaves the job incomplete. */
export const STATES_MAX = 200_000;
/** The number of scheduler steps (`runNextSlice` calls) between yields. */
const SLICES_PER_TURN = 500;

export interface ExecutedRun {
  readonly violation: Violation | null;
  /** The run, with its journal cut at `end`. */
  readonly run: Run;
  /** The position after the violating step, or the end of the run. */
  readonly end: RunPlace;
  /** All events, including any after `end`. */
  readonly events: () => Iterable<RunEvent>;
  /**
   * Whether the cluster made the required progress after healing; null if none was required or it was not evaluated.
   */
  readonly live: boolean | null;
  /** Whether the client history was checked, and whether the check finished. */
  readonly history: 'none' | 'judged' | 'unknown';
  /** Programs only: the outcomes of the operations, and the time of the first success in µs. */
  readonly answered?: AnswerCounts;
  readonly firstSuccessAt?: number;
  /** The kinds of request that never succeeded. */
  readonly unserved?: readonly string[];
  /** When the program's faults ended, µs; absent if the run ended earlier. */
  readonly healedAt?: number;
  /** The checks that the program's reports allowed. */
  readonly checked?: readonly string[];
  readonly sort?: ProgramSort;
  readonly coverage?: Coverage;
  /** Whether every server of the program recovered; absent if the run did not get to ask. */
  readonly recovery?: Recovery;
  /** Whether every step of a trace was possible. */
  readonly isPlayed?: boolean;
  /** Whether the run was stopped because its proposers never wait. */
  readonly isRunaway?: boolean;
  /** Names the messages, if the run was stopped without a verdict because there were too many. */
  readonly flood?: string;
  /** What the program printed that is not a valid message. */
  readonly warnings?: readonly string[];
}

/**
 * Yields regularly, so that the caller can handle messages. @param options lets a benchmark turn the live checks off
 */
export function* executing(fuzzed: FuzzRun, options: InlineOptions = {}): Generator<void, ExecutedRun> {
  const { until, liveness, steering } = fuzzed;
  const execution = new FuzzExecution(fuzzed, options);
  const unsafeUntil = liveness?.at ?? until;
  if (steering !== undefined) {
    const isFinished = yield* execution.steered(steering, unsafeUntil);
    if (execution.failed) return execution.stopped();
    if (liveness === null) return execution.judged(isFinished ? true : null);
  }
  for (let look = 1; look <= POLLS; look++) {
    const from = execution.cluster.now;
    yield* execution.runUntil(from + Math.ceil((unsafeUntil - from) / (POLLS + 1 - look)));
    if (execution.failed) return execution.stopped();
    if (execution.isTooLong) return execution.judged(null);
  }
  execution.eventsMax += EVENTS_HEALED_MAX;
  if (liveness === null) return execution.judged(null);
  const stretch = Math.ceil((until - liveness.at) / POLLS_HEALED);
  for (let limit = liveness.at; limit < until;) {
    limit = Math.min(until, limit + stretch);
    yield* execution.runUntil(limit);
    if (execution.failed) return execution.stopped();
    if (limit >= liveness.quietAt && execution.unfinishedWork(liveness) === null) return execution.judged(true);
    // In a run controlled by the `Driver`, reaching the event limit means a livelock, because such a run has no backlog
    // of packets on slow links that could explain it.
    if (execution.isTooLong) return steering === undefined ? execution.judged(null) : execution.unfinished(liveness);
  }
  return execution.unfinished(liveness);
}

class FuzzExecution {
  readonly cluster: InlineCluster;
  eventsMax = EVENTS_MAX;
  private readonly beginning: LogMark;
  private readonly counts: CheckFilter;
  private readonly recorder: HistoryRecorder | null;
  private readonly strict: boolean;
  /** The first violation of the fuzzer's own checks. */
  private found: Violation | null = null;

  constructor({ header, only, strict = false }: FuzzRun, options: InlineOptions) {
    this.counts = (check) => only?.includes(check) ?? true;
    this.strict = strict;
    this.cluster = new InlineCluster(header, { ...options, unwatched: true });
    this.beginning = this.cluster.scheduler.log.mark();
    this.recorder = header.clients === 0 ? null : watchHistory(this.cluster.scheduler.log);
    if (strict) watchExceptions(this.cluster.scheduler.log, (violation) => this.report(violation));
  }

  private report(violation: Violation): void {
    if (this.counts(violation.check)) this.found ??= violation;
  }

  /** Runs the driver until `limit` (µs). Returns true if its tasks finished without a violation. */
  *steered({ pace, start }: NonNullable<FuzzRun['steering']>, limit: number): Generator<void, boolean> {
    const { cluster } = this;
    const driver = new Driver(cluster, pace);
    this.eventsMax += EVENTS_PER_LINK * cluster.scheduler.actors.length ** 2;
    start(driver);
    for (let turns = 1; !driver.idle; turns++) {
      yield* this.runUntil(Math.min(limit, driver.due));
      if (this.isTooLong) {
        const text = `the servers never came to rest: over ${this.eventsMax.toLocaleString('en-US')} events`;
        this.report({ check: MESSAGE_COST, slot: 0, text, events: [this.end.seq - 1] });
      }
      if (this.failed || this.isTooLong) return false;
      if (cluster.now >= limit) {
        driver.stop();
        return false;
      }
      driver.resume();
      if (driver.violation !== null) {
        this.report(driver.violation);
        return false;
      }
      if (turns % SLICES_PER_TURN === 0) yield;
    }
    return true;
  }

  /** Runs until `limit` (µs) or the event limit. */
  *runUntil(limit: number): Generator<void> {
    for (let slices = 1; !this.isTooLong; slices++) {
      // Shrinking can remove the command that leaves By hand, or make a step impossible.
      if (this.cluster.scheduler.awaitsStep) this.cluster.letRun();
      if (!this.cluster.runNextSlice(limit)) return;
      if (slices % SLICES_PER_TURN === 0) yield;
    }
  }

  get failed(): boolean {
    return this.found !== null || this.violations.length > 0;
  }

  private get violations() {
    return this.cluster.scheduler.violations.filter(({ check }) => this.counts(check));
  }

  get isTooLong(): boolean {
    return this.cluster.scheduler.log.seq > this.eventsMax;
  }

  unfinishedWork({ core }: LivenessPhase, rivals: readonly NodeId[] = []): Unfinished | null {
    this.cluster.refreshViews(new Set([...core, ...rivals]));
    const { scheduler, views } = this.cluster;
    return (
      unfinishedIn(faceOf(scheduler.protocol), views, core, rivals) ?? (this.strict ? unjoinedIn(views, core) : null)
    );
  }

  stopped(): ExecutedRun {
    const { violations } = this.cluster.scheduler;
    const [first] = this.violations;
    if (first === undefined) return this.resultAt(this.end, { violation: this.found, live: null, history: 'none' });
    const { at, check, slot, text, events } = first;
    // One step can violate several checks, and a run cannot end between them.
    const last = violations.find((one, i) => one.seq >= first.seq && violations[i + 1]?.seq !== one.seq + 1)!;
    return this.resultAt(
      { at, seq: last.seq + 1 },
      { violation: { check, slot, text, events }, live: null, history: 'none' },
    );
  }

  unfinished(liveness: LivenessPhase): ExecutedRun {
    const rivals = liveness.rivals.filter((node) => this.cluster.scheduler.stateOf(node).up);
    const owed = this.unfinishedWork(liveness, rivals);
    if (owed === null) return this.judged(null);
    if (!this.counts(LIVENESS)) return this.judged(false);
    const { slot, text } = owed;
    const last = this.end.seq - 1;
    const violation = {
      check: LIVENESS,
      slot,
      text: `long after ${healedText(liveness, this.cluster.scheduler.header)}, ${text}`,
      events: [last],
    };
    return this.resultAt(this.end, { violation, live: false, history: 'none' });
  }

  judged(live: boolean | null): ExecutedRun {
    const history = this.recorder?.history() ?? null;
    if (history === null || history.calls.length === 0)
      return this.resultAt(this.end, { violation: null, live, history: 'none' });
    const verdict = checkHistory(history, { statesMax: STATES_MAX + history.calls.length });
    const violation =
      verdict.type === 'violation' && this.counts(LINEARIZABILITY) ? contradictionIn(history, verdict.failure) : null;
    return this.resultAt(this.end, { violation, live, history: verdict.type === 'unknown' ? 'unknown' : 'judged' });
  }

  private get end(): RunPlace {
    return { at: this.cluster.now, seq: this.cluster.scheduler.log.seq };
  }

  private resultAt(end: RunPlace, found: Pick<ExecutedRun, 'violation' | 'live' | 'history'>): ExecutedRun {
    const { header, journal } = this.cluster.run();
    const before = journal.filter(({ at, seq }) => seq < end.seq || (seq === end.seq && at <= end.at));
    return { run: { header, journal: before }, end, events: () => this.events(), ...found };
  }

  private events(): Iterable<RunEvent> {
    const packed = this.cluster.scheduler.log.since(this.beginning);
    if (packed === null) throw new Error('the event log dropped events of a short run');
    return readEvents(packed);
  }
}

function healedText({ core, cuts }: LivenessPhase, { nodes }: RunHeader): string {
  const among = nodes.every((node) => core.includes(node)) ? '' : ` for ${core.map(nameOf).join(', ')}`;
  const links = cuts.map(({ from, to }) => `${nameOf(from)} → ${nameOf(to)}`).join(', ');
  return `the network was healed${among}${links === '' ? '' : ` (still cut: ${links})`}`;
}

export function contradictionIn(
  { calls }: ClientHistory,
  { longest, calls: concerned }: LinearizabilityFailure,
): Violation {
  const blocked = calls[longest[0]?.blocked ?? concerned[0]!]!;
  const places = concerned.flatMap((index) => [calls[index]!.invoked, calls[index]!.returned]);
  return {
    check: LINEARIZABILITY,
    slot: 0,
    text: `no order of the operations explains what ${blocked.client} was answered to ${describeOperation(blocked.operation)}`,
    events: places.filter((place) => place < Infinity).sort((a, b) => a - b),
  };
}
