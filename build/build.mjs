// Builds everything into out/, leaving alone what is up to date. As a command: npm run build [-- TARGET ...]
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { NOTICES, notices } from './notices.mjs';
import { withLock } from './setup/lock.mjs';
import { ensureDependencies } from './setup/npm.mjs';
import { outDir, root } from './setup/paths.mjs';
import { rename } from './setup/rename.mjs';
import { SetupError, runCommand, runStep } from './setup/steps.mjs';

const TITLE = 'build';
const BUNDLES = {
  main: { entry: 'electron/main/index.ts', file: 'main/main.cjs' },
  program: { entry: 'electron/main/program.ts', file: 'main/program.cjs', split: true },
  router: { entry: 'src/entry/workers/router-worker.ts', file: 'main/router-worker.cjs' },
  node: { entry: 'src/entry/workers/node-worker.ts', file: 'main/node-worker.cjs' },
  replayer: { entry: 'src/entry/workers/replayer-worker.ts', file: 'main/replayer-worker.cjs' },
  job: { entry: 'src/entry/workers/job-worker.ts', file: 'main/job-worker.cjs' },
  compare: { entry: 'src/entry/workers/compare-worker.ts', file: 'main/compare-worker.cjs' },
  pipes: { entry: 'src/entry/workers/program-worker.ts', file: 'main/program-worker.cjs' },
  cached: { entry: 'src/entry/workers/cached-worker.ts', file: 'main/cached-worker.cjs' },
  preload: { entry: 'electron/preload/index.ts', file: 'preload/preload.cjs' },
  cli: { entry: 'src/entry/cli/index.ts', file: 'cli/cli.cjs', split: true },
};
const COMMON_INPUTS = ['package.json', 'package-lock.json', 'build/build.mjs', 'src'];

const TARGETS = Object.fromEntries(
  Object.entries(BUNDLES).map(([name, { entry, file, split }]) => [name, {
    inputs: [...COMMON_INPUTS, 'build/bundle.mjs', entry.split('/')[0]],
    output: join(outDir, file),
    make: (folder) => bundle(join(root, entry), join(folder, basename(file)), { split }),
  }]),
);
TARGETS.icon = {
  inputs: ['build/icons/window.png'],
  output: join(outDir, 'main', 'icon.png'),
  make: async (folder) => copyFileSync(join(root, 'build', 'icons', 'window.png'), join(folder, 'icon.png')),
};
TARGETS.renderer = {
  inputs: [...COMMON_INPUTS, 'build/vite.renderer.mjs', 'renderer', 'docs'],
  output: join(outDir, 'renderer', 'index.html'),
  make: renderer,
};
TARGETS.page = {
  inputs: [...COMMON_INPUTS, 'build', 'renderer', 'docs', 'LICENSE'],
  output: join(outDir, 'page', 'page.html'),
  make: (folder) => keepingNodeEnv(async () => (await import('./page.mjs')).writePageTemplate(join(folder, 'page.html'))),
};
// What opens the window of an npm package, and the list against which it checks the Electron that it downloads.
TARGETS.app = {
  inputs: [...COMMON_INPUTS, 'build'],
  output: join(outDir, 'app', 'app.cjs'),
  make: async (folder) => {
    // Electron's own name for the file system under its archives; asked for there alone.
    await bundle(join(root, 'build', 'app.mjs'), join(folder, 'app.cjs'), { external: ['original-fs'] });
    copyFileSync(join(root, 'node_modules', 'electron', 'checksums.json'), join(folder, 'checksums.json'));
  },
};
TARGETS.library = {
  inputs: [...COMMON_INPUTS, 'build/bundle.mjs', 'build/declarations.mjs'],
  output: join(outDir, 'library', 'index.cjs'),
  make: async (folder) => {
    await bundle(join(root, 'src', 'index.ts'), join(folder, 'index.cjs'));
    (await import('./declarations.mjs')).writeDeclarations(folder);
  },
};

// The last one: it gathers what the bundles say.
TARGETS.licenses = {
  inputs: [...COMMON_INPUTS, 'build', 'electron', 'renderer'],
  output: join(outDir, NOTICES),
  make: async (folder) => writeFileSync(join(folder, NOTICES), notices()),
};

/** What a package holds. A checkout builds the live page only when one is exported. */
export const PACKAGE_TARGETS = Object.keys(TARGETS);

/** What the command line needs, and nothing of the window. */
export const CLI_TARGETS = ['router', 'node', 'job', 'pipes', 'cached', 'cli'];

/** What the window needs. */
export const WINDOW_TARGETS = ['main', 'program', 'router', 'node', 'replayer', 'job', 'compare', 'pipes', 'cached', 'preload', 'icon', 'renderer'];

