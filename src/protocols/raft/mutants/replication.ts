import { savingLast, sending, type Mutant } from '#protocols/kit/mutants/mutant.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { commitTo } from '../machine/commit.ts';
import { termAt } from '../machine/log.ts';
import { isMajority, latestConfig } from '../machine/members.ts';
import type { Append } from '../machine/messages.ts';
import { maxInflight } from '../machine/replication.ts';
import type { ServerState } from '../machine/state.ts';
import {
  compacting,
  helpedBy,
  truncating,
  alterIncoming,
  laterTerm,
  losingFirstEntry,
  messageOf,
  raftMutant,
  syncMutant,
  alterOutgoing,
  type RaftMutantStep,
  type RaftEffects,
  type RaftInput,
} from './tampering.ts';

/** Commits, as a leader, up to the last saved entry that satisfies `isEnough`. */
export function commitByCounting(state: ServerState, effects: RaftEffects, isEnough: (index: number) => boolean): void {
  const { term, node, leading, saved } = state;
  if (leading === null) return;
  for (let index = saved; index > state.commit; index--) {
    if (isEnough(index)) return commitTo(state, index, { round: term, node }, [], effects);
  }
}

/**
 * Sends one entry at a time: otherwise the first entry of the new term travels with the older ones, and commits them
 * correctly.
 */
const countsOlderTerms: RaftMutantStep = (state, input, step) => {
  const effects = oneEntry(state, input, step);
  commitByCounting(state, effects, (index) => {
    if (entryAt(state, index)!.term === state.term) return false;
    return isMajority(
      latestConfig(state),
      ({ node }) => node === state.node || (state.leading!.followers.get(node)?.match ?? 0) >= index,
    );
  });
  return effects;
};

/** Sends only the first entry of each append-entries, and expects an acknowledgement of no more. */
const firstEntryOnly = alterOutgoing('append-entries', (message, to, { leading }) => {
  const progress = leading?.followers.get(to);
  if (progress !== undefined) progress.sentUpTo = message.prevIndex + 1;
  return { ...message, entries: message.entries.slice(0, 1) };
});

/** Never pipelines, since a shortened message would leave a gap before the next one. */
const oneEntry: RaftMutantStep = (state, input, step) => {
  if (maxInflight(state) > 1) state.config = { ...state.config, maxInflight: 1 };
  return firstEntryOnly(state, input, step);
};

function accepted(state: ServerState, input: RaftInput): Append | null {
  const message = messageOf(input, 'append-entries');
  if (message === null || message.term < state.term) return null;
  return message.prevIndex <= state.commit || termAt(state, message.prevIndex) === message.prevTerm ? message : null;
}

/** The leader sends its whole commit index, not only the part that it knows the follower to have. */
const commitsItsOwn: RaftMutantStep = (state, input, step) => {
  const message = accepted(state, input);
  const effects = sending(step(input), (sent) =>
    sent.type === 'heartbeat' ? { ...sent, commit: state.commit } : sent,
  );
  if (message !== null && input.type === 'message') {
    commitTo(state, Math.min(message.commit, state.last), { round: message.term, node: input.from }, [], effects);
  }
  return effects;
};

const commitFalls: RaftMutantStep = (state, input, step) => {
  const effects = step(input);
  const message = messageOf(input, 'append-entries') ?? messageOf(input, 'heartbeat');
  if (message?.term === state.term && state.mode === 'follower')
    state.commit = Math.min(state.commit, Math.max(message.commit, state.compacted));
  return effects;
};

/** Treats entries that the snapshot already covers as new. */
const appendsAgain = alterIncoming('append-entries', (message, state) => {
  const { compacted, last } = state;
  const { prevIndex, entries } = message;
  return prevIndex >= compacted
    ? message
    : { ...message, prevIndex: last, prevTerm: termAt(state, last)!, entries: entries.slice(0, compacted - prevIndex) };
});

const checksNothing = alterIncoming('append-entries', (message, state) => ({
  ...message,
  prevTerm: termAt(state, message.prevIndex) ?? message.prevTerm,
}));

