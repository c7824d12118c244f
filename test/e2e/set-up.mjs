// Playwright's global set-up: Electron, a current build, and a display for each worker. Workers inherit the variables.
import { build } from '#build/build.mjs';
import { ensureBrowsers } from '#build/setup/browsers.mjs';
import { startVirtualDisplay } from '#build/setup/display.mjs';
import { electronVariables, ensureElectron } from '#build/setup/electron.mjs';
import { printStepsTo } from '#build/setup/steps.mjs';
import { ensureSystemPackages } from '#build/setup/system.mjs';

/** @param {import('@playwright/test').FullConfig} config */
export default async function setUp({ workers }) {
  printStepsTo(process.stderr, { onlyWork: true });
  // Some of the example nodes are written in Python.
  await ensureSystemPackages({ display: true, python: true });
  Object.assign(process.env, electronVariables(await ensureElectron()));
  const { SYNOD_E2E_PROJECT: project, SYNOD_TIER: tier, SYNOD_LONG: long } = process.env;
  if (project !== 'installed') await build();
  if (project === 'page') await ensureBrowsers(long === '1');
  // The monkey exports a live page too, and should not wait for its build.
  if (project === 'page' || tier === 'slow' || long === '1') await build(['page']);
  const isWatched = process.argv.some((one) => one === '--headed' || one === '--debug');
  if (process.platform !== 'linux' || isWatched) return undefined;
  const displays = await Promise.all(Array.from({ length: workers }, startVirtualDisplay));
  process.env.SYNOD_DISPLAYS = displays.map(({ name }) => name).join(' ');
  return () => displays.forEach(({ end }) => end());
}
