/** Hands out the rounds of a test to threads, stage by stage, until its time or its runs are used up, or a round fails. */
import { mix } from '#util/random.ts';
import type { MeasuredTiming } from '../program/timing.ts';
import { programFaults } from '../program/target.ts';
import type { JobResult, JobUpdate } from '#features/search/job.ts';
import { RESTARTS, ROUNDS_NEEDED, TRACES } from './stages.ts';
import { TestTally, type StageTally } from './tally.ts';
import type { RoundResult, TestRequest, TestRound } from './test.ts';
import type { LabProgress } from '../job.ts';

/** The share of the time in which rounds start. The rest lets the last round heal. */
const STARTING_SHARE = { 'lock-step': 0.95, 'wall-clock': 0.8 };
/** A stage that lacks the rounds for a pass may start this many more than it needs, although its time is up. */
const SPARE_ROUNDS = 3;
/** A wall-clock test may take this many times its seconds for the rounds that a pass needs, which cannot be hurried. */
const OVERTIME = 2;
/** So many floods among the rounds that every pass needs end the test. A chatty program may have one now and then. */
const FLOODS_MAX = 3;

const isOwing = ({ passed, started, needed }: StageTally): boolean =>
  passed < needed && started < needed + SPARE_ROUNDS;

export class TestPlan {
  private readonly request: TestRequest;
  private readonly now: () => number;
  private begun: number;
  private readonly tally: TestTally;
  private readonly stages: readonly StageTally[];
  private readonly running = new Map<TestRound, StageTally>();
  /** The place of each round in the order in which they were handed out. */
  private readonly places = new WeakMap<TestRound, number>();
  private handedOut = 0;
  private index = 0;
  private timing: MeasuredTiming | null = null;
  /** The round that ends the test. */
  private failing: TestRound | null = null;
  private readonly floods: TestRound[] = [];

  /** @param now the `TestClock`'s time */
  constructor(request: TestRequest, now: () => number) {
    this.request = request;
    this.now = now;
    this.begun = now();
    this.tally = new TestTally(request);
    this.stages = this.tally.stages.filter(({ skipped }) => !skipped);
  }

  next(): TestRound | null {
    const { request, stages, timing } = this;
    const isLockStep = request.mode === 'lock-step';
    // A wall-clock program gets one cluster at a time: several would slow each other down and cause timeouts.
    if (this.failing !== null || (this.running.size > 0 && !(isLockStep && timing))) return null;
    if (this.now() >= this.deadlineOf(stages.slice(this.index).some(isOwing))) return null;
    while (this.index < stages.length && !this.wantsRound(this.index)) {
      if (stages[this.index]!.passed === 0 && stages[this.index]!.running > 0) return null;
      this.index++;
    }
    const stage = stages[this.index];
    if (stage === undefined) return null;
    // A stage starts with its own faults alone, so that even a short test tries them. A lying disk needs crashes,
    // and a crash between the phases of a ballot needs late messages.
    const isAlone =
      stage.started === 0 &&
      !(this.tally.aimsAtPhases && stage.name === RESTARTS) &&
      stage.faults.length > 0 &&
      !stage.faults.includes('lying-disk');
    const mixed = isAlone ? stage.faults : stages.slice(0, this.index + 1).flatMap(({ faults }) => faults);
    const own = stage.faults.length > 0 ? stage.faults : mixed;
    const allowed = isLockStep ? mixed : [own[stage.started % own.length]];
    const command = stage.command ?? request.program.command;
    // Every pass has this round, and a mistake that is found sooner is told without a word about duels.
    const hasSteadyContests = isLockStep && request.program.instances && this.roundsBegun + 1 === ROUNDS_NEEDED.least;
    const round: TestRound = {
      type: 'test-round',
      request: { ...request, program: { ...request.program, command } },
      stage: stage.name,
      seed: mix(request.seed, this.index - Number(stages[0]!.name === TRACES), stage.started) >>> 0,
      number: stage.started++,
      faults: programFaults.filter((fault) => allowed.includes(fault)),
      ...(hasSteadyContests && { hasSteadyContests }),
      timing,
      // Each round that a pass still needs gets its share of the stage's time.
      faultEnd: this.now() + (this.endOf(this.index) - this.now()) / Math.max(1, stage.needed - stage.passed),
      deadline: this.deadlineOf(stage.passed < stage.needed),
    };
    stage.running++;
    this.running.set(round, stage);
    this.places.set(round, this.handedOut++);
    return round;
  }

