/** What a page or an attempt holds of the teacher's file, and what a page or a report holds of the user. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { sessionText } from '#cluster/run-file/journal.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { sealText, unsealText } from '#cluster/run-file/sealed-text.ts';
import { reportText } from '#electron/main/files/report.ts';
import { challengePlayed } from '#features/teaching/challenge/library.ts';
import type { ChallengeHeader } from '#features/teaching/challenge/setup.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import { publicFile } from '#session/files/public-file.ts';
import { allStoryNames, storyText } from '#session/launch/stories.ts';
import { SLOW } from '#test/support/tiers.ts';
import { appInfo } from '../cluster.ts';

afterEach(() => void vi.unstubAllEnvs());

const SPOILERS = /secret|vote.not.saved/i;
const HOMEWORK = `# A secret at the top
synod: 1 # secret
title: "Homework #3"
about: |  # secret
  # A heading that students read
protocol: paxos
mutant: vote-not-saved
nodes: 3
commands:
  # secret
  - { at: 1 s, type: propose, node: n1, # secret
      value: "red # 2" }
until: 60 s
challenge:
  goal: [two values]
  moves: [propose, crash, restart, partition]
  par: 4
  explanation: >
    The secret: нет votes 🌱.
  hidden: true
#secret at the end`;
const TRACE = 'synod: 1\ntitle: Steps\nprotocol: paxos\nnames: [A, B, C]\n# secret\ntrace:';

const published = (text: string, name = 'a.yaml') => publicFile({ name, text, seed: null }, false).text;
const startOf = (text: string) => scenarioRun(parseScenario(text, 'a.yaml'), 1);

function savedRun(text: string) {
  const { header, title, comments = [] } = startOf(text);
  const cluster = new InlineCluster(header);
  cluster.runUntil(2_000_000);
  const { seq, digest } = cluster.scheduler.log;
  const end = { at: cluster.now, seq };
  const file = { title, app: '1', run: cluster.run(), end, digest, marks: [], expect: null };
  const { tree } = parseRunFile(runFileText(file), 'a.synod');
  return {
    ...file,
    tree: { ...tree, branches: tree.branches.map((one) => ({ ...one, written: { comments: [...comments] } })) },
  };
}

test.each([
  ['as written', HOMEWORK],
  ['from Windows', `\uFEFF${HOMEWORK.replaceAll('\n', '\r\n')}`],
  [
    'in other spellings',
    HOMEWORK.replace('mutant: vote-not-saved', 'Mutant: Vote Not Saved').replace('hidden: true', 'Hidden: yes'),
  ],
  ['with a pasted space', HOMEWORK.replace('nodes: 3', 'nodes:\u00a03')],
  ['in JSON', JSON.stringify(parse(HOMEWORK))],
  [
    'with steps in a block',
    `${TRACE} |\n  # secret\n  A prepares 1 for "a # b" with A, B // secret\n  Note over A: secret\nseed: 4`,
  ],
  [
    'with steps in a list',
    `${TRACE}\n  - A prepares 1 for red with A, B # secret\n  - "A sends accept to B # secret"\n  - // secret\n  - B: prepares 2 for blue with C // secret`,
  ],
])('a page has no comment or spoiler of a file %s, and plays the same', (_how, text) => {
  expect(text).toMatch(SPOILERS);
  expect(published(text)).not.toMatch(SPOILERS);
  expect(startOf(published(text)).header).toEqual(startOf(text).header);
  expect(published(published(text))).toBe(published(text));
});

test('a page keeps a flaw that is not hidden, and drops the name of a challenge’s file', () => {
  expect(published(HOMEWORK.replace('hidden: true', ''))).toContain('mutant: vote-not-saved');
  expect(publicFile({ name: 'a.b/vote-not-saved.yaml', text: HOMEWORK, seed: 2 }, true).name).toBe('challenge.yaml');
});

test('every story, lesson, challenge and comparison says the same in a page', SLOW, () => {
  for (const name of allStoryNames) {
    const [before, after] = [storyText(name), published(storyText(name))].map((text) =>
      parse(text, (key, value) => (key === 'explanation' ? unsealText(value as string).trim() : value)),
    );
    expect(after, name).toEqual(before);
  }
});

test('an attempt and its journal hold the explanation sealed, and no comment of the challenge', () => {
  const file = savedRun(`${HOMEWORK}\ntrace:\n  - n1 prepares 1 for red with n2 # secret`);
  const journal = sessionText({ ...file, branches: file.tree.branches, live: file.tree.front }, {} as never);
  expect(runFileText(file) + journal).not.toMatch(SPOILERS);
  const { explanation } = parseRunFile(runFileText(file), 'a.synod').run.header.challenge!;
  expect(unsealText(explanation!)).toBe('The secret: нет votes 🌱.');
  expect(Buffer.from(explanation!.slice('sealed:'.length), 'base64').toString()).not.toMatch(SPOILERS);
});

test('a seal never changes, and does not count towards the length of an explanation', () => {
  expect(unsealText('sealed:R47Ips0wAqoqj08=')).toBe('Restart n2.');
  const explained = (text: string) => startOf(HOMEWORK.replace('The secret: нет votes 🌱.', text));
  expect(unsealText(explained(sealText('я'.repeat(1000))).header.challenge!.explanation!)).toHaveLength(1000);
  expect(() => explained('я'.repeat(1001))).toThrow('at most 1000 characters');
});

test('an older attempt is sealed when it is saved again or exported, and is the same challenge', () => {
  const old = readFileSync('test/released/engine-6/solution.synod', 'utf8');
  const { header } = JSON.parse(old);
  for (const text of [runFileText(parseRunFile(old, 'a.synod')), published(old, 'a.synod')]) {
    expect(text).not.toContain(header.challenge.explanation.slice(0, 20));
    const again = parseRunFile(text, 'a.synod');
    expect([challengePlayed(again.run.header as ChallengeHeader).id, again.digest]).toEqual([
      'fewest-cuts',
      JSON.parse(old).digest,
    ]);
  }
});

test('a page of a saved run has no comments on its steps', () => {
  const text = runFileText(savedRun(`${TRACE}\n  - A prepares 1 for red with A, B # secret`));
  expect(text).toMatch(SPOILERS);
  expect(published(text)).not.toMatch(SPOILERS);
  expect(parseRunFile(published(text), 'a').run).toEqual(parseRunFile(text, 'a').run);
});

test('a page and a report leave the home folder out of an older run’s command', async () => {
  vi.stubEnv('HOME', '/data/ada').stubEnv('USERPROFILE', '/data/ada');
  const run = JSON.parse(readFileSync('test/released/engine-11/throws.synod', 'utf8'));
  run.header.config.command = 'node /data/ada/kv.mjs';
  const page = JSON.parse(published(JSON.stringify(run)));
  expect([page.header.config.command, page.digest]).toEqual(['node ~/kv.mjs', run.digest]);
  const identity = { home: '/data/ada', user: 'ada', host: 'lab-7' };
  const report = await reportText(appInfo, JSON.stringify({ ...run, title: 'ada on lab-7' }), 'no.log', identity);
  expect(report).not.toMatch(/\bada\b|lab-7/);
  expect(JSON.parse(report).run.header).toEqual(page.header);
});
