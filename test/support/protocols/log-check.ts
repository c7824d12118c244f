import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { eventsOf } from '../events.ts';
import type { RandomRun } from '../random/random-run.ts';

export interface CheckedLogRun {
  readonly wrong: readonly string[];
  readonly events: readonly RunEvent[];
  readonly answered: number;
  /** `null` if the checker reached no verdict. */
  readonly linearizable: boolean | null;
}

/** @param reads whether a non-linearizable history counts as a violation */
export function checkRun({ header, script, until }: RandomRun, reads: boolean): CheckedLogRun {
  const cluster = new InlineCluster({ ...header, script });
  cluster.runUntil(until);
  const events = eventsOf(cluster.scheduler.log);
  const history = historyOf(events);
  const verdict = checkHistory(history);
  const linearizable = verdict.type === 'unknown' ? null : verdict.type === 'linearizable';
  const wrong = cluster.scheduler.violations.map(({ check, text }) => `${check}: ${text}`);
  if (reads && linearizable === false) wrong.push('what clients saw is not linearizable');
  return { wrong, events, answered: history.calls.filter(({ result }) => result !== null).length, linearizable };
}
