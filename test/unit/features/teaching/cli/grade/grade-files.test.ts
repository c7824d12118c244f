import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { gzipSync, zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openZip, ZipBudget } from '#features/teaching/cli/grade/zip.ts';
import { readChallenge } from '#features/teaching/challenge/library.ts';
import { inProcess } from '#test/released/in-process.ts';
import { Player } from '#test/support/teaching/challenges.ts';

type Files = Record<string, string | Uint8Array>;

const CHALLENGE = `{ synod: 1, title: Lab, protocol: paxos, nodes: 3, trace: [],
  challenge: { goal: n1 crashes, moves: [deliver, crash], par: 1 } }`;
const STEP = 'n1 crashes\n';
const PDF = '%PDF-1.7\n';
const RUN = new Player(readChallenge(CHALLENGE, 'lab').header).steps(STEP).text;

let folder = '';
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'synod-class-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function zip(files: Files): Buffer {
  return Buffer.from(
    zipSync(Object.fromEntries(Object.entries(files).map(([name, data]) => [name, Buffer.from(data)]))),
  );
}

/** The offsets of fields in a zip's directory. */
const FIELDS = { flags: 8, method: 10, checksum: 16, size: 24, sizeHigh: 26, mode: 40 };

/** Changes a field of the first entry. */
function edited(bytes: Buffer, field: keyof typeof FIELDS, value: number): Buffer {
  bytes.writeUInt16LE(value, bytes.indexOf('PK\x01\x02') + FIELDS[field]);
  return bytes;
}

function handIn(files: Files): void {
  for (const [name, data] of Object.entries({ ...files, 'lab.yaml': CHALLENGE })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), data);
  }
}

const grade = (...args: string[]) => inProcess('grade', join(folder, 'lab.yaml'), ...args);

/** Returns, by file, `solved` or the reason. */
async function rowsOf(files: Files): Promise<Record<string, string>> {
  handIn(files);
  const { output } = await grade(folder);
  const rows = output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return Object.fromEntries(
    rows.map(({ file, outcome, reason }) => [
      file.slice(folder.length + 1).replaceAll(sep, '/'),
      outcome === 'solved' ? outcome : reason,
    ]),
  );
}

const solved = (...names: string[]) => Object.fromEntries(names.map((name) => [name, 'solved']));
const saying = (part: string) => expect.stringContaining(part);

test('a solution is graded whatever its name and encoding', async () => {
  const files = {
    'run.synod.txt': RUN,
    'run.zip': RUN,
    '.hidden/run': RUN,
    'coloured.txt': `\x1B[32m${STEP}\x1B[0m`,
    'steps.synod': STEP,
    'fenced.md': `\`\`\`text\r\n${STEP}\`\`\`\r\n`,
    'scenario.json': `synod: 1\ntrace:\n  - ${STEP}`,
  };
  expect(await rowsOf(files)).toEqual(solved(...Object.keys(files)));
});

test('a file that is no solution is called what it is', async () => {
  const files = {
    'a PDF': PDF,
    'a picture': Buffer.from('89504e470d0a1a0a00', 'hex'),
    'a Word document': zip({ '[Content_Types].xml': '', 'word/document.xml': STEP }),
    'rich text': `{\\rtf1\n${STEP}}`,
    'an archive': gzipSync(Buffer.from(RUN)),
    'the page': '<!DOCTYPE html>\n<!-- saved from url -->\n<html data-host="page">',
    'a web page': `<html><p>${STEP}`,
    'not a text file': Buffer.from([0, 0, 0xff, 1]),
    empty: '',
  };
  expect(await rowsOf({ ...files, run: RUN })).toEqual({
    ...Object.fromEntries(Object.keys(files).map((kind) => [kind, saying(` is ${kind}`)])),
    ...solved('run'),
  });
});

test('a text in another encoding is not taken for a failed solution', async () => {
  handIn({ 'a.txt': STEP, 'b.txt': Buffer.from(`\xDCbung 5\n${STEP}`, 'latin1') });
  expect(await grade(folder)).toMatchObject({ code: 7, output: expect.stringContaining('save it as UTF-8') });
});

