import type { NodeId } from '#protocols/kit/protocol.ts';
import { partitionPoint } from '#util/bisect.ts';
import type { Island, Wait } from '../period.ts';
import { HEALTHY, type AskerCause, type Cause, type CauseKind, type Diagnosis, type RowCauses } from './cause.ts';

const SEQUEL_MAX = 2;

/** The time for which a cause kept an asker waiting. `to` is Infinity while it does. */
type Span = AskerCause & { readonly from: number; readonly to: number };

/** Remembers the causes of one period, to tell which of them held for most of a wait. */
export class CauseHistory {
  #diagnosis: Diagnosis = HEALTHY;
  readonly #spans = new Map<NodeId, Span[]>();

  add(diagnosis: Diagnosis, at: number): void {
    this.#diagnosis = diagnosis;
    for (const spans of this.#spans.values())
      if (spans.at(-1)?.to === Infinity) spans.push({ ...spans.pop()!, to: at });
    for (const asker of diagnosis.askers) {
      const spans = this.#spans.get(asker.node) ?? [];
      const last = spans.at(-1);
      // What was unknown is explained in hindsight, and a cause that goes on has newer figures.
      const goesOn = last?.since === asker.since && [asker.cause.kind, 'unknown'].includes(last.cause.kind);
      const from = goesOn ? spans.pop()!.from : Math.max(asker.since, last?.to ?? 0);
      spans.push({ from, to: Infinity, ...asker });
      this.#spans.set(asker.node, spans);
    }
  }

  /** Forgets what ended before a new period. */
  forget(): void {
    for (const spans of this.#spans.values()) spans.splice(0, spans.length - Number(spans.at(-1)?.to === Infinity));
  }

  rowOf({ nodes, clients }: Island, longest: Wait | null): RowCauses {
    const first = nodes[0] ?? clients[0]!;
    const causeAtEnd = this.#diagnosis.islands.find(({ island }) => island.includes(first))?.cause ?? null;
    const stall = longest && this.#causeOf(longest);
    return { cause: stall ?? causeAtEnd, causeAtEnd, hasStalled: stall !== null };
  }

  #causeOf({ request, from, to }: Wait): Cause | null {
    const all = this.#spans.get(request.node) ?? [];
    const shares = new Map<CauseKind, { time: number; longest: number; cause: Cause }>();
    let before: Cause | undefined;
    let stallAfter = Infinity;
    for (let i = partitionPoint(0, all.length, (index) => all[index]!.to <= from); (all[i]?.from ?? to) < to; i++) {
      const span = all[i]!;
      const time = Math.min(to, span.to) - Math.max(from, span.from);
      if (time === 0) continue;
      // The wait for a retry is part of what the fault before it cost, unless it is far longer.
      const isSequel: boolean =
        span.cause.kind === 'retry' && before !== undefined && time <= SEQUEL_MAX * shares.get(before.kind)!.time;
      const cause: Cause = isSequel ? before! : span.cause;
      const old = shares.get(cause.kind) ?? { time: 0, longest: 0, cause };
      const isLongest = time >= old.longest;
      shares.set(cause.kind, { ...(isLongest ? { longest: time, cause } : old), time: old.time + time });
      before = cause;
      stallAfter = Math.min(stallAfter, span.stallAfter);
    }
    if (to - from < stallAfter) return null;
    return [...shares.values()].reduce((most, one) => (one.time > most.time ? one : most)).cause;
  }
}
