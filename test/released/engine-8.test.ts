/** Runs saved by 1.1.0 (engine 8) replay to their digests and summaries. These expectations never change. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { inProcess } from './in-process.ts';
import { jsonLines, readJson } from './released.ts';

const ENGINE_8 = join(import.meta.dirname, 'engine-8');

it.each(['trace-duel', 'trace-erased-disk', 'trace-figure-8'])('%s of engine 8 replays exactly', async (name) => {
  const { output } = await inProcess('replay', join(ENGINE_8, `${name}.synod`));
  expect(jsonLines(output).at(-1)).toMatchObject({ ...readJson<object>(join(ENGINE_8, `${name}.json`)), exact: true });
});
