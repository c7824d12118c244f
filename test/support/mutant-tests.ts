/**
 * The fuzzer catches every mutant from six independent seeds, and never flags a harmless one. `build/mutants.mjs`
 * writes the table of docs/internals/mutants.md.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { LINEARIZABILITY } from '#check/linearizability/check.ts';
import { LIVENESS } from '#explore/fuzz/checks.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { hunt, NEED_DEFAULT_PLAN } from './mutant-hunt.ts';
import { breadth } from '../support/breadth.ts';

/** Number of independent fuzzing attempts per mutant. The published table uses more. */
const HUNTS = 6;

/** The rarest mutant needs a few hundred runs. */
const RUNS_MAX = 5_000;
const CONTROL_RUNS = breadth(15, 150);

export function testMutants(protocol: string): void {
  const own = mutantsOf(protocol);
  // This file records, for each mutant and attempt, the run that last caught the mutant. That run is tried first; the
  // others follow only if it no longer catches the mutant.
  const file = new URL(`../property/caught/${protocol}.json`, import.meta.url);
  const caught: Record<string, number[]> = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};

  afterAll(() => {
    const lines = own.flatMap(({ name }) =>
      caught[name] === undefined ? [] : [`  "${name}": [${caught[name].join(', ')}]`],
    );
    if (process.env.UPDATE_GOLDEN === '1') writeFileSync(file, `{\n${lines.join(',\n')}\n}\n`);
  });

  test.each(own.filter(({ control }) => control !== true))(
    'the fuzzer catches the mutant $name from every start seed',
    (mutant) => {
      const hunts = Array.from({ length: HUNTS }, (_, number) => {
        const run = Math.min(RUNS_MAX, caught[mutant.name]?.[number] ?? 1);
        const known = hunt(mutant, number, run, run);
        return known.found === null ? hunt(mutant, number, RUNS_MAX) : known;
      });
      expect(hunts.flatMap(({ seed, found }) => (found === null ? [seed] : []))).toEqual([]);
      caught[mutant.name] = hunts.map(({ runs }) => runs);
      const checks = hunts.map(({ found }) => found!.violation.check);
      // An unsafe mutant must violate a safety check, not only liveness.
      if (mutant.name === 'node-number-first') expect(new Set(checks)).toEqual(new Set([LIVENESS]));
      else expect(checks.filter((check) => check !== LIVENESS)).not.toEqual([]);
      if (['stale-leader-read', ...NEED_DEFAULT_PLAN].includes(mutant.name))
        expect(new Set(checks)).toEqual(new Set([LINEARIZABILITY]));
    },
  );

  test.each(own.filter(({ control }) => control === true))('the harmless mutant $name is not flagged', (mutant) => {
    const { found, seed } = hunt(mutant, 0, CONTROL_RUNS);
    expect(found?.violation ?? null, `seed ${seed}`).toBeNull();
  });
}
