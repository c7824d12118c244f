/**
 * The rules of a challenge. They are part of a run's header, so that they survive forks, saving and recovery. They have
 * no effect on events, and grading ignores a file's copy of them.
 */
import * as z from 'zod';
import { moveNames } from '../commands/moves.ts';
import { sealText, unsealText } from './sealed-text.ts';

const sentence = z.string().trim().min(1).max(200);
const PARAGRAPH_MAX = 1000;
/** Each code unit takes up to three bytes, and so four characters of Base64. */
const SEALED_MAX = 4 * PARAGRAPH_MAX + 'sealed:'.length;
const paragraph = z.string().trim().min(1).max(PARAGRAPH_MAX);
/** Sealed on reading, so that no file that Synod writes holds it in readable form. The limit is on the readable text. */
const sealedParagraph = z
  .string()
  .trim()
  .min(1)
  .refine((text) => unsealText(text).length <= PARAGRAPH_MAX, `must have at most ${PARAGRAPH_MAX} characters`)
  .overwrite(sealText)
  .meta({ maxLength: SEALED_MAX });

/** The fields of `challenge:` that a run stores. */
export const challengeFields = {
  goal: z.array(sentence).min(1).max(20),
  moves: z.array(z.enum(moveNames)).min(1).max(moveNames.length),
  par: z.int().min(1).max(10_000),
  hint: paragraph.exactOptional(),
  /** Unsealed and shown once the challenge is solved. */
  explanation: sealedParagraph.exactOptional(),
};

export const challengeSchema = z.strictObject({
  ...challengeFields,
  task: z.string().max(4000),
  /** The time limit, µs. */
  until: z.int().min(1),
});

export type Challenge = Readonly<z.output<typeof challengeSchema>>;
