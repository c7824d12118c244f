import { isBallot } from '../../paxos-family/ballot.ts';
import { getPaged } from '#util/paged.ts';
import type { PaxosConfig } from '../machine/config.ts';
import { invariants } from '../checks/invariants.ts';
import { LEARN } from '../machine/learner.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import { readRecord, roundRecord, slotRecord, type PaxosState as NodeState } from '../machine/state.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { createRandom } from '#util/random.ts';
import type { SearchRequest, SearchModel, Properties, ObservedOutput } from '#protocols/kit/proofs/model.ts';
import type { SearchScope } from '#protocols/kit/proofs/proofs.ts';
import type { Renaming, FieldClasses } from '#protocols/kit/proofs/renaming.ts';
import { PaxosStateChecker } from './properties.ts';
import { PaxosStepChecker } from './step.ts';
import { numberVotes, slotOf, evidenceOf, type PaxosEvidence } from './evidence.ts';

export const words: FieldClasses = {
  nodes: new Set(['node', 'from', 'to', 'promises', 'voters', 'quorum']),
  values: new Set(['value', 'wanted', 'acceptedValue', 'reportedValue']),
  // The order of promises, votes and tallies is irrelevant.
  unordered: new Set(['promises', 'voters', 'quorum', 'records[]']),
  ignored: new Set([
    // Affect only peer selection and timing.
    'random',
    'preemptions',
    'timeouts',
    'timer',
    'patience',
    'request',
    // Constant within the scope.
    'config',
    'nodes',
    'proposers',
    'acceptors',
    'learners',
    'roles',
    'isProposer',
    'isAcceptor',
    'isLearner',
    // Internal fields of paged.ts.
    'owner',
    'count',
    'body',
  ]),
};

export function paxosModel(scope: SearchScope): SearchModel {
  const { protocol, nodes, values, rounds, slot: instance, symmetric } = scope;
  const config = scope.config as PaxosConfig;
  const proposers = protocol.proposers(config, nodes).slice(0, scope.proposers);
  const rolesOf = (node: NodeId): readonly string[] => config.roles[nodes.indexOf(node)]!;
  const alike = nodes.filter((node) => rolesOf(node).join() === 'acceptor');
  return {
    protocol,
    nodes,
    config,
    values,
    symmetric,
    words,
    // Acceptors are interchangeable only under majority or counted quorums.
    alike: config.quorum.type === 'majority' || config.quorum.type === 'counted' ? [alike] : [],
    properties: propertiesOf(scope),
    catchUpTimer: LEARN,
    asks(node, state): readonly SearchRequest[] {
      const { proposer, learner } = state as NodeState;
      const busy = proposer.proposals.has(instance) || getPaged(learner.chosen, instance) !== undefined;
      if (busy || !proposers.includes(node)) return [];
      return values.map((value) => ({ value, request: protocol.propose!(instance, value) }));
    },
    within: (state) => (state as NodeState).proposer.round <= rounds,
    reseed(state, seed) {
      const { random } = state as NodeState;
      for (const [at, part] of createRandom(seed).entries()) random[at] = part;
    },
    // A query that covers only later instances gets no reply.
    inert(message): boolean {
      const { type, instance: first } = message as PaxosMessage;
      return type === 'query' && first > instance;
    },
    found(node, stored): readonly ObservedOutput[] {
      const slot = slotOf(stored, instance);
      if (slot === null || !isBallot(slot.acceptedBallot)) return [];
      return [{ type: 'found', from: node, slot: instance, rank: slot.acceptedBallot, value: slot.acceptedValue }];
    },
    renamedDisk,
  };
}

function propertiesOf({ nodes, config, values, slot: instance, selected }: SearchScope): Properties<unknown> {
  const votes = numberVotes();
  const state = new PaxosStateChecker(config as PaxosConfig, nodes, values, instance, votes, selected);
  const properties: Properties<PaxosEvidence> = {
    checks: invariants,
    sometimes: state.sometimes,
    evidence(node, said, disk) {
      const evidence = evidenceOf(node, said, disk, instance, votes);
      return { evidence, key: JSON.stringify(evidence) };
    },
    step: (node, before, disk, crashed, moments) =>
      new PaxosStepChecker(node, before, disk, crashed, instance).check(moments, selected),
    state: (evidence) => state.check(evidence),
    seen: (evidence) => state.seen(evidence),
  };
  return properties as Properties<unknown>;
}

function renamedDisk(disk: readonly Saved[], renaming: Renaming): readonly Saved[] {
  const node = (old: NodeId): NodeId => renaming.nodes[old] ?? old;
  return disk.map((record) => {
    const fact = readRecord(record);
    if (fact.type === 'round') return roundRecord(fact.round);
    const { promised, acceptedBallot, acceptedValue } = fact.slot;
    return slotRecord(fact.instance, {
      promised: { round: promised.round, node: node(promised.node) },
      acceptedBallot: { round: acceptedBallot.round, node: node(acceptedBallot.node) },
      acceptedValue: renaming.values.get(acceptedValue) ?? acceptedValue,
    });
  });
}
