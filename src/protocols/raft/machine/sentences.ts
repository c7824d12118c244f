/** The notes of a Raft server. A `stored` text is part of a run's digest; its `words` may change. */
import { noteWriter } from '#protocols/kit/sentences/notes.ts';
import { released } from '#protocols/kit/sentences/table.ts';
import { count, stored } from '#protocols/kit/sentences/template.ts';
import { changeNote, installedWords, serviceNotes, snapshotNote } from '#protocols/log-service/sentences.ts';

export const raftNotes = {
  ...serviceNotes,
  overtaken: released(stored`gave up term ${count('own')}: another server is in term ${count('term')}`, {
    words: ({ own, term }, tense) => `${tense('gave', 'gives')} up term ${own}: another server is in term ${term}`,
  }),
  'no-quorum': released(stored`stepped down: no majority answered within the election timeout`, {
    words: (_, tense) => `${tense('stepped', 'steps')} down: no majority answered within the election timeout`,
  }),
  removed: released(stored`is no longer a member, and stops leading`),
  change: changeNote(),
  snapshot: snapshotNote('entry'),
  installed: released(stored`installed a snapshot in place of entries ${count('first')} to ${count('last')}`, {
    words: installedWords('entries'),
  }),
};

export const note = noteWriter(raftNotes);
