import type { Mutant } from '#protocols/kit/mutants/mutant.ts';
import { createSessions, sessionKey } from '#protocols/log-service/database/sessions.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { withInventedValue } from '../../log-family/mutants/tampering.ts';
import { latestConfig } from '../machine/members.ts';
import { serveReads } from '../machine/reads.ts';
import { advanceChange } from '../machine/reconfiguration.ts';
import { diskRecord } from '../machine/records.ts';
import type { ServerState } from '../machine/state.ts';
import { commitByCounting } from './replication.ts';
import {
  compacting,
  helpedBy,
  alterIncoming,
  losingFirstEntry,
  messageOf,
  raftMutant,
  alterOutgoing,
  type RaftMutantStep,
} from './tampering.ts';

const countsEverybody: RaftMutantStep = (state, input, step) => {
  const effects = step(input);
  commitByCounting(state, effects, (index) => {
    if (entryAt(state, index)!.term !== state.term) return false;
    const others = [...state.leading!.followers.values()].filter(({ match }) => match >= index);
    return 2 * (1 + others.length) > latestConfig(state).members.length;
  });
  return effects;
};

const changesAtOnce: RaftMutantStep = (state, input, step) => {
  const effects = losingFirstEntry(state, input, step);
  const { leading } = state;
  if (leading === null || state.commit >= leading.first) return effects;
  const eager = { ...leading, first: 0 };
  advanceChange(state, eager, effects);
  leading.change = eager.change;
  return effects;
};

const readsAtOnce: RaftMutantStep = (state, input, step) => {
  const effects = losingFirstEntry(state, input, step);
  const { leading } = state;
  if (leading === null || state.commit >= leading.first) return effects;
  const eager = { ...leading, first: 0 };
  serveReads(state, eager, effects);
  state.leading = { ...eager, first: leading.first };
  return effects;
};

function hasLed(state: ServerState): boolean {
  for (let index = state.last; index > state.compacted; index--)
    if (entryAt(state, index)!.leader === state.node) return true;
  return false;
}

const losesSessions: RaftMutantStep = (state, input, step) => {
  const { snapshot } = state;
  const effects = step(input);
  const isLoaded =
    state.snapshot !== snapshot && (input.type === 'start' || messageOf(input, 'install-snapshot') !== null);
  if (isLoaded) state.database = { ...state.database, sessions: createSessions() };
  return effects;
};

const snapshotLowersTerm: RaftMutantStep = (state, input, step) => {
  const effects = step(input);
  const message = messageOf(input, 'install-snapshot');
  if (message === null || message.entryTerm >= state.term || state.commit !== message.index) return effects;
  Object.assign(state, { term: message.entryTerm, vote: null, termDirty: true });
  return effects;
};

const keepsLease: RaftMutantStep = (state, input, step) => {
  const { leading } = state;
  if (leading?.leaseRevoked !== true || messageOf(input, 'request') === null) return step(input);
  leading.leaseRevoked = false;
  const effects = step(input);
  leading.leaseRevoked = true;
  return effects;
};

const answersEarly: RaftMutantStep = (state, input, step) => {
  const request = messageOf(input, 'request');
  const effects = step(input);
  if (request === null || request.operation.type !== 'put' || state.leading === null) return effects;
  const { client, session, sequence } = request;
  if (state.pending.get(sessionKey(client, session))?.sequence !== sequence) return effects;
  return [
    ...effects,
    { type: 'send', to: client, message: { type: 'response', session, sequence, result: { type: 'done' } } },
  ];
};

const alterTransactionIds = (id: (transaction: number) => number): RaftMutantStep =>
  alterOutgoing('response', (message) => {
    const { result } = message;
    return result.type === 'begun'
      ? { ...message, result: { type: 'begun', transaction: id(result.transaction) } }
      : message;
  });

export const serviceMutants: readonly Mutant[] = [
  raftMutant(
    'non-members-counted',
    'A leader counts servers that were removed, or have not joined yet.',
    countsEverybody,
  ),
  helpedBy(
    losingFirstEntry,
    raftMutant(
      'members-changed-too-early',
      'A new leader changes the members before it has committed an entry of its own term.',
      changesAtOnce,
    ),
  ),
  raftMutant(
    'snapshot-without-sessions',
    'A server that loads a snapshot forgets which client operations have already taken effect.',
    losesSessions,
  ),
  raftMutant(
    'snapshot-lowers-term',
    'A server that installs a snapshot returns to the term of the snapshot’s last entry.',
    compacting(snapshotLowersTerm),
  ),
  raftMutant(
    'erased-server-votes-on',
    'A server whose disk was erased keeps voting, instead of asking to become a member again.',
    (state, input, step) => {
      const { incarnation, founders, node } = state;
      const isErased =
        input.type === 'start' && input.stored.length === 0 && incarnation > 1 && founders.includes(node);
      return step(isErased ? { type: 'start', stored: [diskRecord(1, true)] } : input);
    },
  ),
  raftMutant(
    'stale-leader-read',
    'A former leader keeps answering reads from its own state, without asking whether it still leads. Only the linearizability check notices.',
    alterIncoming('request', (message, state) =>
      message.operation.type === 'get' && hasLed(state) ? { ...message, reads: 'local' } : message,
    ),
  ),
  helpedBy(
    losingFirstEntry,
    raftMutant(
      'read-before-own-commit',
      'A new leader answers reads before it has committed an entry of its own term.',
      readsAtOnce,
    ),
  ),
  raftMutant(
    'lease-kept-after-transfer',
    'A leader keeps serving lease reads after it has told another server to take over. Only the linearizability check notices.',
    keepsLease,
  ),
  raftMutant('reply-before-commit', 'A leader confirms a put as soon as it is in its own log.', answersEarly),
  raftMutant(
    'operation-nobody-asked-for',
    'A leader appends a put with a different value than the client asked for.',
    alterIncoming('request', (message, { mode }) => (mode === 'leader' ? withInventedValue(message) : message)),
  ),
  raftMutant(
    'id-without-the-log',
    'A server hands out transaction IDs from its own counter, which keeps starting again.',
    alterTransactionIds((id) => 2 - (id % 2)),
  ),
  raftMutant(
    'ids-going-down',
    'Transaction IDs count down.',
    alterTransactionIds((id) => Math.max(0, 2 - id)),
  ),
  raftMutant(
    'disk-read-backwards',
    'A restarted server reads its disk in another order: harmless.',
    (_, input, step) => step(input.type === 'start' ? { ...input, stored: input.stored.toReversed() } : input),
    true,
  ),
];
