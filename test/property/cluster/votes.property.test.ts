// @module-tag slow
/**
 * The view's own vote count must match the *Agreement* check, even with broken disks. A crashed node must show the disk
 * that it restarts with.
 */
import { describe, expect, it } from 'vitest';
import { EventDisks } from '#cluster/checks/event-disks.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { durableRecordsOf } from '#cluster/world/node-disk.ts';
import { slotReaderOf } from '#cluster/world/votes.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { applyEvent, createWorld, forkWorld, type World } from '#cluster/world/world.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { Saved } from '#protocols/kit/protocol.ts';
import { mutantsOf, protocolNamed } from '#protocols/kits.ts';
import { runWithBrokenDisks, type BrokenRun } from '#test/support/disks/broken-disks.ts';
import { eventsOf } from '#test/support/events.ts';
import { packedSave } from '#test/support/disks/packed-save.ts';

const SEEDS = 40;

function eventsIn({ header, until }: BrokenRun): readonly RunEvent[] {
  const cluster = new InlineCluster(header);
  cluster.runUntil(until);
  return eventsOf(cluster.scheduler.log);
}

const byKey = (records: readonly Saved[]): readonly Saved[] => [...records].sort((a, b) => (a.key < b.key ? -1 : 1));

describe.each(['paxos', 'multipaxos'] as const)('in random runs of %s', (protocol) => {
  const runs = Array.from({ length: SEEDS }, (_, i) => runWithBrokenDisks(i + 1, 10, protocol));

  it('the view shows a conflict exactly where Agreement is violated, and a forked view stays equal', () => {
    let chosen = 0;
    for (const run of runs) {
      const events = eventsIn(run);
      const world = createWorld(run.header);
      let fork: World | null = null;
      for (const event of events) {
        if (event.seq === events.length >> 1) fork = forkWorld(world);
        applyEvent(world, event);
        if (fork !== null) applyEvent(fork, event);
      }
      const conflicts = [...world.chosen.values()].filter(({ conflict }) => conflict !== null).map(({ slot }) => slot);
      const violated = world.violations.filter(({ check }) => check === 'Agreement').map(({ slot }) => slot);
      expect([run.header.seed, ...conflicts.sort((a, b) => a - b)]).toEqual([
        run.header.seed,
        ...violated.sort((a, b) => a - b),
      ]);
      for (const { quorum, knownTo } of world.chosen.values()) if (knownTo.size > 0) expect(quorum).not.toEqual([]);
      expect(fork ?? world).toEqual(world);
      chosen += world.chosenCount;
    }
    expect(chosen).toBeGreaterThan(SEEDS);
  });

  it("the view's conflicts match the Agreement violations of every mutant", () => {
    let conflicts = 0;
    for (const { name: mutant } of mutantsOf(protocol)) {
      const header = createHeader(protocolNamed(protocol), {
        nodes: 5,
        seed: 1,
        mutant,
        client: { enabled: true, interval: 2_000_000 },
      });
      const world = createWorld(header);
      for (const event of eventsIn({ header, until: 20_000_000 })) applyEvent(world, event);
      const twice = [...world.chosen.values()].filter(({ conflict }) => conflict !== null).map(({ slot }) => slot);
      const violated = world.violations.filter(({ check }) => check === 'Agreement').map(({ slot }) => slot);
      expect([mutant, ...twice.sort((a, b) => a - b)]).toEqual([mutant, ...violated.sort((a, b) => a - b)]);
      conflicts += twice.length;
    }
    expect(conflicts).toBeGreaterThan(0);
  });

  it('a node restarts with the disk that the view showed while it was down', () => {
    let restarts = 0;
    for (const run of runs) {
      const world = createWorld(run.header);
      const disks = new EventDisks();
      for (const event of eventsIn(run)) {
        applyEvent(world, event);
        if (event.type === 'save') disks.saved(event.node, ...packedSave(event.records));
        else if (event.type === 'synced') disks.synced(event.node);
        else if (event.type === 'crash') disks.crash(event.node);
        else if (event.type === 'removed') disks.removed(event.node);
        else if (event.type === 'fault') disks.fault(event.node, event.fault, event.settings);
        else if (event.type === 'start') {
          const found = disks.start(event.node, event.disk);
          expect(byKey(durableRecordsOf(world.nodes.get(event.node)!.storage, slotReaderOf(protocol)))).toEqual(
            byKey(found),
          );
          if (event.incarnation > 1) restarts++;
        }
      }
    }
    expect(restarts).toBeGreaterThan(SEEDS / 2);
  });
});
