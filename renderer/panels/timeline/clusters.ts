/** Marks that would lie on top of each other stand together as one. Pure; lengths in CSS pixels. */
import type { Mark, MarkKind } from '../../../src/contract/index.ts';
import { markLooks, type MarkLook } from './mark-looks.ts';

/** Room at both ends of the track, so that a mark at an end is whole. */
export const TRACK_PAD = 12;
/** Marks nearer to each other than this are one. */
const GAP = { above: 5, below: 9 } as const;
/** From one note to the next, and to a mark beside it; and how far a note moves for that, nearest first. */
const NOTE_GAP = 15;
const NOTE_CLEAR = 12;
const NOTE_SHIFTS = [0, ...[3, 6, 9, 12, 15, 18, 21, 24].flatMap((shift) => [-shift, shift])];

export interface Cluster {
  readonly x: number;
  readonly lane: MarkLook['lane'];
  /** Of the most important among them. */
  readonly kind: MarkKind;
  readonly count: number;
  /** In the list of marks: the first, and the one after the last. Marks of the other lane may lie between. */
  readonly from: number;
  readonly to: number;
}

/** Where on a track of this width the moment after `seq` of `total` events lies. */
export function placeOf(seq: number, total: number, width: number): number {
  return TRACK_PAD + (Math.max(0, width - 2 * TRACK_PAD) * seq) / Math.max(1, total);
}

/** Ascending places on the track, moved apart until each is `gap` from the next, as far as the track has room. */
export function sideBySide(places: readonly number[], gap: number, width: number): number[] {
  const step = Math.min(gap, Math.max(0, width - 2 * TRACK_PAD) / Math.max(1, places.length - 1));
  let last = -Infinity;
  return places.map(
    (x, i) => (last = Math.min(Math.max(x, last + step), width - TRACK_PAD - (places.length - 1 - i) * step)),
  );
}

/**
 * Where the notes at these moments stand: beside each other, and beside the marks of their lane where there is room.
 */
export function placesOfNotes(
  moments: readonly number[],
  total: number,
  width: number,
  clusters: readonly Cluster[],
): number[] {
  const places = sideBySide(
    moments.map((seq) => placeOf(Math.min(seq, total), total, width)),
    NOTE_GAP,
    width,
  );
  places.forEach((wanted, i) => {
    const [from, to] = [
      i === 0 ? TRACK_PAD : places[i - 1]! + NOTE_GAP,
      i === places.length - 1 ? width - TRACK_PAD : places[i + 1]! - NOTE_GAP,
    ];
    const isFree = (x: number): boolean =>
      from <= x && x <= to && clusters.every((mark) => mark.lane !== 'above' || Math.abs(mark.x - x) >= NOTE_CLEAR);
    places[i] = wanted + (NOTE_SHIFTS.find((shift) => isFree(wanted + shift)) ?? 0);
  });
  return places;
}

/** The moment at a place on the track: a whole number of events from 0 to `total`. */
export function momentAt(x: number, total: number, width: number): number {
  const share = (x - TRACK_PAD) / Math.max(1, width - 2 * TRACK_PAD);
  return Math.round(Math.min(1, Math.max(0, share)) * total);
}

/** In one pass over the marks, which are ascending. */
export function clusterMarks(marks: readonly Mark[], total: number, width: number): Cluster[] {
  const clusters: Cluster[] = [];
  const open: Record<MarkLook['lane'], { -readonly [K in keyof Cluster]: Cluster[K] } | null> = {
    above: null,
    below: null,
  };
  /** When the last alarm was raised. What one step does is one alarm, however many checks it fails. */
  let alarmAt = -1;
  marks.forEach(({ seq, at, kind }, index) => {
    const { lane, rank, shape } = markLooks[kind];
    const x = placeOf(seq + 1, total, width);
    const last = open[lane];
    const isSameAlarm = shape === 'alarm' && at === alarmAt;
    if (shape === 'alarm') alarmAt = at;
    if (last === null || (x - last.x >= GAP[lane] && !isSameAlarm)) {
      clusters.push((open[lane] = { x, lane, kind, count: 1, from: index, to: index + 1 }));
      return;
    }
    last.count++;
    last.to = index + 1;
    if (rank > markLooks[last.kind].rank) last.kind = kind;
  });
  return clusters;
}

/** The cluster nearest to a place, if one is near; on either lane. */
export function clusterNear(clusters: readonly Cluster[], x: number): Cluster | null {
  let nearest: Cluster | null = null;
  for (const cluster of clusters) {
    const distance = Math.abs(cluster.x - x);
    if (distance <= 6 && (nearest === null || distance < Math.abs(nearest.x - x))) nearest = cluster;
  }
  return nearest;
}
