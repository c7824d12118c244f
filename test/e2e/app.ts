/** Drives the real app with a fresh data folder and a real pointer. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { _electron, type ElectronApplication, type Locator, type Page } from '@playwright/test';
import type { IpcResult } from '#session/contract/contract.ts';
import type { SynodBridge, WindowArgument, WindowChannel, WindowResults } from '#entry/window/contract.ts';
import { expect } from './expect.ts';
import { factsOf, type ChosenRow } from './facts.ts';
import { awaitFrames } from './frames.ts';
import { inMain, type MainFunction } from './main-process.ts';
import { waitForLazyParts } from './loaded.ts';
import type { Speed } from '#cluster/events/frames.ts';
import { breadth } from '../support/breadth.ts';
import { STATE_MS } from '../support/timeouts.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { removeData } from '../support/disks/live-folders.ts';

declare global {
  interface Window {
    readonly synod: SynodBridge;
  }
}

export interface LaunchOptions {
  /** Command-line arguments, such as FILE, --seed N or --nodes N. */
  readonly args?: readonly string[];
  /** The data folder of an earlier launch. By default a new folder is created, and removed when the app closes. */
  readonly userData?: string;
  /** Launches the packaged program instead of the development tree. */
  readonly packaged?: boolean;
  /** Further environment variables. */
  readonly variables?: Readonly<Record<string, string>>;
}

/**
 * Options of a new run. The default is five nodes of single-decree Paxos on the classroom network, with a client that
 * proposes nothing.
 */
export type RunChoices = Partial<WindowArgument<'session:new'>> & { readonly seed: number };

export interface ScreenPoint {
  readonly x: number;
  readonly y: number;
}

const root = resolve(import.meta.dirname, '../..');
/** Timeout of Playwright's first attempt to attach; each further attempt gets four times as long. */
const ATTACH_MS = 10_000;
const ATTEMPTS_MAX = 4;
/** Limit of one advance request, in virtual seconds. */
const ADVANCE_SECONDS_MAX = 60;
/** Maximum number of times that `advanceUntil` advances the run before it fails. */
const STRIDES_MAX = 120;

/** The number of pointer moves that make up one drag. Each costs a frame. */
const DRAG_MOVES = breadth(4, 12);

const MORE_VIEWS = ['Database', 'History', 'Stderr'];
/** Parts of other views, which no tab or menu lists. */
const DETAILS = ['Instance', 'Slot', 'Entry', 'Legend'];

/** The page on a screen of 1366 × 768, px. */
export const LAPTOP = [1364, 743] as const;

export class SynodApp {
  readonly #electron: ElectronApplication | null;
  readonly page: Page;
  readonly userData: string;
  /** Errors of the window so far, oldest first. */
  readonly errors: string[];
  readonly #fresh: boolean;
  readonly #expected: RegExp[] = [];
  #output = '';

