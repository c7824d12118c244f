/** Files made with engine 7 give the same results today. runs.test.ts replays its runs, and flags.test.ts reads its help. */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '../../build/setup/paths.mjs';
import { ProgressFile } from '#features/teaching/desktop/progress-file.ts';
import { claimDataFolder } from '#session/files/data-folder.ts';
import { openRunFile } from '../../src/scenario/run-file.ts';
import { parseScenario } from '../../src/scenario/parse.ts';
import { scenarioRun } from '../../src/scenario/start.ts';
import { headerInEngine } from '#features/teaching/challenge/engines.ts';
import { breadth } from '../support/breadth.ts';
import { typeErrors } from '../support/library-types.ts';
import { inProcess } from './in-process.ts';
import { ENGINE_7, filesEnding, jsonLines, synod } from './released.ts';
import { SLOW, slowUnless } from '../support/tiers.ts';
import { APP_ORIGIN } from '#electron/main/security/asset.ts';

const read = (name: string) => readFileSync(join(ENGINE_7, name), 'utf8');
const runs = filesEnding('.synod', ENGINE_7);

function copy(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-released-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(join(ENGINE_7, name), folder, { recursive: true });
  return folder;
}

for (const name of runs)
  it(`the scenario ${name} gives its released result`, slowUnless(name === 'raft-violation'), async () => {
    const { code, output } = await inProcess('run', join(ENGINE_7, `${name}.yaml`), '--only', 'checks');
    const [{ chosen, violation, expectations }] = jsonLines(read(`${name}.json`));
    expect([code, jsonLines(output).at(-1)]).toMatchObject([
      violation === null ? 0 : 6,
      { chosen, violation: violation && { check: violation.check, at: violation.at }, expectations },
    ]);
  });

it.each(runs)('the recorded defaults of engine 7 give the header of %s', (name) => {
  const { header } = scenarioRun(parseScenario(read(`${name}.yaml`), name), 1);
  expect(headerInEngine(header, 7, null)).toEqual(openRunFile(read(`${name}.synod`), name).run.header);
});

it.each(['practice-paxos-seed-7', 'practice-raft-seed-7'])('the set %s plays to its end', SLOW, async (name) => {
  const { code, output } = await inProcess('run', join(ENGINE_7, `${name}.yaml`));
  const steps = read(`${name}.yaml`).match(/^ {2}- say:/gm)!.length;
  expect([code, jsonLines(output).at(-1)]).toMatchObject([0, { steps, played: steps, problems: [] }]);
});

it('the data folder keeps its practice answers', async () => {
  const folder = copy('data');
  expect(claimDataFolder(folder, '2.0.0')).toBeNull();
  const problems: unknown[] = [];
  const note = (problem: unknown) => void problems.push(problem);
  const { entries } = await new ProgressFile({
    folder,
    profile: folder,
    origin: APP_ORIGIN,
    showProblem: note,
    report: note,
  }).load();
  expect({ entries, problems }).toMatchObject({
    entries: [{ id: 'practice raft 7', step: 2, picks: [0, 0], checksum: '96a3aa45' }],
    problems: [],
  });
});

it.each([7, 8, 9, 10, '10/release', 11, '11/release', 12])(
  'code that was written against the types of engine %s still compiles',
  SLOW,
  (engine) => {
    const released = (name: string) =>
      JSON.stringify(join(import.meta.dirname, `engine-${engine}`, 'library', `${name}.cjs`));
    const results = ['Cluster', 'Command', 'HistoryResult', 'RunEvent', 'RunResult', 'TestResult'];
    const options = ['ClusterOptions', 'RunOptions', 'HistoryOptions', 'TestOptions'];
    // Assignment alone would not notice that an optional field is gone.
    const keeps = (name: string, now: string) =>
      `export const keys${name}: keyof ${now}.${name} = null! as keyof oldTypes.${name};`;
    const lines = [
      `import type * as old from ${released('index')}; import type * as oldTypes from ${released('types')};`,
      `import type * as now from './index.cjs'; import type * as nowTypes from './types.cjs';`,
      'export const library: typeof old = null! as typeof now;',
      'export const command: now.Command = null! as old.Command;',
      ...results.map((name) => keeps(name, 'now')),
      ...results
        .filter((name) => name !== 'Command')
        .map((name) => `export const a${name}: old.${name} = null! as now.${name};`),
      ...options.map((name) => keeps(name, 'nowTypes')),
    ];
    expect(typeErrors(lines.join('\n'))).toEqual([]);
  },
);

it('a script that uses every export of the library prints its released output', SLOW, async () => {
  const cwd = copy('library');
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(root, join(cwd, 'node_modules', 'synod'), 'junction');
  expect(await synod(['new', 'alice', '--language', 'javascript'], { cwd })).toMatchObject({ code: 0 });
  // The stages before the one with the bug take a fifth of the test's time, however fast the machine is.
  const script = read('library/use.mjs').replace('seconds: 300', `seconds: ${breadth(60, 300)}`);
  writeFileSync(join(cwd, 'use.mjs'), script);
  const printed = await promisify(execFile)(process.execPath, ['use.mjs'], { cwd });
  expect(printed).toEqual({ stdout: read('library/use.out.txt'), stderr: '' });
});
