/**
 * A round of a wall-clock program's test is one timed fault, its repair, and the wait for service. Rounds continue one
 * run, because starting processes and electing a leader cost real time.
 */
import { isSuccess, stoppageIn, unservedIn } from '#cluster/checks/incident/no-service.ts';
import { countAnswers } from '#cluster/checks/linearizability/answered.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { RECORDING_SIZE_MAX } from '#cluster/run-file/output.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { createRandom, nextFloat, nextItem } from '#util/random.ts';
import type { ExecutedRun } from '../execute.ts';
import { PROGRAM_NODES_DEFAULT } from '../program/sample.ts';
import { clientViewOf } from '../program/explain.ts';
import { strikes } from '../program/faults.ts';
import type { JobUpdate } from '#features/search/job.ts';
import { lateAgreement, lateLastEntry } from '../judge/agreement.ts';
import type { Recovery } from '../judge/doubts.ts';
import { laggardOf, reportedRecovery } from '../judge/recovery.ts';
import { rulesOf } from '#protocols/program/rules.ts';
import { awaitingService, lackOfService } from '../judge/service.ts';
import { LOOK_MS, RealTimeRun } from './real-time-run.ts';
import { ALIVE, factsOf, findingAsIs, until } from './round.ts';
import type { RoundResult, TestClock, TestRound } from './test.ts';

const SECOND = 1_000_000;
/** With several keys, some key is read after a fault before a write hides the damage. */
const LOAD = { sessions: 2, pause: 80_000, keys: 5, hot: 20 };
/** How long a healed cluster may fail to serve. Maelstrom's demos take up to 4 s for each election. */
const PATIENCE_US = 20 * SECOND;
/** When the test's time is up, a lack of service counts after this long, or after this many times `firstWait` if that is longer. */
const LAST_CHANCE = { us: 8 * SECOND, waits: 4 };
/** A longer run is replaced, so that a finding is quick to repeat and fits in a file. */
const RUN_MAX = { us: 60 * SECOND, size: RECORDING_SIZE_MAX / 4 };
/** A fault lasts a multiple of `firstWait` plus a client's timeout, or at times `long`, in case later elections are slower. */
const DURATION = { waits: [1.5, 3], extra: SECOND, long: 5 * SECOND } as const;
const FIRST_WAIT_MIN_US = 0.4 * SECOND;

export class WallClockTester {
  private readonly programs: Programs;
  private readonly clock: TestClock;
  private run: RealTimeRun | null = null;
  /** The wait from a run's first request to its first success, µs. It usually includes an election. */
  private firstWait = FIRST_WAIT_MIN_US;
  /** Whether healthy followers keep their commit index current. Waiting for lazy ones would use up the test's time. */
  private isPrompt: boolean | undefined;

  constructor(programs: Programs, clock: TestClock) {
    this.programs = programs;
    this.clock = clock;
  }

  *round(round: TestRound): Generator<JobUpdate, RoundResult> {
    const run = this.runFor(round);
    const before = run.calls.length;
    const reached = run.cluster.reported!.coverage;
    let wait = before === 0 || round.faults.length === 0 ? yield* this.serving(run, round) : null;
    if (round.faults.length > 0 && wait?.serves !== false) {
      yield* this.striking(run, round);
      wait = yield* this.serving(run, round);
    }
    const isLate = (): boolean => this.clock.now() >= round.deadline;
    const recovery = wait!.serves ? ((yield* until(this.recovering(run, round), isLate)) ?? 'time') : undefined;
    const executed = run.judged();
    const { longestLog, snapshots, leaderChanges } = executed.coverage!;
    const coverage = {
      longestLog,
      snapshots: snapshots - reached.snapshots,
      leaderChanges: leaderChanges - reached.leaderChanges,
    };
    const warnings = run.cluster.warnings
      .filter(({ mistake }) => mistake !== 'silence' || !wait!.serves)
      .map(({ text }) => text);
    const facts = {
      ...factsOf(executed),
      operations: countAnswers(run.calls.slice(before)),
      warnings,
      coverage,
      recovery,
    };
    const { violation } = executed;
    if (violation !== null) {
      run.cluster.close();
      yield findingAsIs(executed, violation, round.request.seed);
      return { state: 'failed', ...facts };
    }
    if (!wait!.serves) return { state: 'late', text: doubtText(executed, wait!), ...facts };
    if (executed.history === 'judged') return { state: 'passed', ...facts };
    // The search would give up on every longer history too.
    this.close();
    return { state: 'undecided', ...facts };
  }

