/** Debian's three browsers behind one small interface. Playwright drives only its own builds of Firefox and WebKit. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import which from 'which';
import type { ScreenPoint } from '../app.ts';
import { expect } from '../expect.ts';
import { removeData } from '../../support/disks/live-folders.ts';

export interface Tab {
  goto(address: string): Promise<unknown>;
  evaluate<R, A = undefined>(work: (argument: A) => R | Promise<R>, argument?: A): Promise<R>;
  /** Presses at the first point, and releases at the last. */
  drag(...points: ScreenPoint[]): Promise<void>;
  type(keys: string): Promise<void>;
  screenshot(): Promise<Buffer>;
  close(): Promise<void>;
}

const [width, height] = [1364, 743];

/** The WebDriver commands in use, by their names in Firefox, with their paths. */
const PATHS = {
  Navigate: '/url',
  ExecuteScript: '/execute/sync',
  PerformActions: '/actions',
  SetWindowRect: '/window/rect',
  TakeScreenshot: '/screenshot',
};
type Send = (command: keyof typeof PATHS, body?: object) => Promise<never>;

export const browsers = { Chromium: chromiumTab, Firefox: firefoxTab, WebKitGTK: webKitTab };

async function chromiumTab(): Promise<Tab> {
  const browser = await chromium.launch({ executablePath: which.sync('chromium') });
  const page = await browser.newPage({ viewport: { width, height } });
  return {
    goto: (address) => page.goto(address),
    evaluate: (work, argument) => page.evaluate(work as never, argument),
    async drag(...points) {
      for (const [i, { x, y }] of points.entries()) {
        await page.mouse.move(x, y);
        if (i === 0) await page.mouse.down();
      }
      await page.mouse.up();
    },
    type: (keys) => page.keyboard.type(keys),
    screenshot: () => page.screenshot(),
    close: () => browser.close(),
  };
}

/** Debian has no geckodriver, so this speaks Firefox's own framing of WebDriver (Marionette): `LENGTH:JSON`. */
async function firefoxTab(): Promise<Tab> {
  const [port, profile] = [await freePort(), mkdtempSync(join(tmpdir(), 'synod-firefox-'))];
  writeFileSync(join(profile, 'user.js'), `user_pref("marionette.port", ${port});`);
  const firefox = start('firefox-esr', '--marionette', '--no-remote', '--profile', profile);
  let socket!: Socket;
  await expect(() => once((socket = connect(port, '127.0.0.1')), 'connect')).toPass();
  const chunks = socket.setEncoding('latin1')[Symbol.asyncIterator]();
  const receive = async () => {
    for (let text = ''; ;) {
      const { done, value } = await chunks.next();
      if (done) throw new Error('Firefox has closed');
      const [, length, json] = /^(\d+):(.*)/s.exec((text += value)) ?? [];
      if (json?.length === Number(length)) return JSON.parse(Buffer.from(json, 'latin1').toString());
    }
  };
  const send = async (command: string, body = {}) => {
    const json = JSON.stringify([0, 1, `WebDriver:${command}`, body]);
    socket.write(`${Buffer.byteLength(json)}:${json}`);
    const [, , error, result] = await receive();
    if (error) throw new Error(`${command}: ${error.message}`);
    return result?.value as never;
  };
  await receive();
  await send('NewSession');
  return webDriverTab(send, async () => {
    socket.destroy();
    await Promise.all([once(firefox, 'exit'), firefox.kill()]);
    await removeData(profile);
  });
}

async function webKitTab(): Promise<Tab> {
  const port = await freePort();
  const driver = start('WebKitWebDriver', `--port=${port}`);
  const ask = async (path: string, body?: object, method = body ? 'POST' : 'GET') => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      ...(body && { body: JSON.stringify(body) }),
    });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  await expect(() => ask('/status')).toPass();
  const session = `/session/${(await ask('/session', { capabilities: {} })).sessionId}`;
  const close = () => ask(session, undefined, 'DELETE').finally(() => driver.kill());
  return webDriverTab((command, body) => ask(session + PATHS[command], body) as never, close);
}

async function webDriverTab(send: Send, close: Tab['close']): Promise<Tab> {
  const act = (type: string, actions: object[]) => send('PerformActions', { actions: [{ id: type, type, actions }] });
  await send('SetWindowRect', { width, height });
  return {
    goto: (url) => send('Navigate', { url }),
    evaluate: (work, argument) => send('ExecuteScript', { script: `return (${work})(...arguments)`, args: [argument] }),
    drag(...points) {
      const [first, ...moves] = points.map(({ x, y }) => ({ type: 'pointerMove', x: Math.round(x), y: Math.round(y) }));
      return act('pointer', [first!, { type: 'pointerDown', button: 0 }, ...moves, { type: 'pointerUp', button: 0 }]);
    },
    type: (keys) =>
      act(
        'key',
        [...keys].flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value }))),
      ),
    screenshot: async () => Buffer.from(await send('TakeScreenshot'), 'base64'),
    close,
  };
}

function start(program: string, ...args: string[]) {
  const child = spawn(program, args, { stdio: 'ignore' });
  process.once('exit', () => child.kill());
  return child;
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}
