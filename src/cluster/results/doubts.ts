import type { RunEvent } from '../events/events.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import type { AddRecord, InDoubtVote } from './records.ts';

/** Follows each participant from its yes until it learns the transaction's outcome. */
export class DoubtWatch {
  readonly #protocol: AnyProtocol;
  readonly #add: AddRecord;
  /** By `keyOf`. */
  readonly #doubts: Map<number, InDoubtVote>;

  constructor(protocol: AnyProtocol, add: AddRecord, from?: DoubtWatch) {
    this.#protocol = protocol;
    this.#add = add;
    this.#doubts = new Map(from && from.#doubts);
  }

  take(event: RunEvent): void {
    if (event.type === 'send') {
      const { node, to, at, kind, body } = event;
      const said = faceOf(this.#protocol).doubtIn!(this.#protocol.decode(kind, new Reader(body)) as never);
      if (said === null) return;
      const key = keyOf(node, said.slot);
      const doubt = this.#doubts.get(key) ?? { node, coordinator: to, at, slot: said.slot, value: said.value };
      this.#doubts.set(key, doubt);
      this.#add({ type: 'doubt', doubt, isOverdue: said.isOverdue });
    } else if (event.type === 'decided') this.#end(keyOf(event.node, event.slot), true);
    else if (event.type === 'start' && event.disk !== 'kept')
      for (const [key, { node }] of this.#doubts) if (node === event.node) this.#end(key, false);
  }

  #end(key: number, hasLearned: boolean): void {
    const doubt = this.#doubts.get(key);
    if (this.#doubts.delete(key)) this.#add({ type: 'resolved', doubt: doubt!, hasLearned });
  }
}

function keyOf(node: NodeId, slot: number): number {
  return slot * 32 + node;
}