  close(): void {
    this.run?.cluster.close();
    this.run = null;
  }

  private runFor({ request: { program, nodes = PROGRAM_NODES_DEFAULT }, seed }: TestRound): RealTimeRun {
    if (this.run !== null && (this.run.cluster.now > RUN_MAX.us || this.run.size > RUN_MAX.size)) this.close();
    const { command, firstName, transport = 'packets' } = program;
    const header = programHeader({
      command,
      firstName,
      transport,
      mode: 'wall-clock',
      nodes,
      seed,
      config: { load: LOAD },
    });
    return (this.run ??= new RealTimeRun(header, this.programs, this.clock));
  }

  private *striking(
    run: RealTimeRun,
    { faults, number, seed, faultEnd, deadline }: TestRound,
  ): Generator<JobUpdate, void> {
    const { cluster } = run;
    const { nodes } = cluster.scheduler.header;
    const random = createRandom(seed);
    const fault = faults[0]!;
    const node = number < 2 || nextFloat(random) < 0.6 ? run.busiest() : nextItem(random, nodes);
    // Crashing all servers exposes unsaved state, since no peer can restore it.
    const crashed = fault !== 'crash' ? [] : number % 3 === 0 ? nodes : [node];
    const commands =
      fault === 'crash'
        ? crashed.map((one): Command => ({ type: 'crash', node: one, point: 'now' }))
        : strikes[fault]({ random, nodes, node, pace: FIRST_WAIT_MIN_US });
    const [least, most] = DURATION.waits;
    const usual = DURATION.extra + this.firstWait * (least + (most - least) * nextFloat(random));
    const sampled = number % 4 === 2 ? Math.max(usual, DURATION.long) : usual;
    // The cluster takes longer to recover from loss.
    const left = ((faultEnd - this.clock.now()) * 1000) / (fault === 'loss' ? 1.5 : 1);
    // Even in a stage that is late, a fault lasts long enough for the program to notice it.
    const duration = crashed === nodes ? 0 : Math.max(this.firstWait, Math.min(sampled, left));
    for (const command of commands) cluster.command(command);
    for (
      const end = Math.min(deadline, this.clock.now() + LOOK_MS + duration / 1000);
      this.clock.now() < end;
      yield ALIVE
    ) {
      run.play(LOOK_MS);
      if (run.found !== null) return;
    }
    run.heal();
  }

  private *serving(run: RealTimeRun, { deadline }: TestRound): Generator<JobUpdate, Wait> {
    const isLate = (): boolean => this.clock.now() >= deadline;
    const demand = { from: run.calls.length, patience: PATIENCE_US, everyKind: true };
    const { agreement } = rulesOf(run.config.command);
    const late = agreement && !run.hasLostData && (yield* until(lateAgreement(run, agreement), isLate));
    const serves = (yield* until(awaitingService(run, demand), isLate)) === true;
    const { calls } = run;
    const first = calls.find(isSuccess);
    if (first) this.firstWait = Math.max(this.firstWait, first.at!.returned! - calls[0]!.at!.invoked);
    const patience = Math.min(PATIENCE_US, Math.max(LAST_CHANCE.us, LAST_CHANCE.waits * this.firstWait));
    const failure = (serves ? null : lackOfService(run, { ...demand, patience })) ?? late;
    if (failure) run.report(failure);
    return { serves: serves && !failure, from: demand.from };
  }

  private *recovering(run: RealTimeRun, { request, faults }: TestRound): Generator<void, Recovery> {
    const { agreement } = rulesOf(run.config.command);
    if (agreement) {
      const last = faults.length === 0 && (yield* lateLastEntry(run, agreement));
      if (last) run.report(last);
      return last ? 'stuck' : run.hasLostData ? 'disk' : 'recovered';
    }
    this.isPrompt ??= run.highestCommit > 0 && (yield* laggardOf(run, 1.5 * SECOND)) === null;
    if (!this.isPrompt) return 'reports';
    return yield* reportedRecovery(run, { faults: request.program.faults, patience: PATIENCE_US });
  }
}

/** A wait for service, which began with operation number `from`. */
interface Wait {
  readonly serves: boolean;
  readonly from: number;
}

function doubtText(executed: ExecutedRun, { from }: Wait): string {
  const { history, trail } = clientViewOf(executed);
  const incident =
    stoppageIn(history.calls, trail, executed.end, 2 * SECOND) ?? unservedIn(history.calls.slice(from), trail);
  return `time ran out while waiting for service${incident === null ? '' : `. ${incident.headline}`}`;
}
