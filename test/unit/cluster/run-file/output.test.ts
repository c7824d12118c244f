import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import { fromBase64, toBase64 } from '#cluster/run-file/base64.ts';
import { singleBranchTree } from '#cluster/run-file/branches.ts';
import { sessionText, summaryOf } from '#cluster/run-file/journal.ts';
import { parseSession } from '#cluster/run-file/read-journal.ts';
import { parseRunFile, runFileText, type RunFile } from '#cluster/run-file/run-file.ts';
import { RUN_COMMANDS_MAX } from '#cluster/run-file/schema.ts';
import { RUN_FILE_BYTES_MAX } from '#cluster/run-file/size.ts';
import { textChecksum } from '#cluster/run-file/text-sum.ts';
import { replay } from '#cluster/inline/replay.ts';
import { readStreamText } from '#session/files/run-file.ts';
import type { ProgramMode } from '#protocols/program/config.ts';
import { primaryCopy, programRun } from '#test/support/programs/memory-programs.ts';
import { shortRunText, shortRunFile } from '#test/support/run-files.ts';
import { SLOW } from '#test/support/tiers.ts';

function recorded(mode: ProgramMode, crashed = 2): RunFile {
  const { cluster, play } = programRun(mode, primaryCopy());
  play(1);
  cluster.command({ type: 'crash', node: crashed, point: 'now' });
  play(1);
  cluster.runUntil(cluster.now + 1);
  const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
  return { title: '', app: '', run: cluster.run(), end, digest: cluster.digest, marks: [], expect: null };
}

const file = recorded('lock-step');
const text = runFileText(file);
const reopened = (saved: RunFile) => parseRunFile(runFileText(saved), 'a.synod');
const withJournal = (journal: JournalEntry[]): RunFile => ({ ...file, run: { ...file.run, journal } });
const printed = (line: string): JournalEntry => ({
  at: 0,
  seq: 0,
  command: { type: 'output', node: 1, stdout: [line] },
});

function blockOf(lines: string) {
  const gzip = gzipSync(lines).toString('base64');
  return { after: 0, entries: 1, bytes: lines.length, check: textChecksum(gzip), gzip };
}

test.each([0, 1, 2, 3, 770])('base64 of %i bytes matches Buffer and round-trips', (length) => {
  const bytes = Uint8Array.from({ length }, (_, index) => 255 - index);
  expect(toBase64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
  expect(fromBase64(toBase64(bytes))).toEqual(bytes);
});

describe('a run file', () => {
  test.each(['wall-clock', 'lock-step'] as const)('a run file of a %s program replays without it', (mode) => {
    const saved = recorded(mode);
    const opened = reopened(saved);
    expect(opened.run).toEqual(saved.run);
    expect(replay(opened.run, opened.end.at).digest).toBe(saved.digest);
    expect(runFileText(opened)).toBe(runFileText(saved));
  });

  test('a run file keeps commands readable, and output as ordinary gzip', () => {
    const { commands, output } = JSON.parse(text);
    expect(commands).toMatchObject([{ command: { type: 'crash' } }]);
    expect(output).toMatchObject([{ after: 0 }, { after: 1 }]);
    expect(gunzipSync(Buffer.from(output[0].gzip, 'base64')).toString()).toContain('init_ok');
    expect(runFileText(shortRunFile(7, 1_000_000))).not.toContain('output');
  });

  test('a run file keeps every character of program output', () => {
    const journal = ['9007199254740993', 'é😀\u2028\0\r"\\', '\ud800', ''].map(printed);
    expect(reopened(withJournal(journal)).run.journal).toEqual(journal);
  });

  test('a run file keeps the program output of other branches', () => {
    const [first] = singleBranchTree(file.run, file.end, file.digest).branches;
    const { run, end, digest } = recorded('lock-step', 3);
    const tree = { front: 1, branches: [first!, { ...first!, id: 2, parent: 1, run, end, digest }] };
    expect(reopened({ ...file, tree }).tree).toEqual(tree);
  });

  test('a run file does not count output against the limits for other runs', SLOW, async () => {
    const journal = Array.from({ length: RUN_COMMANDS_MAX + 1 }, () => printed(''));
    expect(reopened(withJournal(journal)).run.journal.length).toBe(journal.length);
    const read = (start: string) =>
      readStreamText(Readable.from([Buffer.from(start), Buffer.alloc(RUN_FILE_BYTES_MAX, 'x')]), 'a');
    expect((await read(text)).length).toBeGreaterThan(RUN_FILE_BYTES_MAX);
    await expect(read(shortRunText())).rejects.toThrow('too large');
  });

  const [first, second] = JSON.parse(text).output;
  test.each([
    ['a changed character', [{ ...first, gzip: first.gzip.replace('AAAA', 'AABA') }], 'damaged'],
    ['no base64', [{ ...first, gzip: '?', check: textChecksum('?') }], 'damaged'],
    ['more bytes than it says', [{ ...blockOf(' '.repeat(1e6)), bytes: 10 }], 'damaged'],
    ['fewer entries than it says', [{ ...first, entries: first.entries + 1 }], 'damaged'],
    ['a command inside', [blockOf('[0,0,{"type":"crash","node":1}]')], 'damaged'],
    ['an unknown server', [blockOf('[0,0,{"type":"output","node":9}]')], 'damaged'],
    ['a repeated block', [first, first], 'out of order'],
    ['swapped blocks', [second, first], 'must be from 1 to 1'],
  ])('a run file is rejected with %s', (_, output, message) => {
    const damaged = JSON.stringify({ ...JSON.parse(text), output }, null, 1);
    expect(() => parseRunFile(damaged, 'a')).toThrow(new RegExp(String.raw`line \d+: output\[\d\].*${message}`));
  });

  test('a run file cannot have output in its script or for a built-in protocol', () => {
    const open = (base: string, more: object) => () =>
      parseRunFile(JSON.stringify({ ...JSON.parse(base), ...more }), 'a');
    expect(open(text, { script: [{ at: 0, command: printed('').command }] })).toThrow('is not a command');
    expect(open(shortRunText(), { output: [first] })).toThrow('only the run of a program');
  });
});

describe('a journal', () => {
  const session = { title: '', app: '', live: 1, branches: singleBranchTree(file.run, file.end, file.digest).branches };
  const written = () => sessionText(session, { pid: 1, start: '', host: '' });

  test('a journal keeps program output, and does not list it as commands', () => {
    expect(written()).toBe(written());
    expect(parseSession(written(), 'a')).toMatchObject({ branches: session.branches, lost: '' });
    expect(summaryOf(session).commands).toBe(1);
  });

  test('a journal is read up to a damaged block of program output', () => {
    const { branches, lost } = parseSession(written().replace(/(crash.*)H4sI/s, '$1H5sI'), 'a');
    expect(branches[0]!.run.journal.at(-1)!.command.type).toBe('crash');
    expect(lost).toBe('“Branch 1” has lost its end.');
  });
});
