/** Page object: a user's pointer and keyboard actions, and reads of the screen. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { ClassicLevel } from 'classic-level';
import type { MenuAction } from '#entry/window/contract.ts';
import type { ScreenPoint, RunChoices, SynodApp } from './app.ts';
import { expect } from './expect.ts';
import { waitForLazyParts } from './loaded.ts';
import { copyAtOneInstant } from '../support/disks/live-folders.ts';
import { factsOf } from './facts.ts';

/** A row of the table of ballots. A missing promise, vote or value is an empty string. */
export interface BallotRow {
  readonly node: number;
  readonly promised: string;
  readonly accepted: string;
  readonly value: string;
}

/** The contents of a node's disk, read without the app. */
export interface NodeDisk {
  readonly round: number;
  /** The promise and vote of each instance. Ballots are formatted like `3.1`. */
  readonly instances: ReadonlyMap<
    number,
    { readonly promised: string; readonly accepted: string; readonly value: string }
  >;
}

/** Clearance in px around a point that counts as empty stage. */
const CLEARANCE_PX = 60;
/** Storage key of a proposer's highest round. */
const ROUND_KEY = 'proposer/round';

export class Person {
  readonly app: SynodApp;
  readonly page: Page;

  constructor(app: SynodApp) {
    this.app = app;
    this.page = app.page;
  }

  begin(choices: RunChoices): Promise<void> {
    return this.app.begin(choices);
  }

  /** Opens the events and the settings, which leaves the stage the least room. */
  async openPanels(): Promise<void> {
    await this.show('Events');
    await this.openSettings();
  }

  /** Opens each view of the lower part and each panel in turn. */
  async inEveryView(look: (name: string) => Promise<void>): Promise<void> {
    const { app, page } = this;
    await app.showStory();
    const names = await page.getByRole('tab').allInnerTexts();
    for (const name of ['Views', 'Panels']) {
      await page.getByRole('button', { name, exact: true }).click();
      await expect(page.getByRole('menu')).toBeVisible();
      names.push(...(await page.locator('[role="menuitem"]:not(:has(svg))').allInnerTexts()));
      await page.keyboard.press('Escape');
      await expect(page.getByRole('menu')).toHaveCount(0);
    }
    for (const name of new Set(names.map((text) => text.split(':')[0]!))) {
      await this.show(name);
      await look(name);
    }
  }

  /** Presents on a screen of the window's size while `look` runs. */
  async presenting(look: () => Promise<void>): Promise<void> {
    const { app, page } = this;
    const toggle = async (on: boolean): Promise<void> => {
      await page.keyboard.press('F5');
      await expect(page.locator('.window.presenting')).toHaveCount(Number(on));
      await app.waitForZoom(on);
    };
    await toggle(true);
    await look();
    await toggle(false);
  }

  get rows(): Locator {
    return this.page.locator('[data-logs]');
  }

  /** The log of all nodes, below the periods. */
  get log(): Locator {
    return this.page.getByRole('group', { name: 'Log of all nodes' });
  }

  get story(): Locator {
    return this.page.getByRole('list', { name: 'Story' });
  }

  panel(name: string): Locator {
    return this.page.locator(`[data-panel="${name}"]`);
  }

  /** Clicks the heading of a column of the rows. The grid takes the click, not the heading's own element. */
  async selectColumn(slot: number): Promise<void> {
    await this.rows.locator(`[data-column="${slot}"]`).click({ force: true });
  }

  get discs(): Locator {
    return this.page.locator('button[data-node]');
  }

  async menu(action: MenuAction): Promise<void> {
    await this.app.inMain(
      ({ BrowserWindow }, id) => BrowserWindow.getAllWindows()[0]!.webContents.send('menu', id),
      action,
    );
  }

  show(tab: string): Promise<void> {
    return this.app.show(tab);
  }

  async choose(node: number, entry: string | RegExp): Promise<void> {
    await this.app.node(node).locator('.disc').click({ button: 'right' });
    await this.page.getByRole('menuitem', { name: entry }).click();
    await expect(this.page.getByRole('menu')).toHaveCount(0);
  }

  /** Removes the focus; a button that regains it from a dialog would show its tooltip. */
  async blur(): Promise<void> {
    await this.page.evaluate(() => (document.activeElement as HTMLElement).blur());
  }