/**
 * Brings build output up to date. Outputs come into place whole, so a running app never reads half a file.
 * @param {string[]} [names] targets; by default, all but the live page
 * @returns {Promise<void>}
 * @throws {SetupError} naming each target that does not build, after trying them all
 */
export async function build(names = PACKAGE_TARGETS.filter((name) => name !== 'page')) {
  await runStep(TITLE, async (step) => {
    const listings = new Map();
    const stale = names.filter((name) => !isFresh(name, listings));
    if (stale.length === 0) return { outcome: 'up to date' };
    return withLock(`build ${root}`, async () => {
      // Listed again, since another process may have built some while we waited for the lock. And listed before
      // building: a file saved meanwhile makes the next build run again.
      listings.clear();
      const keys = new Map(stale.filter((name) => !isFresh(name, listings)).map((name) => [name, inputKey(name, listings)]));
      const failures = [];
      let begun = 0;
      const inTurn = async (isWanted) => {
        for (const name of [...keys.keys()].filter(isWanted)) {
          step.progress(begun++ / keys.size, name);
          await buildTarget(name, keys.get(name)).catch((error) => failures.push(`${name}: ${stripVTControlCharacters(error.message)}`));
        }
      };
      // The window keeps this thread busy with Vue's compiler, while the other bundles are made on Rolldown's threads.
      const usesVue = (name) => name === 'renderer' || name === 'page';
      await Promise.all([inTurn(usesVue), inTurn((name) => !usesVue(name) && name !== 'licenses')]);
      await inTurn((name) => name === 'licenses');
      if (failures.length > 0) throw new SetupError(TITLE, failures.join('\n'), 'npm run build');
      return { outcome: stale.join(', ') };
    }, () => step.phase('waiting for another build,'));
  });
}

// Vite declares a whole process to be production: tests started from it would run with a Vue that takes no test doubles.
async function keepingNodeEnv(work) {
  const { NODE_ENV: before } = process.env;
  try {
    return await work();
  } finally {
    if (before === undefined) delete process.env.NODE_ENV;
    else process.env.NODE_ENV = before;
  }
}

async function buildTarget(name, key) {
  const { output, make } = TARGETS[name];
  const staging = join(outDir, '.staging', name);
  rmSync(staging, { recursive: true, force: true });
  mkdirSync(staging, { recursive: true });
  await make(staging);
  mkdirSync(dirname(output), { recursive: true });
  if (basename(output) === 'index.html') {
    rmSync(dirname(output), { recursive: true, force: true });
    rename(staging, dirname(output));
  } else {
    const built = readdirSync(staging);
    for (const file of built) rename(join(staging, file), join(dirname(output), file));
    // The names of the command line's chunks change with its imports, and old chunks would be packed.
    const outdated = name === 'cli' ? readdirSync(dirname(output)).filter((file) => !built.includes(file)) : [];
    for (const file of outdated) rmSync(join(dirname(output), file));
  }
  mkdirSync(join(outDir, '.setup'), { recursive: true });
  writeFileSync(keyFile(name), key);
}

async function bundle(entry, file, options) {
  await (await import('./bundle.mjs')).bundle(entry, file, options);
}

async function renderer(folder) {
  const [{ build: viteBuild }, { rendererConfig }] = await Promise.all([import('vite'), import('./vite.renderer.mjs')]);
  await keepingNodeEnv(() => viteBuild(rendererConfig(folder)));
}

function isFresh(name, listings) {
  if (!existsSync(TARGETS[name].output) || !existsSync(keyFile(name))) return false;
  return readFileSync(keyFile(name), 'utf8') === inputKey(name, listings);
}

function keyFile(name) {
  return join(outDir, '.setup', `built-${name}`);
}

// Names, sizes and times of all inputs: a change of any of them rebuilds. Targets that share `listings` read a folder once.
function inputKey(name, listings) {
  const hash = createHash('sha256').update(process.env.SYNOD_SOURCE_MAPS ?? '');
  for (const input of TARGETS[name].inputs) {
    if (!listings.has(input)) listings.set(input, listingOf(input));
    hash.update(listings.get(input));
  }
  return hash.digest('hex');
}

function listingOf(input) {
  return filesOf(join(root, input)).map((file) => {
    const { size, mtimeMs } = statSync(file);
    return `${file.slice(root.length)} ${size} ${mtimeMs}\n`;
  }).join('');
}

function filesOf(path) {
  if (!existsSync(path)) return [];
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const names = process.argv.slice(2);
  await runCommand(async () => {
    const unknown = names.find((name) => !Object.hasOwn(TARGETS, name));
    if (unknown !== undefined) throw new SetupError(TITLE, `${unknown} is no target; there are ${Object.keys(TARGETS).join(', ')}`, 'npm run build');
    await ensureDependencies();
    await build(names.length > 0 ? names : undefined);
  });
}
