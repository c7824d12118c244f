// Keeps the app running on the current source, until its window is closed or the command is interrupted.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { createInterface } from 'node:readline';
import { build, WINDOW_TARGETS } from '../build.mjs';
import { bundle } from '../bundle.mjs';
import { outDir, root } from '../setup/paths.mjs';
import { say } from '../setup/steps.mjs';
import { startApp } from './app-process.mjs';
import { startServer } from './server.mjs';

/** No package includes this folder. */
const DEV_APP = join(outDir, 'dev');
const BUNDLED = ['src', 'electron'].map((folder) => join(root, folder));
/** Texts and drawing. The main process has a copy, but no run depends on it. */
const VIEW = join(root, 'src', 'view');
/** An editor's swap and backup files. */
const SCRATCH = /^[.#]|~$/;
/** A formatter or a checkout changes many files at once. */
const SETTLE_MS = 150;

const devModules = {
  name: 'dev-modules',
  resolveId: { filter: { id: /\/(?:page-server|launch\/resume)\.ts$/ }, handler: (id) => join(root, 'electron', 'dev', basename(id)) },
};

/** Builds the usual bundles, and an entry point that differs from the usual one only by the modules of electron/dev. */
async function buildApp() {
  await build(WINDOW_TARGETS.filter((name) => name !== 'renderer'));
  await bundle(join(root, 'electron', 'main', 'index.ts'), join(DEV_APP, 'main.cjs'), {
    plugins: [devModules],
    define: { __dirname: JSON.stringify(join(outDir, 'main')) },
  });
  const { name, version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  writeFileSync(join(DEV_APP, 'package.json'), JSON.stringify({ name, version, main: 'main.cjs' }));
}

function checksumOfBundles() {
  const hash = createHash('sha256');
  for (const folder of [DEV_APP, join(outDir, 'main'), join(outDir, 'preload')]) {
    for (const name of readdirSync(folder)) if (name.endsWith('.cjs')) hash.update(readFileSync(join(folder, name)));
  }
  return hash.digest('hex');
}

/**
 * @param {import('../app.mjs').Launch} launch
 * @param {string[]} args further arguments for Electron and the app
 */
export async function develop({ path, switches, env, cwd }, args) {
  const server = await startServer();
  say(`dev server: ${server.address}`);
  // Its own data, so that unfinished code neither touches the user's runs nor switches to an open Synod.
  const appEnv = { SYNOD_USER_DATA: join(DEV_APP, 'data'), ...env, SYNOD_DEV_SERVER: server.address };
  const launch = { path, switches: [DEV_APP, ...switches, ...args], env: appEnv, cwd };
  const ending = new AbortController();
  let app = null;
  /** The checksum of the bundles that the app runs; null if it must start whatever they are. */
  let running = null;
  /** Whether the story that the command opens was edited. The run on screen is then of the old story. */
  let isStoryEdited = false;
  let changes = 0;
  let changesBuilt = 0;

  function onExit(code, signal) {
    running = null;
    if (code === 0) ending.abort();
    else say(`The app ended with ${signal ?? `code ${code}`}. Save a file in src or electron to start it again, or press Ctrl+C.`);
  }

  /** Gives way to the update for a later change, so that the app never starts on half of an edit. */
  async function update(change) {
    const isWanted = () => change === changes && !ending.signal.aborted;
    try {
      if (isWanted()) await buildApp();
    } catch (error) {
      return say(`${error.message}\nThe app restarts once this builds.`);
    }
    if (!isWanted()) return;
    changesBuilt = change;
    const built = checksumOfBundles();
    if (built === running) return say('The main process is unchanged, so the app stays open.');
    running = null;
    const shown = (await app?.stop({ ask: true })) ?? null;
    if (!isWanted()) return;
    app = startApp(launch, isStoryEdited ? null : shown, onExit);
    running = built;
    isStoryEdited = false;
  }

  let updates = update(changes);
  function updateSoon() {
    const change = ++changes;
    setTimeout(() => (updates = updates.then(() => update(change))), SETTLE_MS);
  }

  server.watcher.add(BUNDLED).on('all', (_event, file) => {
    if (!BUNDLED.some((folder) => file.startsWith(folder + sep)) || SCRATCH.test(basename(file))) return;
    isStoryEdited ||= args.some((one) => `${basename(one, '.yaml')}.yaml` === basename(file));
    const isSettled = running !== null && changesBuilt === changes;
    if (!isSettled || !file.startsWith(VIEW + sep) || !server.serves(file)) return updateSoon();
    say(`Only the window has the new ${basename(file)}. Press Enter to update the main process too, which writes exports and some texts.`);
  });
  const keys = createInterface({ input: process.stdin }).on('line', updateSoon);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => ending.abort());
  await once(ending.signal, 'abort');
  keys.close();
  await Promise.all([app?.stop({ ask: false }), updates]);
  await server.close();
}
