import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseSession } from '#cluster/run-file/read-journal.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replayTo } from '#cluster/inline/replay.ts';
import { ENGINE_4, ENGINE_5, ENGINE_6, FILES, readJson, RELEASE_11 } from './released.ts';

interface ExpectedJournal {
  readonly branches: readonly {
    readonly id: number;
    readonly name: string;
    readonly parent: number | null;
    readonly seq: number;
  }[];
}

it.each(['journal-paxos-two-branches', 'journal-multipaxos-scripted'])(
  '%s keeps its branches and replays exactly',
  (name) => {
    const folder = join(FILES, name, 'sessions');
    const [file] = readdirSync(folder);
    const session = parseSession(readFileSync(join(folder, file!), 'utf8'), file!);
    expect(session.readOnly).toBe('');
    const { branches } = readJson<ExpectedJournal>(join(FILES, `${name}.json`));
    expect(
      session.branches.map(({ id, name: called, parent, end }) => ({ id, name: called, parent, seq: end.seq })),
    ).toEqual(branches.map(({ id, name: called, parent, seq }) => ({ id, name: called, parent, seq })));
    expectExact(session);
  },
);

it.each([
  ['20261227T203154327Z-8863-42e4959a.journal', 2],
  ['20261227T203640547Z-8863-d0cb841d.journal', 1],
])('the engine 4 journal %s replays exactly', (file, branches) => {
  const session = parseSession(readFileSync(join(ENGINE_4, 'data', 'sessions', file), 'utf8'), file);
  expect([session.readOnly, session.branches.length]).toEqual(['', branches]);
  expectExact(session);
});

it.each([
  ['20261229T003032830Z-32020-9e9a1eb1.journal', ['n2 is down']],
  ['20261229T003147204Z-32020-6b66c28f.journal', []],
])('the engine 5 journal %s keeps its notes and replays exactly', (file, notes) => {
  const session = parseSession(readFileSync(join(ENGINE_5, 'data', 'sessions', file), 'utf8'), file);
  expect(session).toMatchObject({ readOnly: '', extras: { notes: notes.map((text) => ({ text })) } });
  expect(session.branches.map(({ run }) => run.journal.length)).toEqual([1]);
  expectExact(session);
});

it.each([
  ['20261229T195810184Z-17518-615b16d8.journal', []],
  ['20261229T195926752Z-17518-66f595e9.journal', ['n2 is down']],
  ['20261229T195935190Z-17518-4a0451df.journal', ['Before the crash']],
])('the engine 6 journal %s keeps its notes and replays exactly', (file, notes) => {
  const session = parseSession(readFileSync(join(ENGINE_6, 'data', 'sessions', file), 'utf8'), file);
  expect(session).toMatchObject({ readOnly: '', extras: { notes: notes.map((text) => ({ text })) } });
  expect(session.branches).toHaveLength(1);
  expectExact(session);
});

it.each([
  ['20270105T171223770Z-15788-91f68ccc.journal', 'n4 and n5 cannot choose', 2],
  ['20270105T171945515Z-15788-9a20ad3e.journal', 'Before the kill', 1],
])('the journal %s of 1.4.0 keeps its note and branches, and replays exactly', (file, text, branches) => {
  const session = parseSession(readFileSync(join(RELEASE_11, 'data', 'sessions', file), 'utf8'), file);
  expect(session).toMatchObject({ readOnly: '', extras: { notes: [{ text }] } });
  expect(session.branches).toHaveLength(branches);
  expectExact(session);
});

function expectExact({ branches }: ReturnType<typeof parseSession>): void {
  for (const { run, end, digest } of branches) {
    const cluster = new InlineCluster(run.header);
    const divergence = [...stepsOf(replayTo(cluster, run.journal, end))].at(-1);
    expect([divergence, cluster.scheduler.log.seq, cluster.digest]).toEqual([null, end.seq, digest]);
  }
}

/** Yields a generator's values, then its return value. */
function* stepsOf<T, R>(steps: Generator<T, R>): Generator<T | R> {
  yield yield* steps;
}
