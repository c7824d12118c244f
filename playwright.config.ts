// End-to-end tests in real Electron: `npx playwright test FILE`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from '@playwright/test';
import { globSync } from 'tinyglobby';
import which from 'which';
import { breadth } from './test/support/breadth.ts';
import { TIER } from './test/support/tiers.ts';
import { STATE_MS, TEST_MS } from './test/support/timeouts.ts';

const testDir = join(import.meta.dirname, 'test', 'e2e');
/** The other projects need browsers or a package, or rewrite the manual's pictures, so only their own commands choose them. */
const PROJECT = process.env.SYNOD_E2E_PROJECT ?? 'e2e';

// One test at a time per display, since windows would compete for the keyboard, pointer and clipboard.
const displays = process.env.SYNOD_DISPLAYS?.split(' ').filter(Boolean) ?? [];
const display = displays[Number(process.env.TEST_PARALLEL_INDEX)];
if (display !== undefined) process.env.DISPLAY = display;

// The app and the command line use no network, and every Node process parses extra CA certificates at start.
delete process.env.NODE_EXTRA_CA_CERTS;

/** Playwright compiles every file that it is given, with all its imports, before it filters by title. */
function hasQuickTests(file: string): boolean {
  const text = readFileSync(join(testDir, file), 'utf8');
  return text.split(/\btest\(/).length > text.split(/ @(?:slow|long)['"`]/).length;
}

const files = globSync('**/*.e2e.ts', { cwd: testDir, ignore: 'page' });

export default defineConfig({
  testDir,
  globalSetup: './test/e2e/set-up.mjs',
  // The build's scripts are plain JavaScript, and need no compiling.
  build: { external: ['**/build/**/*.mjs'] },
  projects: [
    {
      name: 'e2e',
      testMatch: TIER === 'quick' ? files.filter(hasQuickTests) : files,
      testIgnore: ['packaged.e2e.ts', 'installed.e2e.ts'],
    },
    {
      name: 'page',
      testMatch: '*.e2e.ts',
      grep: /@page/,
      use: { launchOptions: { executablePath: which.sync('chromium', { nothrow: true }) ?? undefined } },
    },
    { name: 'packaged', testMatch: 'packaged.e2e.ts' },
    { name: 'installed', testMatch: 'installed.e2e.ts' },
    // The timeout is longer because the runs for screenshots play in real time.
    { name: 'screenshots', testMatch: 'screenshots.ts', expect: { timeout: 120_000 } },
  ]
    .filter(({ name }) => name === PROJECT)
    .map((project) => ({ ...project, outputDir: `out/.report/${project.name}-results` })),
  // Only Linux has displays in memory.
  workers: process.platform === 'linux' && !process.argv.includes('--headed') ? 2 : 1,
  grep: TIER === 'slow' ? /@slow/ : /./,
  grepInvert: [...breadth([/@long/], []), ...(TIER === 'quick' ? [/@slow/] : [])],
  retries: 0,
  fullyParallel: true,
  timeout: TEST_MS,
  expect: { timeout: STATE_MS },
  forbidOnly: true,
  reporter: [['list'], ['json', { outputFile: 'out/.report/e2e.json' }]],
});
