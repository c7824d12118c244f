// @module-tag slow
/** Tests non-voting members under random faults, with all checks on. The runs are generated here, not by the fuzzer. */
import { describe, expect, it } from 'vitest';
import { executing } from '#features/fuzz/execute.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { eventsOf } from '#test/support/events.ts';
import { played, runOf } from '#test/support/scenarios.ts';

function scenario(
  protocol: string,
  seed: number,
  nonVoting: readonly number[],
  commands: readonly string[],
  config = '',
) {
  return runOf(`
synod: 1
title: Non-voting members
protocol: ${protocol}
seed: ${seed}
nonVoting: [${nonVoting.join(', ')}]
regions: three-continents
timers: auto
config: { ${config} }
commands: [${commands.map((command) => `{ ${command} }`).join(', ')}]
until: 62 s`);
}

/** Faults for 30 s, then a healthy network, and no new requests after 55 s. */
function drawRun(protocol: string, seed: number) {
  const random = createRandom(seed);
  const server = () => nextInteger(random, 1, 5);
  const nonVoting = [...new Set([server(), server()])];
  const region = () => nextItem(random, ['America', 'Europe', 'Asia', 'leader']);
  const faults = [
    () => [`fail-region, region: ${region()}`],
    () => [`cut-off-region, region: ${region()}`],
    () => ['restore-region'],
    () => ['restore-region'],
    () => [`crash, node: ${server()}`],
    () => [`crash, node: ${nonVoting[0]}`, `restart, node: ${nonVoting[0]}, disk: erased`],
    () => [`network, settings: { loss: ${nextInteger(random, 0, 30)} %, duplication: 10 %, jitter: 100 ms }`],
    () => [`request, node: ${server()}, request: { type: campaign }`],
    () => [`request, node: ${server()}, request: { type: change-members, add: [${nonVoting[0]}] }`],
  ];
  const commands = Array.from({ length: 14 }, () => nextInteger(random, 1, 30_000)).flatMap((at) =>
    nextItem(random, faults)().map((fault) => `at: ${at} ms, type: ${fault}`),
  );
  const ending = [
    ...(seed % 3 === 0 ? ['at: 20 s, type: add'] : []),
    'at: 31 s, type: restore-region',
    'at: 31 s, type: network, settings: { loss: 0 % }',
    'at: 55 s, type: configure, config: { load: { sessions: 0, pause: 0 } }',
  ];
  const config = `snapshotEvery: ${nextItem(random, [0, 10])}, snapshotKeep: 2, reads: ${nextItem(random, ['log', 'quorum'])}`;
  return scenario(protocol, seed, nonVoting, [...commands, ...ending], config);
}

describe.each(['multipaxos', 'raft', 'zab'])('non-voting members of %s', (protocol) => {
  it.each(Array.from({ length: breadth(3, 40) }, (_, i) => i + 1))(
    'non-voting members catch up, but never lead or count in a quorum: seed %i',
    (seed) => {
      const { header, until } = drawRun(protocol, seed);
      const execution = executing({ header, until: until!, liveness: null, strict: true });
      let step = execution.next();
      while (!step.done) step = execution.next();
      expect(step.value.violation).toBeNull();

      const counted = new Set<number>();
      const applied = new Map<number, number>();
      for (const event of step.value.events()) {
        if (event.type === 'lead') counted.add(event.node);
        if (event.type === 'chosen') for (const node of event.quorum) counted.add(node);
        if (event.type === 'members') for (const node of event.members) counted.add(node);
        if (event.type === 'apply') applied.set(event.node, event.to);
      }
      const last = Math.max(...applied.values());
      expect(last).toBeGreaterThan(10);
      for (const node of header.nonVoting!) {
        expect(counted).not.toContain(node);
        expect(applied.get(node)).toBe(last);
      }
    },
  );

  it.each([
    { down: [1, 2], decides: false },
    { down: [3, 4, 5], decides: true },
  ])('only voters determine whether the cluster has a quorum: %j', ({ down, decides }) => {
    const run = scenario(
      protocol,
      1,
      [4, 5],
      down.map((node) => `at: 5 s, type: crash, node: ${node}`),
    );
    const events = eventsOf(played({ ...run, until: 20_000_000 }).scheduler.log);
    expect(events.some(({ type, at }) => type === 'return' && at > 7_000_000)).toBe(decides);
  });
});
