import { randomInt } from 'node:crypto';
import { finish } from '#cluster/inline/replay.ts';
import { EXIT_OK } from '#session/launch/exit-codes.ts';
import { preparePractice } from '#features/teaching/practice/prepare.ts';
import { sheetOf } from '#features/teaching/practice/sheet.ts';
import { saveDocument } from '#session/terminal/files/files.ts';
import { isSheet, type PracticeRequest } from './options.ts';

const SEED_COUNT = 2 ** 32;

export async function practice({
  protocol,
  seed,
  questions,
  focus,
  part,
  out,
  overwrite,
}: PracticeRequest): Promise<number> {
  const prepared = finish(
    preparePractice({ protocol, questions, focus: focus ?? undefined, seed: seed ?? randomInt(SEED_COUNT) }),
  );
  await saveDocument({ out, overwrite }, isSheet(out) ? sheetOf(prepared, part) : prepared.text, 'practice');
  return EXIT_OK;
}
