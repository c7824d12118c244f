/**
 * The law *Cause*: the shares of a wait sum to it, equal an independent count, and blame nothing that did not happen.
 *
 * That count covers majorities, with TCP, duplicates, full disks and changes of members. For a wait during which the
 * servers disagree about the members, the law checks only that the shares sum to it and blame nothing that did not
 * happen.
 */
import { describe, expect, test } from 'vitest';
import type { Cause } from '#cluster/results/cause/cause.ts';
import type { IslandRow } from '#cluster/results/period.ts';
import { directionKey } from '#cluster/network/topology.ts';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { randomCut, randomIslands, randomLink, randomNetwork } from '#features/fuzz/sample-network.ts';
import { randomFault, randomNode } from '#features/fuzz/sample-node.ts';
import { finish, replay } from '#cluster/inline/replay.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { defaultRun } from '#scenario/default-run.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { fullClause } from '#view/results/cause-text.ts';
import { breadth } from '../../../../support/breadth.ts';
import { SLOW, slowUnless } from '../../../../support/tiers.ts';
import { Attempts } from './attempts.ts';
import { Ballots } from './ballots.ts';
import { FAULTS, fittedHeader, healthyHeader, PROTOCOLS, SECOND, Watched } from './faults.ts';
import { isClient } from './history.ts';

const seeds = (quick: number, long: number): number[] => Array.from({ length: breadth(quick, long) }, (_, i) => i + 1);
/** What may follow from any fault. */
const AFTERMATH = ['no-leader', 'duel', 'retry', 'work'];
/** On the default network, an answer takes 2.8 s at most. */
const SURE_STALL = 10 * SECOND;
const OBSTACLES = ['no-quorum', 'no-leader', 'unreachable'];
const TRIES = ['retry', 'duel', 'loss', 'timeout', 'disk', 'work'];
const UNITS = { µs: 1, ms: 1000, s: SECOND, min: 60 * SECOND };

const sum = (shares: object): number => Object.values(shares).reduce((all, us) => all + us, 0);
const only = (shares: object, kinds: readonly string[]) =>
  Object.fromEntries(Object.entries(shares).filter(([kind, us]) => kinds.includes(kind) && us > 0));

/** Checks what holds of every row, whatever the faults. */
function expectSound(row: IslandRow, { events, world }: Watched, name: string): void {
  const { waited, longest, cause, hasStalled, isCounted } = row;
  const wait = longest === null ? 0 : longest.to - longest.from;
  expect(sum(waited), name).toBe(wait);
  expect(isCounted, name).toBe(hasStalled || 2 * (waited.work ?? 0) < wait);
  expect(waited.unknown, name).toBeUndefined();
  if (waited.loss) expect(mayHaveLost(events, world), name).toBe(true);
  if (waited.disk)
    expect(
      events.some(({ type, fault }) => type === 'fault' && fault.endsWith('disk')),
      name,
    ).toBe(true);
  if (!isCounted) return;
  expect(waited[cause.kind], name).toBe(Math.max(...Object.values(waited)));
  const others = Object.entries(waited).filter(([kind, us]) => kind !== cause.kind && 5 * us >= wait);
  expect(cause.also === undefined ? [] : others.map(([kind]) => kind), name).toEqual(others.map(([kind]) => kind));
  for (const one of [cause, cause.also ?? []].flat()) {
    expectFigures(one, events);
    // The time that an answer would take is what the timeout is compared with.
    const blamed = fullClause(one, protocolNamed(world.protocol), false).replace(
      /, and [\w ]+ (took|could take) [^;]+/,
      '',
    );
    for (const [, time, unit] of blamed.matchAll(/([\d.]+) (µs|ms|s|min)\b/g))
      expect(time * UNITS[unit], `${name}: ${blamed}`).toBeLessThanOrEqual(1.05 * wait);
  }
}

