import { describe, expect, it } from 'vitest';
import { ENGINE_PINNED } from '#protocols/kit/engine.ts';
import { REPLAY_ADVICE } from '#test/support/replay-advice.ts';
import { slowUnless } from '#test/support/tiers.ts';
import { golden } from './golden-digests.ts';
import { runsOf } from './golden-runs.ts';

it('the latest engine with golden digests is the pinned one', () => {
  expect(Number(Object.keys(golden).at(-1))).toBe(ENGINE_PINNED);
});

describe.each(Object.keys(golden).map(Number))('engine %i', (engine) => {
  const runs = runsOf(engine);

  it('every run has a digest', () => {
    if (process.env.UPDATE_GOLDEN !== undefined)
      for (const [name, play] of Object.entries(runs)) process.stdout.write(`'${name}': '${play()}',\n`);
    expect(Object.keys(golden[engine]).sort()).toEqual(Object.keys(runs).sort());
  });

  // Of the engines that share a digest, the latest is quick.
  for (const [name, digest] of Object.entries(golden[engine]))
    it(`the digest of “${name}” has not changed`, slowUnless(golden[engine + 1]?.[name] !== digest), () => {
      expect(runs[name](), REPLAY_ADVICE).toBe(digest);
    });
});
