/** Released runs replay to their digests, inline and on threads. These expectations never change. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { CORRECTED_BOUNDS, CORRECTED_ROWS, CORRECTED_SERVICE } from './corrected-service.ts';
import { changedFields, fieldsOf, readFields, type Fields } from './fields.ts';
import { inProcess } from './in-process.ts';
import {
  correctVoters,
  filesEnding,
  ENGINE_4,
  ENGINE_5,
  ENGINE_6,
  ENGINE_7,
  ENGINE_8,
  ENGINE_9,
  ENGINE_10,
  ENGINE_11,
  ENGINE_12,
  FILES,
  jsonLines,
  readJson,
  RELEASE_10,
  RELEASE_11,
  TRACES_9,
  synod,
  withoutWording,
  type CliResult,
} from './released.ts';
import { breadth } from '../support/breadth.ts';
import { REPLAY_ADVICE } from '../support/replay-advice.ts';
import { SLOW, slowUnless } from '../support/tiers.ts';

interface Summary {
  readonly digest: string;
  readonly events: number;
  readonly at: number;
  readonly exact: boolean;
  readonly service?: object;
  readonly given?: { history?: string[]; trace?: string[] };
  readonly periods?: { act?: string; islands: { latency: { median: { us: number } } }[] }[];
  readonly chosen: { acceptedBy: number[] }[];
}

const FINDING = join(ENGINE_6, 'finding');
const SINCE_9 = [ENGINE_9, TRACES_9, ENGINE_10, RELEASE_10, ENGINE_11, RELEASE_11, ENGINE_12];
const runs = [FILES, ENGINE_4, ENGINE_5, ENGINE_6, FINDING, ENGINE_7, ENGINE_8, ...SINCE_9].flatMap((folder) =>
  filesEnding('.synod', folder)
    .filter((name) => SINCE_9.includes(folder) || !/-restored$|^comparison-|^solution$/.test(name))
    .map((name) => [name, folder]),
);

it('there are runs of every released engine', () => {
  expect(runs.length).toBeGreaterThanOrEqual(85);
});

/** A sample that covers every protocol and engine. */
const SOME = [
  'paxos-every-command',
  'multipaxos-configured',
  'slow-disk',
  'figure-8',
  'zab-truncated',
  'coordinator-gone',
  'tcp-cut',
  'given-paxos',
  'trace-impossible',
  'trace-truncated',
  'died',
  'cut-steps',
  'slow-network',
  'late-save',
];
/** A program's servers are processes, not threads. */
const PROGRAMS = ['lock-step', 'labels', 'labels-broken', 'term-falls', 'program-trace', 'flexible', 'throws'];
const onThreads = breadth(
  runs.filter(([name]) => SOME.includes(name)),
  runs.filter(([name, folder]) => !PROGRAMS.includes(name) && folder !== FINDING),
);

const LONG_RUNS = /^region-fails-|^power-cut$|^like-etcd$|^etcd-|^zookeeper-/;

const EXIT_CODES = { 'raft-violation': [6], throws: [8], 'no-phase-1': [6] };

function expectReleased(name: string, folder: string, { code, output, errors }: CliResult): void {
  const saved = readJson<Summary>(join(folder, `${name}.json`));
  const summary = jsonLines(output).at(-1)!;
  const { digest, events, at } = saved;
  correctVoters(name, saved.chosen);
  // Where steps can play the history of a given state, they have replaced its sentences.
  if (saved.given && (summary.given as Summary['given'])?.trace) delete saved.given.history;
  // An act is now worded as its period's title.
  for (const period of saved.periods ?? []) delete period.act;
  const key = `${basename(folder)}/${name}`;
  if (saved.service) Object.assign(saved.service, CORRECTED_SERVICE[key]);
  for (const [row, us] of Object.entries(CORRECTED_BOUNDS[key] ?? {}))
    saved.periods!.flatMap(({ islands }) => islands)[Number(row)]!.latency.median.us = us;
  for (const [row, fields] of Object.entries(CORRECTED_ROWS[key] ?? {}))
    Object.assign(saved.periods!.flatMap(({ islands }) => islands)[Number(row)]!, fields);
  expect({ errors, ...summary }, `${name}: ${REPLAY_ADVICE}`).toMatchObject({
    errors: '',
    digest,
    events,
    at,
    exact: true,
  });
  // Nothing else since engine 5 has been corrected, so those summaries must match in full.
  if (folder !== FILES && folder !== ENGINE_4)
    expect(summary).toMatchObject([ENGINE_8, ...SINCE_9].includes(folder) ? withoutWording(saved) : saved);
  expect(folder === FINDING ? [6] : (EXIT_CODES[name] ?? [0, 5, 6, 7]), name).toContain(code);
}

it('the runs of the first release replay to their digests, and print every released JSON field', SLOW, async () => {
  const found: Fields = new Map();
  for (const [name] of runs.filter(([, folder]) => folder === FILES)) {
    const result = await inProcess('replay', join(FILES, `${name}.synod`));
    expectReleased(name, FILES, result);
    for (const line of jsonLines(result.output)) fieldsOf('replay', line, found);
  }
  const text = readFileSync(join(import.meta.dirname, 'cli.txt'), 'utf8');
  const released = [...readFields(text.slice(text.indexOf('== Fields of --json')))];
  const changed = changedFields(new Map(released.filter(([line]) => line.startsWith('replay: '))), found);
  // None of these runs diverges; cli.test.ts replays one that does.
  expect(changed.filter((change) => !change.includes(': divergence.'))).toEqual([]);
});

for (const [name, folder] of runs.filter(([, folder]) => folder !== FILES))
  it(`the released run ${name} replays to its digest`, slowUnless(!LONG_RUNS.test(name)), async () =>
    expectReleased(name, folder, await inProcess('replay', join(folder, `${name}.synod`))),
  );

// The run on threads is the only quick one of the first release.
for (const [name, folder] of onThreads)
  it(
    `the released run ${name} replays to its digest on threads`,
    slowUnless(name === 'paxos-every-command'),
    async () =>
      expectReleased(
        name,
        folder,
        await synod(['replay', `${name}.synod`, '--json', '--host', 'threads'], { cwd: folder }),
      ),
  );
