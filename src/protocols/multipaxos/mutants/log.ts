import { compareBallots } from '../../paxos-family/ballot.ts';
import { createSessions } from '#protocols/log-service/database/sessions.ts';
import { NO_OP } from '#protocols/log-service/command.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import type { Accept, MultiPaxosMessage, Promised } from '../machine/messages.ts';
import { multipaxos, type MultiPaxosRequest, type MultiPaxosState } from '../machine/multipaxos.ts';
import type { ServerState } from '../machine/state.ts';
import { getPaged, pagedEntries, setPaged } from '#util/paged.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { Effect, Input, NodeId } from '#protocols/kit/protocol.ts';
import {
  byMajority,
  counted,
  savingLast,
  sending,
  tampered,
  type Mutant,
  type Tampering,
} from '#protocols/kit/mutants/mutant.ts';

type LogInput = Input<MultiPaxosMessage, MultiPaxosRequest>;
type LogEffects = Effect<MultiPaxosMessage>[];

export type ServerTampering = Tampering<ServerState, MultiPaxosMessage, MultiPaxosConfig, MultiPaxosRequest>;

export function logMutant(name: string, meaning: string, tampering: ServerTampering, control = false): Mutant {
  const { config, input: taken, before, effects: instead } = tampering;
  const atServers: Tampering<MultiPaxosState, MultiPaxosMessage, MultiPaxosConfig, MultiPaxosRequest> = {
    ...(config && { config }),
    ...(taken && { input: (input, state) => (isServer(state) ? taken(input, state) : input) }),
    ...(before && { before: (state, input) => (isServer(state) ? before(state, input) : undefined) }),
    ...(instead && {
      effects: (effects, state, input) => (isServer(state) ? instead(effects, state, input) : effects),
    }),
  };
  return { name, protocol: multipaxos.name, meaning, control, change: (protocol) => tampered(protocol, atServers) };
}

function isServer(state: MultiPaxosState): state is ServerState {
  return !isClient(state.node);
}

export function messageOf<Type extends MultiPaxosMessage['type']>(
  input: LogInput,
  type: Type,
): Extract<MultiPaxosMessage, { type: Type }> | null {
  if (input.type !== 'message') return null;
  const { message } = input;
  return is(message, type) ? message : null;
}

function is<Type extends MultiPaxosMessage['type']>(
  message: MultiPaxosMessage,
  type: Type,
): message is Extract<MultiPaxosMessage, { type: Type }> {
  return message.type === type;
}

export function alterOutgoing<Type extends MultiPaxosMessage['type']>(
  type: Type,
  change: (message: Extract<MultiPaxosMessage, { type: Type }>, to: NodeId, state: ServerState) => MultiPaxosMessage,
): ServerTampering {
  return {
    effects: (effects, state) =>
      sending(effects, (message, to) => (is(message, type) ? change(message, to, state) : message)),
  };
}

function alterIncoming<Type extends MultiPaxosMessage['type']>(
  type: Type,
  change: (message: Extract<MultiPaxosMessage, { type: Type }>, state: ServerState) => MultiPaxosMessage,
): ServerTampering {
  return {
    input(input, state) {
      const message = messageOf(input, type);
      return message === null || input.type !== 'message' ? input : { ...input, message: change(message, state) };
    },
  };
}

const quorums = (phase1: (servers: number) => number, phase2: (servers: number) => number): ServerTampering => ({
  config: (config, nodes) => ({ ...config, quorum: counted(phase1(nodes.length), phase2(nodes.length)) }),
});

/** A restarted server forgets its rounds, and does not recover them from its own promise. */
const forgetsRounds: ServerTampering = {
  before(state, input) {
    if (input.type === 'start') {
      return () => {
        state.round = 0;
        state.highestRoundSeen = 0;
      };
    }
    const { promised } = state;
    const mayCampaign = input.type === 'timer' || input.type === 'request';
    if (!mayCampaign || state.round > 0 || promised.node !== state.node) return;
    // A candidate picks the round above its promise, so lowering the promise makes it reuse a round.
    const lowered = { ...promised, round: promised.round - 1 };
    state.promised = lowered;
    state.highestRoundSeen = Math.min(state.highestRoundSeen, lowered.round);
    return () => {
      if (state.promised === lowered) state.promised = promised;
    };
  },
};

