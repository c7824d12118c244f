/** Runs tests with a rule removed. The working tree stays as it is. */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { createCollector, type Case } from './collector.ts';
import { Modules } from './modules.ts';
import { partsAround, root, type Rule } from './rules.ts';

/** Returns the quick tests of a file below `test`, loaded from the source without `removed`. */
export async function quickTestsOf(file: string, removed: Rule | null): Promise<readonly Case[]> {
  const texts = new Map(removed && [[join(root, removed.source), partsAround(removed).join(removed.edit[1])]]);
  const { stub, cases } = createCollector();
  const modules = new Modules(texts, {
    vitest: stub,
    // Some tests read the source as text.
    'node:fs': Object.create(fs, {
      readFileSync: { value: (path: string, how: 'utf8') => texts.get(path) ?? fs.readFileSync(path, how) },
    }),
    // The test itself must notice, and not an assertion in the source.
    ...(removed && { [join(root, 'src/util/assert.ts')]: { assert() {} } }),
  });
  vi.stubEnv('SYNOD_LONG', '0');
  // The library's entry reads this while it loads. It stays a global, which a test can stub in turn.
  vi.stubGlobal('__dirname', join(root, 'out', 'cli'));
  try {
    await modules.load(join(root, 'test', file));
  } finally {
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
  }
  return cases;
}

/** Returns the first error of the rule's test, or null if it passes. */
export async function failureOf({ test: [file, title] }: Rule, removed: Rule | null): Promise<Error | null> {
  const cases = (await quickTestsOf(file, removed)).filter((one) => one.title === title);
  if (cases.length === 0) throw new Error(`${file} has no quick test "${title}"`);
  try {
    for (const one of cases) await one.run();
    return null;
  } catch (error) {
    return error as Error;
  }
}
