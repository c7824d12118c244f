/**
 * Runs that people saved replay to their own digests, in one thread and on threads. These expectations never change.
 */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesEnding, ENGINE_4, FILES, jsonLines, readJson, synod } from './released.ts';
import { breadth } from '../support/breadth.ts';

interface Summary {
  readonly digest: string;
  readonly events: number;
  readonly at: number;
  readonly exact: boolean;
}

const runs = [FILES, ENGINE_4].flatMap((folder) =>
  filesEnding('.synod', folder)
    .filter((name) => !name.endsWith('-restored'))
    .map((name) => [name, folder]),
);

it('there are runs of every released engine', () => {
  expect(runs.length).toBeGreaterThanOrEqual(31);
});

/** Runs of every protocol and of both engines. */
const SOME = [
  'paxos-every-command',
  'multipaxos-configured',
  'slow-disk',
  'figure-8',
  'zab-truncated',
  'coordinator-gone',
];
const onThreads = breadth(
  runs.filter(([name]) => SOME.includes(name)),
  runs,
);

describe.each([
  ['inline', runs],
  ['threads', onThreads],
])('replayed %s', (host, replayed) => {
  it.each(replayed)('%s', async (name, folder) => {
    const saved = readJson<Summary>(join(folder, `${name}.json`));
    const { output, errors } = await synod(['replay', `${name}.synod`, '--json', '--host', host], { cwd: folder });
    expect(errors).toBe('');
    const { digest, events, at, exact } = jsonLines(output).at(-1) as unknown as Summary;
    expect({ digest, events, at, exact }).toEqual({
      digest: saved.digest,
      events: saved.events,
      at: saved.at,
      exact: true,
    });
  });
});