const hidesVotes = (message: Promised): Promised => ({ ...message, items: [] });

const reportedAsNoOps = (message: Promised): Promised => {
  return { ...message, items: message.items.map((item) => ({ ...item, command: NO_OP })) };
};

function invented(message: Accept): Accept {
  if (message.command.type !== 'operation') return message;
  return { ...message, command: { ...message.command, operation: { type: 'put', key: 'x', value: 'invented' } } };
}

const skipsGaps: ServerTampering = {
  effects(effects, state) {
    const { chosen, applied } = state;
    if (getPaged(chosen, applied + 1) === undefined && getPaged(chosen, applied + 2) !== undefined) state.applied++;
    return effects;
  },
};

/** While the learner reads a leader's announcement, every earlier vote looks as if it were cast in that ballot. */
const trustsOldVotes: ServerTampering = {
  before(state, input) {
    const message = messageOf(input, 'accept') ?? messageOf(input, 'heartbeat') ?? messageOf(input, 'decide');
    if (message === null) return;
    const swaps = [...pagedEntries(state.votes, state.applied + 1)]
      .filter(([slot]) => slot <= message.upTo && !('slot' in message && message.slot === slot))
      .map(([slot, vote]) => ({ slot, vote, disguised: { ...vote, ballot: message.ballot } }));
    for (const { slot, disguised } of swaps) setPaged(state.votes, slot, disguised);
    return () => {
      for (const { slot, vote, disguised } of swaps)
        if (getPaged(state.votes, slot) === disguised) setPaged(state.votes, slot, vote);
    };
  },
};

const forgetsSessions: ServerTampering = {
  effects(effects, state) {
    state.database = { ...state.database, sessions: createSessions() };
    return effects;
  },
};

/** Responds with an operation's expected result as soon as it is proposed. */
const answersEarly = (type: 'put' | 'begin'): ServerTampering => ({
  effects(effects, state) {
    const answered = new Set<number>();
    return effects.flatMap((effect): LogEffects => {
      if (effect.type !== 'send' || effect.message.type !== 'accept' || answered.has(effect.message.slot))
        return [effect];
      const { slot, command } = effect.message;
      if (command.type !== 'operation' || command.operation.type !== type) return [effect];
      answered.add(slot);
      const { client, session, sequence } = command;
      const result =
        type === 'put' ? ({ type: 'done' } as const) : ({ type: 'begun', transaction: nextId(state, slot) } as const);
      return [effect, { type: 'send', to: client, message: { type: 'response', session, sequence, result } }];
    });
  },
});

/** Predicts the ID of a `begin` in a slot, assuming that all proposals are chosen. */
function nextId({ database, term }: ServerState, slot: number): number {
  const before = [...(term?.proposals.values() ?? [])].filter(
    (proposal) =>
      proposal.slot < slot && proposal.command.type === 'operation' && proposal.command.operation.type === 'begin',
  );
  return database.transactions.next + before.length;
}

const alterTransactionIds = (id: (transaction: number) => number): ServerTampering =>
  alterOutgoing('response', (message) => {
    const { result } = message;
    return result.type === 'begun'
      ? { ...message, result: { type: 'begun', transaction: id(result.transaction) } }
      : message;
  });

/** A transaction ID higher than any that a real run reaches. */
const ID_HIGH = 1_000_000;

