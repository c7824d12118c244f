/** Exam questions with known answers, asked as `synod why` asks them. */
import { describe, expect, it } from 'vitest';
import { basisText, futureVerdict, paperText } from '#features/search/futures/answer.ts';
import { electable, exactOutcomes } from '#features/search/futures/exact/analysis.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import { futureFrom, shortestPath, stateBudget } from '#features/search/futures/outlook.ts';
import { finish } from '#cluster/inline/replay.ts';
import { faceOf } from '#protocols/kits.ts';
import { answerAt, momentOf, opened } from '#test/support/futures.ts';
import { runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';
import { SLOW } from '#test/support/tiers.ts';

const QUIET = { preVote: false, electionMin: '5 min', electionMax: '10 min', load: { sessions: 0 } };

function momentIn(protocol: string, nodes: number, fields: object, seconds: number) {
  const config = protocol === 'paxos' ? {} : QUIET;
  const scenario = { synod: 1, title: 'Exam', protocol, nodes, seed: 1, network: { latency: '500 ms' }, config };
  return momentOf(runOf(JSON.stringify({ ...scenario, ...fields })).header, seconds * 1_000_000);
}

/** Also replays each way from the start, and checks that it ends in its outcome. */
function ask(protocol: string, nodes: number, fields: object, seconds: number, slot: number) {
  const from = momentIn(protocol, nodes, fields, seconds);
  const answer = answerAt(from, slot, 100);
  const ends = answer.futures.map((future) => replayed(from.header, opened(future)).world.chosen.get(slot)!.value);
  expect(ends).toEqual(answer.outcomes.map(({ value }) => value));
  const face = faceOf({ name: protocol });
  const values = answer.outcomes.map(({ value, free }) => (free ? 'anything' : value)).sort();
  return { ...answer, values, verdict: futureVerdict(face, answer), basis: basisText(face, answer) };
}

const logs = (...all: number[][]) => ({ given: Object.fromEntries(all.map((log, i) => [`n${i + 1}`, { log }])) });
const vote = (ballot: string, value: string) => ({ accepted: { ballot, value } });
const campaign = (at: string, node: string) => ({ at, type: 'request', node, request: { type: 'campaign' } });
const split = (at: string, ...groups: string[][]) => ({ at, type: 'partition', groups });

const cut = (at: string, from: string, to: string) => ({ at, type: 'cut', links: [{ from, to }] });
const slow = (from: string, to: string) => ({ at: '0 s', type: 'link', from, to, settings: { latency: '9 s' } });
/** n3's promise to n2 is slow. n3 then adopts n1's vote in a higher ballot, and at 2.6 s the promise is lost. */
const overtaken = [slow('n3', 'n2'), cut('0 s', 'n2', 'n1'), cut('2.2 s', 'n3', 'n1'), cut('2.6 s', 'n3', 'n2')];

describe('Raft', () => {
  const copied = {
    ...logs([1], [1], [], [], []),
    commands: [campaign('0 s', 'n1'), split('1.1 s', ['n1', 'n3'], ['n2'], ['n4', 'n5'])],
  };

  it('an uncommitted entry is final if no server without it can be elected', () => {
    expect(ask('raft', 5, copied, 3, 1)).toMatchObject({
      canChange: false,
      proof: null,
      bounds: null,
      verdict: 'No. Nothing is committed here yet, but only the entry of term 1 (“A”) can be.',
      basis: expect.stringMatching(/^Only n1, n2 and n3 can win an election.* They all hold it/),
    });
  });

  it('the same entry is open while its third copy is still in flight', () => {
    expect(ask('raft', 5, copied, 2.2, 1)).toMatchObject({ canChange: true, values: ['A', 'no-op'] });
  });

  it('an empty index is open, because leaders of different terms write different no-ops', () => {
    const { canChange, outcomes, verdict } = ask('raft', 3, logs([1], [1], [1]), 0.1, 2);
    expect([canChange, outcomes.map(({ entry }) => entry!.round)]).toEqual([true, [2, 3]]);
    expect(verdict).toBe('Yes: a no-op of term 2 or a no-op of term 3 can be committed.');
  });

  it('in figure 7 of the paper, the servers with the four best logs can be elected', () => {
    const figure = logs(
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6],
      [1, 1, 1, 4],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4],
      [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    );
    expect(electable(RunMoment.at(momentIn('raft', 7, figure, 0)))).toEqual([1, 2, 4, 5]);
    expect(ask('raft', 7, figure, 0, 11).outcomes.map(({ entry }) => entry?.round ?? 'new')).toEqual([6, 7, 'new']);
  });
});

