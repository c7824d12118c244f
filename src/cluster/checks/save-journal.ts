/**
 * Buffers a disk's synced saves as raw event bytes. Only a restart or a checkpoint reads the disk, so most records are
 * overwritten or deleted before they need decoding. The journal is compacted whenever it doubles, which keeps it
 * proportional to the disk's contents.
 */
import type { Disk, DiskWrite } from '../disk/disk.ts';
import { Reader, Writer } from '#util/codec.ts';
import { skipDeletion, textIn } from '#util/packed.ts';

/** The least growth in bytes between compactions. */
const GROWTH_MIN = 128 * 1024;
/** The initial buffer size. It fits most fuzzer runs, which are so short that each allocation matters. */
const FIRST_BYTES = 4096;

export class SaveJournal {
  private readonly disk: Disk;
  private readonly growthMin: number;
  private readonly records = new Writer(0);
  /** The offset of the last save, which a restart can lose or tear; -1 if there is none. */
  private lastAt = -1;
  private readonly reader = new Reader(this.records.bytes);
  private count = 0;
  private limit: number;

  /** @param growthMin in bytes; tests lower it */
  constructor(disk: Disk, growthMin = GROWTH_MIN) {
    this.disk = disk;
    this.growthMin = growthMin;
    this.limit = growthMin;
  }

  /** Appends a durable save. `bytes[from … to)` holds the record count, then the records. */
  add(bytes: Uint8Array, from: number, to: number): void {
    const { records } = this;
    if (records.length === 0) records.reserve(FIRST_BYTES);
    else if (records.length > this.limit) this.compact();
    const reader = this.reader.reset(bytes, from, to);
    this.count += reader.uint();
    this.lastAt = records.length;
    records.raw(bytes, reader.at, to);
  }

  flush(): void {
    if (this.lastAt < 0) return;
    const { bytes, length } = this.records;
    const parts = [new Reader(bytes, 0, this.lastAt), new Reader(bytes, this.lastAt, length)];
    this.disk.applySaves(
      parts.map((part) => ({ writes: writesIn(part), lies: false })),
      null,
    );
    this.records.clear();
    this.lastAt = -1;
    this.count = 0;
    this.limit = this.growthMin;
  }

  /**
   * Keeps only each key's last record, and drops deletions of keys that are not on the disk. The caller must append a
   * save next.
   */
  private compact(): void {
    const { records, disk } = this;
    const { bytes } = records;
    const { starts, replaced } = indexOf(bytes, records.length, this.count);
    const reader = new Reader(bytes);
    const isEmpty = disk.isEmpty;
    records.length = this.count = 0;
    for (let i = 0; i < replaced.length; i++) {
      if (replaced[i] === 1) continue;
      const from = starts[i]!;
      const to = starts[i + 1]!;
      reader.reset(bytes, from, to).skip(reader.uint());
      if (skipDeletion(reader) && (isEmpty || !disk.holds(textIn(reader.reset(bytes, from, to))))) continue;
      if (records.length < from) bytes.copyWithin(records.length, from, to);
      records.length += to - from;
      this.count++;
    }
    this.limit = 2 * records.length + this.growthMin;
  }
}

export function writesIn(reader: Reader): DiskWrite[] {
  const writes: DiskWrite[] = [];
  while (!reader.done) writes.push([textIn(reader), skipDeletion(reader) ? null : textIn(reader)]);
  return writes;
}

/** Returns each record's start offset (plus the end), and whether a later record has the same key. */
function indexOf(
  bytes: Uint8Array,
  length: number,
  count: number,
): { readonly starts: Uint32Array; readonly replaced: Uint8Array } {
  const starts = new Uint32Array(count + 1);
  const replaced = new Uint8Array(count);
  // A hash table with open addressing, at most half full. Each row holds a record's index plus one.
  const rows = new Int32Array(2 ** (33 - Math.clz32(count)));
  const mask = rows.length - 1;
  const reader = new Reader(bytes, 0, length);
  for (let i = 0; i < count; i++) {
    const from = (starts[i] = reader.at);
    reader.skip(reader.uint());
    const to = reader.at;
    reader.skip(reader.uint());
    let hash = 0;
    for (let at = from; at < to; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193);
    let row = (hash ^ (hash >>> 15)) & mask;
    while (rows[row] !== 0 && !isRepeated(bytes, from, to, starts[rows[row]! - 1]!)) row = (row + 1) & mask;
    if (rows[row] !== 0) replaced[rows[row]! - 1] = 1;
    rows[row] = i + 1;
  }
  starts[count] = length;
  return { starts, replaced };
}

function isRepeated(bytes: Uint8Array, from: number, to: number, other: number): boolean {
  for (let i = to - from - 1; i >= 0; i--) if (bytes[from + i] !== bytes[other + i]) return false;
  return true;
}
