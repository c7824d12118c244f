/**
 * Translates actions of a packed specification into messages and saves, to cross-check the search against the live
 * checker. Acceptor a1 is n1; ballot b is round b + 1 of a server that is not an acceptor.
 */
import { multipaxosConformance } from '#protocols/multipaxos/checks/conformance.ts';
import { paxosConformance } from '#protocols/paxos/checks/conformance.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { AnyChecker } from '#protocols/kit/proofs/checker.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import type { MultiPaxosMessage } from '#protocols/multipaxos/machine/messages.ts';
import { multipaxos } from '#protocols/multipaxos/machine/multipaxos.ts';
import { ballotRecord, logRecord } from '#protocols/multipaxos/machine/records.ts';
import type { PaxosMessage } from '#protocols/paxos/machine/messages.ts';
import { paxos } from '#protocols/paxos/machine/paxos.ts';
import { slotRecord } from '#protocols/paxos/machine/state.ts';
import { NO_BALLOT, type Ballot } from '#protocols/paxos-family/ballot.ts';
import type { Saved } from '#protocols/kit/protocol.ts';
import type { QuorumSystem } from '#protocols/kit/votes/quorum.ts';

/** Ballot and value count from 0. */
export interface PackedVote {
  readonly ballot: number;
  readonly value: number;
}

export type PackedAction =
  | { readonly type: '1a'; readonly ballot: number }
  | {
      readonly type: '1b';
      readonly acceptor: number;
      readonly ballot: number;
      readonly last: readonly (PackedVote | null)[];
    }
  | { readonly type: '2a'; readonly slot: number; readonly ballot: number; readonly value: number }
  | {
      readonly type: '2b';
      readonly acceptor: number;
      readonly slot: number;
      readonly ballot: number;
      readonly value: number;
      /** The acceptor's maxBal before the action. */
      readonly maxBal: number;
    };

export type LiveFact =
  | { readonly node: number; readonly effect: { readonly type: 'save'; readonly records: readonly Saved[] } }
  | {
      readonly node: number;
      readonly effect: { readonly type: 'send'; readonly to: number; readonly message: unknown };
    };

export interface LiveForm {
  readonly checker: AnyChecker;
  create(acceptors: number, quorum: QuorumSystem): unknown;
  factsOf(action: PackedAction): readonly LiveFact[];
}

/** The server that leads all ballots. It is not an acceptor. */
const LEADER = 9;
const ballotOf = (ballot: number): Ballot => ({ round: ballot + 1, node: LEADER });
const textOf = (value: number): string => `v${value + 1}`;
const save = (node: number, records: readonly Saved[]): LiveFact => ({ node, effect: { type: 'save', records } });
const nodesUpTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

const tell = (node: number, message: PaxosMessage): LiveFact => ({ node, effect: { type: 'send', to: 1, message } });

export const paxosForm: LiveForm = {
  checker: paxosConformance,
  create(acceptors, quorum) {
    const nodes = nodesUpTo(LEADER);
    const roles = nodes.map((node) => (node <= acceptors ? ['acceptor'] : ['proposer', 'learner']));
    return paxosConformance.create(nodes, paxos.config({ roles, quorum }, nodes), ENGINE_VERSION);
  },
  factsOf(action) {
    const instance = 1;
    const ballot = ballotOf(action.ballot);
    switch (action.type) {
      case '1a':
        return [tell(LEADER, { type: 'prepare', instance, ballot })];
      case '1b': {
        const [last] = action.last;
        const acceptedBallot = last ? ballotOf(last.ballot) : NO_BALLOT;
        const acceptedValue = last ? textOf(last.value) : '';
        return [
          save(action.acceptor + 1, [slotRecord(instance, { promised: ballot, acceptedBallot, acceptedValue })]),
          tell(action.acceptor + 1, { type: 'promise', instance, ballot, acceptedBallot, acceptedValue }),
        ];
      }
      case '2a':
        return [tell(LEADER, { type: 'accept', instance, ballot, value: textOf(action.value) })];
      case '2b': {
        const value = textOf(action.value);
        return [
          save(action.acceptor + 1, [
            slotRecord(instance, { promised: ballot, acceptedBallot: ballot, acceptedValue: value }),
          ]),
          tell(action.acceptor + 1, { type: 'accepted', instance, ballot, value }),
        ];
      }
    }
  },
};

const say = (node: number, message: MultiPaxosMessage): LiveFact => ({
  node,
  effect: { type: 'send', to: 1, message },
});

export function commandOf(value: number): LogCommand {
  return {
    type: 'operation',
    client: 16,
    session: 1,
    sequence: 1,
    operation: { type: 'put', key: 'x', value: textOf(value) },
  };
}

export const diskId = 1;

export const multipaxosForm: LiveForm = {
  checker: multipaxosConformance,
  create(acceptors, quorum) {
    const nodes = nodesUpTo(acceptors);
    const log = multipaxosConformance.create(nodes, multipaxos.config({ quorum }, nodes), ENGINE_VERSION);
    for (const node of nodes) {
      multipaxosConformance.observe(log, {
        seq: 0,
        node,
        input: { type: 'start', stored: [{ key: 'born', value: { epoch: diskId, member: true } }] },
      });
    }
    return log;
  },
  factsOf(action) {
    const ballot = ballotOf(action.ballot);
    switch (action.type) {
      case '1a':
        return [say(LEADER, { type: 'prepare', ballot, from: 1 })];
      case '1b': {
        const items = action.last.flatMap((last, i) =>
          last ? [{ slot: i + 1, ballot: ballotOf(last.ballot), command: commandOf(last.value) }] : [],
        );
        return [
          save(action.acceptor + 1, [ballotRecord(ballot)]),
          say(action.acceptor + 1, { type: 'promise', ballot, diskId, from: 1, items, next: 0, edge: 0, upTo: 0 }),
        ];
      }
      case '2a':
        return [
          say(LEADER, { type: 'accept', ballot, slot: action.slot + 1, command: commandOf(action.value), upTo: 0 }),
        ];
      case '2b': {
        const vote = logRecord(action.slot + 1, { ballot, command: commandOf(action.value) });
        return [
          save(action.acceptor + 1, action.ballot > action.maxBal ? [ballotRecord(ballot), vote] : [vote]),
          say(action.acceptor + 1, { type: 'accepted', ballot, slot: action.slot + 1, diskId }),
        ];
      }
    }
  },
};
