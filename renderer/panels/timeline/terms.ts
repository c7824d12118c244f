/**
 * Leaders' terms for the timeline. A world retains only the latest `TERMS_KEPT_MAX`, so earlier ones are remembered
 * here. Terms that the window never saw (the run was loaded, or the window was hidden) are inferred from marks, and
 * assumed to end when the leader crashes or another is elected.
 */
import type { TimelineMark } from '#cluster/replay/timeline.ts';
import type { Term } from '#cluster/world/world.ts';
import { inRank, type Face } from '#protocols/kit/face/face.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';

/** One leader's term. `text` is its label: `n2 7.2`, or `n2` if it is known only from a mark. */
export interface TermSpan {
  readonly node: NodeId;
  readonly rank?: Rank;
  readonly text: string;
  /** For a short bar, the label without the rank's word: `n2 3` for `n2 term 3`. */
  readonly shortText?: string;
  /** The tooltip's text, such as `n2 led in ballot 7.2`. */
  readonly summary: string;
  /** The number of the term's first event. */
  readonly seq: number;
  /** Virtual time, µs. `until` is `null` while the term lasts. */
  readonly from: number;
  readonly until: number | null;
  readonly untilSeq?: number | undefined;
  /** The row in which the term is drawn: 1 if it overlaps a term in row 0. */
  readonly lane: 0 | 1;
}

export class TermMemory {
  private readonly seen = new Map<number, Term>();
  private latest: readonly Term[] = [];

  /** Records a world's terms. Returns whether the list changed. */
  learn(terms: readonly Term[]): boolean {
    if (terms === this.latest) return false;
    this.latest = terms;
    for (const term of terms) {
      // A past world shows a term as still open, so do not overwrite a known end.
      if (term.until !== null || !this.seen.has(term.seq)) this.seen.set(term.seq, term);
    }
    return true;
  }

  clear(): void {
    this.seen.clear();
    this.latest = [];
  }

  spans(face: Face, marks: readonly TimelineMark[]): TermSpan[] {
    const spans = [...this.seen.values()].map(({ node, rank: own, seq, from, until, untilSeq }) => {
      const rank = face.rank(own);
      return {
        node,
        rank: own,
        text: `${nameOf(node)} ${rank.name ?? rank.text}`,
        ...(rank.name !== undefined && { shortText: `${nameOf(node)} ${own.round}` }),
        summary: `${nameOf(node)} led ${inRank(face, own)}`,
        seq,
        from,
        until,
        untilSeq,
      };
    });
    const marked = marks.flatMap((mark, index) => {
      if (mark.kind !== 'leader' || mark.node === null || this.seen.has(mark.seq)) return [];
      const end = endAfter(marks, index);
      return [
        {
          node: mark.node,
          text: nameOf(mark.node),
          summary: nameOf(mark.node),
          seq: mark.seq,
          from: mark.at,
          until: end?.at ?? null,
          untilSeq: end?.seq,
        },
      ];
    });
    return inLanes([...spans, ...marked].sort((a, b) => a.seq - b.seq));
  }
}

function endAfter(marks: readonly TimelineMark[], index: number): TimelineMark | null {
  const { node } = marks[index]!;
  for (let i = index + 1; i < marks.length; i++) {
    const { kind, node: whose } = marks[i]!;
    if (kind === 'leader' || (kind === 'crash' && whose === node)) return marks[i]!;
  }
  return null;
}

function inLanes(spans: readonly Omit<TermSpan, 'lane'>[]): TermSpan[] {
  const free = [-Infinity, -Infinity];
  return spans.map((span) => {
    const lane = free[0]! <= span.from || free[0]! <= free[1]! ? 0 : 1;
    free[lane] = span.until ?? Infinity;
    return { ...span, lane };
  });
}