export const logMutants: readonly Mutant[] = [
  {
    ...logMutant(
      'quorum-of-one',
      'A single acceptor is a quorum, in both phases.',
      quorums(
        () => 1,
        () => 1,
      ),
    ),
    reference: byMajority,
  },
  {
    ...logMutant(
      'quorums-that-do-not-meet',
      'Flexible Paxos with q1 + q2 = n: 2 and 2 of 4, say, so that a quorum of promises can miss a quorum of votes.',
      quorums(
        (n) => Math.floor(n / 2),
        (n) => Math.ceil(n / 2),
      ),
    ),
    reference: byMajority,
  },
  logMutant(
    'ballot-reused-after-restart',
    'A restarted server campaigns with a ballot that it has already used.',
    forgetsRounds,
  ),
  logMutant('round-saved-too-late', 'A candidate saves its round only after it has sent the prepares.', {
    effects: (effects, state, { type }) =>
      type === 'message' || state.mode !== 'candidate' ? effects : savingLast(effects),
  }),
  logMutant(
    'older-promise-counted',
    'A candidate counts a promise for an earlier ballot of its own.',
    alterIncoming('promise', (message, { term }) => {
      return term !== null && compareBallots(message.ballot, term.ballot) < 0
        ? { ...message, ballot: term.ballot }
        : message;
    }),
  ),
  logMutant(
    'reported-votes-ignored',
    'A new leader ignores the votes reported to it.',
    alterIncoming('promise', hidesVotes),
  ),
  logMutant(
    'no-op-over-a-reported-slot',
    'A new leader fills slots that others had begun with no-ops, whatever was reported there.',
    alterIncoming('promise', reportedAsNoOps),
  ),
  logMutant(
    'two-values-at-a-ballot',
    'A leader proposes a different command to every second acceptor.',
    alterOutgoing('accept', (message, to) => (to % 2 === 0 ? invented(message) : message)),
  ),
  logMutant(
    'value-nobody-wanted',
    'A leader proposes a command that no client asked for.',
    alterOutgoing('accept', invented),
  ),
  logMutant('chosen-before-quorum', 'A leader announces one slot too many as chosen.', {
    effects: (effects) =>
      sending(effects, (m) => (m.type === 'decide' || m.type === 'heartbeat' ? { ...m, upTo: m.upTo + 1 } : m)),
  }),
  logMutant(
    'vote-taken-for-choice',
    'A server treats a slot as chosen as soon as it has voted there.',
    alterIncoming('accept', (message) => ({ ...message, upTo: message.slot })),
  ),
  logMutant(
    'chosen-without-comparing-ballots',
    'A follower that is told that a slot is chosen takes its own vote there for the command, even from another ballot.',
    trustsOldVotes,
  ),
  logMutant('gap-skipped', 'A replica skips a slot that it has missed, and applies the next one.', skipsGaps),
  logMutant(
    'no-client-deduplication',
    'Replicas do not remember which operations of a client have taken effect.',
    forgetsSessions,
  ),
  logMutant(
    'stale-leader-read',
    'A former leader keeps answering reads from its own table, without asking whether it still leads. Only the linearizability check notices.',
    alterIncoming('request', (message, { round }) =>
      round > 0 && message.operation.type === 'get' ? { ...message, reads: 'local' } : message,
    ),
  ),
  logMutant(
    'reply-before-chosen',
    'A leader confirms a put when it has proposed it, not when it is chosen.',
    answersEarly('put'),
  ),
  logMutant(
    'id-before-chosen',
    'A leader hands out a transaction ID when it has proposed the transaction, not when it is chosen.',
    answersEarly('begin'),
  ),
  logMutant(
    'id-without-the-log',
    'A server hands out transaction IDs from its own counter, which keeps starting again.',
    alterTransactionIds((id) => 1 + (id % 2)),
  ),
  logMutant(
    'ids-going-down',
    'Transaction IDs count down.',
    alterTransactionIds((id) => ID_HIGH - id),
  ),
  logMutant(
    'legal-flexible-quorums',
    'Flexible Paxos with small quorums for votes and large ones for promises, q1 + q2 = n + 1: harmless.',
    quorums(
      (n) => n + 1 - Math.max(1, Math.floor(n / 2)),
      (n) => Math.floor(n / 2),
    ),
    true,
  ),
];
