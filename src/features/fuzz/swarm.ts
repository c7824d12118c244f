import type { Command } from '#cluster/commands/commands.ts';
import { crashPoints } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import type { FaultSettings } from '#cluster/network/faults/fault.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { defaultNetwork, type NetworkSettings } from '#cluster/network/settings.ts';
import { latencyQuantile } from '#cluster/network/faults/latency.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { sampledLinkFaults } from './sampled-faults.ts';
import {
  randomCut,
  randomPacketAction,
  randomIslands,
  randomLink,
  randomMend,
  randomPattern,
} from './sample-network.ts';
import { randomFault, randomFire, randomNode } from './sample-node.ts';

/** Draws a command, which the cluster may refuse when its time comes. */
export type CommandSampler = (random: Random, header: RunHeader) => Command;

/** Kinds of commands by name. A fault (`does`) and its repair (`undoes`) are enabled together. */
export type CommandKinds = {
  readonly [name: string]: { readonly does: CommandSampler; readonly undoes?: CommandSampler };
};

export const commonKinds: CommandKinds = {
  crash: {
    does: (random, header) => ({
      type: 'crash',
      node: randomNode(random, header),
      point: nextItem(random, crashPoints),
    }),
    undoes: (random, header) => ({ type: 'restart', node: randomNode(random, header), disk: 'kept' }),
  },
  partition: {
    does: (random, { nodes }) => ({ type: 'partition', groups: randomIslands(random, nodes) }),
    undoes: (_random, { nodes }) => ({ type: 'partition', groups: [[...nodes]] }),
  },
  cut: { does: randomCut, undoes: randomMend },
  pattern: { does: randomPattern, undoes: randomMend },
  link: { does: randomLink },
  fault: { does: (random, header) => randomFault(random, header, true) },
  fire: { does: randomFire },
  hand: { does: (random) => randomPacketAction(random, nextItem(random, [30, 100, 300])) },
  hold: { does: () => ({ type: 'hold', on: true }), undoes: () => ({ type: 'hold', on: false }) },
};

/** The probability that a run has a given command kind or link fault. */
const SHARE = 0.5;
const WEIGHT_MAX = 4;
/** The probability of drawing a kind's repair instead of its fault. */
const UNDO_SHARE = 0.6;

/** Draws commands, sorted by time. @param times draws each command's time, µs */
export function sampleCommands(
  random: Random,
  header: RunHeader,
  kinds: CommandKinds,
  count: number,
  times: (random: Random) => number,
): TimedCommand[] {
  const swarm: { readonly kind: CommandKinds[string]; readonly weight: number }[] = [];
  for (const kind of Object.values(kinds)) {
    if (nextFloat(random) < SHARE) swarm.push({ kind, weight: nextInteger(random, 1, WEIGHT_MAX) });
  }
  if (swarm.length === 0) return [];
  const bag = swarm.flatMap(({ kind, weight }) => Array.from({ length: weight }, () => kind));
  const script = Array.from({ length: count }, () => {
    const { does, undoes } = nextItem(random, bag);
    const sample = undoes !== undefined && nextFloat(random) < UNDO_SHARE ? undoes : does;
    return { at: times(random), command: sample(random, header) };
  });
  return script.sort((a, b) => a.at - b.at);
}

/**
 * The minimum median latency. Without this minimum, competing proposers could run a million rounds per virtual second.
 */
const MEDIAN_LATENCY_MIN_US = 5_000;

/**
 * Draws a network with a random subset of the link faults.
 * @param newer names of newer faults to draw as well
 */
export function sampleNetwork(random: Random, newer: readonly string[] = []): NetworkSettings {
  const settings: Record<string, FaultSettings> = { ...defaultNetwork() };
  for (const fault of sampledLinkFaults) if (nextFloat(random) < SHARE) settings[fault.name] = fault.swarm(random);
  for (const fault of linkFaults)
    if (newer.includes(fault.name) && nextFloat(random) < SHARE) settings[fault.name] = fault.swarm(random);
  return latencyQuantile(settings.latency!, 0.5) < MEDIAN_LATENCY_MIN_US ? sampleNetwork(random, newer) : settings;
}

/**
 * Returns a generator of times before `until` (µs), clustered around a few moments: many bugs need closely interleaved
 * events.
 */
export function sampleTimes(random: Random, until: number): (random: Random) => number {
  const moments = Array.from({ length: nextInteger(random, 1, 4) }, () => nextInteger(random, 0, until - 1));
  const spread = nextInteger(random, 1, until);
  return (again) => {
    if (nextFloat(again) < 0.4) return nextInteger(again, 0, until - 1);
    return Math.min(until - 1, nextItem(again, moments) + nextInteger(again, 0, spread));
  };
}