const trustsHeartbeats: RaftMutantStep = (state, input, step) => {
  const isReply = input.type === 'message' && messageOf(input, 'alive')?.term === state.term;
  const progress = isReply ? state.leading?.followers.get(input.from) : undefined;
  if (progress !== undefined) progress.match = state.last;
  return step(input);
};

const guessesMatch: RaftMutantStep = (state, input, step) => {
  for (const progress of state.leading?.followers.values() ?? []) {
    if (progress.appendInFlight) progress.next = progress.sentUpTo + 1;
    progress.match = progress.next - 1;
  }
  return step(input);
};

/** Always pipelines, since the bug cannot show otherwise. */
const acknowledgesPipeline: RaftMutantStep = (state, input, step) => {
  if (maxInflight(state) === 1) state.config = { ...state.config, maxInflight: 8 };
  const reply = messageOf(input, 'appended');
  if (reply === null || input.type !== 'message') return step(input);
  const pipeline = state.leading?.followers.get(input.from)?.pipeline;
  return step(pipeline?.includes(reply.upTo) ? { ...input, message: { ...reply, upTo: pipeline.at(-1)! } } : input);
};

export const replicationMutants: readonly Mutant[] = [
  helpedBy(
    oneEntry,
    raftMutant(
      'older-terms-committed',
      'A leader commits entries of earlier terms as soon as a majority has them.',
      countsOlderTerms,
    ),
  ),
  raftMutant(
    'own-last-entry-committed',
    'A follower commits up to the leader’s commit index, although its own entries there may differ.',
    commitsItsOwn,
  ),
  raftMutant(
    'commit-index-falls',
    'A follower adopts the leader’s commit index even when its own is higher.',
    commitFalls,
  ),
  raftMutant(
    'log-cut-at-every-append',
    'A follower deletes all entries after those in a message, even if the message is late and nothing conflicts.',
    truncating((state, input) => {
      const message = accepted(state, input);
      return message && message.prevIndex + message.entries.length + 1;
    }),
  ),
  raftMutant(
    'log-cut-in-a-new-term',
    'A follower that learns of a later term deletes its uncommitted entries.',
    truncating((state, input) => (state.mode !== 'leader' && laterTerm(state, input) > 0 ? state.commit + 1 : null)),
  ),
  raftMutant(
    'leader-replaces-its-last-entry',
    'A leader replaces its last entry with a new request if that entry is not committed yet.',
    truncating((state, input) => (state.mode === 'leader' && messageOf(input, 'request') !== null ? state.last : null)),
  ),
  helpedBy(
    losingFirstEntry,
    raftMutant(
      'previous-entry-not-checked',
      'A follower appends entries without checking the entry before them.',
      (state, input, step) => checksNothing(state, input, (given) => losingFirstEntry(state, given, step)),
    ),
  ),
  raftMutant(
    'heartbeat-taken-for-match',
    'A leader takes the reply to a heartbeat, which checks no log, as proof that the follower’s log matches.',
    trustsHeartbeats,
  ),
  raftMutant(
    'match-index-guessed',
    'A leader advances the next index when it sends entries, and derives the match index from that guess.',
    guessesMatch,
  ),
  raftMutant(
    'whole-pipeline-acknowledged',
    'A leader that pipelines takes the reply to one message as a reply to all messages in flight.',
    acknowledgesPipeline,
  ),
  raftMutant(
    'leader-counts-itself-unsaved',
    'A leader counts its own copy of an entry before that is saved.',
    (state, input, step) => {
      const { mode } = state;
      const effects = step(input);
      return mode === 'leader' && state.mode === 'leader' ? savingLast(effects) : effects;
    },
  ),
  raftMutant(
    'entries-told-before-saved',
    'A follower acknowledges entries before they are saved.',
    (_, input, step) => {
      return messageOf(input, 'append-entries') === null ? step(input) : savingLast(step(input));
    },
  ),
  syncMutant(
    'group-acknowledged-before-sync',
    'A follower with a slow disk acknowledges entries that still wait for their shared sync.',
    'group',
    { awaitsSync: () => false },
  ),
  raftMutant(
    'compacted-entries-appended-again',
    'A follower appends entries again that its snapshot already contains.',
    compacting(appendsAgain),
  ),
  raftMutant('one-entry-at-a-time', 'A leader sends each entry in a separate message: harmless.', oneEntry, true),
];
