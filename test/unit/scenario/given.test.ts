import { describe, expect, it } from 'vitest';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import { replay } from '#cluster/inline/replay.ts';
import { parseScenario } from '#scenario/parse.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { answerAt, momentOf, opened } from '../../support/futures.ts';
import { stateOnDisks } from '../../support/given.ts';
import { libraryRun, played, runOf } from '../../support/scenarios.ts';
import { jobOf } from '#features/fuzz/plan.ts';
import { runJobInline } from '../../support/jobs.ts';
import { SLOW } from '../../support/tiers.ts';

/** Server nK is on line 10 + K of the scenario. */
const given = (protocol: string, servers: readonly string[], more = '') =>
  runOf(
    `synod: 1\ntitle: Given\nprotocol: ${protocol}\nnodes: ${servers.length}\nseed: 1\nuntil: 15 s\n\n\n\ngiven:\n` +
      `${servers.map((fields, at) => `  n${at + 1}: { ${fields} }\n`).join('')}${more}`,
  );
const logs = (text: string, term = ''): string[] =>
  text.split(' ').map((log) => `log: [${log.split('').join()}], ${term}`);
const vote = (ballot: string, value: string): string => `accepted: { ballot: ${ballot}, value: ${value} }`;
const atStart = (run: ReturnType<typeof given>): RunMoment => RunMoment.at(momentOf(run.header, 0));

const FIGURE_8C = logs('124 12 12 1 13');
const OPEN_SLOTS = ['accepted: [A@1.1, B@1.1, C@1.1]', 'accepted: [A@1.1, none, C@1.1]', ''];
const RED_CHOSEN = [vote('1.1', 'red'), vote('1.1', 'red'), ''];

describe('the figures of the Raft paper', () => {
  it.each([
    ['6', '11123333 11123 11123333 11 1112333', 3, 7],
    ['7', '1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333', 8, 9],
    ['8a', '12 12 1 1 1', 2, 1],
    ['8b', '12 12 1 1 13', 3, 1],
    ['8c', '124 12 12 1 13', 4, 1],
    ['8c, before the entry of term 4', '12 12 12 1 13', 4, 1],
    ['8d', '13 13 13 13 13', 5, 2],
    ['8e', '124 124 124 1 13', 4, 3],
  ])('figure %s loads with the right committed entries and runs without a violation', (_, text, term, committed) => {
    const run = given('raft', logs(text, `term: ${term}`));
    expect(atStart(run).world.chosenCount).toBe(committed);
    const { scheduler } = played(run);
    expect(scheduler.violations).toEqual([]);
    expect(scheduler.slotNext).toBeGreaterThan(committed + 1);
  });

  it('figure 7 ends with the log of n1 on every disk', () => {
    const all = Object.values(stateOnDisks(played(libraryRun('figure-7')))!);
    expect(all.map(({ log }) => String(log))).toEqual(Array(7).fill('1,1,1,4,4,5,5,6,6,6,8'));
  });

  it('entry 2 can still change in figure 8c, and not in 8e', () => {
    const open = answerAt(momentOf(given('raft', FIGURE_8C).header, 0), 2, 100);
    expect(open.outcomes.map(({ value }) => value).sort()).toEqual(['B', 'C']);
    for (const future of open.futures) expect(opened(future).scheduler.violations).toEqual([]);
    expect(answerAt(momentOf(given('raft', logs('124 124 124 1 13')).header, 0), 2).canChange).toBe(false);
  });
});

