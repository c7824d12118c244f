/** Who led when in each cluster, and each decision, on one scale of virtual time. Pure. */
import {
  compareRanks,
  type ComparisonNews,
  type Gap,
  type NodeId,
  type Term,
  type World,
} from '../../src/contract/index.ts';

/** Virtual time that the lines show, µs. */
export const SPAN_US = 30_000_000;

/** A stretch of time, as shares of the width. */
interface Stretch {
  readonly left: number;
  readonly right: number;
}

export interface Reign extends Stretch {
  readonly node: NodeId;
  readonly term: Term;
  /** It leads in its own opinion only. */
  readonly vain: boolean;
}

export interface Line {
  readonly reigns: readonly Reign[];
  /** How long nobody led, µs, for those that began and ended in sight. */
  readonly gaps: readonly (Stretch & { readonly us: number; readonly open: boolean })[];
  readonly decisions: readonly number[];
}

/** Where the lines begin when they end now, µs. The beginning of a run stays at the left. */
export function latestFrom(now: number): number {
  return Math.max(0, now - SPAN_US);
}

/**
 * Where the lines begin so that a moment is in sight, µs.
 * @param before where they begin until now: they stay while they can
 * @param end how far the clusters have got
 */
export function fromFor(at: number, before: number, end: number): number {
  if (at >= before && at <= before + SPAN_US) return before;
  return Math.max(0, Math.min(at - SPAN_US / 2, latestFrom(end)));
}

/** Where a moment stands in lines that begin at `from`, from 0 to 1; outside of that, it is not in sight. */
export function shareOf(at: number, from: number): number {
  return (at - from) / SPAN_US;
}

/** @param now how far the cluster has got, µs */
export function lineOf(
  { terms, chosen }: World,
  gaps: ComparisonNews['gaps'][number],
  now: number,
  from = latestFrom(now),
): Line {
  const share = (at: number): number => Math.min(1, Math.max(0, shareOf(at, from)));
  const stretch = (begin: number, until: number): Stretch => ({ left: share(begin), right: share(until) });
  const isSeen = ({ left, right }: Stretch): boolean => right - left > 0.0005;
  const reigns = terms.flatMap((term): Reign[] => {
    const { node } = term;
    const end = term.until ?? now;
    const successor = terms.find(({ rank, from: begun }) => compareRanks(rank, term.rank) > 0 && begun < end);
    const led = without(gaps, term.from, successor?.from ?? end).map(([begin, until]) => ({
      ...stretch(begin, until),
      node,
      term,
      vain: false,
    }));
    return [{ ...stretch(term.from, end), node, term, vain: true }, ...led].filter(isSeen);
  });
  const lacking = gaps.map((gap: Gap) => ({
    ...stretch(gap.from, gap.until ?? now),
    us: (gap.until ?? now) - gap.from,
    open: gap.until === null,
  }));
  const decisions = [...chosen.values()].map(({ at }) => shareOf(at, from)).filter((at) => at >= 0 && at <= 1);
  return { reigns, gaps: lacking.filter(isSeen), decisions };
}

/** What is left of a stretch of time without the gaps in it. */
function without(gaps: readonly Gap[], from: number, until: number): (readonly [from: number, until: number])[] {
  const left: (readonly [number, number])[] = [];
  let at = from;
  for (const gap of gaps) {
    if (gap.from >= until) break;
    if (gap.from > at) left.push([at, gap.from]);
    at = Math.max(at, gap.until ?? Infinity);
  }
  return at < until ? [...left, [at, until]] : left;
}

/** No tick stands further to the right, as a share of the width: it would be cut off at the edge. */
const LAST_TICK = 0.985;
/** Virtual time between two ticks, µs. */
const TICK_US = 5_000_000;

/** Whole seconds in sight, so many apart that they can be read. */
export function ticksFrom(from: number): readonly { readonly at: number; readonly text: string }[] {
  const ticks = [];
  for (let at = Math.ceil(from / TICK_US) * TICK_US; shareOf(at, from) < LAST_TICK; at += TICK_US)
    ticks.push({ at: shareOf(at, from), text: `${at / 1_000_000} s` });
  return ticks;
}
