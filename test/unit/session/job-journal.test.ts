/** The journal of `--resume` is the only copy of a job's finished work. See test/rules/only-copy.ts. */
import { EventEmitter } from 'node:events';
import { beforeEach, expect, it } from 'vitest';
import type { Thread } from '#cluster/threads/port.ts';
import { JobJournal, journalOrigin } from '#session/jobs/job-journal.ts';
import { runOnPool } from '#session/jobs/job-pool.ts';
import { FailingDisk } from '#test/support/disks/failing-disk.ts';

const ORIGIN = { engine: 7, build: 'b'.repeat(24) };

let disk: FailingDisk;
beforeEach(() => void (disk = new FailingDisk()));

/** Squares 1 to 4, as a command with `--resume` would. @param fullFrom the piece during which the disk fills up */
async function square(fullFrom = Infinity) {
  const [pieces, computed, results] = [[1, 2, 3, 4], [] as number[], [] as number[]];
  const thread = Object.assign(new EventEmitter(), {
    postMessage({ piece }: { piece: number }) {
      computed.push(piece);
      disk.isFull ||= piece === fullFrom;
      setImmediate(() => thread.emit('message', { type: 'result', result: piece ** 2 }));
    },
    terminate: async () => {},
  });
  const plan = {
    next: () => pieces.shift() ?? null,
    take: () => [],
    end: (_piece: number, result: number) => (results.push(result), []),
    result: () => ({ computed, results }),
  };
  const journal = await JobJournal.open(disk.path, ORIGIN);
  const options = { spawn: () => thread as unknown as Thread, threads: 1, onNews() {}, journal };
  return runOnPool(plan, options).finally(() => journal.close());
}

it('a job whose journal meets a full disk stops, and later repeats only what was not stored', async () => {
  await expect(square(3)).rejects.toMatchObject({ code: 'ENOSPC' });
  await expect(square()).rejects.toMatchObject({ code: 'ENOSPC' });
  disk.isFull = false;
  // This attempt ends the half line, and is cut short at the same piece.
  expect(await square(3).catch(String)).toContain('ENOSPC');
  disk.isFull = false;
  expect(await square().catch(String)).toEqual({ computed: [3, 4], results: [1, 4, 9, 16] });
  expect(await square()).toEqual({ computed: [], results: [1, 4, 9, 16] });
});

it('a journal that was begun on a full disk still names the engine of its results', async () => {
  disk.isFull = true;
  await expect(square()).rejects.toMatchObject({ code: 'ENOSPC' });
  disk.isFull = false;
  await square();
  expect(await journalOrigin(disk.path)).toEqual(ORIGIN);
});

it('a stored result survives half a line for the same piece from another process', async () => {
  const other = await JobJournal.open(disk.path, ORIGIN);
  await square();
  disk.isFull = true;
  expect(() => other.add(1, { news: [], result: 1 })).toThrow('ENOSPC');
  other.close();
  disk.isFull = false;
  // The first attempt ends the half line, and the second reads it.
  expect([(await square()).computed, (await square()).computed]).toEqual([[], []]);
});
