/** A bench that no page shows is not run, and breaks unnoticed. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { benchesOf } from '#build/bench-page.mjs';
import { read, repositoryFiles } from './files.ts';

const page = read('docs/reference/performance.md');
const benches = repositoryFiles(/^test\/bench\/[^/]+\.bench\.ts$/).map((name) => basename(name, '.bench.ts'));

/** The benches whose tables are on another page, to which the performance page links. */
const linked = [...page.matchAll(/\]\(([\w-]+\.md)#[\w-]+\) \(`--only ([\w-]+)`\)/g)]
  .filter(([, file, name]) => read(`docs/reference/${file}`).includes(`npm run bench -- --only ${name}`))
  .map(([, , name]) => name);

test('every bench has its rows on the performance page, and every table there has its bench', () => {
  expect([...benchesOf(page), ...linked].sort()).toEqual(benches.sort());
});

test('every other module of test/bench is imported, or named by a build script', () => {
  const users = repositoryFiles(/^(?:test\/bench\/.*\.ts|build\/(?:bench|mutants)\.mjs)$/)
    .map(read)
    .join('\n');
  const modules = repositoryFiles(/^test\/bench\/.*(?<!\.bench|\.d)\.ts$/);
  expect(modules.filter((name) => !new RegExp(`[/']${basename(name)}'`).test(users))).toEqual([]);
});
