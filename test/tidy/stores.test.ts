/**
 * Each run on screen has its own stores. Outside `setup`, Pinia returns the last used stores, which may belong to
 * another run.
 */
import { createRequire } from 'node:module';
import type TypeScript from 'typescript';
import { expect, test } from 'vitest';
import { read, repositoryFiles } from './files.ts';

// To import CommonJS, Node first scans it for its exports, which takes a second here.
const ts = createRequire(import.meta.url)('typescript') as typeof TypeScript;

const USE = /^use[A-Z]/;
const files = repositoryFiles(/^renderer\/.*\.(ts|vue)$/);

function isSetUp(scope: TypeScript.SignatureDeclaration): boolean {
  if (ts.isCallExpression(scope.parent)) return /^define(Store|Component)$/.test(scope.parent.expression.getText());
  return USE.test(scope.name?.getText() ?? '') && !scope.getText().match(/^(export )?async /);
}

/** Returns the store and composable calls that are outside `setup` and pass no Pinia. */
function strayCalls(name: string, text: string): string[] {
  const [, script = text, template = ''] = /<script setup.*?>\n(.*?)<\/script>(.*)/s.exec(text) ?? [];
  const stray: string[] = [...(template.match(/\buse[A-Z]\w*(?=\()/g) ?? [])];
  const visit = (node: TypeScript.Node): void => {
    if (ts.isCallExpression(node) && ts.isIdentifier(node.expression) && USE.test(node.expression.text)) {
      const scope = ts.findAncestor(node, ts.isFunctionLike);
      const isSafe = scope === undefined ? name.endsWith('.vue') : isSetUp(scope);
      if (!isSafe && node.arguments[0]?.getText() !== 'pinia') stray.push(node.expression.text);
    }
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile('script.ts', script, ts.ScriptTarget.Latest, true));
  return stray.map((call) => `${name}: ${call}`);
}

test('no code falls back on the global Pinia', () => {
  expect(files.filter((name) => /[gs]etActivePinia/.test(read(name)))).toEqual([]);
  expect(files.flatMap((name) => strayCalls(name, read(name)))).toEqual([]);
});

test.each([
  ['a.ts', 'export function crash() { useRun().command(); }'],
  ['a.ts', 'export function useCrash() { return () => useRun(); }'],
  ['a.ts', 'const run = useRun();'],
  ['a.vue', '<script setup>\nuseUi();</script><template><i @click="useRun().step()" /></template>'],
])('a store call without its Pinia is detected in %s: %s', (name, text) => {
  expect(strayCalls(name, text)).toEqual([`${name}: useRun`]);
});
