import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { expect } from '@playwright/test';
import type { SynodApp } from './app.ts';

/** A Maelstrom node on the wall clock. n1 holds the data, and the others relay to it. */
export const RELAY = `
import { createInterface } from 'node:readline';
const data = new Map();
let id;
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));
function apply({ type, key, value, from, to }) {
  if (type !== 'write' && !data.has(key)) return { type: 'error', code: 20 };
  if (type === 'read') return { type: 'read_ok', value: data.get(key) };
  if (type === 'cas' && data.get(key) !== from) return { type: 'error', code: 22 };
  data.set(key, value ?? to);
  return { type: type + '_ok' };
}
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  const { client = src, request = body } = body;
  if (body.type === 'init') {
    id = body.node_id;
    console.error(id + ' is ready');
    send(src, { type: 'init_ok', in_reply_to: body.msg_id });
  } else if (id === 'n1') send(client, { ...apply(request), in_reply_to: request.msg_id });
  else send('n1', { type: 'relay', client, request });
});
`;

export function writeProgram(folder: string, source: string): string {
  const file = join(folder, 'relay.mjs');
  writeFileSync(file, source);
  return file;
}

/** Copies the lock-step Raft example, so that a test can edit it. */
export function copyRaft(folder: string): string {
  cpSync(resolve(import.meta.dirname, '../../src/features/programs/examples/javascript'), folder, { recursive: true });
  return join(folder, 'raft.mjs');
}

/** Makes the system's dialogs choose this file or folder, and agree to its command. */
export async function allowProgram(app: SynodApp, file: string): Promise<void> {
  await app.chooseFile(file);
  await app.inMain(({ dialog }) => {
    dialog.showMessageBox = async () => ({ response: 1, checkboxChecked: false });
  });
}

/** Goes through *New run…*, agrees to the command, and presses *Start*. The number of servers stays. */
export async function startProgram(app: SynodApp, file: string, switches: readonly string[] = []): Promise<void> {
  await allowProgram(app, file);
  await app.page.locator('[data-action="new-run"]').click();
  const dialog = app.page.getByRole('dialog', { name: 'New run' });
  await dialog.getByLabel('Your program').click();
  await dialog.getByRole('button', { name: 'Choose a file…' }).click();
  await expect(dialog.getByRole('radio', { name: basename(resolve(file, '..')) })).toBeChecked();
  await dialog.getByRole('textbox', { name: 'Seed' }).fill('1');
  for (const name of switches) await dialog.getByRole('switch', { name }).click();
  await dialog.getByRole('button', { name: 'Start', exact: true }).click();
}

/** Starts the example Paxos with five nodes, paused, and without the built-in client. */
export async function startPaxos(app: SynodApp, folder: string, edit = (source: string) => source): Promise<void> {
  const file = join(dirname(copyRaft(folder)), 'decree.mjs');
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
  await app.begin({ seed: 1 });
  await startProgram(app, file, ['One decision', 'Start paused']);
  await expect(app.page.getByRole('heading', { level: 1 })).toContainText('decree.mjs');
  await expect(app.page.getByRole('dialog')).toHaveCount(0);
  await app.advance(0.1);
}

export async function expectProgram({ page }: SynodApp, file: string): Promise<void> {
  await expect(page.getByRole('heading', { level: 1 })).toContainText(basename(file));
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.locator('.program-verdict').first()).toBeVisible();
  // Removes the focus from the button that opened the dialog, which would otherwise show its tooltip.
  await page.locator('[data-action="new-run"]').blur();
}
