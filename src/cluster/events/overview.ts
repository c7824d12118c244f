import { ACTORS_MAX, type NodeId } from '#protocols/kit/protocol.ts';
import type { RunEvent } from './events.ts';

export const STRETCH_EVENTS = 1000;

export interface StretchCounts {
  /** Start time, µs. */
  readonly at: number;
  /** Packets sent, including lost ones, indexed by sender. */
  readonly sent: readonly number[];
}

export interface Overview {
  /** The counts for each block of events, in order. The last block is unfinished. */
  readonly stretches: readonly StretchCounts[];
  /** The time of the last event, µs; `seq` is the number of events. */
  readonly at: number;
  readonly seq: number;
}

interface MutableCounts {
  at: number;
  sent: number[];
}

const zeroCounts = (): number[] => new Array<number>(ACTORS_MAX + 1).fill(0);

export class OverviewBuilder {
  private readonly stretches: MutableCounts[] = [];
  private at = 0;
  private seq = 0;

  take(event: RunEvent): void {
    if (event.seq % STRETCH_EVENTS === 0) this.stretches.push({ at: event.at, sent: zeroCounts() });
    this.at = event.at;
    this.seq = event.seq + 1;
    if (event.type === 'send' && event.to !== event.node) this.stretches.at(-1)!.sent[event.node as NodeId]!++;
  }

  get overview(): Overview {
    return { stretches: this.stretches, at: this.at, seq: this.seq };
  }

  /** Copies the counts of the unfinished block, for a later `rewind`. */
  save(): StretchCounts | null {
    const open = this.stretches.at(-1);
    return open === undefined ? null : { at: open.at, sent: [...open.sent] };
  }

  /** Rewinds to `seq`, where `save` returned `open`. */
  rewind(seq: number, open: StretchCounts | null): void {
    this.stretches.length = Math.ceil(seq / STRETCH_EVENTS);
    if (open !== null) this.stretches[this.stretches.length - 1] = { at: open.at, sent: [...open.sent] };
    this.seq = seq;
  }
}
