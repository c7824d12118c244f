// @module-tag slow
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { recentRuns, recover } from '#session/files/recent-runs.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import type { JournalChildMessage } from '#test/support/threads/journal-child.ts';
import { scratch } from '#test/support/threads/thread-cluster.ts';
import { realWorkers, testEntry } from '#test/support/threads/workers.ts';
import { breadth } from '#test/support/breadth.ts';

const KILLS = breadth(6, 50);
/** Concurrent processes, tuned for two cores. */
const AT_ONCE = 3;
/** Each process is killed at a random time: after at most `EVENTS_MAX` synced events plus `LIFE_MAX_MS`. */
const EVENTS_MAX = 400;
const LIFE_MAX_MS = 500;

/** The commands and events that a process had reported as synced before it was killed. */
interface SyncedState {
  readonly commands: readonly JournalEntry[];
  readonly seq: number;
}

/**
 * Starts a process and kills it.
 * @param events the kill timer starts once this many events and one command are synced
 * @param ms the duration of the kill timer; if negative, the process is killed `-ms` after its start, whatever is
 * synced
 */
async function startAndKill(folder: string, seed: number, events: number, ms: number): Promise<SyncedState> {
  const args = [testEntry('journal-child'), folder, String(seed), realWorkers.router, realWorkers.node];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  const commands: JournalEntry[] = [];
  let seq = 0;
  let begun: () => void = () => {};
  const hasBegun = new Promise<void>((resolve) => (begun = resolve));
  const lines = createInterface({ input: child.stdout });
  lines.on('line', (line) => {
    // The last line may have been cut off.
    if (!line.endsWith('}')) return;
    const said = JSON.parse(line) as JournalChildMessage;
    if (said.type === 'command') commands.push(said.entry);
    else if (said.type === 'mark') seq = said.seq;
    else throw new Error(said.text);
    if (commands.length > 0 && seq >= events) begun();
  });
  const closed = once(lines, 'close');
  if (ms >= 0) await Promise.race([hasBegun, ended]);
  await sleep(Math.abs(ms));
  child.kill('SIGKILL');
  expect((await ended)[1]).toBe('SIGKILL');
  await closed;
  return { commands, seq };
}

async function killOnce(
  folder: string,
  seed: number,
  least: number,
  ms: number,
): Promise<{ commands: number; events: number }> {
  const life = await startAndKill(folder, seed, least, ms);
  const autosave = join(folder, 'autosave');
  const [found, ...more] = await recentRuns(autosave);
  expect(more).toEqual([]);
  if (found === undefined) {
    expect(life, 'nothing was recovered').toEqual({ commands: [], seq: 0 });
    return { commands: 0, events: 0 };
  }
  const { run, end, digest, title } = await recover(autosave, found.id);
  expect(title).toBe(`Seed ${seed}`);
  expect(run.journal.slice(0, life.commands.length)).toEqual(life.commands);
  expect(end.seq).toBeGreaterThanOrEqual(life.seq);
  const again = new InlineCluster(run.header);
  expect(finish(replayTo(again, run.journal, end)), `seed ${seed}`).toBeNull();
  expect([again.digest, again.scheduler.log.seq]).toEqual([digest ?? again.digest, end.seq]);
  expect(readdirSync(autosave)).toEqual([`${found.id}.journal`]);
  return { commands: life.commands.length, events: end.seq };
}

it(`the journal loses no acknowledged command when its process is killed (${KILLS} times)`, async () => {
  const folder = scratch();
  const random = createRandom(0x9111);
  const lives = Array.from({ length: KILLS }, (_, seed) => ({
    seed,
    // Every tenth process is killed during startup.
    least: nextInteger(random, 0, EVENTS_MAX),
    ms: seed % 10 === 0 ? -nextInteger(random, 50, 400) : nextInteger(random, 0, LIFE_MAX_MS),
  }));
  let [commands, events] = [0, 0];
  const worker = async (): Promise<void> => {
    for (let life = lives.pop(); life !== undefined; life = lives.pop()) {
      const got = await killOnce(join(folder, String(life.seed)), life.seed, life.least, life.ms);
      commands += got.commands;
      events += got.events;
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
  // Checks that the journals had content, so that the test cannot pass vacuously.
  const waited = Array.from({ length: KILLS }, (_, seed) => seed).filter((seed) => seed % 10 !== 0).length;
  expect(commands).toBeGreaterThanOrEqual(waited);
  expect(events).toBeGreaterThan(waited);
});
