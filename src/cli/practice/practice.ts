import { randomInt } from 'node:crypto';
import { finish } from '#simulator/replay.ts';
import { EXIT_OK } from '#launch/exit-codes.ts';
import { preparePractice } from '#teaching/practice/prepare.ts';
import { sheetOf } from '#teaching/practice/sheet.ts';
import { STDIO } from '#headless/options/values.ts';
import { saveOutput } from '../files.ts';
import { isSheet, type PracticeRequest } from './options.ts';

const SEED_COUNT = 2 ** 32;

export async function practice({ protocol, seed, questions, focus, part, out }: PracticeRequest): Promise<number> {
  const prepared = finish(
    preparePractice({ protocol, questions, focus: focus ?? undefined, seed: seed ?? randomInt(SEED_COUNT) }),
  );
  await saveOutput(out ?? STDIO, isSheet(out) ? sheetOf(prepared, part) : prepared.text);
  return EXIT_OK;
}
