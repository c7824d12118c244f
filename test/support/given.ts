import { CommandError, type Command } from '#cluster/commands/commands.ts';
import { foundersOf } from '#cluster/setup/deployment.ts';
import { givenKitOf } from '#cluster/setup/given.ts';
import { createHeader, type RunHeader } from '#cluster/setup/run.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { BrokenRule, type GivenServer, type GivenState } from '#protocols/kit/given.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { nextFloat, nextInteger, nextItem, nextUint32, type Random } from '#util/random.ts';

const network = completeNetwork({ latency: { distribution: 'uniform', min: 1000, max: 60_000 } });

export function sampleHeader(protocol: string, random: Random, nodes: number, given?: GivenState): RunHeader {
  const phase1 = nextInteger(random, 1, nodes);
  const flexible = { quorum: { type: 'counted', phase1, phase2: nodes + 1 - phase1 } };
  const config = {
    ...(protocol !== 'raft' && nextItem(random, [{}, flexible])),
    ...(protocol !== 'paxos' && { preVote: false, checkQuorum: false, load: { sessions: 0 } }),
    ...(protocol === 'multipaxos' && { window: nextItem(random, [2, 8, 8]) }),
  };
  const choices = { nodes, seed: nextUint32(random), config, network, given, client: { enabled: false } };
  return createHeader(protocolNamed(protocol), choices);
}

export function drawGivenHeader(protocol: string, random: Random): RunHeader {
  const nodes = nextItem(random, [2, 3, 3, 4, 5]);
  const upTo = (max: number): number => nextInteger(random, 1, max);
  const maybe = (fields: GivenServer): GivenServer => (nextFloat(random) < 0.7 ? fields : {});
  const ballot = (): string => `${upTo(3)}.${upTo(2)}`;
  for (;;) {
    const logs: number[][] = [[]];
    const server = (): GivenServer => {
      if (protocol === 'paxos')
        return { ...maybe({ promised: ballot() }), ...maybe({ accepted: { ballot: ballot(), value: `v${upTo(2)}` } }) };
      if (protocol === 'multipaxos') {
        const vote = (): string => nextItem(random, ['none', `${nextItem(random, ['A', 'B', 'no-op'])}@${ballot()}`]);
        return { ...maybe(maybe({ promised: ballot() })), accepted: Array.from({ length: upTo(4) - 1 }, vote) };
      }
      const log = nextItem(random, logs).slice(0, upTo(5) - 1);
      for (let more = upTo(3); more > 1; more--) log.push((log.at(-1) ?? 1) + upTo(3) - 1);
      logs.push(log);
      const vote = nextItem(random, ['none', `n${upTo(nodes)}`]);
      return { log, ...maybe({ term: (log.at(-1) ?? 0) + upTo(3) - 1 }), ...maybe(maybe({ vote })) };
    };
    try {
      const given = Object.fromEntries(Array.from({ length: nodes }, (_, at) => [`n${at + 1}`, server()]));
      return sampleHeader(protocol, random, nodes, given);
    } catch (error) {
      if (!(error instanceof BrokenRule)) throw error;
    }
  }
}

/** Returns the voting servers' disks as a given state; `null` if none expresses them. */
export function stateOnDisks(cluster: InlineCluster): GivenState | null {
  const { header, config } = cluster.scheduler;
  const disks = new Map(foundersOf(header).map((node) => [node, cluster.stored(node)]));
  return givenKitOf(header.protocol).fromDisks(disks, config);
}

/**
 * Injects random partitions, crashes, rival candidates and requests, starting before the first event. Yields after each
 * step.
 */
export function* injectFaults(cluster: InlineCluster, random: Random, turns: number, erases = false): Generator<void> {
  const { servers, actors, protocol } = cluster.scheduler;
  const sometimes = (share: number, command: Command): void => {
    try {
      if (nextFloat(random) < share) cluster.command(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
  };
  for (let turn = 0; turn < turns; turn++) {
    const apart = servers.filter(() => nextFloat(random) < 0.35);
    const groups = [actors.filter((one) => !apart.includes(one)), apart].filter(({ length }) => length > 0);
    sometimes(0.7, { type: 'partition', groups });
    for (const node of servers) {
      sometimes(0.15, { type: 'crash', node, point: nextItem(random, ['now', 'now', 'after-save'] as const) });
      sometimes(0.8, { type: 'restart', node, disk: erases && nextFloat(random) < 0.15 ? 'erased' : 'kept' });
    }
    const [node, value] = [nextItem(random, servers), `w${turn}`];
    if (protocol.propose === null) {
      const operation = nextItem(random, [`put x = ${value}`, 'get x']);
      sometimes(0.7, { type: 'request', node, request: { type: 'campaign' } });
      sometimes(0.4, { type: 'request', node: actors.at(-1)!, request: { type: 'operate', operation } });
    } else sometimes(0.9, { type: 'propose', node, value, slot: 1 });
    for (let steps = nextInteger(random, 2, 8 * servers.length); steps > 0 && cluster.step(); steps--) yield;
  }
}
