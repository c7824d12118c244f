// @module-tag slow
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { typeErrors } from '#build/check/types/compiler.mjs';
import { outDir, root } from '#build/setup/paths.mjs';

const like = (folder: string) => JSON.stringify({ extends: join(root, folder, 'tsconfig.json'), include: ['.'] });

const FILES = {
  'engine/tsconfig.json': like('src'),
  'engine/impure.ts': 'export const timer = setTimeout;\nexport const page = document;\nexport const node = process;',
  'engine/wrong.ts': "export const rank: number = 'one';",
  'window/tsconfig.json': like('renderer'),
  'window/Count.vue': `<script setup lang="ts">
defineProps<{ count: number }>();
</script>
<template>{{ count }}</template>`,
  'window/Page.vue': `<script setup lang="ts">
import { rank } from '../engine/wrong.ts';
import Count from './Count.vue';
const unused = '→';
</script>
<template>
  <Count :count="rank" data-name="any attribute may fall through" />
  <Count count="→" />
  <Count />
  {{ rank.length }} {{ missing }}
</template>`,
};

let folder: string;
let engine: string[];
let window: string[];

beforeAll(async () => {
  // Inside the checkout, where Vue's types are found.
  mkdirSync(outDir, { recursive: true });
  folder = mkdtempSync(join(outDir, 'types-'));
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const reports = await typeErrors(folder, [
    { folder: 'engine', trusts: [] },
    { folder: 'window', trusts: ['engine'] },
  ]);
  [engine = [], window = []] = reports.map((errors) => errors.map((error) => error.split('\n')[0]!));
});
afterAll(() => rmSync(folder, { recursive: true }));

it('a timer, the page and the process do not type-check in the engine', () => {
  expect(engine.filter((error) => error.startsWith('engine/impure.ts'))).toEqual(
    ['setTimeout', 'document', 'process'].map((name) => expect.stringContaining(`Cannot find name '${name}'`)),
  );
});

it("a component's errors are reported at their place in its script and template", () => {
  expect(window.map((error) => /^.*? TS\d+/.exec(error)?.[0])).toEqual([
    'window/Page.vue(4,7): error TS6133',
    'window/Page.vue(8,10): error TS2322',
    'window/Page.vue(9,4): error TS2345',
    'window/Page.vue(10,11): error TS2339',
    'window/Page.vue(10,24): error TS2339',
  ]);
});

it('a file is checked by its own program, and not again by one that trusts it', () => {
  expect([...engine, ...window].filter((error) => error.startsWith('engine/wrong.ts'))).toEqual([
    "engine/wrong.ts(1,14): error TS2322: Type 'string' is not assignable to type 'number'.",
  ]);
});