it.each([
  ['raft', logs('1 132 1'), /12.*TermsAscend: n2 has term 2 at index 3/],
  ['raft', ['term: 3, log: [4]'], /11.*TermCoversLog: n1/],
  ['raft', logs('113 1 123'), /13.*LogMatching: n1 and n3 .* differ at index 2/],
  ['raft', logs('12 112 1'), /12.*OneLeaderPerTerm: .* n1 .* n2/],
  ['raft', ['term: 3, vote: n2', 'term: 2'], /11.*VoteForCandidate: .* n2 has only reached term 2/],
  ['raft', ['term: 3, vote: n2', 'term: 3, vote: n1'], /11.*VoteForCandidate: .* n2 did not vote for itself/],
  ['raft', ['log: [2]', 'term: 1', 'term: 1'], /11.*ElectedByMajority: .* only n1 reached/],
  ['raft', ['log: [2], vote: n1', 'vote: n2', 'vote: none'], /11.*ElectedByMajority: .* votes of n1, n2 and n3/],
  ['raft', logs('12 12 13', 'term: 3'), /13.*LeaderCompleteness: n3 .* n1 and n2 had later entries/],
  ['raft', ['term: 2, vote: n2, log: [1]', 'term: 2', ''], /11.*UpToDateVote: n1, .* n2/],
  ['raft', ['', 'log: [1, x]'], /12.*given.n2.log\[1].*must be a term from 1 to 999, not "x"/],
  ['raft', ['logs: [1]'], /11.*Did you mean log/],
  ['raft', ['vote: n4'], /11.*must be n1 or none/],
  ['paxos', [`promised: 1.1, ${vote('2.1', 'a')}`], /11.*PromiseCoversVote: n1/],
  ['paxos', [vote('1.1', 'a'), vote('1.1', 'b')], /12.*OneValuePerBallot: n2 .* n1/],
  ['paxos', [vote('2.1', 'a'), 'promised: 1.1', 'promised: none'], /11.*PromisedByQuorum: .* only n1/],
  ['paxos', [vote('1', 'a'), vote('1', 'a'), vote('2', 'b')], /13.*SafeValue: n3 .* n1 .* n2/],
  ['paxos', ['promised: 3.10'], /11.*round 3 of n10, but only n1 can propose/],
  ['paxos', ['accepted: red'], /11.*must be a vote such as \(2\.1, red\) or \{ ballot/],
  ['multipaxos', ['accepted: [A@1.1]', 'accepted: [B@1.1]'], /12.*OneValuePerBallot: in slot 1, n2 .* n1/],
  ['multipaxos', ['promised: 1.1, accepted: [none, A@2.1]'], /11.*PromiseCoversVote: in slot 2, n1/],
  ['multipaxos', ['log: [A@1]', 'log: [A@1]', 'log: [no-op@2]'], /13.*SafeValue: in slot 1, n3 accepted "no-op"/],
  ['multipaxos', ['accepted: { 9: A@1.1 }', ''], /11.*WithinWindow: in slot 9, .* slot 1 .* nobody voted/],
  ['multipaxos', ['accepted: [A@1.1, B]'], /11.*accepted\[1].*a value and its ballot, such as A@1.1, or none, not "B"/],
  ['multipaxos', ['accepted: [put x@1.1]'], /11.*no-op or a name of up to 16/],
  ['multipaxos', ['accepted: [A@1.2]'], /11.*round 1 of n2, but only n1 can propose/],
  ['multipaxos', [vote('1.1', 'A')], /11.*must be a list with the vote in each slot/],
  ['multipaxos', ['accepted: { 4000000000: A@1 }'], /11.*slot 4000000000: the limit is 32/],
  ...['zab', 'twophase'].map((name) => [name, ['', ''], /cannot start from a given state/] as const),
])('%s refuses %j', (protocol, servers, message) => {
  expect(() => given(protocol, servers)).toThrow(message);
});

it('a given state is completed with only the terms, votes and promises that it implies', () => {
  expect(stateOnDisks(atStart(given('raft', ['Term: 8, log: [1, 1, 1, 4, 4]', '', ''])).cluster)).toEqual({
    n1: { term: 8, vote: 'none', log: [1, 1, 1, 4, 4] },
    n2: { term: 4, vote: 'n1' },
    n3: { term: 4, vote: 'none' },
  });
  const acceptors = stateOnDisks(atStart(given('paxos', [vote('1.1', '007'), '', vote('2.3', 'b')])).cluster)!;
  expect(Object.values(acceptors).map(({ promised }) => promised)).toEqual(['1.1', '2.3', '2.3']);
  expect(acceptors.n1!.accepted).toEqual({ ballot: '1.1', value: '007' });
});

it('the header keeps a given state as written, without the fields that were left out', () => {
  const run = given('raft', ['log: [1, 2]', 'log: [1]', '']);
  expect(run.header.given).toEqual({ n1: { log: [1, 2] }, n2: { log: [1] } });
  expect(stateOnDisks(atStart(run).cluster)!.n1).toMatchObject({ term: 2, log: [1, 2] });
});

it('Multi-Paxos reads votes as text, as objects and by slot, and a ballot’s owner has promised it', () => {
  const servers = ['accepted: { 3: NoOp@1.1 }', 'accepted: [{ ballot: 2.3, value: 007 }, ~, none]', 'votes: none'];
  const run = given('multipaxos', servers);
  expect(run.header.given).toEqual({ n1: { accepted: ['none', 'none', 'no-op@1.1'] }, n2: { accepted: ['007@2.3'] } });
  const promises = Object.values(stateOnDisks(atStart(run).cluster)!).map(({ promised }) => promised);
  expect(promises).toEqual(['1.1', '2.3', '2.3']);
});

it('a given Multi-Paxos slot is chosen if a quorum holds it in one ballot, and can change if not', () => {
  const run = given('multipaxos', OPEN_SLOTS);
  expect(atStart(run).world.chosenCount).toBe(2);
  const [open, chosen] = [2, 3].map((slot) => answerAt(momentOf(run.header, 0), slot, 100));
  expect([open!.canChange, chosen!.canChange]).toEqual([true, false]);
  expect(open!.outcomes.map(({ value }) => value).sort()).toEqual(['B', 'no-op']);
  for (const future of open!.futures) expect(opened(future).scheduler.violations).toEqual([]);
});

describe('whether a run can reach a given state', () => {
  it.each([
    ['raft', logs('1 24 3'), /given.* is unreachable: nobody can have won term 3\. .* an empty log/],
    ['raft', logs('1 24 3', 'term: 50'), /is unreachable: nobody can have won term 3/],
    ['raft', ['term: 1, vote: none', 'term: 0'], /is unreachable: nobody can have started term 1/],
    [
      'paxos',
      [`promised: 1.3, ${vote('1.3', 'a')}`, vote('1.1', 'b'), vote('2.1', 'c')],
      /is unreachable: nobody can have proposed "c" in ballot 2.1/,
    ],
    [
      'multipaxos',
      ['', 'log: [A@1.1, B@1.2]', 'log: [C@1.2, D@1.1]'],
      /is unreachable: .* all the values of ballot 1.2/,
    ],
    ['multipaxos', ['log: [A@1, B@1]', 'log: [A@2]', ''], /is too large to decide .* window of 1/],
  ])('%s warns about %j, and still runs', (protocol, servers, message) => {
    const run = given(protocol, servers, message.source.includes('window') ? 'config: { window: 1 }' : '');
    expect(run.remarks).toEqual([expect.stringMatching(message)]);
    expect(played(run).scheduler.violations).toEqual([]);
  });

  it('omitted terms are raised only if the logs need a later leader', () => {
    const termsOf = (text: string) => {
      const run = given('raft', logs(text));
      return [run.remarks, ...Object.values(stateOnDisks(atStart(run).cluster)!).map(({ term }) => term)];
    };
    expect(termsOf('12 12 12 1 13')).toEqual([[], 4, 4, 4, 4, 4]);
    expect(termsOf('12 12 1 1 13')).toEqual([[], 3, 3, 3, 3, 3]);
    expect(() => given('raft', logs('11 22 33'))).toThrow('LeaderCompleteness');
  });

  it('the given state of a lesson’s step is checked too', () => {
    const start = 'given: { n1: { log: [1] }, n2: { log: [2, 4] }, n3: { log: [3] } }';
    const text = `synod: 1\ntitle: Lesson\nprotocol: raft\nnodes: 3\nsteps:\n  - say: One\n  - say: Two\n    start: { ${start} }`;
    expect(parseScenario(text, 'a.yaml').remarks).toEqual([expect.stringMatching(/line 8.*is unreachable/)]);
  });
});

it('a given value is accepted if an intermediate ballot without remaining votes explains it', () => {
  const run = given('paxos', [`promised: 3, ${vote('1', 'a')}`, vote('3', 'b'), 'promised: 2']);
  expect(atStart(run).world.chosenCount).toBe(0);
});

it('a condition that a server leads in its given term causes a warning', () => {
  const remarks = (term: number) => given('raft', ['term: 8'], `expect: [n1 leads in term ${term}]`).remarks;
  expect([remarks(8), remarks(9)]).toEqual([[expect.stringContaining('can first lead in term 9')], []]);
});

it('the checks take the given votes into account', () => {
  const checks = (more: string) =>
    played(given('paxos', RED_CHOSEN, more)).scheduler.violations.map(({ check }) => check);
  const blue = 'commands: [{ at: 0, type: propose, node: n3, value: blue }]';
  const restart = (disk: string) =>
    `commands: [{ at: 0, type: crash, node: 1 }, { at: 0, type: restart, node: 1, disk: ${disk} }]`;
  expect([blue, restart('kept'), restart('last-lost'), restart('last-torn')].flatMap(checks)).toEqual([]);
  expect(checks(restart('erased'))).toEqual(['PromisedNeverFalls', 'Stutter']);
  expect(checks(`${blue}\nmutant: reported-votes-ignored`)).toEqual(expect.arrayContaining(['Agreement', 'Consensus']));
});

it('a new server that reuses a given server’s ID starts empty', () => {
  const commands = 'commands: [{ at: 0, type: remove, node: 3 }, { at: 0, type: add, node: 3 }]';
  const run = given('raft', logs('1 1 11'), commands);
  expect(stateOnDisks(atStart(run).cluster)).toBeNull();
  expect(
    atStart(run)
      .cluster.stored(3)
      .filter(({ key }) => key.startsWith('log')),
  ).toEqual([]);
  expect(played(run).scheduler.violations).toEqual([]);
});

describe('a run with a given state', () => {
  const searchable = [
    ['raft', logs('11112 1111 111'), 'committed'],
    ['paxos', RED_CHOSEN, 'learned'],
  ] as const;
  const all = [
    ...searchable.map(([protocol, servers]) => ({ protocol, servers })),
    { protocol: 'multipaxos', servers: OPEN_SLOTS },
  ];

  it.each(all)('$protocol replays exactly from a run file and from an exported scenario', ({ protocol, servers }) => {
    const run = given(protocol, servers, 'commands: [{ at: 0, type: crash, node: 3 }]');
    const cluster = played(run);
    const { log, now } = cluster.scheduler;
    const end = { at: now, seq: log.seq };
    const text = runFileText({
      title: '',
      app: '0',
      run: cluster.run(),
      end,
      digest: log.digest,
      marks: [],
      expect: null,
    });
    expect(replay(parseRunFile(text, 'a.synod').run, now).digest).toBe(log.digest);
    expect(() => parseRunFile(text.replace('"n1"', '"n9"'), 'a.synod')).toThrow('header.given.n9');
    expect(played(runOf(toScenario(cluster.run(), { title: 'Again', until: now }))).digest).toBe(log.digest);
  });

  it.each(searchable)('%s can be searched from its start', SLOW, (protocol, servers, reached) => {
    const config = protocol === 'raft' ? 'config: { preVote: false, load: { sessions: 0 } }' : '';
    const from = momentOf(given(protocol, servers, config).header, 0);
    const scope = { nodes: 3, proposers: 2, values: 2, rounds: 2, crashes: 0, statesMax: 3000 };
    const { result, findings } = runJobInline(
      jobOf({ type: 'explore', protocol, mutant: null, ...scope, symmetry: true, reduction: true, from }),
    );
    expect(findings).toEqual([]);
    expect(result.sometimes).toContainEqual(expect.objectContaining({ name: reached, seen: true }));
  });
});
