import { chosenChecks } from '#cluster/setup/checks.ts';
import { recordedRequest } from '#protocols/kit/log-steps.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { Reader } from '#util/codec.ts';
import { protocolOf } from '#protocols/kits.ts';
import { searchOf } from '#protocols/proofs.ts';
import type { Searchable } from '#protocols/kit/proofs/proofs.ts';
import { nameOf, ProtocolError, type AnyProtocol } from '#protocols/kit/protocol.ts';
import type { RunPrefix, ExploreRequest } from '../job.ts';
import type { ObservedOutput } from '#protocols/kit/proofs/model.ts';
import {
  checkpointOf,
  continueFrom,
  deliverablePackets,
  eventsOf,
  hasConnections,
  settleConnections,
  withSlotHistory,
} from './replay-path.ts';
import type { SearchSetup } from './search-setup.ts';
import type { NodeCore } from './steps.ts';
import { VALUES } from './values.ts';
import { selectedChecks } from './selected-checks.ts';
import { givenRecords } from '#cluster/setup/given.ts';
import { givenVote } from './given-vote.ts';
import { isMidStep } from '#cluster/runner/data.ts';

type Onward = NonNullable<Searchable['onward']>;

/**
 * @throws ProtocolError if the protocol cannot be searched from a run, or the run ends in the middle of a step.
 * @throws Refusal if the run does not replay.
 */
export function setupAfterRun(request: ExploreRequest, prefix: RunPrefix): SearchSetup {
  const from = withSlotHistory(prefix);
  const search = searchOf(from.header.protocol);
  const { onward } = search;
  if (onward === null)
    throw new ProtocolError('from', `${from.header.protocol} can be explored from the beginning only`);
  if (from.header.nonVoting !== undefined)
    throw new ProtocolError('from', 'a search does not cover non-voting members');
  const cluster = continueFrom(from.header, from);
  const { scheduler } = cluster;
  const protocol = protocolOf(from.header);
  if (hasConnections(cluster)) settleConnections(cluster);
  const nodes = scheduler.servers;
  // For a replicated log, the search covers only a few entries beyond the slot, so the default slot must be at least
  // the last slot of the scenario's initial logs.
  const { votes } = protocol;
  const given = votes?.log === undefined ? [] : [...givenRecords(from.header).values()].flat().map(votes.slotOf);
  const slot = request.slot ?? Math.max(scheduler.slotNext, ...given);
  const { runners } = cluster.checkpoint();
  for (const [node, runner] of runners) {
    if (!isMidStep(runner)) continue;
    throw new ProtocolError(
      'from',
      `${nameOf(node)} is in the middle of a step where the run ends; let the run continue a little`,
    );
  }
  const said = sayingsOf(cluster, from, onward, slot);
  const asked = said.flatMap((saying) => (saying.type === 'asked' ? [saying.value] : []));
  const known = [...new Set(asked)];
  const rounds = runners.map(([, { state }]) => onward.round(state));
  const model = search.model({
    protocol,
    nodes,
    proposers: request.proposers,
    config: scheduler.config,
    values: [...known, ...VALUES.filter((value) => !known.includes(value))].slice(
      0,
      Math.max(request.values, known.length),
    ),
    // Allow at least one round beyond the highest used.
    rounds: Math.max(request.rounds, 1 + Math.max(0, ...rounds)),
    slot,
    symmetric: from.header.mutant === undefined,
    begun: true,
    selected: selectedChecks(search.checks, request.only, chosenChecks(from.header)),
  });
  const cores = nodes.map((node): NodeCore => {
    const runner = runners.find(([each]) => each === node)?.[1];
    const timers = runner?.timers.timers.map(({ name }) => name).sort() ?? [];
    return {
      node,
      state: runner === undefined ? null : protocol.fork(runner.state),
      disk: cluster.stored(node),
      timers,
      crashes: 0,
    };
  });
  const used = (scheduler.router.save().connections ?? []).flatMap((connection) =>
    connection.used ? [connection.ends] : [],
  );
  const violatedBefore = [...eventsOf(cluster, from)].find((event) => event.type === 'violation')?.check;
  return { model, header: from.header, start: { cores, said, used }, violatedBefore };
}

function sayingsOf(cluster: InlineCluster, from: RunPrefix, onward: Onward, slot: number): readonly ObservedOutput[] {
  const { protocol } = cluster.scheduler;
  const open = new Set(deliverablePackets(cluster).map(({ packet }) => packet));
  const events = [...packetsAtStart(from), ...eventsOf(cluster, from)];
  // If a duplicate of a packet is in flight, the original message can still be delivered.
  const first = new Map<number, number>();
  for (const event of events) if (event.type === 'duplicate') first.set(event.packet, first.get(event.of) ?? event.of);
  for (const [copy, of] of first) if (open.has(copy)) open.add(of);
  return events.flatMap((event) => sayingOf(event, open, protocol, onward, slot));
}

/** Returns the events that sent the packets which are in flight at the checkpoint, in order. */
function packetsAtStart(from: RunPrefix): RunEvent[] {
  const sends = new Map<number, RunEvent>();
  const copies: RunEvent[] = [];
  for (const { packet, duplicateOf: of, from: node, to, kind, body, sentAt: at, due } of checkpointOf(
    from,
  )?.world.packets.values() ?? []) {
    sends.set(of ?? packet, { type: 'send', seq: 0, at, node, packet: of ?? packet, to, due, kind, body });
    if (of !== null) copies.push({ type: 'duplicate', seq: 0, at, packet, of, due });
  }
  return [...[...sends].sort(([a], [b]) => a - b).map(([, send]) => send), ...copies];
}

function sayingOf(
  event: RunEvent,
  open: ReadonlySet<number>,
  protocol: AnyProtocol,
  onward: Onward,
  slot: number,
): ObservedOutput[] {
  switch (event.type) {
    case 'given': {
      const vote = givenVote(event.records, protocol, slot);
      if (vote === null) return [];
      return [
        { type: 'asked', from: vote.rank.node, value: vote.value },
        { type: 'found', from: event.node, slot, ...vote },
      ];
    }
    case 'send': {
      const { node: from, to, kind, body, packet } = event;
      const message: unknown = protocol.decode(kind, new Reader(body));
      return [{ type: 'message', from, to, kind, body, message, open: open.has(packet) }];
    }
    case 'chosen': {
      const { node: from, slot: where, value, rank, quorum } = event;
      return [{ type: 'chosen', from, slot: where, value, rank, quorum }];
    }
    case 'request': {
      const value = onward.asked(recordedRequest(protocol, event.body), slot);
      return value === null ? [] : [{ type: 'asked', from: event.node, value }];
    }
    default:
      return [];
  }
}