describe('Paxos', () => {
  const votes = { n1: vote('1.1', 'red'), n2: vote('2.2', 'blue'), n3: vote('3.3', 'green') };

  it('every vote that some quorum reports as its highest can win', () => {
    const given = { ...votes, n4: { promised: '3.3' }, n5: { promised: '3.3' } };
    expect(ask('paxos', 5, { given }, 0.1, 1)).toMatchObject({ canChange: true, values: ['blue', 'green', 'red'] });
  });

  it('a value is final before it is chosen if every quorum reports it', () => {
    const given = { n1: vote('1.1', 'red'), n2: vote('2.2', 'red'), n3: { promised: '2.2' } };
    expect(ask('paxos', 3, { given }, 0, 1)).toMatchObject({
      canChange: false,
      values: ['red'],
      basis: expect.stringMatching(/^n1 and n2 hold it, and it is the highest vote in every phase-1 quorum/),
    });
  });

  const propose = (at: string, node: string, value: string) => ({ at, type: 'propose', node, value, slot: 1 });

  it('one old promise in flight keeps a value open that the disks alone would make final', () => {
    const given = { n1: vote('1.1', 'red'), n3: { promised: '1.1' } };
    const commands = [...overtaken, propose('0 s', 'n2', 'blue'), propose('1 s', 'n3', 'green')];
    expect(ask('paxos', 3, { given, commands }, 2.5, 1).values).toEqual(['blue', 'red']);
    expect(ask('paxos', 3, { given, commands }, 2.7, 1)).toMatchObject({ canChange: false, values: ['red'] });
  });

  it('a value that no disk holds can win through an accept in flight', () => {
    const commands = [
      slow('n1', 'n2'),
      propose('0 s', 'n1', 'red'),
      ...['n3', 'n4', 'n5'].map((to) => cut('1.1 s', 'n1', to)),
      ...['n2', 'n1'].map((to) => cut('1.1 s', 'n3', to)),
      propose('1.1 s', 'n3', 'blue'),
      { at: '2 s', type: 'mend', links: [{ from: 'n3', to: 'n1' }] },
      ...['n4', 'n5'].map((to) => cut('2.2 s', 'n3', to)),
      cut('2.8 s', 'n1', 'n2'),
    ];
    expect(ask('paxos', 5, { commands }, 2.7, 1).values).toEqual(['anything', 'blue', 'red']);
    expect(ask('paxos', 5, { commands }, 2.9, 1).values).toEqual(['anything', 'blue']);
  });

  it('a cluster of fifteen gets an exact answer', SLOW, () => {
    const given = Object.fromEntries(Array.from({ length: 8 }, (_, i) => [`n${i + 1}`, vote(`${i + 1}.1`, 'red')]));
    const promises = Object.fromEntries(Array.from({ length: 7 }, (_, i) => [`n${i + 9}`, { promised: '8.1' }]));
    expect(ask('paxos', 15, { given: { ...given, ...promises } }, 0, 1).canChange).toBe(false);
  });
});

describe('Multi-Paxos', () => {
  const put = (at: string) => ({
    at,
    type: 'request',
    node: 'c1',
    request: { type: 'operate', operation: 'put x = 1', server: 'n1' },
  });
  const commands = [campaign('0.1 s', 'n1'), put('3 s'), split('3.7 s', ['n1'], ['n2', 'n3', 'c1'])];

  it('a command that only the old leader holds can be chosen or replaced', () => {
    const { values } = ask('multipaxos', 3, { clients: 1, commands }, 4.5, 1);
    expect(values).toEqual(['anything', 'c1.1500#1 put x = 1']);
  });

  const gapped = (later: object) => ({ given: { n1: { accepted: { 2: { ballot: '1.1', value: 'B' } } }, n2: later } });

  it('a gap can only become a no-op if every quorum has a vote in a later slot', () => {
    const state = gapped({ accepted: { 2: { ballot: '1.1', value: 'B' } } });
    expect(ask('multipaxos', 3, state, 0, 1)).toMatchObject({ canChange: false, values: ['no-op'] });
  });

  it('a gap can take a new command if some quorum has no later vote', () => {
    const state = gapped({ promised: '1.1' });
    expect(ask('multipaxos', 3, state, 0, 1)).toMatchObject({ canChange: true, values: ['anything', 'no-op'] });
  });

  it('a candidate with an old promise in flight can still put a new command into the slot', () => {
    const given = { n1: { accepted: ['A@1.1'] }, n3: { promised: '1.1' } };
    const rivals = { given, commands: [...overtaken, campaign('0 s', 'n2'), campaign('1 s', 'n3')] };
    expect(ask('multipaxos', 3, rivals, 2.5, 1).values).toEqual(['A', 'anything']);
    expect(ask('multipaxos', 3, rivals, 2.7, 1)).toMatchObject({ canChange: false, values: ['A'] });
  });

  it('without a client, the answer says what would make the slot change', () => {
    expect(
      ask('multipaxos', 3, { clients: 0, given: { n1: { accepted: 'A@1.1' }, n2: { promised: '1.1' } } }, 0, 1),
    ).toMatchObject({
      canChange: null,
      basis: expect.stringContaining('a new command could win here, but the run has no client'),
    });
  });

  it('a slot beyond the window is reached by filling the slots before it', () => {
    expect(ask('multipaxos', 3, { clients: 1, commands }, 4.5, 20)).toMatchObject({
      values: ['anything'],
      bounds: null,
    });
  });
});

