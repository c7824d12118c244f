import { CodecError, Reader } from '#util/codec.ts';
import { readRecorded } from '#protocols/kit/effects.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { lossCauses } from '../network/packet.ts';
import { waitCauses } from '../network/tcp/events.ts';
import type { Direction, Groups } from '../network/topology.ts';
import { endPoints, HAS_EXCEPTION, eventTypes, type DiskAtStart, type RunEvent } from './events.ts';

/** A disk state's index is its number in the event log. */
export const diskStates: readonly DiskAtStart[] = ['new', 'kept', 'erased', 'last-lost', 'last-torn'];
/** A packet's `progress` is encoded in ten-thousandths. */
export const PROGRESS_SCALE = 10_000;

export interface PackedEvents {
  /** `seq` of the first event. */
  readonly firstSeq: number;
  readonly count: number;
  /** The time, µs, to which the first event's time delta is added. */
  readonly baseAt: number;
  readonly bytes: Uint8Array;
}

/** @throws CodecError if the bytes are not valid events */
export function* readEvents(packed: PackedEvents): Generator<RunEvent, void> {
  const reader = new Reader(packed.bytes);
  let at = packed.baseAt;
  for (let i = 0; i < packed.count; i++) {
    const event = readEvent(reader, packed.firstSeq + i, at);
    at = event.at;
    yield event;
  }
}

/**
 * Visits the first `count` events and returns the rest, still packed.
 * @param visit also receives the event's range in `packed.bytes`
 * @throws CodecError if the bytes are not valid events
 */
export function splitEvents(
  packed: PackedEvents,
  count: number,
  visit: (event: RunEvent, from: number, to: number) => void,
): PackedEvents {
  const reader = new Reader(packed.bytes);
  let at = packed.baseAt;
  for (let i = 0; i < count; i++) {
    const from = reader.at;
    const event = readEvent(reader, packed.firstSeq + i, at);
    at = event.at;
    visit(event, from, reader.at);
  }
  const bytes = packed.bytes.slice(reader.at);
  return { firstSeq: packed.firstSeq + count, count: packed.count - count, baseAt: at, bytes };
}

export function firstEvents(packed: PackedEvents, count: number): PackedEvents {
  return count >= packed.count ? packed : { ...packed, count: Math.max(0, count) };
}

/** Returns the `seq` of the first event that differs or is missing, or `null`. Both must start at the same `seq`. */
export function firstDifference(a: PackedEvents, b: PackedEvents): number | null {
  const length = Math.min(a.bytes.length, b.bytes.length);
  let same = 0;
  while (same < length && a.bytes[same] === b.bytes[same]) same++;
  if (same === a.bytes.length && same === b.bytes.length) return null;
  const reader = new Reader(a.bytes);
  let at = a.baseAt;
  for (let seq = a.firstSeq; seq < a.firstSeq + a.count; seq++) {
    at = readEvent(reader, seq, at).at;
    if (reader.at > same) return seq;
  }
  return a.firstSeq + a.count;
}

