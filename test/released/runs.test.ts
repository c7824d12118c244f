/**
 * Runs that people saved replay to their own digests, in one thread and on threads. These expectations never change.
 */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesEnding, FILES, jsonLines, readJson, synod } from './released.ts';

interface Summary {
  readonly digest: string;
  readonly events: number;
  readonly at: number;
  readonly exact: boolean;
}

const runs = filesEnding('.synod').filter((name) => !name.endsWith('-restored'));

it('there are runs of both protocols, and of mutants', () => {
  expect(runs.length).toBeGreaterThanOrEqual(15);
});

describe.each(['inline', 'threads'])('replayed %s', (host) => {
  it.each(runs)('%s', async (name) => {
    const saved = readJson<Summary>(join(FILES, `${name}.json`));
    const { output, errors } = await synod(['replay', `${name}.synod`, '--json', '--host', host]);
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