it('after a disk is erased, an open slot is left to the search', () => {
  const commands = [
    { at: '1 s', type: 'crash', node: 'n3' },
    { at: '2 s', type: 'restart', node: 'n3', disk: 'erased' },
  ];
  expect(ask('raft', 3, { commands }, 2.1, 1)).toMatchObject({
    argument: null,
    inexact: 'the disk of n3 has lost data',
    bounds: { schedules: expect.any(Number) },
  });
});

describe('where the paper allows more', () => {
  const twoProposers = {
    roles: [1, 2, 3, 4, 5].map((node) => (node <= 2 ? ['proposer', 'acceptor', 'learner'] : ['acceptor'])),
  };
  const red = vote('1.1', 'red');

  it('an entry that only a partial repair can replace is final in Synod alone', () => {
    const { canChange, verdict, paper } = ask('raft', 5, logs([1, 1, 3], [1, 4], [1, 4], [2], []), 0, 1);
    expect([canChange, verdict]).toEqual([false, expect.stringMatching(/^Not in Synod’s implementation/)]);
    expect(paperText(paper!)).toContain(
      'n1 wins with the votes of n4 and n5, and repairs n2 only up to entry 2 of term 1. n4 wins with the votes of n2 and n5. It can then commit its entry 1 of term 2.',
    );
  });

  it('long logs that two partial repairs can undo get no exact answer', () => {
    const state = logs([1, ...Array(64).fill(3), 5], [1, 6], [1, 6], [1, 6], [...Array(65).fill(1), 4], [2], []);
    expect(exactOutcomes(RunMoment.at(momentIn('raft', 7, state, 0)), 1)).toHaveProperty('outside');
  });

  it.each([
    [3, false],
    [66, true],
  ])('logs of %i entries end the search before its limit of states: %s', SLOW, (length, endsEarly) => {
    const log = Array<number>(length).fill(1);
    const { cluster } = futureFrom(momentIn('raft', 5, logs(log, log, [], [], []), 0));
    const budget = { ...stateBudget(300), bulkLeft: 1 };
    finish(shortestPath(cluster, 1, { besides: ['A', 'no-op'] }, budget, () => ({ done: null, counts: [] })));
    expect([budget.left <= 0, budget.looked < 300]).toEqual([true, endsEarly]);
  });

  it('figure 8 has the same answer in both, and names its entries by their terms', () => {
    expect(ask('raft', 5, logs([1, 2, 4], [1, 2], [1, 2], [1], [1, 3]), 0, 2)).toMatchObject({
      paper: null,
      verdict: 'Yes: the entry of term 2 (“B”) or the entry of term 3 (“C”) can be committed.',
    });
  });

  it.each([
    [{ n1: red, n2: red }, /hears only n3, n4 and n5. That quorum reports no vote/],
    [{ n1: vote('2.2', 'blue'), n2: vote('2.2', 'blue'), n3: red }, /so red can be chosen/],
    [{ n1: red, n2: red, n3: vote('2.2', 'red') }, /^$/],
  ])('a proposer that is no acceptor can miss the proposers’ votes: %j', (given, text) => {
    const { canChange, paper } = ask('paxos', 5, { config: twoProposers, given }, 0, 1);
    expect([canChange, paper === null ? '' : paperText(paper)]).toEqual([false, expect.stringMatching(text)]);
  });
});
