import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { practiceCommand } from '#features/teaching/cli/practice/options.ts';
import { practice } from '#features/teaching/cli/practice/practice.ts';
import { escaped } from '#view/picture/svg.ts';
import { writtenQuestions, type WrittenQuestion } from '#test/support/teaching/practice.ts';
import { stepsOf } from '../../lesson/learner.ts';
import { SLOW } from '#test/support/tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-practice-'));

afterEach(() => void vi.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

async function printed(args: string, ...more: string[]): Promise<string> {
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => ((text += String(chunk)), true));
  expect(await practice(practiceCommand.read([...args.split(' '), ...more]))).toBe(0);
  return text;
}

async function saved(args: string, name: string): Promise<string> {
  expect(await printed(args, '--out', join(folder, name))).toBe('');
  return readFileSync(join(folder, name), 'utf8');
}

async function sheetAndKey(args: string, name: string): Promise<[string, string]> {
  const [sheet, key] = [join(folder, `${name}.HTML`), join(folder, `${name}-key.HTML`)];
  expect(await printed(args, '--out', sheet)).toContain(key);
  return [readFileSync(sheet, 'utf8'), readFileSync(key, 'utf8')];
}

it('a seed gives the same bytes in a file and on standard output, and another seed other questions', SLOW, async () => {
  const text = await printed('Raft --seed 7 --questions 2');
  expect(await saved('raft --seed 7 --questions 2', 'set.yaml')).toBe(text);
  expect(writtenQuestions(await printed('raft --seed 8 --questions 2'))).not.toEqual(writtenQuestions(text));
});

it('a set without --seed names the seed that repeats it', async () => {
  const text = await printed('paxos --questions 1');
  expect(await printed(`paxos --questions 1 --seed ${/^title: .* seed (\d+)$/m.exec(text)![1]}`)).toBe(text);
});

it.each(['raft', 'paxos', 'multipaxos'])('a %s set fails if a wrong answer is marked right', SLOW, async (protocol) => {
  const lesson = parse(await printed(`${protocol} --seed 3 --questions 2`));
  for (const step of lesson.steps as WrittenQuestion[]) {
    for (const marked of step.answers.filter(({ right }) => !right)) {
      const answers = step.answers.map((one) => ({ ...one, right: one === marked || undefined }));
      expect(() => stepsOf(JSON.stringify({ ...lesson, steps: [{ ...step, answers }] }))).toThrow(
        'is marked right, but',
      );
    }
  }
});

it.each(['raft', 'paxos', 'multipaxos'])(
  'the %s sheet has the lesson’s questions, and answers only in its key',
  SLOW,
  async (protocol) => {
    const args = `${protocol} --seed 7 --questions 2`;
    const [sheet, key] = await sheetAndKey(args, protocol);
    const articles = sheet.split('<article').slice(1);
    writtenQuestions(await printed(args)).forEach(({ say, answers, explain, start }, i) => {
      const right = answers.findIndex((one) => one.right);
      const votes = JSON.stringify(start.given).match(protocol === 'raft' ? /[[,]\d+/g : /@|"value"/g)!;
      expect(articles[i]).toContain(say);
      expect(articles[i]!.match(/class="box"/g)).toHaveLength(votes.length);
      answers.forEach(({ text }, place) => expect(articles[i]).toContain(`(${'abcd'[place]}) ${text}<`));
      expect(key).toContain(`<b>(${'abcd'[right]}) ${answers[right]!.text}.</b> ${escaped(explain)}`);
      expect(sheet).not.toContain(escaped(explain));
    });
    expect(sheet).not.toContain('seed');
    expect(sheet + key).not.toMatch(/<script|<link|src=|url\(/);
  },
);

it('a sheet’s key and seed go to a second file, which replaces nobody’s work', async () => {
  const args = 'paxos --seed 424242 --questions 1';
  const pages = await sheetAndKey(args, 'both');
  expect(pages.map((page) => /424242|class="answer"/.test(page))).toEqual([false, true]);
  writeFileSync(join(folder, 'mine-key.HTML'), 'My own key');
  await expect(sheetAndKey(args, 'mine')).rejects.toThrow('mine-key.HTML exists');
  expect(existsSync(join(folder, 'mine.HTML'))).toBe(false);
});

it('a key does not replace the students’ sheet, but another key', async () => {
  const args = 'paxos --seed 7 --questions 1 --part';
  await saved(`${args} questions`, 'exam.html');
  await expect(saved(`${args} key`, 'exam.html')).rejects.toThrow('is not an answer key');
  await saved(`${args} key`, 'answers.html');
  expect(await saved(`${args} key --seed 8`, 'answers.html')).toContain('seed 8');
});

it('the questions and the key can be saved apart, each with page numbers', async () => {
  const questions = await saved('paxos --seed 7 --questions 1 --part questions', 'questions.html');
  const key = await saved('paxos --seed 7 --questions 1 --part key', 'key.html');
  expect([questions, key].map((page) => page.match(/<article class="\w+/g))).toEqual([
    ['<article class="question'],
    ['<article class="answer'],
  ]);
  for (const page of [questions, key]) expect(page).toContain('counter(page)');
});

it('a sheet shares its code with its key, and not with another set', async () => {
  async function codeOf(seed: number, part: string): Promise<string> {
    const page = await saved(`paxos --seed ${seed} --questions 1 --part ${part}`, `${part}-${seed}.html`);
    return /Sheet ([0-9A-F]{6})</.exec(page)![1]!;
  }
  const code = await codeOf(7, 'questions');
  expect(await codeOf(7, 'key')).toBe(code);
  expect(await codeOf(8, 'key')).not.toBe(code);
});

it.each([
  ['raft --part key', 'add --out NAME.html'],
  ['paxos --focus last-term-only', 'must be one of most-votes-win'],
  ['zab', 'must be one of paxos, multipaxos, raft'],
  ['--seed 1', 'PROTOCOL'],
  ['raft --questions 0', 'from 1 to 30'],
  ['raft --questions 31', 'from 1 to 30'],
  ['raft --seed -1', '--seed'],
  ['raft --out set.pdf', 'an .html sheet'],
])('synod practice %s is refused', (args, message) => {
  expect(() => practiceCommand.read(args.split(' '))).toThrow(message);
});
