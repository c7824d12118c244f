import { latencyText, momentText } from '#util/format.ts';
import type { ComparisonStatus } from '#features/experiments/compare/live.ts';
import type { LeaderlessGap } from '#features/experiments/compare/measured.ts';
import type { Term, World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { compareRanks } from '#protocols/kit/votes/rank.ts';
import { faceIn } from '#view/model/cluster.ts';
import { isAborted } from '#view/model/words.ts';
import { termInk } from '#view/picture/inks.ts';

export const SPAN_US = 30_000_000;

/** A time interval, as fractions of the width. */
interface TimelineSpan {
  readonly left: number;
  readonly right: number;
}

export interface LeaderSpan extends TimelineSpan {
  readonly node: NodeId;
  readonly term: Term;
  /** The term's colour, as a design token. */
  readonly ink: string;
  /**
   * Whether this is the thin bar that spans the whole term, including times when the node only believes that it leads.
   */
  readonly vain: boolean;
}

export interface LeaderTimeline {
  readonly reigns: readonly LeaderSpan[];
  /** The visible periods without a leader. `us` is the full duration, and `open` means not yet ended. */
  readonly gaps: readonly (TimelineSpan & { readonly us: number; readonly open: boolean })[];
  readonly decisions: readonly number[];
  readonly aborts: readonly number[];
  /** The fraction of the width, from the left, in which decisions may be missing: only the latest ones are kept. */
  readonly forgotten: number;
}

/** Returns the start (µs) of the visible span that ends at `now`; never negative. */
export function liveSpanStart(now: number): number {
  return Math.max(0, now - SPAN_US);
}

/**
 * Returns the start (µs) of a visible span that contains `at`.
 * @param before the current start, which is kept if possible
 * @param end the live time
 */
export function spanStartFor(at: number, before: number, end: number): number {
  if (at >= before && at <= before + SPAN_US) return before;
  return Math.max(0, Math.min(at - SPAN_US / 2, liveSpanStart(end)));
}

/** Returns the position of `at` in the span that starts at `from`. Values from 0 to 1 are visible. */
export function shareOf(at: number, from: number): number {
  return (at - from) / SPAN_US;
}

/** @param now the time up to which the timeline is drawn, µs */
export function leaderTimelineOf(
  world: World,
  gaps: ComparisonStatus['gaps'][number],
  now: number,
  from = liveSpanStart(now),
): LeaderTimeline {
  const { terms, chosen, forgottenUpTo } = world;
  const share = (at: number): number => Math.min(1, Math.max(0, shareOf(Math.min(at, now), from)));
  const stretch = (begin: number, until: number): TimelineSpan => ({ left: share(begin), right: share(until) });
  const isSeen = ({ left, right }: TimelineSpan): boolean => right - left > 0.0005;
  const reigns = terms.flatMap((term): LeaderSpan[] => {
    const [node, ink] = [term.node, termInk(world, term.rank)];
    const end = term.until ?? now;
    const successor = terms.find(({ rank, from: begun }) => compareRanks(rank, term.rank) > 0 && begun < end);
    const led = subtractGaps(gaps, term.from, successor?.from ?? end).map(([begin, until]) => ({
      ...stretch(begin, until),
      node,
      term,
      ink,
      vain: false,
    }));
    return [{ ...stretch(term.from, end), node, term, ink, vain: true }, ...led].filter(isSeen);
  });
  const lacking = gaps.map((gap: LeaderlessGap) => ({
    ...stretch(gap.from, gap.until ?? now),
    us: Math.min(gap.until ?? now, now) - gap.from,
    open: (gap.until ?? Infinity) > now,
  }));
  const face = faceIn(world);
  const marks = (areAborts: boolean): number[] =>
    [...chosen.values()]
      .filter(({ at, value }) => at <= now && isAborted(face, value) === areAborts)
      .map(({ at }) => shareOf(at, from))
      .filter((at) => at >= 0 && at <= 1);
  const kept = [...chosen.values()].filter(({ slot }) => slot > forgottenUpTo);
  const forgotten = forgottenUpTo === 0 ? 0 : share(Math.min(now, ...kept.map(({ at }) => at)));
  return { reigns, gaps: lacking.filter(isSeen), decisions: marks(false), aborts: marks(true), forgotten };
}

/**
 * Returns the longest label that fits into a gap. None says that the cluster stood still: votes that were under way can
 * still decide.
 * @param letters how many characters fit into the whole width
 */
export function gapLabel({ us, open, left, right }: LeaderTimeline['gaps'][number], letters: number): string {
  const time = latencyText(Math.round(us / 100_000) * 100_000);
  const soFar = open ? ', so far' : '';
  const labels = [`${time} without a working leader${soFar}`, `${time}${soFar}`];
  return labels.find(({ length }) => length <= (right - left) * letters) ?? '';
}

function subtractGaps(
  gaps: readonly LeaderlessGap[],
  from: number,
  until: number,
): (readonly [from: number, until: number])[] {
  const left: (readonly [number, number])[] = [];
  let at = from;
  for (const gap of gaps) {
    if (gap.from >= until) break;
    if (gap.from > at) left.push([at, gap.from]);
    at = Math.max(at, gap.until ?? Infinity);
  }
  return at < until ? [...left, [at, until]] : left;
}

/** The rightmost tick position, as a fraction of the width. A label beyond it would be clipped. */
const LAST_TICK = 0.985;
const TICK_US = 5_000_000;

export function ticksFrom(from: number): readonly { readonly at: number; readonly text: string }[] {
  const ticks = [];
  for (let at = Math.ceil(from / TICK_US) * TICK_US; shareOf(at, from) < LAST_TICK; at += TICK_US)
    ticks.push({ at: shareOf(at, from), text: momentText(at) });
  return ticks;
}
