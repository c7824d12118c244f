import { Writer } from '#util/codec.ts';
import type { Saved } from '#protocols/kit/protocol.ts';

export function packedSave(records: readonly Saved[]): [bytes: Uint8Array, from: number, to: number] {
  const writer = new Writer();
  writer.uint(records.length);
  for (const { key, value } of records) {
    writer.text(key);
    writer.text(JSON.stringify(value));
  }
  return [writer.view(), 0, writer.length];
}
