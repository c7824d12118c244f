/**
 * The search model for the first slots of a Multi-Paxos log. Responses to clients are ignored. To keep the state space
 * finite, a leader sends heartbeats only on taking office, and nothing is retransmitted. No behaviour is lost, because
 * the search can already delay and duplicate messages.
 */
import { textOf } from '#protocols/log-service/command.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import { invariants } from '../checks/invariants.ts';
import type { MultiPaxosMessage } from '../machine/messages.ts';
import { readRecord } from '../machine/records.ts';
import type { ServerState } from '../machine/state.ts';
import { ELECTION, LEARN } from '../machine/timers.ts';
import { CLIENT_FIRST } from '#protocols/kit/protocol.ts';
import { createRandom } from '#util/random.ts';
import type { SearchRequest, SearchModel, Properties, ObservedOutput } from '#protocols/kit/proofs/model.ts';
import type { SearchScope } from '#protocols/kit/proofs/proofs.ts';
import type { FieldClasses } from '#protocols/kit/proofs/renaming.ts';
import { requestOf } from '#protocols/log-service/client/first-request.ts';
import { LogStateChecker, logSometimes } from './properties.ts';
import { LogStepChecker } from './step.ts';
import { logEvidenceOf, numberSlotVotes, type LogEvidence } from './evidence.ts';

export const SLOTS = 2;

export const words: FieldClasses = {
  nodes: new Set(),
  values: new Set(),
  // The order of promises and votes is irrelevant.
  unordered: new Set(['voters', 'quorum']),
  ignored: new Set([
    // Affects only peer selection and timing.
    'random',
    // Constant within the scope.
    'config',
    'configs',
    'founders',
    'nonVoting',
    'peers',
    'incarnation',
    'diskId',
    'epoch', // The disk ID in its stored record.
    'wasMember',
    'covered',
    // Used only for display, snapshots, retransmission and reads.
    'highest',
    'appliedBallot',
    'proposed',
    'recent',
    'alive',
    'confirmed',
    'expiredLeaseRound',
    // Internal fields of paged.ts.
    'owner',
    'count',
    'body',
  ]),
};

export function multipaxosModel(scope: SearchScope): SearchModel {
  const { protocol, nodes, config, values, rounds } = scope;
  const candidates = nodes.slice(0, scope.proposers);
  const requests = values.map((value, at) => requestOf(CLIENT_FIRST + at, value));
  return {
    protocol,
    nodes,
    config,
    values,
    symmetric: false,
    words,
    alike: [],
    properties: propertiesOf(scope),
    catchUpTimer: LEARN,
    asks: (_, state): readonly SearchRequest[] => ((state as ServerState).mode === 'leader' ? requests : []),
    within(given) {
      const { node, round, mode, term, votes } = given as ServerState;
      if (
        round > rounds ||
        (mode !== 'follower' && !candidates.includes(node)) ||
        (term !== null && term.next > SLOTS + 1)
      )
        return false;
      return [...votes.pages.values()].every(({ records }) =>
        records.every((vote, slot) => vote === undefined || slot <= SLOTS),
      );
    },
    reseed(state, seed) {
      const { random } = state as ServerState;
      for (const [at, part] of createRandom(seed).entries()) random[at] = part;
    },
    fires: (timer) => timer === ELECTION || timer === LEARN,
    // The search ignores client traffic, messages for reads and leases, and refusals that only save time.
    inert: (message) => ['response', 'redirect', 'alive', 'refuse'].includes((message as MultiPaxosMessage).type),
    found: () => [],
    saved(node, records): readonly ObservedOutput[] {
      return records.flatMap((record): ObservedOutput[] => {
        const fact = readRecord(record);
        if (fact?.type !== 'vote') return [];
        return [
          { type: 'found', from: node, slot: fact.slot, rank: fact.vote.ballot, value: textOf(fact.vote.command) },
        ];
      });
    },
    renamedDisk: (disk) => disk,
  };
}

function propertiesOf({ nodes, config, selected }: SearchScope): Properties<unknown> {
  const votes = numberSlotVotes();
  const state = new LogStateChecker(config as MultiPaxosConfig, nodes, votes, selected);
  const properties: Properties<LogEvidence> = {
    checks: invariants,
    sometimes: logSometimes,
    evidence(node, said) {
      const evidence = logEvidenceOf(node, said, votes);
      return { evidence, key: JSON.stringify(evidence) };
    },
    step: (node, before, disk, crashed, moments) =>
      new LogStepChecker(node, before, disk, crashed).check(moments, selected),
    state: (evidence) => state.check(evidence),
    seen: (evidence) => state.seen(evidence),
  };
  return properties as Properties<unknown>;
}
