/** TCP keeps its promises under random faults and under random actions by hand, however the run is executed. */
import { describe, expect, it } from 'vitest';
import { CommandError, packetActions, type Command } from '#cluster/commands/commands.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { isBreakNotice } from '#cluster/network/connection.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { waitingPackets } from '#cluster/network/transport.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { settleConnections } from '#features/search/explore/replay-path.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replay } from '#cluster/inline/replay.ts';
import { protocolNamed, protocols } from '#protocols/kits.ts';
import { systems, type KnownSystem } from '#protocols/systems.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { orderingViolations } from '#test/support/random/connected.ts';
import { eventsOf } from '#test/support/events.ts';
import { slowUnless } from '#test/support/tiers.ts';

const SEEDS = breadth(4, 30);
const EVENTS_MAX = 4000;

function packetsIn({ scheduler }: InlineCluster): number[] {
  const state = scheduler.router.save();
  const [traffic, waiting] = [state.traffic, waitingPackets(state)];
  const queued = scheduler.nodeList.flatMap(({ inputs, given }) =>
    [...inputs, ...given].filter((one) => 'packet' in one),
  );
  return [...traffic.moving, ...traffic.held, ...waiting, ...queued]
    .flatMap((packet) => (isBreakNotice(packet) ? [] : packet.packet))
    .sort((a, b) => a - b);
}

function randomCommand(random: Random, cluster: InlineCluster): Command {
  const node = nextItem(random, cluster.scheduler.actors);
  const packet = nextItem(random, [1, ...packetsIn(cluster)]);
  if (nextFloat(random) < 0.6) return { type: 'packet', packet, action: nextItem(random, packetActions), by: 300_000 };
  if (!cluster.scheduler.stateOf(node).up) return { type: 'restart', node, disk: 'kept' };
  return nextItem<Command>(random, [
    { type: 'crash', node, point: 'now', power: true },
    { type: 'crash', node, point: nextItem(random, ['now', 'after-step'] as const) },
    { type: 'cut-pattern', pattern: 'deaf', nodes: [node] },
    { type: 'hold', on: nextFloat(random) < 0.5 },
    { type: 'hold', on: false },
    { type: 'mend' },
  ]);
}

/** A fuzzed run over TCP that is executed in single steps, with commands by hand and restarts from checkpoints. */
function handledRun(protocol: string, seed: number, system?: KnownSystem): InlineCluster {
  const { header } = sampleFuzzRun({ protocol, mutant: null }, seed);
  const network = completeNetwork({ disconnect: { share: seed % 3 === 0 ? 0.02 : 0 } }, header.network);
  const random = createRandom(seed);
  const like = system && {
    presets: { like: system.name },
    config: { ...header.config, ...system.settings({}), reads: 'quorum' },
  };
  const cluster = new InlineCluster({ ...header, ...like, network, transport: 'tcp' });
  let resumed = new InlineCluster(cluster.scheduler.header);
  for (let turn = 0; turn < 150 && cluster.scheduler.log.seq < EVENTS_MAX; turn++) {
    for (let steps = nextInteger(random, 0, 16); steps > 0; steps--) for (const one of [cluster, resumed]) one.step();
    if (turn % 20 === 0) resumed = InlineCluster.resume(resumed.run(), structuredClone(resumed.checkpoint()));
    const command = randomCommand(random, cluster);
    try {
      // A refused command reaches only the first cluster, so it must leave no trace.
      for (const one of [cluster, resumed]) one.command(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
  }
  expect(resumed.digest, `resumed, seed ${seed}`).toBe(cluster.digest);
  return cluster;
}

function overtakers(events: readonly RunEvent[]): number[] {
  const directions = new Map(
    events.flatMap((one) => (one.type === 'send' ? [[one.packet, `${one.node} ${one.to}`]] : [])),
  );
  const last = new Map();
  return events.flatMap((event) => {
    if (event.type !== 'deliver' || !directions.has(event.packet)) return [];
    const before = last.get(directions.get(event.packet)) ?? 0;
    last.set(directions.get(event.packet), event.packet);
    return before < event.packet ? [] : before;
  });
}

describe.each([
  ...protocols.map(({ name }) => [name, name, undefined] as const),
  ...systems.map((system) => [system.title, system.protocol, system] as const),
])('%s over TCP', (_, protocol, system) => {
  const { channels, messages } = protocolNamed(protocol);
  /** Leaves out the sends on one of the two connections. */
  const onChannel = (events: readonly RunEvent[], isSecond: boolean) =>
    events.filter(
      (one) =>
        one.type !== 'send' ||
        isSecond === (system?.peers.second?.messages.includes(messages[one.kind]!.name) ?? false),
    );
  /** The sender of an opening message knows that its earlier connection may have ended. */
  const opens = (kind: number): boolean => messages[kind]!.name === system?.peers.openedBy;

  it(
    'packets arrive once and in order, none goes missing, and a replay in whole time slices is exact',
    slowUnless(protocol === 'twophase'),
    () => {
      const types = new Set();
      for (let seed = 1; seed <= (system ? breadth(2, SEEDS) : SEEDS); seed++) {
        const cluster = handledRun(protocol, seed, system);
        const { header, log, violations } = cluster.scheduler;
        for (const isSecond of [false, true])
          expect(overtakers(onChannel(eventsOf(log), isSecond)), `seed ${seed}`).toEqual([]);
        if (seed % 2 === 0) {
          settleConnections(cluster);
          cluster.command({ type: 'network', settings: header.network });
          cluster.command({ type: 'hold', on: false });
        }
        cluster.runUntil(cluster.now + 500_000);
        const events = eventsOf(log);
        if (channels === 'ordered')
          expect(orderingViolations(onChannel(events, false), opens), `seed ${seed}`).toEqual([]);
        expect(violations, `seed ${seed}`).toEqual([]);
        const world = createWorld(header);
        for (const event of events) applyEvent(world, event);
        const shown = [...world.packets.values()].flatMap(({ packet, from, to }) => (from === to ? [] : packet));
        expect(shown, `seed ${seed}`).toEqual(packetsIn(cluster));
        expect(replay(cluster.run(), cluster.now).digest, `replayed, seed ${seed}`).toBe(cluster.digest);
        for (const { type } of events) types.add(type);
      }
      expect([...types]).toEqual(expect.arrayContaining(['waiting', 'resent', 'powerCut', 'tcpEnded']));
    },
  );
});