  protected constructor(
    electron: ElectronApplication | null,
    page: Page,
    userData: string,
    fresh: boolean,
    errors: string[],
  ) {
    this.#electron = electron;
    this.page = page;
    page.setDefaultTimeout(STATE_MS);
    this.userData = userData;
    this.errors = errors;
    this.#fresh = fresh;
    electron?.process().stderr?.on('data', (chunk: Buffer) => (this.#output += chunk.toString()));
  }

  /** Playwright's handle on the app, without `evaluate`, which occasionally loses its result. Use `inMain` instead. */
  get electron(): Omit<ElectronApplication, 'evaluate'> {
    if (this.#electron === null) throw new Error('a test that needs Electron cannot be marked @page');
    return this.#electron;
  }

  static async launch({ args = [], userData, packaged = false, variables }: LaunchOptions = {}): Promise<SynodApp> {
    const folder = userData ?? mkdtempSync(join(tmpdir(), 'synod-e2e-'));
    const { ELECTRON_RUN_AS_NODE: _unwanted, ...env } = process.env as Record<string, string>;
    const [executablePath, ...before] = programArguments(folder, packaged);
    const held = before.map((argument) => (argument === root ? join(import.meta.dirname, 'hold.cjs') : argument));
    const electron = await launchWithRetry({
      executablePath,
      args: [...held, ...args],
      env: { ...env, ...variables, SYNOD_DIALOGS: 'off' },
    });
    const errors: string[] = [];
    const watch = (page: Page) => watchErrors(page, errors);
    electron.windows().forEach(watch);
    electron.on('window', watch);
    const app = new SynodApp(electron, await electron.firstWindow(), folder, userData === undefined, errors);
    await app.page.waitForLoadState('domcontentloaded');
    await app.waitForPanels();
    return app;
  }

  /** Restores the window's defaults after an earlier test. Reduces motion, so that tests do not wait for animations. */
  async reset(): Promise<void> {
    this.errors.length = this.#expected.length = 0;
    this.#output = '';
    await this.request('window:present', { on: false });
    // An open history outlives a reload, and its dialog would cover the next test's run.
    await this.request('history-file:close', undefined);
    // Without a window manager, a full-screen window reports the screen's size but keeps its own.
    await this.inMain(({ BrowserWindow }) => void (BrowserWindow.getAllWindows()[0]!.setFullScreen = () => {}));
    await this.request('window:zoom', { how: 'reset' });
    await this.page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
    await this.resize(...LAPTOP);
  }

  withMotion(): Promise<void> {
    return this.page.emulateMedia({ reducedMotion: 'no-preference' });
  }

  /** Starts a run, paused at time 0, in the default layout. */
  async begin({ nodes = 5, client = { enabled: false }, ...rest }: RunChoices): Promise<void> {
    await this.showAnew('session:new', { nodes, client, ...rest, paused: true });
  }

  /** Opens a library story, paused, in the default layout. */
  async openStory(name: string): Promise<void> {
    await this.showAnew('library:open', { name });
  }

  protected async showAnew<C extends 'session:new' | 'library:open'>(
    channel: C,
    argument: WindowArgument<C>,
  ): Promise<void> {
    await this.page.mouse.move(0, 0);
    // The old page would draw the new run just before it is unloaded, so it gets no more messages.
    await this.inMain(({ BrowserWindow }) => {
      const { webContents } = BrowserWindow.getAllWindows()[0]!;
      webContents.send = () => {};
      webContents.once('did-navigate', () => Reflect.deleteProperty(webContents, 'send'));
    });
    const session = await this.request(channel, argument);
    await this.page.evaluate(() => localStorage.clear());
    // An empty change waits for the pending writes.
    await this.request('progress:save', { entries: [], declined: false });
    rmSync(join(this.userData, 'progress.json'), { force: true });
    await this.reload();
    await this.waitForNodes(session);
  }

  /** A run is announced before its first frame, and until then the window shows the run before it. */
  async waitForRun(run: number): Promise<void> {
    await expect.poll(async () => (await factsOf(this.page)).run, 'the run that the window shows').toBe(run);
  }

  /** Stops toasts from closing until the page reloads, for a test that needs one after further actions. */
  async keepToasts(): Promise<void> {
    await this.page.evaluate(() => {
      const { $pinia } = Reflect.get(document.querySelector('#app')!, '__vue_app__').config.globalProperties;
      Reflect.get($pinia, '_s').get('ui').dismiss = () => {};
    });
  }

  protected async waitForNodes({ run, header }: SessionInfo): Promise<void> {
    await this.waitForRun(run);
    await expect(this.page.locator('.stage.ready button[data-node]')).toHaveCount(header.nodes.length + header.clients);
    await expect(this.node(header.nodes.length)).toHaveAccessibleName(/\bup\b/);
  }

  /** Advances exactly `seconds` of virtual time, or less if a check fails, and waits for the window. */
  async advance(seconds: number, what: 'playback' | 'compare' = 'playback'): Promise<void> {
    // The window may still have a command or a step to send.
    await this.waitForPaint();
    for (; seconds > ADVANCE_SECONDS_MAX; seconds -= ADVANCE_SECONDS_MAX)
      await this.request(`${what}:advance`, { by: ADVANCE_SECONDS_MAX * 1e6 });
    const at = await this.request(`${what}:advance`, { by: Math.round(seconds * 1e6) });
    await this.page.waitForFunction(
      (time) =>
        [...document.querySelectorAll('[role="timer"]')].some((clock) => clock.getAttribute('data-us') === time),
      String(at),
    );
    await this.waitForPaint();
  }

  /** Advances in strides of virtual seconds until an element exists or a condition holds. */
  async advanceUntil(wanted: Locator | (() => Promise<boolean>), stride = 2): Promise<void> {
    const holds = typeof wanted === 'function' ? wanted : async () => (await wanted.count()) > 0;
    await waitForLazyParts(this.page);
    for (let strides = 0; !(await holds()); strides++) {
      if (strides === STRIDES_MAX) throw new Error(`not within ${strides * stride} virtual seconds: ${wanted}`);
      await this.advance(stride);
    }
  }

  /** Plays in real time. Use only to test playback, and wait only for lasting states. */
  async playAt(speed: Speed): Promise<void> {
    await this.request('playback:set', { playing: true, speed });
    await expect(this.page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  }

  async waitForZoom(_isPresenting: boolean): Promise<void> {
    // Requests are answered in order, so the main process has set the zoom by the time of this reply.
    await this.request('app:info', undefined);
    const zoom = await this.inMain(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]!.webContents.getZoomFactor(),
    );
    await this.page.waitForFunction((factor) => Math.abs(devicePixelRatio - factor) < 0.01, zoom);
  }

  async waitForPaint(): Promise<void> {
    await this.withFrameTimeout(
      this.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))),
    );
  }

