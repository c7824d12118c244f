/** Maelstrom's services, as seeded data. A program calls them like any other node. */
import type { NodeId } from '../kit/protocol.ts';
import { createPaged, forkPaged, getPaged, setPaged, type Paged } from '#util/paged.ts';
import { createRandom, nextInteger, type Random } from '#util/random.ts';
import { canonical, membersOf, objectText } from './json-text.ts';

export const serviceNames: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'];

/** How many writes a read of seq-kv can be behind, and how many versions of a key are kept. */
const VERSIONS_MAX = 16;
/** The longest time for which a write to seq-kv or lww-kv can stay unseen, µs. */
const LAG_MAX_US = 500_000;
const BUCKETS = 4096;
const SEED_STREAM = 0x5356;

interface Version {
  /** JSON; `undefined` before the key's first write. */
  readonly value: string | undefined;
  /** The position among all writes to its service, from 1. */
  readonly number: number;
  /** The time of the write, µs. */
  readonly at: number;
}

export interface Services {
  readonly random: Random;
  /** The latest versions by service and key, oldest first. Hashed into pages, so that checkpoints share them. */
  readonly buckets: Paged<ReadonlyMap<string, readonly Version[]>>;
  /** By service, the number of its writes or timestamps. */
  readonly counts: Map<string, number>;
  /** By server, how many writes to seq-kv precede its latest call. */
  readonly seen: Map<NodeId, number>;
}

interface ServiceCall {
  readonly service: string;
  readonly node: NodeId;
  /** Virtual time, µs. */
  readonly now: number;
}

type Result = { readonly [field: string]: string };

const UNWRITTEN: readonly Version[] = [{ value: undefined, number: 0, at: -Infinity }];
const required = new Map([
  ['"read"', ['key']],
  ['"write"', ['key', 'value']],
  ['"cas"', ['key', 'from', 'to']],
]);

export function createServices(seed: number): Services {
  return { random: createRandom(seed, SEED_STREAM), buckets: createPaged(), counts: new Map(), seen: new Map() };
}

export function forkServices({ random, buckets, counts, seen }: Services): Services {
  return { random: [...random], buckets: forkPaged(buckets), counts: new Map(counts), seen: new Map(seen) };
}

/** Executes a request's body and returns the reply's body. Both are JSON objects. */
export function callService(services: Services, caller: ServiceCall, body: string): string {
  const request = membersOf(body);
  const result = caller.service === 'lin-tso' ? timestamp(services, request) : operate(services, caller, request);
  const id = request.get('msg_id');
  return objectText(Object.entries(id === undefined ? result : { ...result, in_reply_to: id }));
}

function timestamp(services: Services, request: ReadonlyMap<string, string>): Result {
  if (request.get('type') !== '"ts"') return error(10, 'lin-tso supports only ts');
  return { type: '"ts_ok"', ts: String(count(services, 'lin-tso')) };
}

function operate(services: Services, caller: ServiceCall, request: ReadonlyMap<string, string>): Result {
  const { service, node, now } = caller;
  const type = request.get('type') ?? '';
  if (!required.has(type)) return error(10, `${service} supports only read, write and cas`);
  const missing = required.get(type)!.find((field) => !request.has(field));
  if (missing !== undefined) return error(12, `the request has no ${missing}`);

  const key = `${service} ${canonical(request.get('key')!)}`;
  const place = bucketOf(key);
  const bucket = getPaged(services.buckets, place);
  const versions = bucket?.get(key) ?? UNWRITTEN;
  const { value } = visible(services, caller, versions, type === '"read"');
  const creates = type === '"write"' || (type === '"cas"' && request.get('create_if_not_exists') === 'true');
  if (value === undefined && !creates) return error(20, 'key does not exist');
  if (type === '"read"') return { type: '"read_ok"', value: value! };
  if (type === '"cas"' && value !== undefined && canonical(value) !== canonical(request.get('from')!))
    return error(22, `expected ${request.get('from')}, but found ${value}`);

  const written = { value: request.get(type === '"cas"' ? 'to' : 'value'), number: count(services, service), at: now };
  const older = service === 'lin-kv' ? [] : versions.slice(-VERSIONS_MAX);
  setPaged(services.buckets, place, new Map(bucket).set(key, [...older, written]));
  if (service === 'seq-kv') services.seen.set(node, written.number);
  return { type: type === '"cas"' ? '"cas_ok"' : '"write_ok"' };
}

function visible(services: Services, caller: ServiceCall, versions: readonly Version[], isRead: boolean): Version {
  const { random, counts, seen } = services;
  const { service, node, now } = caller;
  const latestAt = (time: number): Version => versions.findLast(({ at }) => at <= time) ?? versions[0]!;
  if (service === 'lin-kv') return versions.at(-1)!;
  // Every call reaches a replica with a random lag, so even a cas can overwrite a value that it never saw.
  if (service === 'lww-kv') return latestAt(now - Math.max(0, nextInteger(random, -LAG_MAX_US, LAG_MAX_US)));
  // Each server sees the writes in one global order and never goes back. Only a read may miss the latest writes.
  const last = counts.get(service) ?? 0;
  const first = Math.max(seen.get(node) ?? 0, last - VERSIONS_MAX, latestAt(now - LAG_MAX_US).number);
  const position = isRead ? nextInteger(random, first, last) : last;
  seen.set(node, position);
  return versions.findLast(({ number }) => number <= position)!;
}

function count({ counts }: Services, service: string): number {
  const next = (counts.get(service) ?? 0) + 1;
  counts.set(service, next);
  return next;
}

function bucketOf(key: string): number {
  let hash = 0;
  for (let i = 0; i < key.length; i++) hash = (hash * 31 + key.charCodeAt(i)) % BUCKETS;
  return hash;
}

function error(code: number, text: string): Result {
  return { type: '"error"', code: String(code), text: JSON.stringify(text) };
}
