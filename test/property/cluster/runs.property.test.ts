// @module-tag slow
import { describe, expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Command } from '#cluster/commands/commands.ts';
import type { RestartDisk } from '#cluster/events/events.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { eventsOf } from '#test/support/events.ts';
import { randomRun } from '#test/support/random/random-run.ts';
import { breadth, LONG, searchSeeds } from '#test/support/breadth.ts';

const SEEDS = breadth(100, 400);
const SEEDS_PER_TEST = 50;
const SECONDS = 20;
const shares = Array.from({ length: SEEDS / SEEDS_PER_TEST }, (_, i) => i * SEEDS_PER_TEST + 1);
const coveredCases = { chosen: 0, several: 0, restarted: 0, instances: 0 };

describe('in random Paxos runs', () => {
  it.each(shares)('no invariant of Paxos is broken (seeds from %i)', (from) => {
    for (let seed = from; seed < from + SEEDS_PER_TEST; seed++) {
      const { header, script, until } = randomRun(seed, SECONDS);
      const cluster = new InlineCluster({ ...header, script });
      cluster.runUntil(until);
      const events = eventsOf(cluster.scheduler.log);
      expect(cluster.scheduler.violations, `seed ${seed}`).toEqual([]);
      const learned = events.filter((event) => event.type === 'chosen');
      coveredCases.instances += new Set(learned.map(({ slot }) => slot)).size;
      if (learned.length > 0) coveredCases.chosen++;
      if (learned.some(({ rank }) => rank.round > 1)) coveredCases.several++;
      if (events.some((event) => event.type === 'start' && event.incarnation > 1)) coveredCases.restarted++;
    }
  });

  it('the seeds cover chosen values, competing ballots and restarts', () => {
    expect(coveredCases.chosen).toBeGreaterThan(SEEDS / 2);
    expect(coveredCases.instances).toBeGreaterThan(SEEDS);
    expect(coveredCases.several).toBeGreaterThan(SEEDS / 10);
    expect(coveredCases.restarted).toBeGreaterThan(SEEDS / 10);
  });
});

function countViolations(
  seeds: readonly number[],
  rounds: number,
  commands: (node: NodeId, random: Random) => readonly Command[],
  isEnough = (_found: Map<string, number>) => false,
): Map<string, number> {
  const found = new Map<string, number>();
  for (const seed of seeds) {
    const { header, script, until } = randomRun(seed, SECONDS);
    const random = createRandom(seed, 9);
    const more: TimedCommand[] = [];
    for (let i = 0; i < rounds; i++) {
      const at = nextInteger(random, 0, until - 1);
      for (const command of commands(nextItem(random, header.nodes), random)) more.push({ at, command });
    }
    const cluster = new InlineCluster({ ...header, script: [...script, ...more].sort((a, b) => a.at - b.at) });
    cluster.runUntil(until);
    const names = cluster.scheduler.violations.map(({ check }) => check);
    for (const name of new Set(names)) found.set(name, (found.get(name) ?? 0) + 1);
    if (!LONG && isEnough(found)) break;
  }
  return found;
}

describe('with slow disks and crashes before a sync', () => {
  it('no invariant is broken, because unsynced state is never announced', () => {
    const found = countViolations(searchSeeds(breadth(50, 200)), 20, (node, random) => [
      { type: 'fault', node, fault: 'slow-disk', settings: { sync: nextInteger(random, 1000, 400_000) } },
      ...(nextInteger(random, 0, 1) === 0
        ? []
        : [{ type: 'crash', node, point: 'now' } as const, { type: 'restart', node, disk: 'kept' } as const]),
    ]);
    expect([...found]).toEqual([]);
  });
});

describe('with disks that lose synced data', () => {
  it.each<[string, readonly ((node: NodeId) => Command)[]]>([
    [
      'lie',
      [(node) => ({ type: 'fault', node, fault: 'lying-disk', settings: { lies: 'yes' } }), crash, restart('kept')],
    ],
    ['lose the last save', [crash, restart('last-lost')]],
    ['tear the last save', [crash, restart('last-torn')]],
    ['are erased', [crash, restart('erased')]],
  ])('forgotten promises are detected when disks %s', (_, commands) => {
    const found = countViolations(
      searchSeeds(100),
      12,
      (node) => commands.map((command) => command(node)),
      (counts) => counts.get('PromisedNeverFalls')! > 20,
    );
    expect(found.get('PromisedNeverFalls')).toBeGreaterThan(20);
  });

  it('some runs with erased disks violate Agreement', () => {
    const found = countViolations(
      searchSeeds(300, 45),
      12,
      (node) => [crash(node), restart('erased')(node)],
      (counts) => counts.has('Agreement'),
    );
    expect(found.get('Agreement')).toBeGreaterThan(0);
  });
});

function crash(node: NodeId): Command {
  return { type: 'crash', node, point: 'now' };
}

function restart(disk: RestartDisk): (node: NodeId) => Command {
  return (node) => ({ type: 'restart', node, disk });
}