test('a folder without a submission is incomplete after its rows, which replace no earlier grades', async () => {
  handIn({ 'a.pdf': PDF, 'b.zip': zip({ 'b.pdf': PDF }), 'notes.md': 'See the attachment.', 'old.csv': 'grades' });
  const [old, fresh] = [join(folder, 'old.csv'), join(folder, 'new.csv')];
  expect(await grade(folder, '--out', old)).toMatchObject({
    code: 7,
    errors: expect.stringMatching(/nothing was graded.*old\.csv is unchanged/),
  });
  expect(readFileSync(old, 'utf8')).toBe('grades');
  expect(await grade(folder, '--no-require-complete', '--out', fresh)).toMatchObject({ code: 7 });
  expect(readFileSync(fresh, 'utf8').match(/this is a PDF/g)).toHaveLength(2);
});

test.each([
  ['a.pdf', 'a.pdf'],
  ['a.synod', '.'],
  ['a.txt', '.'],
])('the damaged file %s is a submission when %s is graded', async (name, path) => {
  handIn({ [name]: PDF });
  expect(await grade(join(folder, path))).toMatchObject({
    code: 7,
    output: saying('this is a PDF'),
    errors: saying('every submission is damaged'),
  });
});

test.each([
  ['a PDF', 0, PDF],
  ['a run that was cut off', 0, RUN.slice(0, 200)],
  ['an impossible step', 0, 'n1 restarts'],
  ['an archive that is not opened', 7, gzipSync(Buffer.from(RUN))],
  ['a zip that was cut off', 7, zip({ 'a.synod': RUN }).subarray(0, 100)],
  ['a run of a newer engine', 7, RUN.replace(/"engine": ?\d+/, '"engine": 999')],
])('a class in which one student hands in %s exits with %i', async (_, code, content) => {
  handIn({ 'ann.synod': RUN, ben: content });
  expect(await grade(folder)).toMatchObject({
    code,
    errors: code === 0 ? saying('Passed') : expect.stringMatching(/^Incomplete: .*ben: /),
  });
  expect(await grade(folder, '--no-require-complete')).toMatchObject({ code: 0 });
});

test.each([
  ['never red chosen', 'solved', 0],
  ['never redd chosen', 'failed', 7],
  ['never red chosen within 1 min', 'failed', 7],
])('a partition for the goal "%s" is %s, with exit code %i', async (goal, outcome, code) => {
  const propose = { at: '1 s', type: 'propose', node: 'n1', value: 'red' };
  const rules = { goal: [goal], moves: ['partition'], par: 1 };
  const own = {
    synod: 1,
    title: 'T',
    protocol: 'paxos',
    nodes: 3,
    until: '3 s',
    commands: [propose],
    challenge: rules,
  };
  const commands = [{ at: '500 ms', type: 'partition', groups: [['n1'], ['n2', 'n3']] }, propose];
  handIn({ 'own.json': JSON.stringify(own), 'ann.json': JSON.stringify({ ...own, commands }) });
  const args = [join(folder, 'own.json'), join(folder, 'ann.json')];
  const output = saying(`"outcome":"${outcome}"`);
  expect(await inProcess('grade', ...args)).toMatchObject({ code, output });
  expect(await inProcess('grade', ...args, '--no-require-evidence')).toMatchObject({ code: 0, output });
});

