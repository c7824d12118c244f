/** Finds the uncommitted entries that a program has given up, from the logs that it reports. */
import { ENGINE_REPORTED_DISCARDS } from '#kit/engine.ts';
import { getPaged } from '#util/paged.ts';
import type { PuppetTurn } from './printed.ts';
import type { ReportedEntry } from './report.ts';

/** Call it at the end of a step, because a program may cut its log in one report and write it back in the next. */
export function announceDiscards({ state: { report, setup }, port, out }: PuppetTurn): void {
  if (report === null || report.removed.size === 0) return;
  const { committed, protocol } = port.shared.facts;
  // In Raft, two no-ops differ by their terms. Elsewhere, a value may be proposed again in a later one.
  const isSame = ({ value, rank }: ReportedEntry, other: string, term = 0): boolean =>
    value === other && (protocol !== 'raft' || !rank || term === 0 || rank.round === term);
  const isGivenUp = ([slot, entry]: [number, ReportedEntry]): boolean => {
    const [now, winner] = [getPaged(report.log, slot), getPaged(committed, slot)];
    if (now !== undefined && isSame(entry, now.value, now.rank?.round)) return false;
    if (winner !== undefined) return !isSame(entry, winner.value, winner.term);
    // A snapshot does not show what it holds.
    return now !== undefined || slot >= report.first;
  };
  const entries = [...report.removed].filter(isGivenUp).map(([slot, { value }]) => ({ slot, value }));
  report.removed.clear();
  if (entries.length > 0 && setup.engine >= ENGINE_REPORTED_DISCARDS)
    out.push({ type: 'discarded', entries: entries.sort((a, b) => a.slot - b.slot) });
}
