import type { Command } from '#cluster/commands/commands.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextItem, type Random } from '#util/random.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { sampledNodeFaults } from './sampled-faults.ts';
import { hasMembership, randomActor } from './sample-log.ts';

/** @param safe excludes faults that break the protocols' assumptions */
export function randomFault(random: Random, header: RunHeader, safe: boolean): Command {
  const fault = nextItem(
    random,
    sampledNodeFaults.filter((one) => !safe || !one.unsafe),
  );
  return { type: 'fault', node: randomNode(random, header), fault: fault.name, settings: fault.swarm(random) };
}

/** Some timers are numbered by slot, session or round. The fuzzer fires those numbered from 1 up to this value. */
const NUMBERED = 3;

/** Fires one of the node's timers, which may not be set at that time. */
export function randomFire(random: Random, header: RunHeader): Command {
  const node = randomNode(random, header);
  return { type: 'fire', node, timer: nextItem(random, protocolNamed(header.protocol).timers(node, NUMBERED)) };
}

export function randomNode(random: Random, header: RunHeader): NodeId {
  return hasMembership(header) ? randomActor(random, header) : nextItem(random, header.nodes);
}
