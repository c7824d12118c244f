/** Files made with engine 10 give the same results today. runs.test.ts replays its runs, and flags.test.ts reads its help. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseScenario } from '#scenario/parse.ts';
import { openRunFile } from '#scenario/run-file.ts';
import { scenarioRun } from '#scenario/start.ts';
import { headerInEngine } from '#features/teaching/challenge/engines.ts';
import { SLOW } from '../support/tiers.ts';
import { ENGINE_10, jsonLines, synod, withoutWording } from './released.ts';

const read = (name: string) => readFileSync(join(ENGINE_10, name), 'utf8');

it.each(['links', 'cut-steps', 'cut-tcp'])('the recorded defaults of engine 10 give the header of %s', (name) => {
  const { header } = scenarioRun(parseScenario(read(`${name}.yaml`), name), 1);
  expect(headerInEngine(header, 10, null)).toEqual(openRunFile(read(`${name}.synod`), name).run.header);
});

it.each([
  ['decree.mjs', 'labels.yaml', 'labels', 0],
  ['forgets-promise.mjs', 'labels.yaml', 'labels-broken', 6],
  ['forgets-term.mjs', 'term-falls.yaml', 'term-falls', 6],
])('the program %s gives its released result in %s', SLOW, async (program, trace, name, exitCode) => {
  const args = ['run', trace, '--program', `node ${program}`, '--seed', '1', '--only', 'checks', '--json'];
  const { code, output } = await synod(args, { cwd: ENGINE_10 });
  const { chosen, steps } = withoutWording(JSON.parse(read(`${name}.json`)));
  expect([code, jsonLines(output).at(-1)]).toMatchObject([exitCode, { chosen, steps }]);
});
