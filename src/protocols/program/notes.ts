/** The notes about a user's program that are stored as codes. Those of released engines are shown as they were stored. */
import { ENGINE_PROGRAM_SHAPES } from '../kit/engine.ts';
import { coded } from '../kit/sentences/table.ts';

export const programNotes = {
  /** `body` is an excerpt of the program's `init_ok`. */
  'invalid-quorums': coded(ENGINE_PROGRAM_SHAPES, ({ servers, body }: { servers: number; body: string }, tense) => {
    const rule = `"quorum_sizes" needs "phase1" and "phase2", each a whole number from 1 to ${servers}, the number of servers`;
    return `${tense('stated', 'states')} invalid quorums, which ${tense('were', 'are')} ignored (${rule}): ${body}`;
  }),
};
