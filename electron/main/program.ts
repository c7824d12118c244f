import { availableParallelism } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { app, ipcMain, Menu, type BrowserWindow, type IpcMainInvokeEvent } from 'electron';
import { copyToClipboard } from './clipboard.ts';
import type { AppInfo, MainProblem } from '#session/contract/contract.ts';
import { localPathOf } from '#session/files/file-address.ts';
import { Refusal } from '#util/refusal.ts';
import { keepSpares, spareThreads, yieldToWindow } from '#cluster/threads/spawn.ts';
import type { ClusterService } from '#session/run/cluster-service.ts';
import { launchName, recordLockOwner, removeLeftoverRuns } from './launch/data-folder.ts';
import { confirmDiscard, confirmQuit, systemDialogs } from './dialogs.ts';
import { realEngine, listRunner } from './engine.ts';
import { exitWithError, errorLogPath, EXIT_FAILED, EXIT_USAGE, failureText, logError, logFailure } from './failures.ts';
import type { Files } from '#session/files/files.ts';
import { registerRequestHandlers } from './ipc.ts';
import type { RequestHandlers } from '#entry/window/handle-request.ts';
import { menuTemplate } from './menu.ts';
import { OptionsError, readOptions, USAGE, type WindowLaunchOptions } from './launch/options.ts';
import { createPresentationToggle } from './present.ts';
import { zoom } from './zoom.ts';
import { startFirstRun, openLaunchRequest, type OpenerDeps } from './launch/first-run.ts';
import { ProgramStartError } from '#session/run/program-start-error.ts';
import type { Resume } from './launch/resume.ts';
import { parseSecondInstance, type LaunchRequest } from './launch/second-instance.ts';
import { StartUp } from '#entry/window/start-up.ts';
import { TaskCancelledError } from '#session/tasks.ts';
import { showDocument } from './window.ts';
import { fileOrStory } from '#session/launch/file-or-story.ts';
import { setUpShutdown } from './shutdown.ts';
import { createApp, type App } from '#entry/window/app.ts';
import type { RecentRun } from '#cluster/replay/timeline.ts';
import { diskAccess } from './files/disk-access.ts';
import { journalsIn } from './files/journal-folder.ts';
import { desktopFeatures, featureMenus } from './features.ts';

const CLEANUP_DELAY_MS = 2000;

export interface MainStartOptions {
  readonly args: readonly string[];
  readonly dataFolder: string;
  /** Why that folder cannot be used, with advice; empty if it can. */
  readonly dataProblem: string;
  readonly window: BrowserWindow;
  readonly resume: Resume;
}

/** Handles the page's first request, which arrived before this bundle was loaded. */
export type FirstRequestHandler = (event: IpcMainInvokeEvent, ...asked: unknown[]) => unknown;

export interface MainHandlers {
  readonly handleFirstRequest: FirstRequestHandler;
  onSecondInstance(argv: unknown, folder: unknown, given: unknown): void;
  openFile(path: string): void;
}

export interface MainBundle {
  validateArguments(args: readonly string[]): boolean;
  begin(start: MainStartOptions): MainHandlers;
}

let window: BrowserWindow | null = null;
let dataFolder = '';
const menu = { recent: [] as readonly RecentRun[], disabled: [] as readonly string[] };

/** Whether startup can continue. If not, prints the error, help or version and exits. */
export function validateArguments(args: readonly string[]): boolean {
  return optionsOrExit(args) !== null;
}

export function begin(start: MainStartOptions): MainHandlers {
  ({ window, dataFolder } = start);
  const opened = start.window;
  opened.on('closed', () => (window = null));
  yieldToWindow();
  const options = readOptions(start.args);
  const startUp = new StartUp();
  keepSpares(startUp.settled);
  let draft = '';
  const showProblem = (problem: MainProblem): void => service.showProblem(problem);
  const parts = createApp({
    ...threadsAndDisks(startUp),
    ...desktopFeatures({ bundles: __dirname, dataFolder, window: () => window, showProblem }),
    info: appInfo(),
    access: diskAccess(
      systemDialogs(() => window),
      errorLogPath(),
    ),
    send: (channel, message) => opened.isDestroyed() || opened.webContents.send(channel, message),
    onDocument: (state) => opened.isDestroyed() || showDocument(opened, state),
    onRecent: (runs): void => showMenu(parts, { recent: runs }),
    disableInMenu: (disabled): void => showMenu(parts, { disabled }),
    mayDiscard: (kind) => confirmDiscard(window, kind),
    drop: (dropped): Promise<void> => openDropped(service, files, dropped),
    present: createPresentationToggle(opened),
    setDraft: (excerpt) => (draft = excerpt),
    zoom: (how) => zoom(opened.webContents, how),
    copy: copyToClipboard,
  });
  const { service, files, recent } = parts;
  if (start.dataProblem !== '') {
    logError(start.dataProblem);
    showProblem({ title: 'Synod could not use its data folder at the start', detail: start.dataProblem });
  }
  // A reloaded or crashed page never reports that its dialog closed.
  opened.webContents.on('did-start-loading', () => {
    service.dialogHold.set(false);
    draft = '';
    if (menu.disabled.length > 0) showMenu(parts, { disabled: [] });
  });
  // Opening a file or program can be slow, so `session:info` does not wait for it.
  let opening = options.file !== null || options.program !== undefined;
  const begun = start
    .resume(parts, () => startFirstRun(parts, { ...options, folder: process.cwd() }))
    .then(() => (opening = false), exitOnStartFailure);
  setUpShutdown(opened, {
    app,
    signals: process,
    confirm: confirmQuit,
    report: logError,
    losses: () => [...(draft === '' ? [] : [`You have not saved what you typed: “${draft}”`]), ...parts.losses()],
    close: () => Promise.all([parts.close(), spareThreads.release()]),
  });
  void startUp.settled.then(() => recordLockOwner(app.getPath('userData')));
  void startUp.settled.then(() => recent.refresh());
  const handlers: RequestHandlers = {
    ...parts.handlers,
    'session:info': async () => (opening ? null : begun.then(() => service.info())),
    ...startUp.watching(parts.handlers, begun),
  };
  return {
    handleFirstRequest: registerRequestHandlers(
      ipcMain,
      handlers,
      (contents) => window?.webContents.id === contents,
      logError,
    )['session:info'],
    onSecondInstance: (argv, folder, given) =>
      void handleSecondInstance(parts, begun, () =>
        parseSecondInstance(given, argv, folder, process.defaultApp === true),
      ),
    openFile: (path) => void openFile(service, files, path),
  };
}

