/** Divides the story's entries among the periods, and picks those that a folded period shows. */
import type { Period } from '#cluster/results/period.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { countUpTo } from '#util/bisect.ts';
import type { StoryEntry } from './entries.ts';

/** An island's attempts keep their entries up to this number, which a single contested decision rarely exceeds. */
const ATTEMPTS_MAX = 8;
/** The number of entries below the current heading, and the same while only the built-in client adds any. */
const LATEST_MAX = 12;
const LATEST_ROUTINE_MAX = 2;

/** Returns the index of the period that holds an event. */
export function periodIndexOf(periods: readonly Period[], seq: number): number {
  return Math.max(0, countUpTo(periods, seq, (period) => period.seq) - 1);
}

function islandOf(period: Period | undefined, node: NodeId | null): number {
  return period?.islands.findIndex(({ nodes, clients }) => nodes.includes(node!) || clients.includes(node!)) ?? -1;
}

/** Identifies the period and the island of a node's event. Only events with the same key may share an entry. */
export function islandKey(periods: readonly Period[], seq: number, node: NodeId | null): string {
  const index = periodIndexOf(periods, seq);
  return `${index} ${islandOf(periods[index], node)}`;
}

/** Whether an entry stays in sight however old it is: a violation, its evidence, or an offer to propose again. */
export function isPinned({ tone, again }: StoryEntry): boolean {
  return tone === 'broken' || tone === 'evidence' || again !== undefined;
}

/** Returns the current period's latest entries, without the retries that its sentences sum up. */
export function latestEntries(period: Period, entries: readonly StoryEntry[], isBusy: boolean): StoryEntry[] {
  if (isBusy && !entries.slice(-LATEST_MAX).some(({ tone }) => tone === 'own')) return latestDecisions(entries);
  const isSummedUp = (node: NodeId): boolean => {
    const island = period.islands[islandOf(period, node)];
    if (island === undefined) return false;
    const attempts = entries.filter(({ attemptOf }) => island.nodes.includes(attemptOf!));
    return island.quorum ? attempts.length > ATTEMPTS_MAX : island.campaigns + island.preVotes > 0;
  };
  return entries
    .filter(({ attemptOf }) => attemptOf === undefined || !isSummedUp(attemptOf))
    .filter((entry, i, { length }) => i >= length - LATEST_MAX || entry.tone === 'own' || isPinned(entry));
}

/** Routine decisions take one line each, so that the headings above them keep still. */
function latestDecisions(entries: readonly StoryEntry[]): StoryEntry[] {
  const latest = entries.filter(({ tone }) => tone === 'chosen' || tone === 'aborted').slice(-LATEST_ROUTINE_MAX);
  return entries
    .filter((entry) => isPinned(entry) || entry.tone === 'own' || latest.includes(entry))
    .map((entry) => (entry.tone === 'chosen' ? { ...entry, detail: undefined } : entry));
}
