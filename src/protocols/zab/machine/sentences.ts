/** The notes of a ZAB server. A `stored` text is part of a run's digest; its `words` may change. */
import { nameOf } from '#protocols/kit/actors.ts';
import { noteWriter } from '#protocols/kit/sentences/notes.ts';
import { released } from '#protocols/kit/sentences/table.ts';
import { count, nodeId, stored } from '#protocols/kit/sentences/template.ts';
import { changeNote, serviceNotes, snapshotNote } from '#protocols/log-service/sentences.ts';

const PEER = nodeId('peer');

/** Why a server starts an election. */
export const electionNotes = {
  asked: released(stored`looks for a leader: it was asked to`),
  broken: released(stored`looks for a leader: its connection to ${PEER} has broken`),
  'not-leader': released(stored`looks for a leader: ${PEER} does not lead`),
  silent: released(stored`looks for a leader: it has heard nothing from ${PEER} for too long`),
  'not-joined': released(stored`looks for a leader: ${PEER} did not lead in time`, {
    // A follower that is cut off cannot tell whether the other has led.
    words: ({ peer }) => `looks for a leader: it could not join ${nameOf(peer)} in time`,
  }),
  'old-epoch': released(
    stored`looks for a leader: ${PEER} proposes epoch ${count('epoch')}, and it has accepted epoch ${count('accepted')}`,
  ),
  gap: released(
    stored`looks for a leader: ${PEER} proposes transaction ${count('index')}, and its history ends with ${count('last')}`,
  ),
  'later-epoch': released(stored`looks for a leader: ${PEER} has accepted epoch ${count('epoch')}`),
  'later-history': released(stored`looks for a leader: the history of ${PEER} is ahead of its own`),
  'not-synced': released(stored`looks for a leader: no quorum had its history in time`),
  'no-quorum': released(stored`looks for a leader: no quorum has answered it for too long`),
  left: released(stored`looks for a leader: ${PEER} has left, and the others are no quorum`),
  removed: released(stored`looks for a leader: it is no longer a member`),
};

export const zabNotes = {
  ...serviceNotes,
  ...electionNotes,
  change: changeNote(),
  snapshot: snapshotNote('transaction'),
  installed: released(stored`loaded a snapshot in place of transactions ${count('first')} to ${count('last')}`, {
    words: ({ first, last }, tense) =>
      `${tense('loaded', 'loads')} a snapshot in place of transactions ${first} to ${last}`,
  }),
};

export const note = noteWriter(zabNotes);
