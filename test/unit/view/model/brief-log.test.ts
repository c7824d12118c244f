/** The short lines of the log beside the stage. */
import { describe, expect, it } from 'vitest';
import { createWorld } from '#cluster/world/world.ts';
import { withNames } from '#util/names.ts';
import { subjectsText } from '#view/model/node-log/brief-line.ts';
import { logRow, plainSentence } from '#view/text/log.ts';
import { briefLinesOf } from '#test/support/view/brief-lines.ts';
import { primaryCopy, programRun } from '#test/support/programs/memory-programs.ts';
import { reportedJson } from '#test/support/reported.ts';
import { libraryRun, played, runOf } from '#test/support/scenarios.ts';
import { SLOW } from '#test/support/tiers.ts';

const scenario = (setup: string, seconds: number, ...commands: string[]) =>
  played(
    runOf(
      `{ synod: 1, title: T, seed: 7, ${setup}, commands: [${commands.map((one) => `{ ${one} }`)}], until: ${seconds} s }`,
    ),
  );
const propose = (at: number, node: number, value: string) =>
  `at: ${at} s, type: propose, node: n${node}, value: ${JSON.stringify(value)}, slot: 1`;
const split = (at: number, groups: string) => `at: ${at} s, type: partition, groups: ${groups}`;
const texts = (cluster, only: number | null = null) => briefLinesOf(cluster, { only }).map(({ text }) => text);
const ofStory = (name: string) => briefLinesOf(played(libraryRun(name)));
const PAXOS = 'protocol: paxos, nodes: 5, network: { latency: 100 ms }';
const QUIET = 'nodes: 3, clients: 1, network: { latency: 100 ms }, config: { load: { sessions: 0 } }';
const WRITE = 'at: 8 s, type: request, node: c1, request: { type: operate, operation: put x = 5 }';

describe('an uncontested decision', () => {
  it('takes six lines in Paxos', () => {
    expect(texts(scenario(PAXOS, 3, propose(1, 3, 'ocean'))).slice(1)).toEqual([
      'n3 wants ocean, prepares 1.3',
      'n1–n5 promise 1.3',
      'n3 asks to accept ocean',
      'n1–n5 accept ocean',
      'ocean is chosen',
      'n1–n5 learn ocean',
    ]);
  });

  it('takes five in two-phase commit', () => {
    expect(texts(scenario('protocol: twophase, nodes: 3', 5, propose(1, 1, 'red'))).slice(1)).toEqual([
      'n1 asks to prepare red',
      'n2 n3 vote yes',
      'n1 decides to commit',
      'red is committed',
      'n2 n3 commit red',
    ]);
  });

  it.each([
    ['raft', /^n\d appends 2: x=5; n\d n\d store 2; 2 x=5 is committed$/],
    ['zab', /^n\d proposes 1: x=5; n\d n\d log 1; 1 x=5 is committed$/],
    ['multipaxos', /^n\d proposes 1: x=5; n\d n\d accept 1; 1 x=5 is chosen$/],
  ])('takes three in %s, between the request and its reply', (protocol, pattern) => {
    const lines = texts(scenario(`protocol: ${protocol}, ${QUIET}`, 10, WRITE)).slice(-5);
    expect([lines[0], lines.slice(1, 4).join('; '), lines[4]]).toEqual([
      'c1 sends x = 5',
      expect.stringMatching(pattern),
      'c1 gets a reply: done',
    ]);
  });
});

it('a line does not grow across an act', () => {
  const lines = texts(scenario(PAXOS, 1.15, propose(1, 3, 'ocean'), 'at: 1.05 s, type: crash, node: n5'));
  expect(lines.slice(-3)).toEqual(['n3 promises 1.3', 'n5 crashed', 'n1 n2 n4 promise 1.3']);
});

describe('retries', () => {
  const MINORITY = [split(0, '[[n1, n2], [n3, n4, n5]]'), propose(1, 1, 'red')];

  it('fold into the latest, with the answers to them', () => {
    const cluster = scenario(PAXOS, 30, ...MINORITY);
    expect(texts(cluster).slice(2).join('; ')).toMatch(/^n1 prepares (\d+)\.1, its \1th try; n1 n2 promise \1\.1$/);
    expect(texts(cluster, 2).slice(2).join('; ')).toMatch(/^n2 promises (\d+)\.1 \(\1th in a row\)$/);
  });

  it('do not fold across an act', () => {
    const lines = texts(scenario(PAXOS, 60, ...MINORITY, split(20, '[[n1, n2, n3, n4, n5]]')));
    expect(lines.filter((line) => /prepares|partition ended/.test(line)).join('; ')).toMatch(
      /^n1 prepares [^;]* try; The partition ended; n1 prepares [^;]* try$/,
    );
  });

  it('keep the first ballots of a duel', () => {
    const lines = texts(scenario(PAXOS, 5, propose(1, 1, 'red'), propose(1.01, 5, 'blue')));
    expect(lines).toEqual(expect.arrayContaining(['n1 wants red, prepares 1.1', 'n1 gives up 1.1']));
    expect(lines).toContain('n5 wants blue, prepares 1.5');
  });

  it('of a client are one line until it is answered', SLOW, () => {
    const down = [1, 2].map((node) => `at: 7 s, type: crash, node: n${node}`);
    const lines = texts(scenario(`protocol: raft, ${QUIET}`, 40, ...down, WRITE));
    expect(lines.filter((line) => line.includes('no answer'))).toEqual([expect.stringMatching(/\(\d+ tries\)$/)]);
  });
});

