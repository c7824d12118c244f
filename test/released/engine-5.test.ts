/** Files made with engine 5 give the same results today. runs.test.ts replays its runs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { identify, readChallenge } from '#features/teaching/challenge/library.ts';
import { parseRunFile } from '#cluster/run-file/run-file.ts';
import type { ChallengeHeader } from '#features/teaching/challenge/setup.ts';
import { challenges } from '../../src/protocols/challenges.ts';
import { gradeText } from '../support/teaching/challenges.ts';
import { GRADED, ENGINE_5, jsonLines, synod } from './released.ts';
import { SLOW } from '../support/tiers.ts';

const read = (...path: string[]) => readFileSync(join(ENGINE_5, ...path), 'utf8');
const call = (line: string) => synod(line.split(' '), { cwd: ENGINE_5 });
const summariesIn = (output: string) => jsonLines(output).filter(({ type }) => type === 'summary');

it('the comparison replays both clusters to their summaries', async () => {
  const { code, output, errors } = await call('replay comparison-on-one.synod --json');
  expect([code, errors]).toEqual([0, '']);
  expect(summariesIn(output)).toMatchObject(jsonLines(read('comparison-on-one.json')));
});

it.each([
  ['lesson-3.yaml', 'Why a proposer gives up its value', 'No, blue is chosen too'],
  ['lesson-8.yaml', 'Figure 8: when a majority is not enough', 'No, n2 and n3 refuse'],
])('a teacher’s copy of %s plays to its end', SLOW, async (file, title, answer) => {
  const { code, output, errors } = await call(`run ${file} --host inline --json`);
  expect([code, errors]).toEqual([0, '']);
  expect(jsonLines(output).slice(-2)).toMatchObject([
    { step: 11, answer },
    { title, steps: 11, played: 11, problems: [] },
  ]);
});

it('the released lock-step program runs unchanged, with the same result', SLOW, async () => {
  const args = ['run', '--program', 'node raft.mjs', ...'--nodes 3 --seed 3 --until 4 --json'.split(' ')];
  const { code, output, errors } = await synod(args, { cwd: join(ENGINE_5, 'program') });
  expect([code, errors]).toEqual([0, '']);
  const [{ events, chosen, packets, program }] = jsonLines(read('lock-step.json'));
  expect(summariesIn(output)).toMatchObject([{ events, chosen, packets, program }]);
});

describe('solutions', () => {
  it.each(['fewest-cuts', 'fewest-cuts.yaml'])('synod grade %s prints its released output', SLOW, async (challenge) => {
    const output = read('solution.grade.txt');
    expect(await call(`grade ${challenge} solution.synod --json`)).toEqual({ code: 0, output, errors: GRADED });
  });

  // For each challenge: a solution at par, another solution, and a failed attempt.
  it.each(jsonLines(read('solutions', 'grades.jsonl')))('$file keeps its grade', SLOW, ({ file, ...row }) => {
    const [name] = file.split('/');
    const { outcome, moves, branch, reason } = row;
    const grade = gradeText(readChallenge(challenges[name], name), read('solutions', file));
    expect(grade).toEqual({ outcome, moves, branch, reason });
  });

  // Engine 5 gave these IDs to copies of the challenges whose par was changed to 20. They must not change, because best
  // results are stored under them.
  it.each([
    ['fewest-cuts', '52e0cb3f'],
    ['read-the-past', '3a5a8e14'],
    ['elect-the-underdog', 'b398632c'],
    ['find-the-raft-flaw', '9770b823'],
  ])('the challenge %s keeps its ID, and so does a teacher’s variant of it', (name, id) => {
    const header = parseRunFile(read('solutions', name, 'par.synod'), name).run.header as ChallengeHeader;
    expect(identify(header).id).toBe(name);
    expect(identify({ ...header, challenge: { ...header.challenge, par: 20 } }).id).toBe(id);
    expect(identify(readChallenge(challenges[name].replace(/par: \d+/, 'par: 20'), name).header).id).toBe(id);
  });
});
