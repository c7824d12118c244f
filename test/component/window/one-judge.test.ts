/** The same set-up and sentence get the same verdict and warning from every command, the library and the window. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import ChallengeCard from '#renderer/features/teaching/ChallengeCard.vue';
import ScenarioCard from '#renderer/panels/story/ScenarioCard.vue';
import { runScenario, startCluster } from '../../../src/index.ts';
import { inProcess } from '#test/released/in-process.ts';
import { SLOW } from '#test/support/tiers.ts';
import { clear, flushThrottled, one, play, scene, settled, show } from '../support/mounting.ts';

afterEach(clear);

interface Setup {
  readonly protocol: string;
  readonly config?: object;
  readonly links?: readonly object[];
  /** The commands at 0 s, 3 s and 4 s. */
  readonly commands: readonly (readonly object[])[];
}

const TIMES = ['0 s', '3 s', '4 s'];
const UNTIL = '6 s';
const red = { type: 'propose', node: 'n1', value: 'red' };
const apart = { type: 'partition', groups: [['n1'], ['n2'], ['n3']] };
const ask = (node: string, operation: string, server: string) => ({
  type: 'request',
  node,
  request: { type: 'operate', operation, server },
});
const campaign = { type: 'request', node: 'n1', request: { type: 'campaign' } };
const paxos: Setup = { protocol: 'paxos', commands: [[red]] };
const raft: Setup = {
  protocol: 'raft',
  config: { load: { sessions: 0 }, reads: 'local' },
  commands: [[campaign], [ask('c1', 'put x = 3', 'n1')], [ask('c2', 'get x', 'n3')]],
};
const stale: Setup = { ...raft, links: [{ from: 'n1', to: 'n3', settings: { latency: '2 s' } }] };
const silent: Setup = { ...raft, commands: [[apart], raft.commands[1]!] };

/** @param warning a part of the warning that every place must give; `null` if none may warn */
async function judgeEverywhere(sentence: string, warning: string | null, { commands, protocol, config, links }: Setup) {
  const on = await scene();
  const path = (name: string) => join(on.bridge.folder, name);
  const file = (name: string, fields: object) => (writeFileSync(path(name), JSON.stringify(fields)), path(name));
  const shared = { synod: 1, title: 'T', about: 'A', nodes: 3, seed: 1, network: { latency: '50 ms' }, links };
  const timed = {
    ...shared,
    until: UNTIL,
    commands: commands.flatMap((some, i) => some.map((command) => ({ at: TIMES[i], ...command }))),
  };
  const scenario = file('scenario.json', { ...timed, protocol, config, expect: [sentence] });
  const compare = [1, 2].map(() => ({ protocol, config }));
  const steps = [{ say: 'Watch.', for: UNTIL, expect: [sentence] }];
  // The crash is the player's move, without which the challenge would get a warning of its own.
  const rules = { goal: [sentence, 'n2 crashes'], moves: ['crash'], par: 1 };
  const challenge = file('challenge.json', { ...timed, protocol, config, challenge: rules });

  const said: Record<string, readonly [isPassed: boolean, text: string]> = {};
  const command = async (place: string, ...args: Parameters<typeof inProcess>) => {
    const { code, output } = await inProcess(...args, '--strict');
    expect([0, 7], `${place}: ${output.slice(-500)}`).toContain(code);
    said[place] = [
      code === 0,
      output
        .trim()
        .split('\n')
        .flatMap((line) => JSON.parse(line).warnings ?? [])
        .join(),
    ];
  };
  const open = async (name: string) => {
    on.bridge.picked = name;
    await on.files.open();
    await settled();
  };

  await command('run', 'run', scenario, '--out', path('run.synod'));
  await command('replay', 'replay', path('run.synod'));
  await command('compare', 'compare', file('compare.json', { ...timed, compare, expect: [sentence] }));
  await command('lesson', 'run', file('lesson.json', { ...timed, until: undefined, protocol, config, steps }));
  const cluster = await startCluster(scenario, { strict: true });
  cluster.advance(UNTIL);
  const results = { runScenario: await runScenario(scenario, { strict: true }), startCluster: cluster.result() };
  for (const [place, { exitCode, warnings }] of Object.entries(results))
    said[place] = [exitCode === 0, warnings.join()];

  await open('scenario.json');
  show(ScenarioCard);
  await play(on, 7_000_000);
  on.bridge.flushTimeline();
  await flushThrottled();
  said.window = [
    one('.lesson li .icon').dataset.state === 'met',
    one('.lesson').querySelector('.warn-text')?.textContent ?? '',
  ];

  await open('challenge.json');
  show(ChallengeCard, { challenge: on.run.session!.header.challenge });
  await play(on, 5_000_000);
  await on.run.command({ type: 'crash', node: 2, point: 'now' });
  await play(on, 2_000_000);
  await flushThrottled();
  const card = one('.challenge .verdict').textContent.replace('Solved, at par', '').trim();
  said.card = [card === '', card];
  on.bridge.picked = 'attempt.synod';
  await on.files.save(true);
  await command('grade', 'grade', challenge, path('attempt.synod'));

  const wanted = warning === null ? [true, ''] : [false, expect.stringContaining(warning)];
  expect(said).toEqual(Object.fromEntries(Object.keys(said).map((place) => [place, wanted])));
}

type Case = Parameters<typeof judgeEverywhere>;

it.each<Case>([
  ['never Linearizability violated', 'no operation was answered', silent],
  ['never two values', null, paxos],
])('"%s" is judged alike everywhere: %s', judgeEverywhere);

it.each<Case>([
  ['never redd chosen', 'nobody proposes "redd". Did you mean red?', paxos],
  ['never red chosen', null, { ...paxos, commands: [[apart, red]] }],
  ['never two values', 'nobody proposes a value', { ...paxos, commands: [] }],
  ['never two values within 1 min', 'was watched for only 6 s', paxos],
  ['never "commit blue" chosen', 'nobody proposes "blue"', { ...paxos, protocol: 'twophase' }],
  ['never "put X = 3" chosen', 'Did you mean put x = 3?', raft],
  ['never "put x = 3" chosen', null, silent],
  ['never c2 answered', 'c2 asks for nothing', { ...silent, protocol: 'zab' }],
  ['never Linearizability violated', null, { ...raft, protocol: 'multipaxos', config: { load: { sessions: 0 } } }],
  ['never IdsUnique violated', 'no operation was answered', silent],
  ['never two values', 'servers crashed', { ...raft, commands: [[1, 3].map((node) => ({ type: 'crash', node }))] }],
  ['Linearizability violated', null, stale],
])('"%s" is judged alike everywhere: %s', SLOW, judgeEverywhere);