  /** Waits, with a timeout, for work in the page that needs animation frames. */
  withFrameTimeout<T>(work: Promise<T>): Promise<T> {
    return awaitFrames(work, () => this.wake());
  }

  /**
   * Hides and shows the window, which makes Chromium draw frames again. Returns a description of the window's state
   * before that.
   */
  wake(): Promise<string> {
    return this.inMain(({ app, BrowserWindow }) => {
      const window = BrowserWindow.getAllWindows()[0]!;
      const processes = app.getAppMetrics().map(({ type }) => type);
      const state = JSON.stringify({ visible: window.isVisible(), size: window.getContentSize(), processes });
      window.hide();
      window.show();
      return state;
    });
  }

  async find(name: string): Promise<void> {
    const { page } = this;
    await page.keyboard.press('ControlOrMeta+k');
    const field = page.getByRole('combobox', { name: 'Find or do' });
    await field.fill(name);
    await page.locator('#found').getByText(name, { exact: true }).first().click();
    await expect(field).toBeHidden();
    await waitForLazyParts(page);
    await this.waitForPaint();
  }

  /** Shows a view of the lower part, or a panel of the side. */
  async show(name: string): Promise<void> {
    if (DETAILS.includes(name)) return this.find(name);
    const { page } = this;
    const tab = page.getByRole('tablist', { name: 'Views' }).getByRole('tab', { name, exact: true });
    if ((await tab.count()) > 0) {
      if ((await tab.getAttribute('aria-selected')) === 'true') return;
      await tab.click();
    } else if (MORE_VIEWS.includes(name) || (await this.isCompact())) await this.pick('Views', name);
    else {
      if ((await page.locator(`[data-panel="${name.toLowerCase()}"]`).count()) > 0) return;
      await this.showStory();
      await this.pick('Panels', name);
    }
    await waitForLazyParts(page);
    await this.waitForPaint();
  }

  async isCompact(): Promise<boolean> {
    return (await this.page.locator('.window.compact').count()) > 0;
  }

  /** Closes the open panel, which takes the place of the story and its menu. */
  async leavePanel(): Promise<void> {
    await waitForLazyParts(this.page);
    const back = this.page.locator('[data-panel] [data-back]');
    if ((await back.count()) > 0) await back.click();
  }

  /** A narrow window, or one with a task, has no side until the user asks for it. */
  async showStory(): Promise<void> {
    if (await this.isCompact()) return this.page.locator('#view-story').click();
    await this.leavePanel();
    if ((await this.page.locator('[data-part="side"]').count()) > 0) return;
    await this.pick('Window and help', 'panels on the right');
    await this.leavePanel();
  }

  /** Shows every event in place of the steps. */
  async showEvents(): Promise<void> {
    await this.show('Events');
    const depth = this.page.locator('[data-filter="depth"]');
    if ((await depth.getAttribute('data-depth')) !== 'events') await this.pick(depth, 'Every event');
    await this.waitForPaint();
  }

  /** Clicks a menu button, and then an item of its menu. */
  async pick(button: string | RegExp | Locator, item: string | RegExp): Promise<void> {
    const isName = typeof button === 'string' || button instanceof RegExp;
    await (isName ? this.page.getByRole('button', { name: button, exact: true }) : button).click();
    await this.page.locator('[role^="menuitem"]', { hasText: item }).click();
    await expect(this.page.locator('[role="menu"]')).toHaveCount(0);
  }

