import { expect, it } from 'vitest';
import { testsImporting } from '#build/check/changed.mjs';

const sources = new Map([
  ['src/kit.ts', "import story from './story.yaml?raw';\nimport type { A } from './types.ts';"],
  ['src/index.ts', "export {\n  kit,\n} from './kit.ts';"],
  ['renderer/App.vue', "const Panel = onDemand(() => import('./Panel.vue'));"],
  ['test/kit.test.ts', "import { kit } from '../src/index.ts';"],
  ['test/app.test.ts', "import '../renderer/App.vue';"],
]);

it.each([
  ['src/story.yaml', ['test/kit.test.ts']],
  ['renderer/Panel.vue', ['test/app.test.ts']],
  ['test/app.test.ts', ['test/app.test.ts']],
  ['src/types.ts', []],
  ['package-lock.json', ['test/kit.test.ts', 'test/app.test.ts']],
])('a change to %s selects the tests %j', (file, tests) => {
  expect(testsImporting([file], sources)).toEqual(tests);
});
