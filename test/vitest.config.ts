// One project per kind of test. `npm test` runs all; `npx vitest --config test/vitest.config.ts --project paper` runs
// one.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import vue from '@vitejs/plugin-vue';
import { globSync } from 'tinyglobby';
import { defineConfig } from 'vitest/config';
import { breadth } from './support/breadth.ts';
import { hasTestsOf, TIER } from './support/tiers.ts';
import { STATE_MS, TEST_MS } from './support/timeouts.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

/**
 * Each of these files gets its own process, because it mocks modules, handles signals or fakes timers. Fake timers
 * would capture the endless loop of a router that an earlier file started.
 */
const ISOLATED = [
  'test/unit/cli/{atlas/atlas,interrupted}.test.ts',
  'test/unit/engine/network/own-fault.test.ts',
  'test/unit/explore/small-batches.test.ts',
  'test/unit/kit/config/own-setting.test.ts',
  'test/unit/build/frames.test.ts',
  'test/unit/build/setup/electron-retry.test.ts',
  'test/unit/host/program/windows.test.ts',
  'test/unit/electron/main/{lab/lab,tasks}.test.ts',
  'test/unit/host/thread/router-server.test.ts',
];
const HOOKS = 'test/support/native/register.mjs';
/** For tests that start many processes and use no network: every Node process parses extra CA certificates at start. */
const OFFLINE = { NODE_EXTRA_CA_CERTS: '' };
const LONG_ONLY = breadth(['**/*.long.test.ts'], []);
const OTHER_TIER = globSync('test/**/*.test.ts', { cwd: root }).filter(
  (file) => !hasTestsOf(TIER, readFileSync(join(root, file), 'utf8')),
);

/**
 * Let Node load the engine: vitest turns each use of an import into a getter call, which slows hot loops. Not in watch
 * mode, because Node cannot reload a changed module.
 */
const native = process.argv.includes('run') && {
  server: {
    deps: {
      external: [new RegExp(`${root.replaceAll('\\', '/').replace(/\W/g, '\\$&')}src/(?!headless/|cli/|api/|index)`)],
    },
  },
};

/** Files share a process: the engine keeps nothing between runs, and loading it takes longer than most files do. */
function project(name: string, options: object = {}) {
  const files = { include: [`test/${name}/**/*.test.ts`], exclude: [...ISOLATED, ...LONG_ONLY, ...OTHER_TIER] };
  return {
    extends: true as const,
    test: { name, ...files, isolate: false, setupFiles: [HOOKS], ...native, ...options },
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
    tags: [{ name: 'slow', description: 'Left to npm run test:slow.' }],
    // By default vitest leaves one core idle, which is half of a two-core machine.
    maxWorkers: '100%',
    projects: [
      ...['tidy', 'unit', 'paper', 'interaction', 'property', 'packaging'].map((name) => project(name)),
      { extends: true, test: { name: 'unit-isolated', include: ISOLATED, exclude: OTHER_TIER } },
      project('threads', { env: OFFLINE, globalSetup: ['test/support/build-threads.ts'] }),
      project('released', { env: OFFLINE, globalSetup: ['test/released/build.ts'] }),
      project('windows', { globalSetup: ['test/released/build.ts'] }),
      project('go', { env: OFFLINE, globalSetup: ['test/released/build.ts'] }),
      project('component', { environment: 'happy-dom', setupFiles: [HOOKS, 'test/component/setup.ts'] }),
    ],
  },
});
