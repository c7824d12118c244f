// @module-tag slow
/** A compromised page can send anything. None of 10,000 malformed messages may reach a handler. */
import { expect, test } from 'vitest';
import { registerRequestHandlers, type RequestEvent } from '#electron/main/ipc.ts';
import { windowRequests, type WindowChannel } from '#entry/window/contract.ts';
import type { IpcResult } from '#session/contract/contract.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import type { RequestHandlers } from '#entry/window/handle-request.ts';

const MESSAGES = 10_000;
const channels = Object.keys(windowRequests) as WindowChannel[];
const page = { senderFrame: { url: 'app://synod/index.html', parent: null }, sender: { id: 7 } };

const validArguments: readonly unknown[] = [
  { type: 'crash', node: 1, point: 'now' },
  { type: 'partition', groups: [[1, 2], [3]] },
  { type: 'network', settings: { loss: { probability: 0.1 } } },
  { nodes: 5, seed: 1, protocol: 'paxos', config: {}, network: {}, client: {} },
  {
    run: 1,
    seq: 5,
    before: 1,
    after: 1,
    node: 1,
    frame: 2,
    branch: 1,
    name: 'x',
    a: 1,
    b: 2,
    id: 'x',
    as: true,
    playing: true,
    speed: 1,
  },
];

const deep = (): unknown => {
  let value: unknown = 1;
  for (let depth = 0; depth < 500; depth++) value = depth % 2 === 0 ? [value] : { value };
  return value;
};

/** Unusual values that survive a structured clone. */
const unusualValues: readonly (() => unknown)[] = [
  () => null, () => undefined, () => NaN, () => -0, () => Infinity, () => -1, () => 1.5, () => 2 ** 53, () => 10n ** 30n, () => '',
  () => 'x'.repeat(100_000), () => '\0', () => '__proto__', () => [], () => Array.from({ length: 1000 }, () => 1), () => new Map([[1, 2]]),
  () => new Set([1]), () => new Date(NaN), () => /x/, () => new Uint8Array(9), () => new Error('x'), () => Object.create(null) as object,
  () => JSON.parse('{"__proto__":{"polluted":true},"constructor":{"prototype":{"polluted":true}}}') as unknown, deep,
  () => { const circle: Record<string, unknown> = {}; return (circle.type = circle); },
]; // prettier-ignore

function corrupted(random: Random, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || nextInteger(random, 0, 3) === 0)
    return nextItem(random, unusualValues)();
  const copy = structuredClone(value) as Record<string, unknown>;
  const keys = Object.keys(copy);
  const key =
    keys.length === 0 || nextInteger(random, 0, 9) === 0
      ? nextItem(random, ['type', 'node', 'strange', '0'])
      : nextItem(random, keys);
  if (nextInteger(random, 0, 5) === 0) delete copy[key];
  else copy[key] = corrupted(random, copy[key]);
  return copy;
}

test('malformed messages are refused with a reason and reach no handler', async () => {
  const reached: string[] = [];
  const reported: unknown[] = [];
  const handlers = Object.fromEntries(
    channels.map((channel) => [channel, () => void reached.push(channel)]),
  ) as unknown as RequestHandlers;
  const listeners = new Map<string, (event: RequestEvent, ...args: unknown[]) => unknown>();
  registerRequestHandlers(
    { handle: (channel, listener) => void listeners.set(channel, listener) },
    handlers,
    (id) => id === 7,
    (error) => reported.push(error),
  );
  const random = createRandom(0x19c);
  for (let sent = 0; sent < MESSAGES;) {
    const channel = nextItem(random, channels);
    const argument = corrupted(random, nextItem(random, validArguments));
    if (windowRequests[channel].safeParse(argument).success) continue;
    sent++;
    const answer = (await listeners.get(channel)!(page, argument)) as IpcResult<unknown>;
    expect(answer.ok).toBe(false);
    if (!answer.ok) expect(answer.error, channel).toMatch(/\S+ \S+/);
  }
  expect({ reached, reported }).toEqual({ reached: [], reported: [] });
  expect({}).not.toHaveProperty('polluted');
});