/** @param before the time of the previous event, µs */
export function readEvent(r: Reader, seq: number, before: number): RunEvent {
  const type = eventTypes[r.byte()];
  if (type === undefined) throw new CodecError('no event has this number');
  const at = before + r.uint();
  switch (type) {
    case 'start':
      return { seq, at, type, node: r.byte(), incarnation: r.uint(), disk: named(diskStates, r.byte()) };
    case 'request':
      return { seq, at, type, node: r.byte(), request: r.uint(), client: r.text(), body: r.text() };
    case 'deliver':
      return { seq, at, type, node: r.byte(), packet: r.uint() };
    case 'timer':
      return { seq, at, type, node: r.byte(), name: r.text() };
    case 'send': {
      const node = r.byte();
      const packet = r.uint();
      const to = r.byte();
      const due = at + r.uint();
      const kind = r.byte();
      const length = r.uint();
      const start = r.skip(length);
      return { seq, at, type, node, packet, to, due, kind, body: r.bytes.subarray(start, start + length) };
    }
    case 'given':
    case 'save':
      return { seq, at, type, node: r.byte(), records: readRecords(r) };
    case 'setTimer':
      return { seq, at, type, node: r.byte(), name: r.text(), due: at + r.uint() };
    case 'reply':
      return { seq, at, type, node: r.byte(), request: r.uint(), reply: JSON.parse(r.text()) };
    case 'cancelTimer':
    case 'chosen':
    case 'note':
    case 'apply':
    case 'lead':
    case 'members':
    case 'invoke':
    case 'return':
    case 'abandon':
    case 'label':
    case 'patience':
    case 'quorums':
    case 'decided':
      return readRecorded(r, { seq, at, type, node: r.byte() });
    case 'duplicate':
      return { seq, at, type, packet: r.uint(), of: r.uint(), due: at + r.uint() };
    case 'lost':
      return {
        seq,
        at,
        type,
        packet: r.uint(),
        cause: named(lossCauses, r.byte()),
        progress: r.uint() / PROGRESS_SCALE,
      };
    case 'crash': {
      const [node, point] = [r.byte(), r.byte()];
      const crash = { seq, at, type, node, point: named(endPoints, point & ~HAS_EXCEPTION), error: r.text() };
      if ((point & HAS_EXCEPTION) === 0) return crash;
      return { ...crash, exception: { error: r.text(), place: r.text(), source: r.text() } };
    }
    case 'partition':
      return { seq, at, type, groups: readGroups(r) };
    case 'network':
    case 'client':
      return { seq, at, type, settings: JSON.parse(r.text()) };
    case 'configure':
      return { seq, at, type, config: JSON.parse(r.text()) };
    case 'powerCut':
    case 'stopping':
    case 'backendSynced':
    case 'synced':
      return { seq, at, type, node: r.byte() };
    case 'syncing':
      return { seq, at, type, node: r.byte(), saves: r.uint(), background: r.byte() === 1 };
    case 'broken':
      return { seq, at, type, node: r.byte(), peer: r.byte() };
    case 'link':
      return { seq, at, type, ...readDirection(r), settings: JSON.parse(r.text()) };
    case 'cut':
    case 'mend':
      return { seq, at, type, links: Array.from({ length: r.uint() }, () => readDirection(r)) };
    case 'fault':
      return { seq, at, type, node: r.byte(), fault: r.text(), settings: JSON.parse(r.text()) };
    case 'hold':
    case 'byHand':
      return { seq, at, type, on: r.byte() === 1 };
    case 'handStep':
      return { seq, at, type, step: JSON.parse(r.text()) };
    case 'handRefused': {
      const [step, why] = [JSON.parse(r.text()), r.text()];
      // No sentence begins with a brace.
      return why.startsWith('{') ? { seq, at, type, step, obstacle: JSON.parse(why) } : { seq, at, type, step, why };
    }
    case 'handStuck':
      return { seq, at, type, obstacle: JSON.parse(r.text()) };
    case 'standing':
      return { seq, at, type, node: r.byte(), key: r.text(), value: JSON.parse(r.text()) };
    case 'held':
      return { seq, at, type, packet: r.uint(), progress: r.uint() / PROGRESS_SCALE };
    case 'waiting':
      return {
        seq,
        at,
        type,
        packet: r.uint(),
        cause: named(waitCauses, r.byte()),
        progress: r.uint() / PROGRESS_SCALE,
      };
    case 'tcpEnded':
    case 'handDone':
      return { seq, at, type };
    case 'resent':
    case 'retimed':
      return { seq, at, type, packet: r.uint(), due: at + r.uint() };
    case 'violation': {
      const [check, slot, text] = [r.text(), r.uint(), r.text()];
      return { seq, at, type, check, slot, text, events: Array.from({ length: r.uint() }, () => r.uint()) };
    }
    case 'placed':
      return { seq, at, type, node: r.byte(), region: r.text() };
    case 'retiring':
      return { seq, at, type, node: r.byte(), on: r.byte() === 1, text: r.text() };
    case 'added':
    case 'removed':
      return { seq, at, type, node: r.byte(), groups: readGroups(r) };
  }
}

function named<T>(names: readonly T[], index: number): T {
  const name = names[index];
  if (name === undefined) throw new CodecError('a field has a number without a name');
  return name;
}

function readDirection(r: Reader): Direction {
  return { from: r.byte(), to: r.byte() };
}

function readGroups(r: Reader): Groups {
  return Array.from({ length: r.uint() }, () => readNodes(r));
}

function readNodes(r: Reader): NodeId[] {
  return Array.from({ length: r.uint() }, () => r.byte());
}

export function readRecords(r: Reader): Saved[] {
  // Saves are frequent, and `Array.from` with a length is slow.
  const records: Saved[] = [];
  for (let left = r.uint(); left > 0; left--) records.push({ key: r.text(), value: JSON.parse(r.text()) });
  return records;
}
