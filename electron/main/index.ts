/**
 * The app's entry point: configures Electron and opens the window. The rest of the main process loads as a separate
 * bundle while the page compiles and runs its scripts.
 */
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { app, BrowserWindow, ipcMain, Menu, session } from 'electron';
import type { WindowChannel } from '#entry/window/contract.ts';
import { claimDataFolder } from '#session/files/data-folder.ts';
import { setUpCodeCache } from '#util/system/code-cache.ts';
import { workerPath } from '#util/system/worker-path.ts';
import { handOverText, userArguments, packArguments, needsNoValidation, userDataOf } from './launch/arguments.ts';
import { runCliCommand, commandOf } from './launch/command-line.ts';
import { chromiumFolder, dataFolderProblem, lockProblem } from './launch/data-folder.ts';
import { pageFilesServed } from './launch/page-files.ts';
import { resume } from './launch/resume.ts';
import {
  exitOnUncaughtErrors,
  exitWithError,
  EXIT_FAILED,
  logChildProcessCrashes,
  reloadAfterCrash,
} from './failures.ts';
import { declareAppScheme, serveApp } from './security/app-protocol.ts';
import { lockCommandLine, lockSession, lockWebContents } from './security/lockdown.ts';
import type { MainBundle, MainHandlers } from './program.ts';
import { openWindow } from './window.ts';

/** The page's first request, which may arrive before the handlers are loaded. */
const FIRST_REQUEST: WindowChannel = 'session:info';
/** The main bundle loads after this delay even if the first request has not arrived. */
const FIRST_REQUEST_TIMEOUT_MS = 1000;

/**
 * The page creates much garbage, and V8 would let the heap grow to several times its live size. Avoid
 * `--optimize-for-size`: compiler threads then wait for the page's garbage collection while the page waits for one of
 * them to open a font, which can deadlock.
 */
const SMALL_HEAP = '--heap-growing-percent=20 --max-semi-space-size=4';

const outDir = join(__dirname, '..');
/** The folder for the user's data. Several machines may share it. */
let dataFolder = '';
/** Why that folder could not be written or locked at the launch; empty if it could. */
let dataProblem = '';

const args = userArguments(process.argv, process.defaultApp === true);
const command = commandOf(args);
if (command !== null) runCliCommand(command, outDir);
else configureElectron();

/** This configuration must happen before Electron is ready. */
function configureElectron(): void {
  exitOnUncaughtErrors(() => BrowserWindow.getAllWindows());
  logChildProcessCrashes();
  app.setName('Synod');
  const userData = userDataOf(args) ?? process.env.SYNOD_USER_DATA;
  if (userData !== undefined && userData !== '') app.setPath('userData', resolve(userData));
  dataFolder = userDataFolder();
  // Root cannot use the sandbox, so honour an explicit --no-sandbox.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox();
  app.commandLine.appendSwitch('disable-http-cache');
  if (!app.commandLine.hasSwitch('js-flags')) app.commandLine.appendSwitch('js-flags', SMALL_HEAP);
  lockCommandLine(app);
  declareAppScheme();
  // Otherwise Electron builds its default menu first.
  Menu.setApplicationMenu(null);
  lockWebContents(app);
  launch();
}

function userDataFolder(): string {
  try {
    return app.getPath('userData');
  } catch {
    // Electron returns only a folder that it can create.
    const folder = join(app.getPath('appData'), app.getName());
    app.setPath('userData', folder);
    return folder;
  }
}

function launch(): void {
  if (!needsNoValidation(args) && !loadMainBundle().validateArguments(args)) return;
  if (!mayUseData()) return;
  const folder = chromiumFolder(dataFolder);
  app.setPath('userData', folder);
  // Without its folder or its lock, Chromium keeps its own data in memory, so the window can still name the cause.
  dataProblem = dataFolderProblem(folder);
  if (!existsSync(folder) || app.requestSingleInstanceLock(packArguments(args, process.cwd())))
    setUpCodeCache(workerPath(__dirname, 'cached'), folder);
  else {
    const unclaimed = lockProblem(folder, tmpdir());
    if (unclaimed === '') {
      process.stderr.write(handOverText(args));
      return app.quit();
    }
    dataProblem ||= unclaimed;
  }
  const running = app.whenReady().then(open);
  app.on('second-instance', (_event, ...given) => void running.then((program) => program.onSecondInstance(...given)));
  // macOS delivers double-clicked files through this event, even before the app is ready.
  app.on('open-file', (event, path) => {
    event.preventDefault();
    void running.then((program) => program.openFile(path));
  });
}

function mayUseData(): boolean {
  const why = claimDataFolder(dataFolder, app.getVersion());
  if (why === null) return true;
  process.stderr.write(`synod: ${why}\n`);
  exitWithError('Synod must be updated', why, EXIT_FAILED);
  return false;
}

/** Loads the main bundle, which is separate so that the window need not wait for it. */
function loadMainBundle(): MainBundle {
  return require(join(__dirname, 'program.cjs')) as MainBundle;
}

function open(): Promise<MainHandlers> {
  // Chromium exits at once on a repeated signal, which Ctrl+C through npm causes.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, quitOnSignal);
  lockSession(session.defaultSession);
  serveApp(session.defaultSession, join(outDir, 'renderer'));
  const window = openWindow(outDir, join(app.getPath('userData'), 'window.json'));
  reloadAfterCrash(window);
  // This thread also serves the page's files, and loading the main bundle would delay them. So it loads once they
  // are served, while the page compiles and runs them.
  const running: Promise<MainHandlers> = new Promise<void>((load) => {
    void pageFilesServed(session.defaultSession.webRequest).then(load);
    setTimeout(load, FIRST_REQUEST_TIMEOUT_MS);
    ipcMain.handleOnce(FIRST_REQUEST, async (...question) => {
      load();
      return (await running).handleFirstRequest(...question);
    });
  }).then(() => startMainBundle(window));
  return running;
}

/**
 * A logout or closed terminal also signals Chromium's child processes. The GPU process then cannot restart, and after
 * three attempts Chromium would abort the app while the run is still closing.
 */
function quitOnSignal(): void {
  app.commandLine.appendSwitch('disable-gpu-process-crash-limit');
  app.quit();
}

function startMainBundle(window: BrowserWindow): MainHandlers {
  ipcMain.removeHandler(FIRST_REQUEST);
  return loadMainBundle().begin({ args, dataFolder, dataProblem, window, resume });
}
