import { Writer } from '#util/codec.ts';
import { writeRecorded } from '#protocols/kit/effects.ts';
import type { AnyProtocol, Effect, NodeId, NodeSetup, Saved } from '#protocols/kit/protocol.ts';
import { replyText } from '#protocols/kit/reply.ts';
import { EFFECT_REPLY, EFFECT_SAVE, EFFECT_SEND, EFFECT_SET_TIMER } from '../scheduler/batch.ts';
import { checksumOf, writeChecksum } from '../scheduler/checksum.ts';
import { RESERVED_KEY_PREFIX, type DiskWrite } from '../disk/disk.ts';

export class EffectWriter {
  readonly out = new Writer(1024);
  private readonly body = new Writer(256);
  private readonly protocol: AnyProtocol;
  private readonly node: NodeId;
  private readonly engine: number;

  constructor(protocol: AnyProtocol, { node, engine }: Pick<NodeSetup<unknown>, 'node' | 'engine'>) {
    this.protocol = protocol;
    this.node = node;
    this.engine = engine;
  }

  /** @throws any error from the protocol's encoder, possibly leaving a partial effect in the output */
  write(effect: Exclude<Effect<unknown>, { type: 'save' | 'setTimer' }>): void {
    const { out } = this;
    switch (effect.type) {
      case 'send':
        return this.send(effect.to, effect.message);
      case 'reply':
        out.byte(EFFECT_REPLY);
        out.uint(effect.id);
        out.text(replyText(effect.reply, this.engine));
        return;
      case 'chosen': {
        const { type, slot, value, rank, quorum } = effect;
        return writeRecorded(out, {
          type,
          slot,
          value,
          rank,
          quorum,
          sort: this.protocol.sortOf?.(value) ?? 'command',
        });
      }
      default:
        return writeRecorded(out, effect);
    }
  }

  /**
   * @returns the writes for the disk
   * @throws if a value is not JSON or a key is reserved, leaving a partial effect in the output
   */
  save(records: readonly Saved[]): DiskWrite[] {
    const { out } = this;
    out.byte(EFFECT_SAVE);
    out.uint(records.length);
    return records.map(({ key, value }) => {
      if (key.startsWith(RESERVED_KEY_PREFIX))
        throw new RangeError(`the key ${JSON.stringify(key)} belongs to the storage`);
      const json = JSON.stringify(value);
      out.text(key);
      out.text(json);
      return [key, value === null ? null : json];
    });
  }

  /** @param after virtual time until it fires, µs, already scaled by the clock rate */
  setTimer(name: string, after: number): void {
    this.out.byte(EFFECT_SET_TIMER);
    this.out.text(name);
    this.out.uint(after);
  }

  private send(to: NodeId, message: unknown): void {
    const { out, body, protocol } = this;
    body.clear();
    protocol.encode(message, body);
    out.byte(EFFECT_SEND);
    out.byte(to);
    out.byte(protocol.kindOf(message));
    if (to !== this.node) writeChecksum(out, checksumOf(body.bytes, 0, body.length));
    out.uint(body.length);
    out.raw(body.bytes, 0, body.length);
  }
}
