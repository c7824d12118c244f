/** Files made with engine 8 give the same results today. runs.test.ts replays its runs, and flags.test.ts reads its help. */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { parseScenario } from '#scenario/parse.ts';
import { openRunFile } from '#scenario/run-file.ts';
import { scenarioRun } from '#scenario/start.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { headerInEngine } from '#features/teaching/challenge/engines.ts';
import { eventsOf } from '../support/events.ts';
import { SLOW } from '../support/tiers.ts';
import { inProcess } from './in-process.ts';
import {
  ENGINE_8,
  ENGINE_9,
  ENGINE_10,
  ENGINE_11,
  ENGINE_12,
  jsonLines,
  RELEASE_10,
  RELEASE_11,
  withoutWording,
} from './released.ts';

const read = (name: string) => readFileSync(join(ENGINE_8, name), 'utf8');
const EXIT_CODES = {
  'by-hand-and-back': 0,
  'trace-impossible': 5,
  'trace-paxos': 0,
  'trace-raft': 0,
  'trace-two-values': 6,
};

// The last command of `then` never runs, so its expectations were judged on another run than the file describes.
it.each([...Object.entries(EXIT_CODES), ['then', 7]])(
  'the scenario %s gives its released result',
  async (name, exitCode) => {
    const { code, output } = await inProcess('run', join(ENGINE_8, `${name}.yaml`), '--only', 'checks');
    const { chosen, expectations, steps } = withoutWording(JSON.parse(read(`${name}.json`)));
    expect([code, jsonLines(output).at(-1)]).toMatchObject([
      exitCode,
      { chosen, expectations, ...(steps && { steps }) },
    ]);
  },
);

it.each(['then', 'by-hand-and-back'])('the recorded defaults of engine 8 give the header of %s', (name) => {
  const { header } = scenarioRun(parseScenario(read(`${name}.yaml`), name), 1);
  expect(headerInEngine(header, 8, null)).toEqual(openRunFile(read(`${name}.synod`), name).run.header);
});

// Recorded with 1.1.0: a run with `names` for each sentence that By hand stores, and for each rule corrected since.
it('By hand stores the same refusals, notes and replies, and gives the same digests', () => {
  const { headers, runs } = JSON.parse(read('sentences.json'));
  expect(runs.length).toBeGreaterThan(50);
  for (const { header, script, says, digest } of runs) {
    const cluster = new InlineCluster({ ...headers[header], script });
    cluster.runUntil(5_000_000);
    const stored = eventsOf(cluster.scheduler.log).flatMap((event) => {
      return event.why ?? event.reply?.text ?? (event.type === 'note' ? event.text : []);
    });
    expect({ says: [...new Set(stored)], digest: cluster.digest }).toEqual({ says, digest });
  }
});

it.each([
  ['1.1', ENGINE_8],
  ['1.2', ENGINE_9],
  ['engine 10', ENGINE_10],
  ['1.3', RELEASE_10],
  ['engine 11', ENGINE_11],
  ['1.4', RELEASE_11],
  ['2.0', ENGINE_12],
])('a script that uses the library of %s prints its released output', SLOW, async (_, folder) => {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-released-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  cpSync(join(folder, 'library'), cwd, { recursive: true });
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(root, join(cwd, 'node_modules', 'synod'), 'junction');
  const printed = await promisify(execFile)(process.execPath, ['use.mjs'], { cwd });
  // 1.4 gave no cause for this wait, which went to ballots that timed out before the timeout had adapted.
  const stdout = readFileSync(join(cwd, 'use.out.txt'), 'utf8').replace(
    '18919151,null,null]',
    '18919151,"timeout",[1]]',
  );
  expect(printed).toEqual({ stdout, stderr: '' });
});
