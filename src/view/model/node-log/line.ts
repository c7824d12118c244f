/** A line of the log, and the events that belong to it. */
import type { LogRow } from '#view/text/log.ts';
import type { Recall } from '#protocols/kit/face/narrator.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';

/**
 * A `count` has replies that have led to nothing yet. `gossip` folds a node's routine steps. An `act` is what the user
 * or a scenario did.
 */
export type LineKind = 'step' | 'count' | 'gossip' | 'act' | 'violation';

export interface LineRow extends LogRow {
  /** Set on the loss of a packet whose link was still open when it left. */
  readonly isCutInFlight?: true;
  /** Set on a crash that came before the node's disk had synced. */
  readonly losesSave?: true;
}

export interface LogLine {
  readonly kind: LineKind;
  /** `null` for an act on the whole cluster. */
  readonly node: NodeId | null;
  /** The first event of the line's own step, and its virtual time in µs. Lines are ordered by `seq`. */
  readonly seq: number;
  readonly at: number;
  /** The number of events up to the end of that step. */
  end: number;
  /** What was known of the node before and after the step. */
  readonly before: Recall;
  readonly after: Recall;
  /** The events that the line tells, in the order in which they are read. */
  readonly rows: LineRow[];
  /** Events that came too late to matter, and what became of the line's packets. */
  readonly later: LineRow[];
  /** The later line that has taken this one over. In the past before that line, this one still stands. */
  mergedInto: LogLine | null;
  /** Set once the line is printed, after which it must not change. */
  isSealed: boolean;
}

/** Whether a line stands in the log after `moment` events. Later lines stand as they do at the end. */
export function standsAt(line: LogLine, moment: number): boolean {
  return line.mergedInto === null || (line.seq < moment && moment <= line.mergedInto.seq);
}

/** Returns a line's events up to a moment, in the order of the run. */
export function eventsOf({ rows, later }: LogLine, moment = Infinity): LogRow[] {
  return [...rows, ...later].filter(({ event }) => event.seq < moment).sort((a, b) => a.event.seq - b.event.seq);
}
