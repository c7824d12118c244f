// End-to-end tests in real Electron. `npm test` starts them with SYNOD_DISPLAYS, SYNOD_ELECTRON_PATH,
// SYNOD_ELECTRON_ARGS and SYNOD_PACKAGED_PATH set; `npm run screenshots` takes pictures instead.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from '@playwright/test';
import { breadth } from '../support/breadth.ts';
import { TIER } from '../support/tiers.ts';
import { STATE_MS, TEST_MS } from '../support/timeouts.ts';

// One test at a time per display, since windows would compete for the keyboard, pointer and clipboard.
const displays = process.env.SYNOD_DISPLAYS?.split(' ').filter(Boolean) ?? [];
const display = displays[Number(process.env.TEST_PARALLEL_INDEX)];
if (display !== undefined) process.env.DISPLAY = display;

// The app and the command line use no network, and every Node process parses extra CA certificates at start.
delete process.env.NODE_EXTRA_CA_CERTS;

/** Playwright compiles every file that it is given, with all its imports, before it filters by title. */
function hasQuickTests(file: string): boolean {
  const text = readFileSync(join(import.meta.dirname, file), 'utf8');
  return text.split(/\btest\(/).length > text.split(/ @(?:slow|long)['"`]/).length;
}

const files = readdirSync(import.meta.dirname).filter((file) => file.endsWith('.e2e.ts'));

export default defineConfig({
  testDir: '.',
  projects: [
    { name: 'e2e', testMatch: TIER === 'quick' ? files.filter(hasQuickTests) : files, testIgnore: 'packaged.e2e.ts' },
    { name: 'packaged', testMatch: 'packaged.e2e.ts' },
    // The timeout is longer because the runs for screenshots play in real time.
    { name: 'screenshots', testMatch: 'screenshots.ts', expect: { timeout: 120_000 } },
  ].map((project) => ({ ...project, outputDir: `../../out/.report/${project.name}-results` })),
  workers: Math.max(1, displays.length),
  grep: TIER === 'slow' ? /@slow/ : /./,
  grepInvert: [...breadth([/@long/], []), ...(TIER === 'quick' ? [/@slow/] : [])],
  retries: 0,
  fullyParallel: true,
  timeout: TEST_MS,
  expect: { timeout: STATE_MS },
  forbidOnly: true,
  reporter: [['list'], ['json', { outputFile: '../../out/.report/e2e.json' }]],
});