  /** Crashes a node between two steps, and waits until it is down. */
  async crash(node: number): Promise<void> {
    await this.choose(node, /^Crash( \w)?$/);
    await this.expectUp(node, false);
  }

  /** Restarts a node with its disk. Does not wait for it to be up. */
  async restart(node: number): Promise<void> {
    await this.choose(node, /^Restart( \w)?$/);
  }

  async chooseCrashPoint(node: number, point: RegExp): Promise<void> {
    await this.chooseWithin(node, /during its next step/, point);
  }

  /** Clicks an entry in a submenu of a node's context menu, and waits for all menus to close. */
  async chooseWithin(node: number, menu: string | RegExp, entry: string | RegExp): Promise<void> {
    await this.clickWithin(node, menu, entry);
    await expect(this.page.getByRole('menu')).toHaveCount(0);
  }

  /** Like `chooseWithin`, for an entry that opens another menu. */
  async clickWithin(node: number, menu: string | RegExp, entry: string | RegExp): Promise<void> {
    await this.app.node(node).locator('.disc').click({ button: 'right' });
    const opener = this.page.getByRole('menuitem', { name: menu });
    await opener.hover();
    const item = this.page.getByRole('menuitem', { name: entry }).first();
    const [from, to] = [(await opener.boundingBox())!, (await item.boundingBox())!];
    // A submenu stays open only if the pointer leaves in its direction.
    if (to.x < from.x) await this.page.mouse.move(from.x + 4, from.y + from.height / 2, { steps: 2 });
    await item.click();
  }

  /** @param instance by default, the window picks it */
  async propose(node: number, value: string, instance?: number): Promise<void> {
    await this.choose(node, /^Propose/);
    const dialog = this.page.getByRole('dialog', { name: 'Propose a value' });
    await dialog.getByLabel('Value').fill(value);
    if (instance !== undefined) await dialog.getByLabel('Instance').fill(String(instance));
    await dialog.getByRole('button', { name: 'Propose' }).click();
    await expect(dialog).toHaveCount(0);
  }

  /**
   * Takes a step By hand in the present, and waits until the window shows its outcome. The outcome closes an open inbox
   * and moves cells, so the next action must not come before it.
   */
  async takeStep(act: () => Promise<unknown>): Promise<void> {
    const stepEnd = async () => (await factsOf(this.page)).stepEnd;
    await expect.poll(stepEnd, 'the end of the previous step').not.toBeNull();
    const before = (await stepEnd())!;
    await act();
    await expect.poll(async () => (await stepEnd()) ?? 0, 'the end of the step').toBeGreaterThan(before);
    await this.app.waitForPaint();
  }

  /** Opens the editor of steps, whose text comes from the main process, and waits until it takes keys. */
  async editSteps(): Promise<Locator> {
    await this.page.getByRole('button', { name: 'Edit as text' }).click();
    const field = this.page.getByRole('textbox', { name: 'Steps, one per line' });
    await expect(field).toBeFocused();
    return field;
  }

  async expectUp(node: number, up: boolean): Promise<void> {
    await expect(this.app.node(node)).toHaveAccessibleName(up ? /\bup\b/ : /\bcrashed\b/);
  }

  async waitForStillStage(): Promise<void> {
    await waitForLazyParts(this.page);
    await this.app.withFrameTimeout(
      this.page.evaluate(async () => {
        const places = () =>
          [...document.querySelectorAll('[data-node] .disc')]
            .map((disc) => {
              const { x, y } = disc.getBoundingClientRect();
              return `${Math.round(x)} ${Math.round(y)}`;
            })
            .join();
        for (let before = '', still = 0; still < 5;) {
          await new Promise((done) => requestAnimationFrame(done));
          const now = places();
          still = now === before ? still + 1 : 0;
          before = now;
        }
      }),
    );
  }