/** An ordered channel resends without an event, so there a lossy setting has to do. */
function mayHaveLost(events, world): boolean {
  const isLossy = ({ loss, corruption } = {}) => loss?.probability > 0 || corruption?.share > 0;
  return (
    events.some(({ type, cause, settings }) =>
      type === 'lost' || type === 'waiting'
        ? !['cut', 'dead', 'no-ack', 'backoff', 'order'].includes(cause)
        : (type === 'network' || type === 'link') && (isLossy(settings ?? {}) || settings?.flapping?.down > 0),
    ) || [world.network].some((one) => isLossy(one) || one.flapping?.down > 0)
  );
}

function expectFigures(cause: Cause, events): void {
  if (cause.kind === 'no-quorum' && cause.needed !== null) {
    const { nodes, members, needed, down, frozen, cutOff, voteless } = cause;
    expect(nodes.length).toBeLessThan(needed);
    expect(new Set([...nodes, ...down, ...frozen, ...cutOff, ...voteless])).toEqual(new Set(members));
  } else if (cause.kind === 'timeout') {
    expect(events.some((one) => one.type === 'timer' && one.node === cause.nodes[0])).toBe(true);
  } else if (cause.kind === 'loss') expect(cause.lost).toBeLessThanOrEqual(cause.sent);
  else if (cause.kind === 'duel') expect(cause.by).not.toBe(cause.of);
}

/** A plain cluster with two or three faults at once, as the fuzzer draws them, and then a heal. */
function fuzzed(protocol: string, seed: number): Watched {
  const random = createRandom(seed, 0xc0de);
  const transport = seed % 5 === 2 ? 'tcp' : null;
  const header = { ...defaultRun({ protocol, nodes: nextInteger(random, 3, 5), transport }, seed).header };
  if (header.clients > 0 && seed % 3 === 0) header.config = { ...header.config, reads: 'quorum' };
  const run = new Watched(header).run(nextInteger(random, 5, 12) * SECOND);
  const share = () => ({ probability: nextInteger(random, 1, 5) / 10 });
  const running = () => [...run.world.nodes.values()].flatMap(({ node, up }) => (up && !isClient(node) ? node : []));
  const current = () => ({ ...header, nodes: [...run.world.nodes.keys()].filter((node) => !isClient(node)) });
  const changeOfMembers = () =>
    nextItem(random, [{ type: 'add' }, { type: 'retire', node: nextItem(random, running()), replace: seed % 2 === 0 }]);
  const changesMembers = protocolNamed(protocol).membership && seed % 3 === 1;
  // Half of the changes are over before the faults, and half are under way.
  if (changesMembers) run.do([changeOfMembers()]).run(nextItem(random, [SECOND, 20 * SECOND]));
  const faults = [
    () => ({ type: 'network', settings: { ...randomNetwork(random), latency: header.network.latency } }),
    () => ({ type: 'network', settings: { loss: share() } }),
    () => ({ type: 'network', settings: { loss: share(), duplication: share() } }),
    () => randomLink(random, current()),
    () => randomCut(random, current()),
    () => ({ type: 'partition', groups: randomIslands(random, [...run.world.nodes.keys()]) }),
    () => ({ type: 'crash', node: randomNode(random, header), point: 'now' }),
    () => randomFault(random, header, true),
    () => ({ type: 'fault', node: nextItem(random, running()), fault: 'full-disk', settings: { full: 'yes' } }),
  ];
  for (let left = nextInteger(random, 2, 3); left > 0; left--) {
    const command = nextItem(random, faults)();
    const isCut = command.links?.every(({ from, to }) => run.world.cuts.has(directionKey(from, to)));
    if (!isCut && (command.node === undefined || run.world.nodes.get(command.node)?.up)) run.do([command]);
    run.run(nextInteger(random, 0, 8 * SECOND));
  }
  // The fuzzer seldom draws a disk that a quorum needs, or a latency that outlasts a timeout.
  const slowDisks = (nodes: number[], sync: number) =>
    nodes.map((node) => ({ type: 'fault', node, fault: 'slow-disk', settings: { sync } }));
  if (seed % 4 === 0) run.do(FAULTS.latency.commands(run, random));
  if (seed % 4 === 1) run.do(slowDisks(running().slice(1), nextInteger(random, 2, 6) * SECOND));
  if (seed % 4 === 2) run.do(slowDisks(running(), 0.4 * SECOND));
  return run
    .run(30 * SECOND)
    .do([{ type: 'partition', groups: [[...run.world.nodes.keys()]] }])
    .run(20 * SECOND);
}

