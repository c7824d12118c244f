import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ENGINE_FILE, withNextEngine } from '#build/next-engine.mjs';
import { root } from '#build/setup/paths.mjs';
import { ENGINE_PINNED } from '#protocols/kit/engine.ts';

const NEXT = ENGINE_PINNED + 1;
const sourceWith = (engine: number) =>
  readFileSync(join(root, ENGINE_FILE), 'utf8').replace(/ENGINE_VERSION = \d+/, `ENGINE_VERSION = ${engine}`);

it('opening the next engine changes only the engine of new runs', () => {
  expect(withNextEngine(sourceWith(ENGINE_PINNED))).toEqual({ engine: NEXT, source: sourceWith(NEXT) });
});

it('no further engine opens while the current one is open', () => {
  expect(() => withNextEngine(sourceWith(NEXT))).toThrow(`engine ${NEXT} is open until a release pins it`);
});
