/** Decodes the messages, saves, requests and texts in events, with a cache (byte-table.ts). */
import { recordedRequest } from '#protocols/kit/log-steps.ts';
import { Reader } from '#util/codec.ts';
import { skipDeletion, textIn } from '#util/packed.ts';
import type { AnyProtocol, Saved } from '#protocols/kit/protocol.ts';
import { ByteTable } from './byte-table.ts';

/** A message or request of up to this many bytes is faster to decode than to look up in the cache. */
const SHORT_MAX = 64;
/**
 * The cache key includes one of these salts, so that equal bytes of different types do not collide. A message uses its
 * kind number as the salt, which is lower than these.
 */
const RECORD = 252;
const REQUEST = 253;
const TEXT = 254;
const SAVE = 255;

export class FactReader {
  private readonly protocol: AnyProtocol;
  private readonly reader = new Reader(new Uint8Array(0));
  private readonly cache = new ByteTable<unknown>();

  constructor(protocol: AnyProtocol) {
    this.protocol = protocol;
  }

  message(kind: number, bytes: Uint8Array, from: number, to: number): unknown {
    const reader = this.reader.reset(bytes, from, to);
    if (to - from <= SHORT_MAX || kind >= RECORD) return this.protocol.decode(kind, reader);
    return this.cache.get(kind, bytes, from, to) ?? this.cache.put(kind, from, to, this.protocol.decode(kind, reader));
  }

  /** Decodes the records of the save in `bytes[from … to)`. */
  records(bytes: Uint8Array, from: number, to: number): readonly Saved[] {
    const known = this.cache.get(SAVE, bytes, from, to);
    if (known !== undefined) return known as Saved[];
    const reader = this.reader.reset(bytes, from, to);
    const records: Saved[] = [];
    for (let count = reader.uint(); count > 0; count--) records.push(this.record(reader));
    return this.cache.put(SAVE, from, to, records) as Saved[];
  }

  /**
   * Reads the next record. Records are also cached singly, as servers save the same log entries in different batches.
   */
  private record(reader: Reader): Saved {
    const { bytes, at: from } = reader;
    reader.skip(reader.uint());
    // Deletions are not cached: a snapshot deletes so many records that they would evict the rest.
    if (skipDeletion(reader)) return recordIn(reader.reset(bytes, from, reader.end));
    reader.skip(reader.uint());
    const to = reader.at;
    return (this.cache.get(RECORD, bytes, from, to) ??
      this.cache.put(RECORD, from, to, recordIn(reader.reset(bytes, from, reader.end)))) as Saved;
  }

  /** Decodes the request in `bytes[from … to)`. Cached because every node receives a new configuration. */
  request(bytes: Uint8Array, from: number, to: number): unknown {
    const known = to - from <= SHORT_MAX ? undefined : this.cache.get(REQUEST, bytes, from, to);
    if (known !== undefined) return known;
    const request = recordedRequest(this.protocol, textIn(this.reader.reset(bytes, from, to)));
    return to - from <= SHORT_MAX ? request : this.cache.put(REQUEST, from, to, request);
  }

  text(reader: Reader): string {
    const { bytes, at: from } = reader;
    reader.skip(reader.uint());
    const to = reader.at;
    return (this.cache.get(TEXT, bytes, from, to) ??
      this.cache.put(TEXT, from, to, textIn(this.reader.reset(bytes, from, to)))) as string;
  }
}

/** Decodes a save's records without the cache, because reading from a different buffer would clear the cache. */
export function recordsIn(reader: Reader): Saved[] {
  const records: Saved[] = [];
  for (let count = reader.uint(); count > 0; count--) records.push(recordIn(reader));
  return records;
}

function recordIn(reader: Reader): Saved {
  return { key: textIn(reader), value: skipDeletion(reader) ? null : JSON.parse(textIn(reader)) };
}