test('an attempt that leaves a sound goal nothing to judge is a grade, and does not hold up the class', async () => {
  const propose = { at: '1 s', type: 'propose', node: 'n1', value: 'red' };
  const challenge = { goal: ['never red chosen'], moves: ['crash'], par: 2 };
  const own = { synod: 1, title: 'T', protocol: 'paxos', nodes: 3, until: '3 s', commands: [propose], challenge };
  const crashing = (...nodes) =>
    JSON.stringify({ ...own, commands: [...nodes.map((node) => ({ at: '500 ms', type: 'crash', node })), propose] });
  handIn({ 'own.json': JSON.stringify(own), 'ann.json': crashing('n2', 'n3'), 'ben.json': crashing('n1') });
  const { code, output } = await inProcess(
    'grade',
    ...['own', 'ann', 'ben'].map((name) => join(folder, `${name}.json`)),
  );
  expect([code, output.match(/(?<="outcome":")\w+/g)]).toEqual([0, ['solved', 'failed']]);
});

test('the zip of a class gives a row for each student, and none for clutter or earlier grades', async () => {
  const mac = edited(zip({ 'é.synod': RUN, '__MACOSX/._é.synod': 'x', '.DS_Store': 'x' }), 'flags', 0);
  const dos = Buffer.from(zip({ 'hw\\Xbung.txt': STEP }).toString('latin1').replaceAll('Xbung', '\x9Abung'), 'latin1');
  const all = zip({ '1/mac.zip': mac, '2/dos.synod': dos, '3/': '', '../../out.txt': STEP, 'Thumbs.db': 'x' });
  expect(await rowsOf({ class: all, 'old.csv': '\uFEFFfile;outcome;moves' })).toEqual({
    ...solved('class/1/mac.zip/é.synod', 'class/2/dos.synod/hw/Übung.txt', 'class/out.txt'),
    'class/3': saying('holds no .synod file'),
  });
  expect(readdirSync(folder).sort()).toEqual(['class', 'lab.yaml', 'old.csv']);
});

test.each([
  ['flags', 1, 'password'],
  ['method', 14, 'other than Deflate'],
  ['checksum', 0, 'damaged'],
  ['size', 5, 'damaged'],
  ['sizeHigh', 0x7000, 'too large'],
  ['mode', 0o120777, 'a link'],
] as const)('an entry with the %s %i gets a row, and the next is graded', async (field, value, reason) => {
  expect(await rowsOf({ z: edited(zip({ a: RUN, b: STEP }), field, value) })).toEqual({
    'z/a': saying(reason),
    'z/b': 'solved',
  });
});

test('a zip that is cut off, empty or beyond a limit costs no other student a grade', async () => {
  const many = zip({ a: STEP });
  many.writeUInt16LE(2001, many.length - 12);
  const deep = zip({ third: zip({ a: STEP, fourth: zip({ a: STEP }) }) });
  expect(
    await rowsOf({ z: zip({ cut: zip({ a: RUN }).subarray(0, 200), deep, many, none: zip({}), ok: STEP }) }),
  ).toEqual({
    'z/cut': saying('incomplete'),
    'z/deep/third/fourth': saying('only 3 deep'),
    'z/many': saying('more than 2,000 files'),
    'z/none': saying('holds no file'),
    ...solved('z/deep/third/a', 'z/ok'),
  });
});

test('no more is unpacked from a zip than its limit', async () => {
  const large = Buffer.alloc(600_000);
  const { entries } = await openZip(zip({ a: large, b: large }), new ZipBudget({ entries: 2, megabytes: 1 }));
  expect((await entries[0]!.read()).length).toBe(large.length);
  await expect(entries[1]!.read()).rejects.toThrow('more than 1 MB');
});

test('an empty folder among the files of a class gets a row, unlike one in the zip of a student', async () => {
  mkdirSync(join(folder, 'none'));
  expect(await rowsOf({ z: zip({ a: STEP, 'pictures/': '' }) })).toEqual({ 'z/a': 'solved', none: saying('holds no') });
});

test('a broken link gets a row, and a link to an enclosing folder is not followed', async () => {
  symlinkSync(folder, join(folder, 'loop'), 'junction');
  symlinkSync(join(folder, 'gone'), join(folder, 'link'), 'junction');
  expect(await rowsOf({ a: STEP })).toEqual({ a: 'solved', link: saying('no such file') });
});

test.each([
  ['n1 is elected by n2', 'n2 crashes', 0],
  ['n1 restarts', 'n2 crashes', 7],
  ['n1 is elected by n2, n1 replicates to n2, n3 is elected by n2', 'n2 crashes', 7],
])('after the teacher’s trace “%s”, grading “%s” exits with %i', async (trace, answer, code) => {
  handIn({ 'a.txt': answer });
  const challenge = CHALLENGE.replace('paxos', 'raft').replace('[]', `[${trace}]`);
  writeFileSync(join(folder, 'lab.yaml'), challenge);
  const result = await grade(join(folder, 'a.txt'));
  expect([result.code, result.errors.includes('own trace stops')]).toEqual([code, code === 7]);
});
