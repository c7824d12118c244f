import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { VITEST_PROJECTS } from '#build/check/vitest.mjs';
import { readOptions as readStartOptions } from '#build/options.mjs';
import { readOptions as readAppOptions } from '#electron/main/launch/options.ts';
import { readArguments } from '#entry/cli/arguments.ts';
import { commandNames, WINDOW_COMMAND } from '#session/launch/command-names.ts';
import { blocksOf, commandsOf, fencedBlocks, pages, wordsOf } from '../manual/pages.ts';
import { read, root } from './files.ts';
import { mistakeTraces } from '#features/programs/examples/traces.ts';

const { scripts } = JSON.parse(read('package.json')) as { readonly scripts: { readonly [name: string]: string } };

/** Placeholders for the reader's own files. */
const example = /^(?:FILE|SCENARIO|NAME|DIR|[\w-]+\.(?:synod|ya?ml|json|svg|deb|tgz|AppImage))$/;

function understand(words: readonly string[]): void {
  const [program, ...rest] = words;
  if (program === 'xvfb-run') return understand(rest.slice(rest[0] === '-a' ? 1 : 0));
  if (program === 'npx') return understand(rest.slice(rest[0] === '--no' ? 2 : 0));
  if (program === 'synod') return understandSynod(rest);
  if (program === 'npm') return understandNpm(rest);
  if (program === 'sudo' && rest[0] === 'apt') return;
  if (program === 'node') return mustBeThere(rest[0]!);
  if (['vitest', 'playwright', 'tsc'].includes(program!))
    return rest.filter((word) => word.startsWith('test/')).forEach(mustBeThere);
  throw new Error(`the manual uses an unexpected program: ${program}`);
}

/** Without `--no`, npx may download an unrelated package. Without `--`, npm answers `synod --version` itself. */
const NPX_SYNOD = 'npx --no -- synod';

function understandSynod(rest: readonly string[]): void {
  if (![...commandNames, WINDOW_COMMAND].includes(rest[0]!)) return void readAppOptions(rest);
  // A command mentioned by name only, such as `synod spec`.
  if (rest.length === 1) return;
  readArguments(rest);
  for (const word of rest)
    if (word.includes('/') && /\.\w+$/.test(word) && !newScenarios.includes(word)) mustBeThere(word);
}

function understandNpm([command, ...rest]: readonly string[]): void {
  if (['install', 'ci', 'pack'].includes(command!)) return;
  const [script, ...more] = command === 'run' ? rest : [command!, ...rest];
  if (scripts[script!] === undefined) throw new Error(`there is no npm script ${script}`);
  const options = more[0] === '--' ? more.slice(1) : more;
  if (script === 'start')
    readStartOptions(
      options.filter((word) => !example.test(word)),
      root,
    );
}

function mustBeThere(path: string): void {
  if (!existsSync(join(root, path))) throw new Error(`there is no ${path}`);
}

const typed = pages.flatMap((page) => commandsOf(page).map((line) => ({ page: page.name, line })));

/** The scenarios that the manual's `synod new DIR` writes. */
const newScenarios = typed.flatMap(({ line }) => /synod new (\S+)/.exec(line)?.[1]?.concat('/synod.yaml') ?? []);

test('CONTRIBUTING.md explains every test stage', () => {
  const guide = read('CONTRIBUTING.md');
  for (const stage of ['types', 'lint', ...VITEST_PROJECTS, 'windows', 'go', 'packaging', 'e2e'])
    expect(guide).toMatch(new RegExp(`^\\| .*\`${stage}\``, 'm'));
});

test(`every page starts the command of a checkout as ${NPX_SYNOD}`, () => {
  const forms = pages.flatMap(({ name, text }) =>
    [...text.matchAll(/\bnpx(?:\s+-\S+)*\s+synod\b/g)].map(([form]) => ({ name, form })),
  );
  expect(forms).not.toEqual([]);
  expect(forms.filter(({ form }) => form !== NPX_SYNOD)).toEqual([]);
});

test('every example of --program has quotes that cmd.exe reads', () =>
  expect(pages.filter(({ text }) => /--program(?:[ =]|.*such as\s+)'/.test(text)).map(({ name }) => name)).toEqual([]));

test('the parser finds more than 40 commands in the manual', () => expect(typed.length).toBeGreaterThan(40));

test.each(typed)('the command in $page is valid: $line', ({ line }) => understand(wordsOf(line)));

test.each(pages)('the commands of $name read only files that the page shows or writes', (page) => {
  const provided = fencedBlocks(page).flatMap(({ file }) => file ?? []);
  const missing: string[] = [];
  for (const line of blocksOf(page, 'sh').flatMap((block) => block.split('\n'))) {
    const words = line.split(/\s+/);
    if (/\bsynod new \. /.test(line))
      provided.push(
        ...(words.includes('--traces') ? Object.keys(mistakeTraces).map((name) => `${name}.yaml`) : ['synod.yaml']),
      );
    words.forEach((word, i) => {
      if (!/^[\w.-]+\.(?:synod|ya?ml|json|edn)$/.test(word)) return;
      if (['--out', '>'].includes(words[i - 1]!)) provided.push(word);
      else if (!provided.includes(word)) missing.push(word);
    });
  }
  expect(missing).toEqual([]);
});
