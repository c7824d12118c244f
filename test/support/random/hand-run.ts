/**
 * Random runs in which every packet and timer is handled by hand. They are full of half-finished elections, stale
 * packets and conflicting votes, which timed runs rarely stop at.
 */
import { CommandError, type Command } from '#cluster/commands/commands.ts';
import type { RunPrefix } from '#features/search/job.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import { deliverablePackets } from '#features/search/explore/replay-path.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { createRandom, nextFloat, nextItem } from '#util/random.ts';
import { momentOf } from '../futures.ts';
import { runOf } from '../scenarios.ts';

const NEVER = '50 min';
const STEP_US = 4;

function configOf(protocol: string, nodes: number, chance: (p: number) => boolean): object {
  const quorum = nodes > 2 && chance(0.25) ? { quorum: { type: 'counted', phase1: nodes - 1, phase2: 2 } } : {};
  if (protocol === 'paxos') return { ...quorum, nacks: chance(0.5), retryAfter: NEVER, learnEvery: NEVER };
  const log = { electionMin: NEVER, electionMax: '55 min', preVote: chance(0.2), checkQuorum: chance(0.2) };
  const own = protocol === 'raft' ? { maxInflight: chance(0.3) ? 4 : 1 } : { ...quorum, window: chance(0.3) ? 1 : 4 };
  return { ...log, ...own, load: { sessions: 0 } };
}

/** Yields the same moment again after each of its steps. */
export function* handRun(protocol: string, nodes: number, seed: number, steps: number): Generator<RunMoment> {
  const random = createRandom(seed);
  const chance = (p: number): boolean => nextFloat(random) < p;
  const config = configOf(protocol, nodes, chance);
  const clients = protocol === 'paxos' ? {} : { clients: 1 };
  const { header } = runOf(JSON.stringify({ synod: 1, title: 'By hand', protocol, nodes, seed, config, ...clients }));
  const moment = RunMoment.at(momentOf(header, 0));
  const { cluster } = moment;
  const { servers, actors, protocol: machine } = cluster.scheduler;
  const act = (command: Command): void => {
    try {
      cluster.command(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
    }
    cluster.runUntil(cluster.now + STEP_US);
  };
  act({ type: 'hold', on: true });
  if (chance(0.2)) act({ type: 'fault', node: 1, fault: 'slow-disk', settings: { sync: 5 * STEP_US } });
  // Votes are rare, or every slot would be decided at once.
  const voting = nextItem(random, [0.1, 0.25, 0.5]);
  // One server hears little, so that its election is still under way when others have moved on.
  const slow = nextItem(random, servers);
  const isVoting = (kind: number): boolean => ['accept', 'append-entries'].includes(machine.messages[kind]!.name);

  function next(step: number): Command {
    const node = nextItem(random, servers);
    const wantsVotes = chance(voting);
    const packets = deliverablePackets(cluster).filter(
      ({ kind, to }) => isVoting(kind) === wantsVotes && !isClient(to),
    );
    if (!cluster.scheduler.stateOf(node).up) return { type: 'restart', node, disk: 'kept' };
    if (packets.length > 0 && chance(0.75)) {
      const prompt = packets.filter(({ to }) => (to === slow) === step > steps * 0.7);
      const { packet } = nextItem(random, prompt.length > 0 && chance(0.8) ? prompt.slice(-2 * nodes) : packets);
      return { type: 'packet', packet, action: 'deliver', by: 1 };
    }
    if (chance(0.1)) return { type: 'crash', node, point: 'now' };
    const timers = [...moment.world.nodes.get(node)!.timers.keys()];
    if (timers.length > 0 && chance(0.3)) return { type: 'fire', node, timer: nextItem(random, timers) };
    if (protocol === 'paxos') return { type: 'propose', node, value: `v${step}`, slot: chance(0.8) ? 1 : 2 };
    const server = moment.world.terms.at(-1)?.node;
    if (server === undefined || chance(0.4)) return { type: 'request', node, request: { type: 'campaign' } };
    const operation = { type: 'put', key: 'x', value: `v${step}` };
    return { type: 'request', node: actors.find(isClient)!, request: { type: 'operate', operation, server } };
  }

  for (let step = 0; step < steps; step++) {
    act(next(step));
    yield moment;
  }
}

export function prefixOf({ cluster }: RunMoment): RunPrefix {
  return { ...cluster.run(), end: { at: cluster.now, seq: cluster.scheduler.log.seq } };
}

/** The first undecided slots. */
export function openSlots(moment: RunMoment, count: number): number[] {
  const slots: number[] = [];
  for (let slot = 1; slots.length < count; slot++) if (moment.decided(slot).length === 0) slots.push(slot);
  return slots;
}