  take(round: TestRound, news: JobUpdate): readonly JobUpdate[] {
    if (news.type === 'progress') return [this.update()];
    if (!this.matters(round)) return [];
    this.failing = round;
    this.tally.failure = { stage: this.running.get(round)!, finding: news.finding };
    return [this.update(), news];
  }

  end(round: TestRound, result: RoundResult): readonly JobUpdate[] {
    const stage = this.running.get(round)!;
    this.running.delete(round);
    stage.running--;
    this.timing ??= result.timing ?? null;
    this.tally.coverage.add(result, round.faults.length > 0);
    if (this.matters(round)) this.tally.add(stage, round.faults, result);
    if (this.matters(round) && result.state === 'differs') this.failing = round;
    if (result.flood) this.noteFlood(round);
    return [this.update()];
  }

  restart(round: TestRound): TestRound {
    const deadline = Math.max(round.deadline, this.deadlineOf(false));
    return { ...round, deadline, faultEnd: round.faultEnd + deadline - round.deadline };
  }

  /** Time that a failure of the computer took does not count against the program. */
  postpone(ms: number): void {
    this.begun += ms;
  }

  isOver(): boolean {
    return this.failing !== null && ![...this.running.keys()].some((round) => this.matters(round));
  }

  result(): JobResult & { readonly progress: LabProgress } {
    const test = this.tally.report(null, this.running.size > 0 && !this.tally.isFlooded);
    return { progress: { done: 1, counts: [], test }, complete: test.verdict !== 'incomplete', sometimes: [] };
  }

  private get roundsBegun(): number {
    return this.stages.reduce((sum, { name, started }) => sum + (name === TRACES ? 0 : started), 0);
  }

  /** A flood is costly, and more rounds would only repeat it. The first round, without faults, is proof enough. */
  private noteFlood(round: TestRound): void {
    const placeOf = (one: TestRound): number => this.places.get(one)!;
    if (placeOf(round) < ROUNDS_NEEDED.least) this.floods.push(round);
    const last = round.timing === null ? round : this.floods.sort((a, b) => placeOf(a) - placeOf(b))[FLOODS_MAX - 1];
    if (last === undefined || !this.matters(last)) return;
    this.failing = last;
    this.tally.failure = null;
    this.tally.isFlooded = true;
  }

  /** Of several failing rounds the earliest counts, however fast each thread is. */
  private matters(round: TestRound): boolean {
    return this.failing === null || this.places.get(round)! <= this.places.get(this.failing)!;
  }

  private wantsRound(index: number): boolean {
    const { name, started, running, phaseRounds } = this.stages[index]!;
    if (name === TRACES) return started === 0;
    const { runs, mode } = this.request;
    const begun = this.roundsBegun;
    if (begun >= (runs ?? Infinity)) return false;
    const isBrief = this.tally.aimsAtPhases && index < this.stages.length - 1 && phaseRounds !== undefined;
    const later = mode === 'lock-step' ? 0 : this.stages.slice(index + 1).reduce((sum, { needed }) => sum + needed, 0);
    const hasShareLeft =
      runs === undefined ? this.now() < this.endOf(index) : begun < Math.min(runs * this.shareOf(index), runs - later);
    return (isBrief ? started < phaseRounds : hasShareLeft) || (running === 0 && isOwing(this.stages[index]!));
  }

  /** @param isNeeded whether a pass needs the round */
  private deadlineOf(isNeeded: boolean): number {
    const { seconds, mode } = this.request;
    return this.begun + seconds * 1000 * (isNeeded && mode === 'wall-clock' ? OVERTIME : 1);
  }

  private endOf(index: number): number {
    const { seconds, mode } = this.request;
    return this.begun + seconds * 1000 * STARTING_SHARE[mode] * this.shareOf(index);
  }

  /** The share of the test up to the end of a stage. */
  private shareOf(index: number): number {
    const { mode } = this.request;
    const weightOf = (stages: readonly StageTally[]) =>
      stages.reduce(
        (sum, { weight, wallClockWeight = weight }) => sum + (mode === 'lock-step' ? weight : wallClockWeight),
        0,
      );
    return weightOf(this.stages.slice(0, index + 1)) / weightOf(this.stages);
  }

  private update(): JobUpdate {
    const { seconds, runs = Infinity } = this.request;
    const done = Math.min(1, Math.max(this.tally.rounds / runs, (this.now() - this.begun) / (seconds * 1000)));
    const progress: LabProgress = {
      done,
      counts: [],
      test: this.tally.report(this.stages[this.index] ?? this.stages.at(-1)!),
    };
    return { type: 'progress', progress };
  }
}