it('an adoption names the vote that forced it, and the loser has an ending', () => {
  expect(ofStory('adopted-value').map(({ text, reason }) => `${text}: ${reason}`)).toEqual(
    expect.arrayContaining([
      'n5 must propose red, not blue: n2 reported its vote for red in ballot 1.1.',
      'blue lost instance 1 to red: n2 reported its vote for red in ballot 1.1, so n5 had to propose that.',
    ]),
  );
});

it('a retry in a second slot reads as a repeat', () => {
  expect(ofStory('gap-and-no-op').map(({ text }) => text)).toContain('4 repeats 2, no effect');
});

it('a discarded entry says what it held', SLOW, () => {
  expect(ofStory('figure-8').map(({ reason }) => reason)).toContain(
    'It had c1: put x = red there, and the leader does not.',
  );
});

it('a server discards an entry before it stores the one that replaces it', SLOW, () => {
  const own = texts(played(libraryRun('figure-8')), 2);
  const at = own.findIndex((text) => text.includes('discards its old entry 2'));
  expect(own[at + 1]).toMatch(/^n2 stores 2/);
});

it('an election names its voters', () => {
  const campaign = 'at: 0 s, type: request, node: n2, request: { type: campaign }';
  expect(texts(scenario(`protocol: raft, ${QUIET}`, 1, campaign)).join('; ')).toContain(
    'n2 asks for votes; n1 n3 vote for n2; n2 becomes leader',
  );
});

it('a change of members is one decision', SLOW, () => {
  const change = 'at: 8 s, type: request, node: n1, request: { type: change-members, add: [], remove: [n3] }';
  const lines = texts(scenario(`protocol: raft, ${QUIET}`, 12, change));
  expect(lines.filter((line) => line.endsWith('members n1 n2 are committed'))).toHaveLength(1);
});

it.each(['Plan 1: it had to', 'gave 0.25 s', 'put a = b', 'x in instance 1, not y'])(
  'the value “%s” is shown as it was written',
  (value) => {
    const cluster = scenario(
      PAXOS,
      6,
      split(0, '[[n1, n2, n3], [n4, n5]]'),
      propose(1, 1, value),
      split(2, '[[n1, n2], [n3, n4, n5]]'),
      propose(2, 5, 'blue'),
    );
    expect(texts(cluster)).toContain(`n5 must propose ${value}, not blue`);
    const steps = reportedJson(cluster, ['steps']).events.map(({ text }) => text);
    expect(steps.join('\n')).toContain(`has to propose "${value}", not its own "blue": n3 voted for it in 1.1`);
    expect(steps.join('\n')).toContain(`answers the client: "${value}" is chosen, not "blue"`);
  },
);

it('what a program prints is shown as it was written', () => {
  const printed = 'refused n2: it had term 1, and waited for 0.25 s';
  const run = programRun('wall-clock', (io) => (io.print(printed), () => {}), { nodes: 1 });
  run.play(0.1);
  const { protocol, header } = run.cluster.scheduler;
  const told = [
    reportedJson(run.cluster, ['steps']).events.map(({ text }) => text),
    texts(run.cluster, 1),
    run.eventsOf('note').map((event) => plainSentence(protocol, logRow(createWorld(header), event))),
  ];
  for (const lines of told) expect(lines.join('\n')).toContain(printed);
});

it('a program without labels has a line for each type of message that it sends', () => {
  const run = programRun('lock-step', primaryCopy());
  run.play(2);
  expect(texts(run.cluster)).toContainEqual(expect.stringMatching(/^n\d.* sends? \w+_ok/));
});

it('many nodes are named by their runs, or else counted', () => {
  const all = Array.from({ length: 15 }, (_, i) => i + 1);
  const groups = [all, [1, 2, 3, 4, 5, 6, 9], [1, 3, 5, 7, 9, 11]];
  expect(groups.map((nodes) => subjectsText(nodes, false))).toEqual(['n1–n15', 'n1–n6 n9', '6 nodes']);
  expect(withNames(['Oslo', 'Lima'], () => [subjectsText([1, 2], true), subjectsText(all, true)])).toEqual([
    'Oslo Lima',
    '15 nodes',
  ]);
});
