/** Tests are not type-checked, and `npm test` does not load the slow and long ones, so a move could break them unseen. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { brokenImports } from './broken-imports.ts';
import { repositoryFiles, root } from './files.ts';

test('tests, benches and build scripts import only files and names that exist', () => {
  // What a release saved imports the built package, and the released tests run it.
  const files = repositoryFiles(/^(?:(?:test|build)\/.*|[^/]*)\.(?:m?ts|[cm]?js)$/).filter(
    (name) => !name.startsWith('test/released/engine-'),
  );
  expect(files).toEqual(expect.arrayContaining(['build/build.mjs', 'test/tidy/files.ts', 'vitest.config.ts']));
  expect(brokenImports(root, files)).toEqual([]);
});

function problemsOf(code: string): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'synod-imports-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    'package.json': '{ "imports": { "#own/*": "./*" } }',
    'index.ts': "export * from './inner.ts';",
    'inner.ts': "export * from './index.ts'; const gone = 1; export { gone as here }; export default 2;",
    'user.ts': `// First line.\n${code}`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return brokenImports(folder, ['user.ts']);
}

const WITH_NAME = [
  'import { NAME as other } from FILE;',
  'import type { NAME } from FILE;',
  'import * as all from FILE; all.NAME();',
  'export { NAME } from FILE;',
  'const { NAME: other } = await import(FILE);',
  'const all = await import(FILE); all.NAME();',
  '(await import(FILE)).NAME();',
  'import(FILE).then(({ NAME }) => 1);',
  'const { NAME } = await vi.importActual(FILE);',
  'type Other = import(FILE).NAME;',
];
const WITHOUT_NAME = [
  'import FILE;',
  'export * from FILE;',
  'vi.mock(FILE);',
  'vi.mock(import(FILE));',
  'require(FILE);',
];
const filled = (form: string, file: string, name = 'here') => form.replace('FILE', `'${file}'`).replace('NAME', name);

test.each([...WITH_NAME, ...WITHOUT_NAME])('%s needs its file', (form) => {
  for (const file of ['./index.ts', '#own/index.ts']) expect(problemsOf(filled(form, file))).toEqual([]);
  for (const file of ['./gone.ts', '#own/gone.ts', '#gone/index.ts', 'gone'])
    expect(problemsOf(filled(form, file))).toEqual([`user.ts:2: ${file} does not exist`]);
});

test.each(WITH_NAME)('%s needs its name', (form) => {
  expect(problemsOf(filled(form, './index.ts', 'gone'))).toEqual(['user.ts:2: ./index.ts does not export gone']);
});

test('a star does not pass on the default export', () => {
  expect(problemsOf("import a from './inner.ts'; import b from './index.ts?raw'; export { a };")).toEqual([]);
  expect(problemsOf("import a from './index.ts';")).toEqual(['user.ts:2: ./index.ts does not export default']);
});

test('strings and comments import nothing', () => {
  expect(problemsOf(`const text = "import('./gone.ts')"; // import './gone.ts';`)).toEqual([]);
});

test('a file that cannot be parsed does not pass', () => {
  expect(problemsOf('import {')).toHaveLength(1);
});
