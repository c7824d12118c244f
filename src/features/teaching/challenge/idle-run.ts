/** Plays a challenge without a move, to see what its set-up does by itself. */
import { readEvents, type LogMark } from '#cluster/events/event-log.ts';
import type { ExpectationState } from '#cluster/replay/timeline.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { isUserSession } from '#protocols/log-service/operation.ts';
import { GoalTracker } from './goal.ts';
import { WORK_MAX } from './judge.ts';
import type { ChallengeHeader } from './setup.ts';

export interface IdleRun {
  /** The parts of the goal once the nodes have started, and at the end. */
  readonly atStart: readonly ExpectationState[];
  readonly atEnd: readonly ExpectationState[];
  readonly isSolved: boolean;
  /** The time at which the judge's work limit ended an undecided run, µs. */
  readonly gaveUpAt: number | null;
  /** The values that any node learned. */
  readonly learned: readonly string[];
  /** Whether clients issue operations of their own. */
  readonly hasLoad: boolean;
  /** The index in the script of the step at which a trace stopped. */
  readonly impossibleStep: number | null;
  /** The error of each refused command, by its index in the script. */
  readonly refused: ReadonlyMap<number, string>;
}

/** The work after which a run with a decided goal has shown enough of its values and commands. */
const DECIDED_WORK_MAX = 20_000;

export function playIdle(header: ChallengeHeader): IdleRun {
  const cluster = new InlineCluster(header);
  const { log, journal, refused } = cluster.scheduler;
  const goal = new GoalTracker(header);
  const learned = new Set<string>();
  let hasLoad = false;
  let stuckAt: number | undefined;
  let mark: LogMark = { chunk: 0, offset: 0, seq: 0, at: 0 };
  const observe = (): void => {
    for (const event of log.seq === mark.seq ? [] : readEvents(log.since(mark)!)) {
      goal.take(event);
      if (event.type === 'chosen' || event.type === 'decided') learned.add(event.value);
      if (event.type === 'handStuck') stuckAt ??= event.seq;
      hasLoad ||= event.type === 'invoke' && !isUserSession(event.session);
    }
    mark = log.mark();
    goal.advanceTo(cluster.now);
  };
  while (cluster.step(1));
  observe();
  const atStart = goal.states();
  let isRunning = true;
  for (let slices = 0; isRunning && log.seq + slices <= (goal.isDecided ? DECIDED_WORK_MAX : WORK_MAX); slices++) {
    if (cluster.scheduler.awaitsStep) cluster.letRun();
    isRunning = cluster.runNextSlice(header.challenge.until);
    observe();
  }
  goal.checkReplies();
  const skipped = journal.filter((entry) => entry.refused && refused.some(({ command }) => command === entry.command));
  const impossible =
    journal.find((entry) => entry.refused && !skipped.includes(entry)) ??
    journal.findLast(({ seq }) => stuckAt !== undefined && seq <= stuckAt);
  return {
    atStart,
    atEnd: goal.states(),
    isSolved: goal.isDecided && goal.failure === null,
    gaveUpAt: goal.isDecided ? null : Math.round(cluster.now / 1e6) * 1e6,
    learned: [...learned],
    hasLoad,
    impossibleStep: impossible?.scripted ?? null,
    refused: new Map(skipped.map(({ scripted }, index) => [scripted!, refused[index]!.error])),
  };
}