  get runMenu(): Locator {
    return this.page.locator('header.bar h1 button');
  }

  /** Reads the run's exactness in *Find*, which leaves the panels as they are. */
  async expectExactness(title: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k');
    await this.page.getByRole('combobox', { name: 'Find or do' }).fill('This run is');
    await expect(this.page.getByRole('option', { name: title })).toBeVisible();
    await this.page.keyboard.press('Escape');
    await expect(this.page.getByRole('dialog')).toHaveCount(0);
  }

  async reload(): Promise<void> {
    await this.page.reload();
    await this.waitForPanels();
  }

  /** Waits for the panels, which load after the stage. */
  protected async waitForPanels(): Promise<void> {
    // A locator's wait would look only twice a second by now.
    await this.page.waitForFunction(() => document.querySelector('#lower') !== null, undefined, { polling: 20 });
    await waitForLazyParts(this.page);
  }

  expectErrors(...patterns: RegExp[]): void {
    this.#expected.push(...patterns);
  }

  get unexpectedErrors(): string[] {
    return this.errors.filter((error) => !this.#expected.some((pattern) => pattern.test(error)));
  }

  inMain<R, A = undefined>(work: MainFunction<A, R>, argument?: A): Promise<R> {
    return inMain(this.electron as ElectronApplication, work, argument);
  }

  /** Makes the system's file dialogs return this path; `null` cancels them. */
  async chooseFile(path: string | null): Promise<void> {
    await this.inMain(({ dialog }, chosen) => {
      dialog.showSaveDialog = async () => ({ canceled: chosen === null, filePath: chosen ?? '' });
      dialog.showOpenDialog = async () => ({ canceled: chosen === null, filePaths: chosen === null ? [] : [chosen] });
    }, path);
  }

  /** Sets the page's size in px and waits for it. */
  async resize(width: number, height: number): Promise<void> {
    const current = () => this.page.evaluate(() => [window.innerWidth, window.innerHeight]);
    if (String(await current()) === String([width, height])) return;
    await this.inMain(
      ({ BrowserWindow }, size) => {
        BrowserWindow.getAllWindows()[0]!.setContentSize(size.width, size.height);
      },
      { width, height },
    );
    await expect.poll(current).toEqual([width, height]);
    // Resize observers run only with the next frame.
    await this.waitForPaint();
  }

  get output(): string {
    return this.#output;
  }

  /** Quits the app, and removes its data folder unless the test supplied one. */
  async close(): Promise<void> {
    await this.electron.close();
    if (this.#fresh) await removeData(this.userData);
  }

  /**
   * Sends a request through the window's bridge.
   * @throws Error if the main process refuses it.
   */
  async request<C extends WindowChannel>(channel: C, argument: WindowArgument<C>): Promise<WindowResults[C]> {
    const answer = await this.ask(channel, argument);
    if (!answer.ok) throw new Error(`${channel} was refused: ${answer.error}`);
    return answer.value as WindowResults[C];
  }

  /** Sends any request, even an invalid one, and returns the raw reply. */
  ask(channel: string, argument?: unknown): Promise<IpcResult<unknown>> {
    return this.page.evaluate(([name, given]) => window.synod.request(name as 'app:info', given as undefined), [
      channel,
      argument,
    ] as const);
  }

  node(node: number): Locator {
    return this.page.locator(`button[data-node="${node}"]`);
  }

  get stage(): Locator {
    return this.page.getByRole('group', { name: 'Nodes', exact: true }).first();
  }

  /** Returns the centre of a node's disc in CSS pixels. */
  async centre(node: number): Promise<ScreenPoint> {
    const box = await this.node(node).locator('.disc').boundingBox();
    if (box === null) throw new Error(`n${node} is not on the stage`);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }

  async positions(): Promise<Map<number, ScreenPoint>> {
    const positions = new Map<number, ScreenPoint>();
    for (const locator of await this.page.locator('button[data-node]').all()) {
      const node = Number(await locator.getAttribute('data-node'));
      positions.set(node, await this.centre(node));
    }
    return positions;
  }

  /** Drags a node to a point. `before` runs just before the drop. */
  async drag(node: number, to: ScreenPoint, before?: () => Promise<void>): Promise<void> {
    await this.dragBetween(await this.centre(node), to, before);
  }

  async dragBetween(from: ScreenPoint, to: ScreenPoint, before?: () => Promise<void>): Promise<void> {
    const { mouse } = this.page;
    await mouse.move(from.x, from.y);
    await mouse.down();
    for (let move = 1; move <= DRAG_MOVES; move++) {
      const share = move / DRAG_MOVES;
      await mouse.move(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share);
    }
    await before?.();
    await mouse.up();
  }

  async dragOnto(node: number, host: number): Promise<void> {
    await this.drag(node, await this.centre(host));
  }

  async islands(): Promise<number[][]> {
    const keys = await this.page
      .locator('button[data-island]')
      .evaluateAll((captions) => captions.map((caption) => caption.getAttribute('data-island') ?? ''));
    return keys.map((key) => key.split(',').map(Number)).sort((a, b) => a[0]! - b[0]!);
  }

  /** Waits for these islands. Nodes must be ascending, and islands ordered by their first node. */
  async expectIslands(islands: number[][]): Promise<void> {
    await expect.poll(() => this.islands()).toEqual(islands);
  }

  /** The chosen values at the moment that the window shows, newest first. */
  async chosen(): Promise<readonly ChosenRow[]> {
    return (await factsOf(this.page)).chosen;
  }

  /** Advances until a value is chosen in `slot` and known to all of `knownTo`. */
  async advanceToChosen(slot: number, knownTo: readonly number[] = []): Promise<ChosenRow> {
    let row: ChosenRow | undefined;
    await this.advanceUntil(async () => {
      row = await this.#findChosen(slot);
      return row !== undefined && knownTo.every((node) => row!.knownTo.includes(node));
    }, 3);
    return row!;
  }

  /** Like `advanceToChosen`, for a run that is playing. */
  async waitForChosen(slot: number, knownTo: readonly number[] = []): Promise<ChosenRow> {
    let found: ChosenRow | undefined;
    await expect
      .poll(
        async () => {
          const row = (found = await this.#findChosen(slot));
          return row !== undefined && knownTo.every((node) => row.knownTo.includes(node));
        },
        `a value is chosen in instance ${slot}${knownTo.length === 0 ? '' : ` and known to ${knownTo.join(', ')}`}`,
      )
      .toBe(true);
    return found!;
  }

  async #findChosen(slot: number): Promise<ChosenRow | undefined> {
    return (await this.chosen()).find((row) => row.slot === slot);
  }

  log(): Promise<string[]> {
    return this.page
      .getByRole('list', { name: 'Events', exact: true })
      .getByRole('listitem')
      .locator('.sentence')
      .allTextContents();
  }

  async waitForLog(sentence: RegExp): Promise<void> {
    await this.showEvents();
    await expect
      .poll(async () => (await this.log()).some((line) => sentence.test(line)), `the log says ${sentence}`)
      .toBe(true);
  }
}

export function watchErrors(page: Page, errors: string[]): void {
  page.on('console', (message) => message.type() === 'error' && errors.push(`console: ${message.text()}`));
  page.on('pageerror', (error) => errors.push(`page: ${error.stack ?? error.message}`));
}

/** Returns the executable and the arguments that precede the user's. */
export function programArguments(userData: string, packaged = false): [string, ...string[]] {
  const variable = packaged ? 'SYNOD_PACKAGED_PATH' : 'SYNOD_ELECTRON_PATH';
  const path = process.env[variable];
  if (path === undefined)
    throw new Error(
      `${variable} is not set: run the tests from the root, and the packaged ones with npm run test:slow`,
    );
  const sandbox = JSON.parse(process.env.SYNOD_ELECTRON_ARGS ?? '[]') as string[];
  return [path, ...sandbox, ...(packaged ? [] : [root]), `--user-data-dir=${userData}`];
}

/**
 * Launches the app, with retries. Unlike the development build (see hold.cjs), a packaged app cannot be made to wait
 * until Playwright has attached, so Playwright sometimes misses its page.
 */
async function launchWithRetry(options: Parameters<typeof _electron.launch>[0]): Promise<ElectronApplication> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await _electron.launch({ ...options, timeout: ATTACH_MS * 4 ** (attempt - 1) });
    } catch (error) {
      if (attempt === ATTEMPTS_MAX) throw error;
    }
  }
}
