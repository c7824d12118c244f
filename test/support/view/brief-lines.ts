/** The short lines of a run's log, without a window. */
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { proofSummaryOf } from '#protocols/proofs.ts';
import { briefText } from '#view/model/node-log/brief-line.ts';
import { BriefLog } from '#view/model/node-log/brief-log.ts';
import { LineWriter } from '#view/model/node-log/line-text.ts';
import { LogLines } from '#view/model/node-log/log-lines.ts';
import { logRow } from '#view/text/log.ts';
import { eventsOf } from '../events.ts';
import { followPeriods } from './follow-periods.ts';

/** Takes a run's rows one by one, and gives its lines at any moment. */
export function followLines(header, { only = null as number | null, isLesson = false } = {}) {
  const protocol = protocolNamed(header.protocol);
  const [log, writer] = [new LogLines(protocol, only), new LineWriter(protocol)];
  const textOf = (line) => writer.text(line, { servers: header.nodes, periods: [] });
  const proven = proofSummaryOf(header.protocol);
  const brief = new BriefLog(protocol, { header, proven, isLesson, only, textOf });
  return {
    take: (row) => log.take(row),
    lines(world, periods = [], { until = Infinity, latest = Infinity } = {}) {
      log.endStep();
      return brief
        .lines(log, { world, periods, until })
        .slice(-latest)
        .map((line) => ({ ...line, ...line.tell(world), text: briefText(world, line) }));
    },
  };
}

export function briefLinesOf({ scheduler: { header, log } }, options = {}) {
  const [world, follower, account] = [createWorld(header), followLines(header, options), followPeriods(header)];
  for (const event of eventsOf(log)) {
    follower.take(logRow(world, event));
    applyEvent(world, event);
    account.take(event);
  }
  return follower.lines(world, account.periods());
}