  /** Returns a point of the stage that is far from every island. */
  emptyStagePoint(): Promise<ScreenPoint> {
    return this.page.evaluate((far) => {
      const stage = document.querySelector('section[aria-label="Stage"]')!.getBoundingClientRect();
      const discs = [...document.querySelectorAll('[data-node] .disc')].map((disc) => disc.getBoundingClientRect());
      const free = (x: number, y: number): boolean =>
        [
          [0, 0],
          [far, 0],
          [-far, 0],
          [0, far],
          [0, -far],
        ].every(([dx, dy]) => {
          const on = document.elementFromPoint(x + dx!, y + dy!);
          return (
            on?.closest('section[aria-label="Stage"]') != null &&
            on.closest('[data-island], [data-node], [data-no-drag]') === null
          );
        });
      let best = { x: 0, y: 0, distance: 0 };
      for (let x = stage.left + far; x < stage.right - far; x += 20) {
        for (let y = stage.top + far; y < stage.bottom - far; y += 20) {
          const distance = Math.min(...discs.map((disc) => Math.hypot(disc.x - x, disc.y - y)));
          if (distance > best.distance && free(x, y)) best = { x, y, distance };
        }
      }
      if (best.distance === 0) throw new Error('there is no open sea on the stage');
      return { x: best.x, y: best.y };
    }, CLEARANCE_PX);
  }

  /** Drags a node off its island. `before` runs just before the drop. */
  async dragOffIsland(node: number, before?: () => Promise<void>): Promise<void> {
    await this.waitForStillStage();
    await this.app.drag(node, await this.emptyStagePoint(), before);
  }

  async dragOntoIsland(node: number, host: number, before?: () => Promise<void>): Promise<void> {
    await this.waitForStillStage();
    await this.app.drag(node, await this.app.centre(host), before);
  }

  island(...nodes: number[]): Locator {
    return this.page.locator(`button[data-island="${nodes.join()}"]`);
  }

  get preview(): Locator {
    return this.page.locator('.preview');
  }

  /** Reads the servers of a column's detail, which must be visible. */
  async ballots(): Promise<BallotRow[]> {
    const rows = this.page.getByRole('table', { name: /^Ballots of instance/ }).locator('[data-server]');
    return rows.evaluateAll((all) =>
      all
        .map((server) => {
          const [promise, vote] = server.closest('tr')!.querySelectorAll('td');
          const text = (cell: Element | undefined, part: string) => cell?.querySelector(part)?.textContent ?? '';
          return {
            node: Number(server.getAttribute('data-server')),
            promised: text(promise, '.rank'),
            accepted: text(vote, '.rank'),
            value: text(vote, '.value'),
          };
        })
        .sort((a, b) => a.node - b.node),
    );
  }

  async highestRound(): Promise<number> {
    return Math.max(0, ...(await this.ballots()).map(({ promised }) => Number(promised.split('.')[0])));
  }

  /** The virtual time on the bar, in ms. */
  async clock(): Promise<number> {
    return Math.floor(
      Number(await this.page.getByRole('timer', { name: 'Virtual time' }).getAttribute('data-us')) / 1000,
    );
  }