function optionsOrExit(args: readonly string[]): WindowLaunchOptions | null {
  let options: WindowLaunchOptions;
  try {
    options = readOptions(args);
  } catch (error) {
    if (!(error instanceof OptionsError)) throw error;
    process.stderr.write(`synod: ${error.message}\n\n${USAGE}`);
    exitWithError('Synod cannot start with these options', error.message, EXIT_USAGE);
    return null;
  }
  if (options.help || options.version) {
    process.stdout.write(options.help ? USAGE : `${app.getVersion()}\n`);
    app.exit(0);
    return null;
  }
  return options;
}

function threadsAndDisks({ drawn, settled }: StartUp) {
  const [runs, journals] = [join(dataFolder, 'runs'), join(dataFolder, 'sessions')];
  setTimeout(() => void removeLeftoverRuns(runs, logError), CLEANUP_DELAY_MS);
  return {
    engine: realEngine(__dirname, {
      journals,
      version: app.getVersion(),
      seen: drawn,
      settled,
      report: logError,
      logFailure,
    }),
    runList: listRunner(__dirname),
    cores: availableParallelism(),
    directory: runs,
    launch: launchName(),
    journals: journalsIn(journals),
  };
}

function appInfo(): AppInfo {
  const { electron, chrome, node } = process.versions;
  return {
    version: app.getVersion(),
    electron: electron!,
    chromium: chrome!,
    node,
    platform: `${process.platform} ${process.arch}`,
  };
}

function showMenu({ service, recent }: App, change: Partial<typeof menu>): void {
  Object.assign(menu, change);
  if (window === null || window.isDestroyed()) return;
  const { webContents } = window;
  const template = menuTemplate(
    {
      act: (action) => webContents.send('menu', action),
      features: featureMenus,
      ...menu,
      openRecent: (id) => void showingErrors(service, 'This run cannot be opened', () => recent.open(id)),
      developer: !app.isPackaged,
    },
    process.platform === 'darwin',
  );
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}

function exitOnStartFailure(error: unknown): void {
  if (error instanceof Refusal) {
    process.stderr.write(`synod: ${error.message}\n`);
    exitWithError('This file cannot be opened', error.message, EXIT_USAGE);
    return;
  }
  const file = logError(error);
  exitWithError('The cluster cannot start', failureText(error, file), EXIT_FAILED);
}

/** Opens a file passed in by the system. The current run stays open on failure. */
function openFile(service: ClusterService, files: Files, path: string): Promise<void> {
  return showingErrors(service, 'This file cannot be opened', () => files.openPath(fileOrStory(path, '.'), null));
}

async function showingErrors(service: ClusterService, title: string, open: () => Promise<unknown>): Promise<void> {
  try {
    await open();
  } catch (error) {
    if (error instanceof TaskCancelledError) return;
    if (!(error instanceof Refusal)) logError(error);
    if (error instanceof ProgramStartError) return service.showProblem(error.problem);
    service.showProblem({ title, detail: error instanceof Error ? error.message : String(error) });
  }
}

async function openDropped(service: ClusterService, files: Files, [first, ...more]: readonly string[]): Promise<void> {
  const path = first === undefined ? null : localPathOf(first);
  const refuse = (detail: string): void => service.showProblem({ title: 'Could not open the dropped item', detail });
  if (more.length > 0) return refuse(`${more.length + 1} files were dropped: drop one run or scenario at a time.`);
  if (path === null || !isAbsolute(path))
    return refuse(`${first || 'The dropped item'} is not a file on this computer.`);
  await openFile(service, files, path);
}

async function handleSecondInstance(
  opener: OpenerDeps,
  begun: Promise<unknown>,
  parse: () => LaunchRequest | null,
): Promise<void> {
  if (window !== null) {
    if (window.isMinimized()) window.restore();
    window.show();
    window.focus();
  }
  // Otherwise a first run that is slow to open would replace this one.
  await begun;
  await showingErrors(opener.service, 'The options were not used', async () => {
    const asked = parse();
    if (asked === null) return;
    const title = asked.file === null ? 'This run cannot be started' : 'This file cannot be opened';
    await showingErrors(opener.service, title, () => openLaunchRequest(opener, asked));
  });
}
