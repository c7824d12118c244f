/** The words beside marks of the timeline, wherever they cover nothing. Pure; lengths in CSS pixels. */
import { textWidth, type Mark } from '../../../src/contract/index.ts';
import type { Cluster } from './clusters.ts';

/** From a mark to its own words, and from these to anything else: it must be plain whose they are. */
const OWN_GAP = 9;
const OTHER_GAP = 16;

export interface Label {
  readonly cluster: Cluster;
  readonly text: string;
  /** Where it begins or ends: at its mark. */
  readonly x: number;
  readonly align: 'start' | 'end';
}

interface Track {
  readonly width: number;
  /** Of the type. */
  readonly size: number;
  /** Places of whatever else stands on the track: notes and decisions. */
  readonly others: readonly number[];
}

/**
 * Words stand after their mark, or else before it. Marks that are drawn as one have none: they would tell a part only.
 */
export function labelsOf(
  marks: readonly Mark[],
  clusters: readonly Cluster[],
  { width, size, others }: Track,
): Label[] {
  const labels: Label[] = [];
  for (const lane of ['above', 'below'] as const) {
    const own = clusters.filter((cluster) => cluster.lane === lane);
    const taken = [...own.map(({ x }) => x), ...others];
    for (const cluster of own) {
      const text = cluster.count === 1 ? marks[cluster.from]?.label : undefined;
      if (text === undefined) continue;
      for (const side of [1, -1]) {
        const reach = OWN_GAP + textWidth(text, size);
        const end = cluster.x + side * reach;
        const isInTheWay = (x: number): boolean => side * (x - cluster.x) > OWN_GAP / 2 && side * (x - end) < OTHER_GAP;
        if (end < 0 || end > width || taken.some(isInTheWay)) continue;
        labels.push({ cluster, text, x: cluster.x + side * OWN_GAP, align: side > 0 ? 'start' : 'end' });
        taken.push(end);
        break;
      }
    }
  }
  return labels;
}
