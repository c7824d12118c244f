/** Ready-made regions for any number of servers. Their round trips are round, illustrative figures. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Region } from './regions.ts';
import { completeNetwork } from './settings.ts';

export interface RegionPreset {
  readonly name: string;
  readonly label: string;
  readonly meaning: string;
  readonly regions: readonly Omit<Region, 'nodes'>[];
}

/** The default network of a run with regions: that of one data centre. */
export const REGION_NETWORK = completeNetwork({ latency: { distribution: 'uniform', min: 100, max: 400 } });

export const regionPresets: readonly RegionPreset[] = [
  {
    name: 'one-data-centre',
    label: 'One data centre',
    meaning: 'All nodes in one building, with round trips of about half a millisecond.',
    regions: [{ name: 'dc', roundTrips: [0] }],
  },
  {
    name: 'three-zones',
    label: 'Three zones',
    meaning: 'Three data centres near one city, with round trips of 2 ms between them.',
    regions: [
      { name: 'zone-a', roundTrips: [0, 2000, 2000] },
      { name: 'zone-b', roundTrips: [2000, 0, 2000] },
      { name: 'zone-c', roundTrips: [2000, 2000, 0] },
    ],
  },
  {
    name: 'three-continents',
    label: 'Three continents',
    meaning: 'America, Europe and Asia, with round trips of 80 to 220 ms between them.',
    regions: [
      { name: 'America', roundTrips: [0, 80_000, 160_000] },
      { name: 'Europe', roundTrips: [80_000, 0, 220_000] },
      { name: 'Asia', roundTrips: [160_000, 220_000, 0] },
    ],
  },
];

/**
 * Spreads the voters evenly over the regions in ID order: five become 2, 2 and 1. Non-voting members are assigned from
 * the last region, and clients from the first.
 */
export function assignToRegions(
  regions: RegionPreset['regions'],
  { voters, nonVoting, clients }: Record<'voters' | 'nonVoting' | 'clients', readonly NodeId[]>,
): Region[] {
  const count = regions.length;
  const first = (index: number): number =>
    index * Math.floor(voters.length / count) + Math.min(index, voters.length % count);
  return regions.map(({ name, roundTrips }, index) => ({
    name,
    nodes: [
      ...voters.slice(first(index), first(index + 1)),
      ...nonVoting.filter((_, i) => i % count === count - 1 - index),
      ...clients.filter((_, i) => i % count === index),
    ].sort((a, b) => a - b),
    roundTrips,
  }));
}
