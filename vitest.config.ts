// The stages of `npm test` are the folders of test/: `npx vitest run test/paper` runs one.
// Projects differ only in how they run their files, since every project starts its own workers.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { breadth } from './test/support/breadth.ts';
import { hasTestsOf, TIER } from './test/support/tiers.ts';
import { STATE_MS, TEST_MS } from './test/support/timeouts.ts';
import { vuePlugin } from './build/vue-plugin.mjs';

const root = fileURLToPath(new URL('.', import.meta.url));

/** Each of these files gets its own process, because it mocks modules, handles signals or runs all fake timers. */
const ISOLATED = [
  'test/unit/features/experiments/cli/atlas/atlas.test.ts',
  'test/unit/entry/cli/interrupted.test.ts',
  'test/unit/build/frames.test.ts',
  'test/unit/build/setup/electron-retry.test.ts',
];
/** These mock what the engine imports, so vitest must load the engine too, which takes seconds. */
const MOCKED_ENGINE = [
  'test/unit/cluster/network/own-fault.test.ts',
  'test/unit/features/search/small-batches.test.ts',
  'test/unit/features/programs/processes/windows.test.ts',
  'test/unit/protocols/kit/config/own-setting.test.ts',
];
const SET_UP = ['test/support/native/register.mjs', 'test/support/fast-equality.ts'];
/** For tests that start many processes and use no network: every Node process parses extra CA certificates at start. */
const OFFLINE = { NODE_EXTRA_CA_CERTS: '' };
const STARTS_BUNDLES = {
  ...OFFLINE,
  NODE_OPTIONS: `--require ${JSON.stringify(join(root, 'test/support/compile-cache.cjs'))}`,
};
/** The build of Vue that the window ships is faster. The long suite uses the one that prints warnings. */
const VUE_BUILD = breadth<object>({ env: { NODE_ENV: 'production' }, execArgv: ['--conditions=production'] }, {});
/** In `npm test`, each worker needs nearly all of the window sooner or later. A single file does not. */
const PRELOAD = TIER === 'quick' ? ['test/component/support/preload.ts'] : [];
const LONG_ONLY = breadth(['**/*.long.test.ts'], []);
const OTHER_TIER = globSync('test/**/*.test.ts', { cwd: root }).filter(
  (file) => !hasTestsOf(TIER, readFileSync(join(root, file), 'utf8')),
);

/**
 * Lets Node load the files whose path starts with `pattern`: vitest transforms slowly, and turns each use of an import
 * into a getter call, which slows hot loops. Not in watch mode, because Node cannot reload a changed module.
 */
function native(pattern: string) {
  const start = root.replaceAll('\\', '/').replace(/\W/g, '\\$&');
  return { deps: { external: process.argv.includes('run') ? [new RegExp(`${start}(?:${pattern})`)] : [] } };
}

/** Tests see no styles anyway, and each block would be compiled and requested as a module. */
const withoutStyles: Plugin = {
  name: 'without-styles',
  enforce: 'pre',
  transform: {
    filter: { id: /\.vue$/ },
    handler: (code) => ({ code: code.replace(/^<style\b[\s\S]*?^<\/style>/gm, ''), map: null }),
  },
};

/** Files share a process: the engine keeps nothing between runs, and loading it takes longer than most files do. */
function project(name: string, options: object = {}, plugins: Plugin[] = []) {
  return {
    root,
    plugins,
    test: {
      name,
      include: [`test/${name}/**/*.test.ts`],
      exclude: [...ISOLATED, ...MOCKED_ENGINE, ...LONG_ONLY, ...OTHER_TIER],
      isolate: false,
      setupFiles: SET_UP,
      server: native('src/|electron/'),
      testTimeout: TEST_MS,
      hookTimeout: TEST_MS,
      expect: { poll: { timeout: STATE_MS } },
      allowOnly: false,
      tags: [{ name: 'slow', description: 'Left to npm run test:slow.' }],
      ...options,
    },
  };
}

export default defineConfig({
  root,
  test: {
    // By default vitest leaves one core idle, which is half of a two-core machine.
    maxWorkers: '100%',
    projects: [
      project('source', { include: ['test/{tidy,unit,paper,interaction,property}/**/*.test.ts'] }),
      // A mock reaches only the importers that vitest loads.
      project('isolated', {
        include: ISOLATED,
        exclude: OTHER_TIER,
        isolate: true,
        server: native('src/(?!entry/cli/|features/[a-z]+/cli/|session/terminal/)'),
      }),
      project('mocked-engine', { include: MOCKED_ENGINE, exclude: OTHER_TIER, isolate: true, server: {} }),
      project('threads', { env: STARTS_BUNDLES, globalSetup: ['test/support/threads/build-threads.ts'] }),
      project('released', { env: STARTS_BUNDLES, globalSetup: ['test/released/build.ts'] }),
      // These need a package, Wine or Go, which their stages set up. So they run only if their folder is named.
      ...[
        project('packaging'),
        project('windows', { globalSetup: ['test/released/build.ts', 'test/windows/keep-server.ts'] }),
        project('go', { env: OFFLINE, globalSetup: ['test/released/build.ts'] }),
      ].filter(({ test }) => process.argv.some((one) => one.replaceAll('\\', '/').includes(`test/${test.name}`))),
      project(
        'component',
        {
          environment: 'happy-dom',
          setupFiles: [...SET_UP, 'test/component/support/setup.ts', ...PRELOAD],
          ...VUE_BUILD,
        },
        [withoutStyles, vuePlugin()],
      ),
    ],
  },
});
