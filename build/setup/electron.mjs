// The Electron runtime: ELECTRON_OVERRIDE_DIST_PATH, one already here, the official download, then the fallback.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fallbackFits, fetchFallback, presentFallback } from './electron-fallback.mjs';
import { failedRecently, fetchOfficial, forgetFailure, officialFolder, officialVersion, reason } from './electron-official.mjs';
import { withLock } from './lock.mjs';
import { root } from './paths.mjs';
import { runQuietly, tail } from './run.mjs';
import { isComplete, runtimesDir } from './runtime-folder.mjs';
import { SetupError, runStep } from './steps.mjs';

const TITLE = 'Electron runtime';
const RETRY = 'ELECTRON_OVERRIDE_DIST_PATH=/path/to/an/electron/dist npm start';

/**
 * @typedef {object} Electron
 * @property {string} path the executable
 * @property {string} folder the distribution's folder, what electron-builder calls electronDist
 * @property {string} version such as '33.2.1'
 * @property {'override' | 'installed' | 'official' | 'fallback'} source where it came from; 'installed' is the one
 *   that the electron npm package unpacked into node_modules
 * @property {string} [carrier] the package that a fallback came in
 */

/**
 * Gives an Electron that runs here, fetching one if need be. npm dependencies and system packages must be in place.
 * SYNOD_ELECTRON=official or =fallback takes that one only.
 * @returns {Promise<Electron>}
 * @throws {SetupError} when none can be had or the one found does not run
 */
export async function ensureElectron() {
  return runStep(TITLE, async (step) => {
    const present = findPresent();
    if (present && (present.source !== 'fallback' || failedRecently() || only('fallback'))) {
      return { outcome: describe(present), value: present };
    }
    const waiting = () => step.phase('waiting for another set-up,');
    const fetched = await withLock(`electron ${runtimesDir()}`, () => fetchOne(step), waiting);
    await check(fetched);
    return { outcome: describe(fetched), value: fetched };
  });
}

/**
 * Arguments that a runtime needs on this machine.
 * @param {Electron} electron
 * @returns {string[]}
 */
export function electronArguments({ folder, version }) {
  if (process.platform !== 'linux') return [];
  // Without the libraries of the graphics card Chromium would try it several times before it draws by itself.
  // Since Electron 44 they are linked into the executable.
  const drawing = Number.parseInt(version, 10) >= 44 || existsSync(join(folder, 'libGLESv2.so')) ? [] : ['--disable-gpu'];
  // Chromium's sandbox is not for root, and elsewhere it needs the kernel to let an ordinary user make a namespace,
  // which some containers and distributions forbid.
  const possible = process.getuid?.() !== 0 && spawnSync('unshare', ['--user', '--map-root-user', 'true']).status === 0;
  return possible ? drawing : ['--no-sandbox', ...drawing];
}

function findPresent() {
  const override = process.env.ELECTRON_OVERRIDE_DIST_PATH;
  if (override) return fromOverride(resolve(override));
  const installed = join(root, 'node_modules', 'electron', 'dist');
  if (!only('fallback') && existsSync(join(installed, executableName())) && readVersion(installed) === officialVersion()) {
    return runtime(installed, officialVersion(), 'installed');
  }
  if (!only('fallback') && isComplete(officialFolder())) return runtime(officialFolder(), officialVersion(), 'official');
  const fallback = only('official') ? null : presentFallback();
  return fallback && fromFallback(fallback);
}

function fromOverride(folder) {
  const version = readVersion(folder);
  if (!version || !existsSync(join(folder, executableName()))) {
    throw new SetupError(TITLE, `ELECTRON_OVERRIDE_DIST_PATH has no Electron: ${folder}`, RETRY);
  }
  return runtime(folder, version, 'override');
}

async function fetchOne(step) {
  // Another process may have fetched it while we waited.
  const present = findPresent();
  if (present && present.source !== 'fallback') return present;
  // A recent failure spares the wait only where a fallback can take the download's place.
  const postponed = failedRecently() && !only('official') && (present !== null || (await fallbackFits()));
  if (!only('fallback') && !postponed) {
    try {
      step.phase(`downloading official ${officialVersion()},`);
      await fetchOfficial(step);
      return runtime(officialFolder(), officialVersion(), 'official');
    } catch (error) {
      if (only('official') || !(present || (await fallbackFits()))) throw unobtainable(`official download: ${reason(error)}`);
      step.phase(`not available (${reason(error)});`);
    }
  }
  if (present) return present;
  if (!(await fallbackFits())) throw unobtainable('SYNOD_ELECTRON=fallback is set, and there is no fallback for this system');
  try {
    return fromFallback(await fetchFallback(step));
  } catch (error) {
    // With no fallback either, the next start must not skip the official download.
    forgetFailure();
    throw unobtainable(`fallback: ${error.message}\nStart again to retry both; SYNOD_ELECTRON=official tries only the official download.`);
  }
}

function fromFallback(fallback) {
  return { ...runtime(fallback.folder(), fallback.electronVersion, 'fallback'), carrier: fallback.name };
}

// A runtime that was just put in place must start at all, without a window.
async function check(electron) {
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1' };
  const { code, output } = await runQuietly(electron.path, ['-p', 'process.versions.electron'], { env });
  if (code === 0 && output.trim() === electron.version) return;
  throw new SetupError(TITLE, `${electron.path} does not run:\n${tail(output, 4)}`, `ldd ${electron.path}`);
}

function unobtainable(why) {
  return new SetupError(TITLE, `Electron could not be installed.\n${why}`, RETRY);
}

function describe(electron) {
  if (electron.source !== 'fallback') return `${electron.version} (${electron.source})`;
  return `${electron.version} from ${electron.carrier}, a runtime for development and tests: ` +
    `official ${officialVersion()} cannot be had here`;
}

function runtime(folder, version, source) {
  return { path: join(folder, executableName()), folder, version, source };
}

function readVersion(folder) {
  const file = join(folder, 'version');
  return existsSync(file) ? readFileSync(file, 'utf8').trim().replace(/^v/, '') : null;
}

function executableName() {
  if (process.platform === 'darwin') return join('Electron.app', 'Contents', 'MacOS', 'Electron');
  return process.platform === 'win32' ? 'electron.exe' : 'electron';
}

function only(source) {
  return process.env.SYNOD_ELECTRON === source;
}
