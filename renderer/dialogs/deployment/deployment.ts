/** Converts the regions, network, transport, timers and non-voting members chosen in a dialog into run options. */
import { timingFor, type PresetChoice } from '#cluster/setup/presets.ts';
import { clientsOf } from '#cluster/setup/run.ts';
import { longestRoundTrip, speedFor, timingOf, type TimerName } from '#cluster/setup/timer-presets.ts';
import { assignToRegions, REGION_NETWORK, type RegionPreset } from '#cluster/network/region-presets.ts';
import { withNodeIn } from '#cluster/network/regions.ts';
import { presets } from '#cluster/network/settings.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { systemNamed } from '#protocols/systems.ts';

export interface DeploymentChoice {
  readonly preset: string;
  readonly regions: RegionPreset['regions'];
  /** The region index of each node that the user has moved. */
  readonly moved: ReadonlyMap<NodeId, number>;
  /** The name of the network preset. Used only without regions. `null` selects one that suits what runs. */
  readonly network: string | null;
  /** `null` selects TCP for real systems and for comparisons, where the protocols' own transports would differ. */
  readonly transport: PresetChoice['transport'] | null;
  /** `null` selects the timers of a real system among the clusters, or else timers that suit the network. */
  readonly timers: TimerName | null;
  /** How many of the servers, counting from the last, do not vote. */
  readonly nonVoting: number;
}

export const DEFAULT_DEPLOYMENT: DeploymentChoice = {
  preset: 'none',
  regions: [],
  moved: new Map(),
  network: null,
  transport: null,
  timers: null,
  nonVoting: 0,
};

/** The protocols' default timers are made for round trips of this length or more, µs. */
const CLASSROOM_FROM_US = 500_000;

type PlannedCluster = Pick<PresetChoice, 'protocol' | 'like'>;

/** @param voterCount how many servers, counting from the first, have the role that votes */
export function planDeployment(
  choice: DeploymentChoice,
  servers: number,
  clientCount: number,
  clusters: readonly PlannedCluster[],
  purpose: 'run' | 'comparison',
  voterCount = servers,
) {
  const hasMembers = clusters.every(({ protocol }) => protocolNamed(protocol).membership);
  const system = clusters.map(({ like }) => systemNamed(like)).find(Boolean);
  const networkName = choice.network ?? (system ? 'lan' : presets[0]!.name);
  const nodes = Array.from({ length: servers }, (_, i) => i + 1);
  const voters = nodes.slice(0, hasMembers ? Math.max(1, servers - choice.nonVoting) : voterCount);
  // The regions share the voters evenly, whatever the other servers are.
  const others = nodes.slice(voters.length);
  const nonVoting = hasMembers ? others : [];
  const clients = clientsOf(clientCount);
  const regions = [...choice.moved]
    .filter(([node]) => nodes.includes(node) || clients.includes(node))
    .reduce(
      (all, [node, index]) => [...withNodeIn(all, node, all[index]!.name)],
      assignToRegions(choice.regions, { voters, nonVoting: others, clients }),
    );
  const network = regions.length > 0 ? REGION_NETWORK : presets.find(({ name }) => name === networkName)!.network;
  const roundTrip = longestRoundTrip(network, regions);
  const timers =
    choice.timers ?? system?.timers ?? (regions.length === 0 && roundTrip >= CLASSROOM_FROM_US ? 'classroom' : 'auto');
  const transport = choice.transport ?? (system || purpose === 'comparison' ? 'tcp' : 'packets');
  const choices = clusters.map(({ protocol, like }) => ({
    protocol,
    ...(like === undefined ? (timers !== 'classroom' || choice.timers !== null) && { timers } : { like }),
    ...((transport === 'tcp' || choice.transport !== null) && { transport }),
  }));
  const timings = choices.map((one) => timingFor(one, roundTrip));
  const usesTimers = clusters.some(({ like }) => like === undefined);
  return {
    voters,
    nonVotingMax: hasMembers ? servers - 1 : 0,
    hasClients: clientCount > 0,
    roundTrip,
    networkName,
    transport,
    /** `null` if every cluster has the timers of a real system. */
    timers: usesTimers ? timers : null,
    timing: usesTimers ? timingOf(timers, roundTrip, transport) : null,
    isTimeoutTooShort: timings.some((one) => one !== null && one.timeout < 2 * roundTrip),
    /** The presets of each cluster. */
    choices,
    request: { regions, nonVoting, network, speed: Math.min(...timings.map(speedFor)) },
  };
}

export type DeploymentPlan = ReturnType<typeof planDeployment>;
