/**
 * The rules of a challenge. They are part of a run's header, so that they survive forks, saving and recovery. They have
 * no effect on events, and grading ignores a file's copy of them.
 */
import * as z from 'zod';
import { moveNames } from '../commands/moves.ts';

const sentence = z.string().trim().min(1).max(200);
const paragraph = z.string().trim().min(1).max(1000);

/** The fields of `challenge:` that a run stores unchanged. */
export const challengeFields = {
  goal: z.array(sentence).min(1).max(20),
  moves: z.array(z.enum(moveNames)).min(1).max(moveNames.length),
  par: z.int().min(1).max(10_000),
  hint: paragraph.exactOptional(),
  /** Shown once the challenge is solved. */
  explanation: paragraph.exactOptional(),
};

export const challengeSchema = z.strictObject({
  ...challengeFields,
  task: z.string().max(4000),
  /** The time limit, µs. */
  until: z.int().min(1),
});

export type Challenge = Readonly<z.output<typeof challengeSchema>>;
