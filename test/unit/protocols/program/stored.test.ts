/** What a run stores about a program's failures, and how it is read. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { lateText, readStored, stuckText } from '#protocols/program/stored-text.ts';
import { memoryPrograms, programRun, type MemoryProgram } from '#test/support/programs/memory-programs.ts';

const exception = { error: 'KeyError: 1', place: 'my.py, line 3', source: 'a[1]' };
const ending =
  (error: string, more = {}): MemoryProgram =>
  () =>
  () => {
    throw Object.assign(new Error(error), more);
  };

describe.each(['lock-step', 'wall-clock'] as const)('the crash of a %s program', (mode) => {
  it('has its exception as data, which a saved run replays', () => {
    const { cluster, play, eventsOf } = programRun(mode, ending('the program exited.', { exception }));
    play(0.5);
    expect(eventsOf('crash')[0]).toMatchObject({ point: 'now', error: 'the program exited.', exception });
    const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
    const file = runFileText({ title: '', app: '', run: cluster.run(), end, digest: null, marks: [], expect: null });
    const { header, journal } = parseRunFile(file, 'a').run;
    const replay = new InlineCluster(header);
    expect([finish(replayTo(replay, journal, end)), replay.digest]).toEqual([null, cluster.digest]);
  });

  it('has no exception, however much its error looks like one', () => {
    const { play, eventsOf } = programRun(mode, ending('KeyError: 1\n  my.py, line 3\n    a[1]'));
    play(0.5);
    expect(eventsOf('crash')[0]).not.toHaveProperty('exception');
  });

  it('has only its error in a run of engine 10', () => {
    const program = ending('the program exited.', { exception });
    const header = { ...programRun(mode, program).header, engine: 10 };
    const cluster = new InlineCluster(header, { programs: memoryPrograms(mode, program) });
    for (let at = 2000; at < 500_000; at += 2000, cluster.pump()) cluster.runUntil(at);
    const journal = JSON.stringify(cluster.run().journal);
    expect([journal.includes('the program exited.'), journal.includes('KeyError')]).toEqual([true, false]);
  });
});

const TABLE = 'The ballots of instance 1:\n  ballot | n1\n  1.1    | P\nP: promised. V: voted.\n#1 is "long".\n';
const course = readFileSync('src/features/programs/go-lab/labrpc/course.go', 'utf8');

it.each([
  ['Agreement violated, seed 7', { kind: 'finding', check: 'Agreement' }],
  [stuckText(2, 4, 9), { kind: 'laggard', missing: 5 }],
  [lateText(2, 1e7, 0, 9), { kind: 'laggard', missing: 1 }],
  [`n1 broke a rule\n${TABLE}The step`, { kind: 'table', rest: 'n1 broke a rule\nThe step' }],
  [`the program exited:\n  ${/courseRule += "\\n(.*)"/.exec(course)![1]}`, { kind: 'course-rule' }],
  ['Lease violated, by n1 and n12', { kind: 'other', servers: ['n1', 'n12'] }],
])('a stored sentence is read as its kind and arguments: %j', (text, stored) => {
  expect(readStored(text)).toEqual(stored);
});