describe.each(PROTOCOLS)('%s', (protocol) => {
  test(
    'with two and three faults at once, the shares equal a count from the events',
    slowUnless(protocol === 'raft'),
    () => {
      const seen = new Set<string>();
      for (const seed of seeds(10, 150)) {
        const run = fuzzed(protocol, seed);
        const recount = new (protocolNamed(protocol).leaders ? Attempts : Ballots)(
          run.cluster.scheduler.header,
          run.events,
        );
        // The count learns from the next event that a link has flapped or a node has thawed.
        const periods = run.periods(run.events.at(-1).at);
        for (const [index, { islands }] of periods.entries())
          for (const row of islands) {
            const name = `seed ${seed}, period ${index}: ${JSON.stringify(row.waited)}`;
            expectSound(row, run, name);
            if (row.longest === null) continue;
            const { waited, longest } = row;
            const { request, from, to } = longest;
            const ended = run.log.records().findLast((one) => one.request === request && one.type !== 'asked');
            const end = Math.min(periods[index + 1]?.seq ?? Infinity, ended?.seq ?? Infinity);
            for (const kind of Object.keys(waited)) seen.add(kind);
            if (recount.isChangingMembers(from, to)) continue;
            for (const { type, at } of run.events) if (at < to) seen.add(type);
            const obstacles = recount.obstacles(request.node, from, to);
            expect(only(waited, OBSTACLES), name).toEqual(only(obstacles, OBSTACLES));
            const shares = recount.sharesOf(request, from, to, end, ended?.seq === end && ended.type === 'rejected');
            shares.disk = (shares.disk ?? 0) + (obstacles.disk ?? 0);
            expect(only(waited, TRIES), name).toEqual(only(shares, TRIES));
          }
      }
      expect([...seen]).toEqual(expect.arrayContaining(['no-quorum', 'loss', 'work', 'disk', 'duplicate', 'resent']));
      expect(seen.has('members')).toBe(protocolNamed(protocol).membership);
    },
  );

  test('in any run of the fuzzer, the shares sum to the wait, and the cause is the largest', SLOW, () => {
    for (const seed of seeds(3, 60)) {
      const { run: played, end } = finish(executing(sampleFuzzRun({ protocol, mutant: null, plan: 'full' }, seed)));
      const run = new Watched(played.header, replay(played, end.at)).run(0);
      for (const row of run.periods().flatMap(({ islands }) => islands)) expectSound(row, run, `seed ${seed}`);
    }
  });

  test('with one fault, every share has its kind or follows from it', () => {
    const stalls: string[] = [];
    for (const [index, [name, fault]] of Object.entries(FAULTS).entries()) {
      for (const seed of seeds(1, 8).map((one) => 100 * one + index)) {
        const random = createRandom(seed, 0xca5e);
        const run = new Watched(healthyHeader(protocol, seed, random)).run(nextInteger(random, 15, 25) * SECOND);
        run.do(fault.commands(run, random)).run(breadth(50, 120) * SECOND);
        for (const row of run.periods().flatMap(({ islands }, period) => (period > 0 ? islands : []))) {
          const { waited, hasStalled, longest } = row;
          const what = `${name}, seed ${seed}`;
          if (!fault.kinds.includes('timeout') && longest && longest.to - longest.from > SURE_STALL)
            expect(hasStalled, what).toBe(true);
          expectSound(row, run, what);
          // A link that loses everything is cut.
          const own = run.world.network.loss.probability === 1 ? ['no-quorum', 'unreachable'] : fault.kinds;
          // A slow disk makes timers run out too.
          const kinds = [...own, ...AFTERMATH, ...(name === 'slow disks' ? ['timeout'] : [])];
          if (row.isCounted) expect(kinds, what).toContain(row.cause.kind);
          if (name !== 'loss') expect(waited.loss, what).toBeUndefined();
          stalls.push(...Object.keys(waited));
        }
      }
    }
    expect(stalls).toEqual(expect.arrayContaining(['no-quorum', 'disk', 'loss']));
  });

  test('with fitted timers, a healthy run is held up only by a duel or its first election', () => {
    for (const seed of seeds(2, 40)) {
      const run = new Watched(fittedHeader(protocol, seed));
      const [{ islands }] = run.run(100 * Number(run.world.network.latency.min)).periods();
      const { hasStalled, cause, waited, longest } = islands[0];
      if (hasStalled && cause.kind === 'work') {
        // The election and the retries are two shares, so the work can be the largest. Alone, it must be no stall.
        const { state } = run.log.records().findLast((one) => one.type === 'wait' && one.of === longest.request);
        expect(waited['no-leader'], `seed ${seed}`).toBeGreaterThan(0);
        expect(waited.work, `seed ${seed}`).toBeLessThan(state.stallAfter);
      } else if (hasStalled) expect(['no-leader', 'duel', 'retry'], `seed ${seed}`).toContain(cause.kind);
      expect(only(islands[0].waited, ['loss', 'disk', 'no-quorum', 'unreachable']), `seed ${seed}`).toEqual({});
    }
  });

  test('a missing quorum or learner keeps a new request waiting as long as nothing is mended', () => {
    let checked = 0;
    for (const seed of seeds(6, 80)) {
      const run = withFaults(protocol, seed);
      const stuck = ({ cause }) =>
        (cause.kind === 'no-quorum' && cause.frozen.length === 0) || cause.kind === 'no-learner';
      // Across single cuts, a node can hear of what others decide.
      const islands = run.world.cuts.size > 0 ? [] : run.log.causes.causesAt().filter(stuck);
      if (
        islands.length === 0 ||
        run.log.records().some((one) => one.type === 'act' && one.changes.some(({ key }) => key.startsWith('freeze')))
      )
        continue;
      const [read, from] = [run.log.records().length, run.cluster.now];
      const answered = run
        .run(40 * SECOND)
        .log.since(read)
        .filter(({ type, request }) => type === 'answered' && request.at > from);
      const served = answered.filter(
        ({ request, at }) => at > request.at && islands.some(({ island }) => island.includes(request.node)),
      );
      expect(served, `seed ${seed}`).toEqual([]);
      checked++;
    }
    expect(checked).toBeGreaterThan(0);
  });
});

function withFaults(protocol: string, seed: number): Watched {
  const random = createRandom(seed, 0xfa17);
  const run = new Watched(healthyHeader(protocol, seed, random)).run(15 * SECOND);
  for (let faults = nextInteger(random, 2, 3); faults > 0; faults--)
    run.do(nextItem(random, Object.values(FAULTS)).commands(run, random)).run(nextInteger(random, 1, 5) * SECOND);
  return run.run(nextInteger(random, 5, 40) * SECOND);
}

test('a single proposer has no share of a duel', () => {
  for (const seed of seeds(10, 200)) {
    const random = createRandom(seed, 0x501e);
    const { header } = defaultRun({ protocol: 'paxos', roles: 'acceptors=3,proposers=1,learners=1' }, seed);
    const run = new Watched(header).run(5 * SECOND);
    for (const name of ['loss', 'latency', 'partition']) run.do(FAULTS[name].commands(run, random)).run(40 * SECOND);
    const kinds = run.periods().flatMap(({ islands }) => islands.flatMap(({ waited }) => Object.keys(waited)));
    expect(kinds, `seed ${seed}`).not.toContain('duel');
    expect(kinds.length).toBeGreaterThan(0);
  }
});
