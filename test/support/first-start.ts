import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { removeData } from './disks/live-folders.ts';

/** Runs a packaged program until it has opened its window and saved a session. Returns its output. */
export async function firstStart(program: string, switches: string[], env = process.env): Promise<string> {
  const data = mkdtempSync(join(tmpdir(), 'synod-packaging-'));
  const sessions = join(data, 'sessions');
  const sandbox = JSON.parse(env.SYNOD_ELECTRON_ARGS ?? '[]') as string[];
  const args = [...sandbox, ...switches, `--user-data-dir=${data}`, '--seed', '7'];
  const child = spawn(program, args, { env: { ...env, SYNOD_DIALOGS: 'off' } });
  let said = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (said += chunk.toString()));
  child.on('error', ({ message }) => (said += message));
  const ended = new Promise((done) => child.once('close', done));
  try {
    while (!existsSync(sessions) || readdirSync(sessions).length === 0) {
      if ((child.exitCode ?? child.signalCode) !== null)
        throw new Error(`${program} ended before it showed a window:\n${said}`);
      await sleep(100);
    }
  } finally {
    child.kill();
    await ended;
    await removeData(data);
  }
  return said;
}
