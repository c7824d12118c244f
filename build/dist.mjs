// npm run dist: the packaged application in dist/, unpacked and as every package that this machine can build.
// Beside the released program it makes one to test: the same files with a debugger allowed, so Playwright can attach.
// npm run dist -- --release stands on the official Electron only, and fails unless every package of this platform is built.
import { createHash } from 'node:crypto';
import { cpSync, existsSync, linkSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { build, PACKAGE_TARGETS } from './build.mjs';
import { makeDeb } from './deb.mjs';
import { PACKED, runBuilder } from './electron-builder.mjs';
import { NOTICES } from './notices.mjs';
import { makePackages, tellPackages } from './packages.mjs';
import { electronArguments, ensureElectron } from './setup/electron.mjs';
import { withLock } from './setup/lock.mjs';
import { ensureDependencies } from './setup/npm.mjs';
import { distDir, root } from './setup/paths.mjs';
import { runQuietly, tail } from './setup/run.mjs';
import { SetupError, runCommand, runStep, say } from './setup/steps.mjs';
import { ensureSystemPackages, onPath } from './setup/system.mjs';

const TITLE = 'package';
const INPUTS = [
  'build', 'package.json', 'package-lock.json', 'LICENSE', `out/${NOTICES}`, ...PACKED.map((folder) => `out/${folder}`),
];

/**
 * Packages what is in out/, unless the same was packaged before.
 * @param {import('./setup/electron.mjs').Electron} electron
 * @param {{ deb?: boolean }} [options] with `deb: false`, only the unpacked program
 * @returns {Promise<import('./packages.mjs').Distribution>}
 * @throws {SetupError} when electron-builder or dpkg-deb fail
 */
export async function makeDistribution(electron, { deb = true } = {}) {
  return runStep(TITLE, async (step) => {
    const pending = withLock(`dist ${root}`, () => pack(electron, deb, step), () => step.phase('waiting for another,'));
    const { distribution, outcome } = await pending;
    return { outcome, value: distribution };
  });
}

async function pack(electron, wantsDeb, step) {
  const withDeb = wantsDeb && process.platform === 'linux' && onPath('dpkg-deb');
  const key = inputKey(electron);
  const done = finished();
  if (done?.key === key && (done.distribution.deb !== null || !withDeb)) return { outcome: 'up to date', distribution: done.distribution };
  rmSync(distDir, { recursive: true, force: true });
  const version = versionFor(electron);
  step.phase(`${version},`);
  await runBuilder(electron, version, 'dir').catch((error) => {
    throw new SetupError(TITLE, `electron-builder failed:\n${error.message}`, 'npm run dist');
  });
  const release = releaseFolder();
  step.progress(0.5, 'packed');
  const testProgram = await makeTestProgram(release);
  const deb = withDeb ? await makeDeb(release, version) : null;
  const distribution = { version, release, testProgram, deb };
  writeFileSync(resultFile(), JSON.stringify({ key, distribution }, null, 2));
  return { outcome: `${relative(root, release)}${deb ? `, ${relative(root, deb)}` : ''}`, distribution };
}

/**
 * The executable in the folder of an unpacked application.
 * @param {string} release
 * @param {NodeJS.Platform} [platform]
 */
export function programIn(release, platform = process.platform) {
  if (platform === 'darwin') return join(release, 'Synod.app', 'Contents', 'MacOS', 'Synod');
  return join(release, platform === 'win32' ? 'Synod.exe' : 'synod');
}

// Nobody may be there to try the packages of a release on this platform.
async function checkStart(release, electron) {
  await runStep('first start', async () => {
    const args = [...electronArguments(electron), 'run', '--until', '2'];
    const { code, output } = await runQuietly(programIn(release), args);
    if (code !== 0) throw new SetupError('first start', tail(output), `${programIn(release)} ${args.join(' ')}`);
    return { outcome: 'a cluster ran' };
  });
}

function releaseFolder() {
  const folder = readdirSync(distDir).find((name) => name.endsWith('-unpacked') || name.startsWith('mac'));
  if (!folder) throw new SetupError(TITLE, 'electron-builder made no folder', 'npm run dist');
  return join(distDir, folder);
}

/**
 * A package on the fallback runtime says so; only official Electron gives a plain version.
 * @param {import('./setup/electron.mjs').Electron} electron
 */
function versionFor(electron) {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return electron.source === 'fallback' ? `${version}+fallback-electron-${electron.version}` : version;
}

// The released files, with the one fuse that Playwright needs.
async function makeTestProgram(release) {
  const folder = join(distDir, 'test-program');
  const program = programIn(folder);
  // On macOS the fuses are in a framework, and signing again rewrites more files, so none can be shared.
  if (process.platform === 'darwin') cpSync(release, folder, { recursive: true, verbatimSymlinks: true });
  else {
    linkFiles(release, folder);
    rmSync(program);
    cpSync(programIn(release), program);
  }
  await allowDebugger(program);
  return program;
}

/**
 * Lets Playwright attach to a copy of the released program.
 * @param {string} program its executable
 */
export async function allowDebugger(program) {
  const { flipFuses, FuseVersion, FuseV1Options } = await import('@electron/fuses');
  await flipFuses(program, {
    version: FuseVersion.V1,
    resetAdHocDarwinSignature: process.platform === 'darwin',
    [FuseV1Options.EnableNodeCliInspectArguments]: true,
  });
}

function linkFiles(source, target) {
  for (const entry of readdirSync(source, { recursive: true, withFileTypes: true })) {
    if (entry.isDirectory()) continue;
    const folder = join(target, relative(source, entry.parentPath));
    mkdirSync(folder, { recursive: true });
    linkSync(join(entry.parentPath, entry.name), join(folder, entry.name));
  }
}

function resultFile() {
  return join(distDir, 'result.json');
}

function finished() {
  if (!existsSync(resultFile())) return null;
  const result = JSON.parse(readFileSync(resultFile(), 'utf8'));
  const { release, testProgram, deb } = result.distribution;
  return [release, testProgram, deb].every((path) => path === null || existsSync(path)) ? result : null;
}

function inputKey(electron) {
  const hash = createHash('sha256').update(JSON.stringify(electron));
  for (const input of INPUTS) {
    const path = join(root, input);
    for (const file of filesOf(path)) hash.update(relative(root, file)).update(readFileSync(file));
  }
  return hash.digest('hex');
}

function filesOf(path) {
  if (!existsSync(path)) return [];
  if (/\.[a-z]+$|LICENSE$/.test(path)) return [path];
  return readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.endsWith('.map'))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  await runCommand(async () => {
    const { values } = parseArgs({ options: { release: { type: 'boolean', default: false } } });
    if (values.release) process.env.SYNOD_ELECTRON = 'official';
    await ensureDependencies();
    await ensureSystemPackages({ display: false });
    const electron = await ensureElectron();
    await build(PACKAGE_TARGETS);
    const distribution = await makeDistribution(electron);
    if (values.release) await checkStart(distribution.release, electron);
    const results = await makePackages(distribution, electron);
    say(`\n${tellPackages(results)}`);
    if (electron.source === 'fallback') say(`\nThis is ${distribution.version}: for testing, not for release.`);
    return values.release && results.some(({ here, file }) => here && file === null) ? 1 : 0;
  });
}
