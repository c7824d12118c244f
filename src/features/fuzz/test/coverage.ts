/** Adds up how far the rounds of a test got, and says what they could not show. */
import { NO_COVERAGE, type Coverage } from '#protocols/program/checks/facts.ts';
import { plural } from '#util/plural.ts';
import { OPAQUE_TRAFFIC } from '../program/timing.ts';
import { doubts, type Recovery } from '../judge/doubts.ts';
import { gap, limit, type Omission } from './report.ts';
import type { RoundResult } from './test.ts';

export class CoverageTally {
  total: Coverage = NO_COVERAGE;
  private isOpaque = false;
  private readonly recoveries = new Map<Recovery, number>();

  /** @param hasFaults whether the round had anything to recover from */
  add({ coverage = NO_COVERAGE, recovery, timing }: RoundResult, hasFaults: boolean): void {
    const { total, recoveries } = this;
    this.isOpaque ||= timing?.traffic.isOpaque === true;
    this.total = {
      longestLog: Math.max(total.longestLog, coverage.longestLog),
      snapshots: total.snapshots + coverage.snapshots,
      leaderChanges: total.leaderChanges + coverage.leaderChanges,
    };
    if (recovery && hasFaults) recoveries.set(recovery, (recoveries.get(recovery) ?? 0) + 1);
  }

  notChecked(): Omission[] {
    const { longestLog, snapshots } = this.total;
    const lines = Object.entries(doubts).flatMap(([name, why]) => {
      const rounds = this.recoveries.get(name as Recovery);
      // The first round of a stage has only that stage's faults.
      if (rounds === undefined || (name === 'faults' && rounds === 1 && this.recoveries.has('recovered'))) return [];
      // The first two follow from the faults that the user chose.
      const isGap = name !== 'faults' && name !== 'disk' && !this.recoveries.has('recovered');
      return {
        text: `In ${plural(rounds, 'round')}, Synod could not tell whether every server recovered: ${why}.`,
        isGap,
      };
    });
    if (longestLog === 0)
      lines.push(limit('The length of the logs and any snapshots are unknown: the program reported no log.'));
    else if (snapshots === 0)
      lines.push(
        limit(
          `No snapshot was seen, in logs up to index ${longestLog}. If the program takes any, take them sooner and report them.`,
        ),
      );
    return this.isOpaque ? [gap(OPAQUE_TRAFFIC), ...lines] : lines;
  }
}

/** Returns the empty text if the program reported neither a log nor a change of leader. */
export function coverageText({ longestLog, snapshots, leaderChanges }: Coverage): string {
  const parts = [
    ...(longestLog > 0 ? [`logs up to index ${longestLog}`, plural(snapshots, 'snapshot')] : []),
    ...(leaderChanges > 0 ? [plural(leaderChanges, 'leader change')] : []),
  ];
  return parts.length === 0 ? '' : `Reached, by the program’s reports: ${parts.join(', ')}.`;
}
