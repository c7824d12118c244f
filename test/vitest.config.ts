// One project per kind of test. `npm test` runs them; `npx vitest --config test/vitest.config.ts --project paper` one.
import { fileURLToPath } from 'node:url';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vitest/config';
import { STATE_MS, TEST_MS } from './support/patience.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Tests that replace modules, clocks or parts of the process: each file has a process of its own. */
const ISOLATED = [
  'test/unit/{build,cli,electron}/**/*.test.ts',
  'test/unit/network/own-fault.test.ts',
  'test/unit/host/router-server.test.ts',
];

/** The engine keeps nothing from one run to the next, and to load it takes longer than most files of tests do. */
function sharing(name: string) {
  return {
    extends: true as const,
    test: { name, include: [`test/${name}/**/*.test.ts`], exclude: ISOLATED, isolate: false },
  };
}

export default defineConfig({
  root,
  plugins: [vue()],
  test: {
    testTimeout: TEST_MS,
    hookTimeout: TEST_MS,
    expect: { poll: { timeout: STATE_MS } },
    allowOnly: false,
    // By itself, vitest leaves one core idle: of two, half.
    maxWorkers: '100%',
    projects: [
      ...['tidy', 'unit', 'paper', 'interaction', 'property'].map(sharing),
      { extends: true, test: { name: 'unit-isolated', include: ISOLATED } },
      { extends: true, test: { name: 'packaging', include: ['test/packaging/**/*.test.ts'] } },
      {
        extends: true,
        test: {
          name: 'threads',
          include: ['test/threads/**/*.test.ts'],
          globalSetup: ['test/support/build-threads.ts'],
        },
      },
      {
        extends: true,
        test: { name: 'released', include: ['test/released/**/*.test.ts'], globalSetup: ['test/released/build.ts'] },
      },
      {
        extends: true,
        test: { name: 'component', include: ['test/component/**/*.test.ts'], environment: 'happy-dom' },
      },
    ],
  },
});
