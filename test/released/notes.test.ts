/** Every note that a released run has stored is read as a code with arguments. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { replay } from '#cluster/inline/replay.ts';
import { isJsonOfKind, parseRunFile } from '#cluster/run-file/run-file.ts';
import { expectSentencesRead } from '../support/protocols/stored-sentences.ts';
import { SLOW } from '../support/tiers.ts';
import {
  ENGINE_4,
  ENGINE_5,
  ENGINE_6,
  ENGINE_7,
  ENGINE_8,
  ENGINE_9,
  ENGINE_10,
  ENGINE_11,
  ENGINE_12,
  FILES,
} from './released.ts';

it.each(
  [FILES, ENGINE_4, ENGINE_5, ENGINE_6, ENGINE_7, ENGINE_8, ENGINE_9, ENGINE_10, ENGINE_11, ENGINE_12].map(
    (folder, at) => [at + 3, folder] as const,
  ),
)('the notes and redirects of engine %i are all read', SLOW, (_, folder) => {
  const codes = readdirSync(folder, { recursive: folder === ENGINE_9 })
    .filter((name) => name.endsWith('.synod'))
    .flatMap((name) => {
      const text = readFileSync(join(folder, name), 'utf8');
      if (!isJsonOfKind(text, 'run')) return [];
      const { run, end } = parseRunFile(text, name);
      // What a program prints is the user's own text.
      return run.header.protocol === 'program' ? [] : expectSentencesRead(replay(run, end.at));
    });
  expect(codes.length).toBeGreaterThan(0);
});