  /** Clicks Pause, and waits until the clock and the log stop changing. */
  async pause(): Promise<void> {
    await this.page.getByRole('button', { name: 'Pause' }).click();
    await expect(this.page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    await this.app.withFrameTimeout(
      this.page.evaluate(async () => {
        const shown = () =>
          `${document.querySelector('[role="timer"]')!.getAttribute('data-us')} ${document.querySelector('[aria-label="Events"]')?.scrollHeight}`;
        for (let before = '', still = 0; still < 15;) {
          await new Promise((done) => requestAnimationFrame(done));
          const now = shown();
          still = now === before ? still + 1 : 0;
          before = now;
        }
      }),
    );
  }

  async play(): Promise<void> {
    await this.page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect(this.page.getByRole('button', { name: 'Pause' })).toBeVisible();
  }

  async setNumber(label: string, text: string): Promise<void> {
    await this.openSettings();
    const field = this.settings.getByRole('textbox', { name: label });
    await field.fill(text);
    await field.press('Enter');
  }

  slider(label: string): Locator {
    return this.settings.getByRole('slider', { name: label });
  }

  get settings(): Locator {
    return this.page.getByRole('complementary', { name: 'Settings' });
  }

  /** Opens the settings. Returns whether they were closed. */
  async openSettings(): Promise<boolean> {
    const closed = (await this.settings.count()) === 0;
    if (closed && (await this.app.isCompact())) await this.show('Settings');
    else if (closed) await this.page.getByRole('button', { name: 'Settings', exact: true }).click();
    await waitForLazyParts(this.page);
    return closed;
  }

  async filterLog(text: string): Promise<void> {
    await this.app.showEvents();
    await this.page.getByRole('searchbox', { name: 'Filter the events' }).fill(text);
    // Waits for the filter to apply, so that the next count is not stale.
    await this.app.waitForPaint();
  }

  /** Waits for a matching sentence in the log. Leaves `words` as the filter. */
  async expectLogged(words: string | RegExp): Promise<void> {
    await this.filterLog(String(words));
    await expect.poll(() => this.logCount(), `the log says ${words}`).toBeGreaterThan(0);
  }

  /** Counts the rows that pass the log's filter, visible or not. */
  logCount(): Promise<number> {
    return this.page.getByRole('list', { name: 'Events', exact: true }).evaluate((list) => {
      const sizer = list.firstElementChild as HTMLElement;
      const row = list.querySelector<HTMLElement>('[role="listitem"]');
      return row === null ? 0 : Math.round(sizer.offsetHeight / row.offsetHeight);
    });
  }

  async filterKinds(...kinds: string[]): Promise<void> {
    await this.app.showEvents();
    await this.page.locator('[data-filter="depth"]').click();
    await expect(this.page.getByRole('menu')).toBeVisible();
    for (const item of await this.page.getByRole('menuitemcheckbox').all()) {
      const wanted = kinds.includes((await item.innerText()).trim());
      if ((await item.isEnabled()) && ((await item.getAttribute('aria-checked')) === 'true') !== wanted)
        await item.click();
    }
    await this.page.keyboard.press('Escape');
    await expect(this.page.getByRole('menu')).toHaveCount(0);
  }

  /** Shows the selected node's memory and disk in place of its log. */
  async showMemory(): Promise<void> {
    const button = this.page.locator('[data-details]');
    if ((await button.innerText()) !== 'Log') await button.click();
  }

  /** Reads the selected node's memory and disk by path (`acceptor.1.promised`). */
  async inspectorRows(): Promise<Map<string, { memory: string; disk: string }>> {
    await this.showMemory();
    const rows = await this.page
      .getByRole('table', { name: 'State of the node' })
      .locator('tbody tr')
      .evaluateAll((all) =>
        all.map((row) => ({
          name: row.querySelector('th')!.innerText.trim(),
          indent: parseFloat(row.querySelector('th')!.style.paddingLeft),
          cells: [...row.querySelectorAll('td')].map((cell) => cell.innerText.trim()),
        })),
      );
    const found = new Map<string, { memory: string; disk: string }>();
    let path: { name: string; indent: number }[] = [];
    for (const { name, indent, cells } of rows) {
      path = [...path.filter((above) => above.indent < indent), { name, indent }];
      found.set(path.map((part) => part.name).join('.'), { memory: cells[0]!, disk: cells[1]! });
    }
    return found;
  }

  async runFolder(): Promise<string> {
    const { run } = await this.app.request('session:attach', undefined);
    const runs = join(this.app.userData, 'runs');
    const name = readdirSync(runs).find((folder) => folder.endsWith(`-${run}`));
    if (name === undefined) throw new Error(`run ${run} has no folder in ${runs}`);
    return join(runs, name);
  }

  /** Reads a copy of a crashed node's LevelDB, which the app opens whenever the inspector refreshes. */
  async disk(node: number): Promise<NodeDisk> {
    const copy = mkdtempSync(join(tmpdir(), 'synod-disk-'));
    await copyAtOneInstant(join(await this.runFolder(), `n${node}`), copy);
    const db = new ClassicLevel<string, string>(copy, { createIfMissing: false });
    const instances = new Map<number, { promised: string; accepted: string; value: string }>();
    let round = 0;
    try {
      for await (const [key, json] of db.iterator()) {
        const record = JSON.parse(json);
        const [, instance] = /^acceptor\/(\d+)$/.exec(key) ?? [];
        if (key === ROUND_KEY) round = record;
        else if (instance !== undefined) {
          const [acceptedRound, acceptedNode, value = ''] = record.accepted ?? [];
          const accepted = acceptedRound === undefined ? '' : `${acceptedRound}.${acceptedNode}`;
          instances.set(Number(instance), { promised: record.promised.join('.'), accepted, value });
        }
      }
    } finally {
      await db.close();
      rmSync(copy, { recursive: true });
    }
    return { round, instances };
  }
}
