import { describe, expect, it } from 'vitest';
import { skippedSteps } from '#scenario/trace/lines.ts';
import { attemptsIn } from '#test/support/view/attempts.ts';
import { headerWith, Played } from '#test/support/trace.ts';

const EXAM = { names: ['A', 'B', 'C', 'P1', 'P2'], acceptors: ['A', 'B', 'C'] };
const SECOND = 1_000_000;
const RED = ['P1 prepares 1 for red with A, B', 'P1 sends accept to A, B'];

function after(lines: readonly string[], fields: object = {}): Played {
  const played = Played.byHand({ ...EXAM, ...fields });
  played.type(...lines);
  return played;
}

it('over TCP, the reply to the step’s own ballot returns', () => {
  const rival = ['P2 prepares 2 for blue with B, C', 'P2 sends accept to C'];
  const played = after([RED[0], 'P1 sends accept to A', ...rival], { transport: 'tcp' });
  expect(played.type('P1 prepares 3 with A, C')).toMatch(/C refuses prepare 1\.P1.* must send blue/);
  expect(played.type('P1 sends accept to A, B')).toContain('Now blue is chosen.');
});

it('a step speaks of its own instance, however far that is from the latest', () => {
  const far = ['P2 prepares 1 for blue with A, B', 'P2 sends accept to A, B', 'P2 learns'];
  const played = after([...RED, ...far.map((line) => `${line} in instance 40`)]);
  expect([played.type('P2 learns'), played.type('P2 learns red')]).toEqual(
    Array(2).fill('P2 knows that red is chosen.'),
  );
  expect(played.world.steps.slice(-3).map(({ voters }) => voters[0].vote.value)).toEqual(['blue', 'red', 'red']);
});

it('a value that is first named in an earlier ballot is still wanted when the cluster runs', () => {
  const played = after(['P1 prepares 1 with A, B', 'P1 prepares 2 with nobody', 'P1 sends accept 1 red to A']);
  expect(
    played
      .command({ type: 'by-hand', on: false })
      .runUntil(30 * SECOND)
      .world.chosen.get(1)?.value,
  ).toBe('red');
});

it('only a promise that came before the accept binds a ballot in the table', () => {
  const start = [RED[0], 'P1 sends accept to A', 'P2 prepares 2 for blue with B, C'];
  const [promise, accept] = ['P2 prepares 2 with A', 'P2 sends accept to C'];
  const ballot = (...lines: string[]) => attemptsIn(after([...start, ...lines]).world, 1).at(-1);
  expect(ballot(accept, promise)).toMatchObject({ value: 'blue', bound: null });
  expect(ballot(promise, accept)).toMatchObject({ value: 'red', bound: { voter: 1, value: 'red' } });
});

it('after a heal, a proposer reaches an acceptor that was cut off when the phase began', () => {
  const played = after(['C is cut off', RED[0], 'P1 sends accept to A', 'heal']);
  expect(played.type('P1 sends accept to C')).toBe('C accepts red in 1.P1. Now red is chosen.');
});

it('a talk tells its news first, and says once what several learners know', () => {
  expect(after([RED[0], 'P1 sends accept to A']).type('all talk')).toMatch(
    /^\d+ messages arrive\. Now red is chosen\. .* P1 and P2 know that red is chosen\./,
  );
});

it('a vote without a promise shows no promise', () => {
  const played = after([RED[0], 'P1 sends accept to C'], { mutant: 'promise-not-raised-by-vote' });
  expect(played.world.steps.at(-1).voters[2]).toMatchObject({ promised: null, vote: { value: 'red' } });
});

it.each([
  ['reported-votes-ignored', 'P2 hears of red in 1.P1, but overlooks that, and is ready to send blue.'],
  ['promise-hides-vote', 'P2 hears of no vote, and may send blue.'],
])('with %s, the outcome follows what the promises reported', (mutant, outcome) => {
  expect(after(RED, { mutant }).type('P2 prepares 2 for blue with B, C')).toContain(outcome);
});

it('a step that names an unknown sender says so', () => {
  const step = { type: 'deliver', message: 'prepare', from: [9], to: [1] } as const;
  expect(() => after(RED).command({ type: 'step', step })).toThrow('there is no n9');
});

it('a node called A is no article before another node’s name', () => {
  const played = after(['P prepares 1 with A Other'], { names: ['A', 'Other', 'P'], acceptors: ['A', 'Other'] });
  expect(played.world.steps[0].step.to).toEqual([1, 2]);
});

describe('a stated outcome', () => {
  const REFUSED = ['P2 prepares 2 with A', 'P1 prepares 1', 'deliver prepare from P1 to A'];
  const SILENT = { config: { nacks: false } };

  it.each([
    ['a lost vote', [...RED, 'drop all'], 'A -> P2: accepted(1, red)'],
    ['a vote for a crashed node', [...RED, 'P2 crashes'], 'A -> P2: accepted(1, red)'],
    ['a lost refusal', [...REFUSED, 'drop all'], 'A -> P1: nack(1)'],
    ['a lost late promise', [...RED, 'deliver prepare from P1 to C', 'drop all'], 'C -> P1: promise(1)'],
  ])('cannot claim that %s has arrived', (_, lines, statement) => {
    expect(() => after(lines).type(statement)).toThrow('has not reached');
    expect(after([...lines.slice(0, -1), statement, lines.at(-1)]).type(statement)).toMatch(/^True/);
  });

  it.each(['A -> P2: accepted(1, red)', 'P2 learns red'])('"%s" is impossible across a cut', (statement) => {
    const trace = ['P2 is cut off', ...RED, statement, 'heal'];
    const { world, cluster } = new Played(headerWith({ ...EXAM, trace })).runUntil(1);
    expect(world.steps.map(({ impossible }) => impossible)).toEqual([false, false, false, true]);
    // The editor and a saved scenario keep the steps that were not played.
    expect(skippedSteps(cluster.run())).toEqual([{ type: 'heal' }]);
  });

  it('of engine 8 still passes across a cut, so that its runs replay', () => {
    const played = new Played({ ...headerWith(EXAM), engine: 8 }).command({ type: 'by-hand', on: true });
    played.command({ type: 'partition', groups: [[1, 2, 3, 4], [5]] }).type(...RED, 'P2 learns red');
    expect(played.world.steps.at(-1).impossible).toBe(false);
  });

  it('tells a silent refusal from a repeated prepare', () => {
    const played = after([RED[0], 'P1 prepares 1 with A'], SILENT);
    expect(() => played.type('A refuses')).toThrow('A promised 1.P1');
    expect(played.type('P2 prepares 2 with A', 'P1 prepares 1 with A', 'A refuses')).toBe(
      'True: A refused prepare 1.P1.',
    );
    expect(() => played.type('A -> P1: nack(1)')).toThrow('without a reply');
  });

  it('of a choice in one ballot counts that ballot alone', () => {
    const played = after([...RED, 'P2 prepares 2 with B, C', 'P2 sends accept to C']);
    expect(() => played.type('red is chosen in ballot 2')).toThrow(
      'red has 1 of the 2 votes that it needs in that ballot',
    );
    expect(() => played.type('nothing is chosen in ballot 1')).toThrow('so that is chosen');
    expect(played.type('nothing is chosen in ballot 2')).toMatch(/^True: no such ballot/);
    expect(played.type('P2 sends accept to B', 'red is chosen in ballot 2')).toBe(
      'True: B and C accepted red in 2.P2.',
    );
  });

  it('says how to write a value that is a number', () => {
    const played = after(['P1 prepares 1 with A, B', 'P1 -> A: accept(1, 7)']);
    expect(() => played.type('A accepts 7')).toThrow('write "7" in quotes');
    expect(played.type('A accepts "7"')).toMatch(/^True/);
  });

  it('counts only saved votes as a choice', () => {
    expect(after(RED).type('red is chosen')).toBe('True: A and B accepted red in 1.P1.');
    expect(() => after(RED, { mutant: 'vote-not-saved' }).type('red is chosen')).toThrow('it has none of the 2 votes');
  });

  it('is not judged after a node has answered only itself', () => {
    const played = new Played(headerWith({ nodes: 3 })).command({ type: 'propose', node: 1, value: 'red' });
    played.runUntil(1).command({ type: 'by-hand', on: true });
    expect(() => played.type('nothing is chosen')).toThrow('cannot be checked');
  });

  it('is not judged if it may have happened while the cluster ran by itself', () => {
    const played = new Played(headerWith(EXAM)).command({ type: 'propose', node: 4, value: 'red' });
    played.runUntil(10 * SECOND).command({ type: 'by-hand', on: true });
    for (const line of ['nothing is chosen', 'A accepts red'])
      expect(() => played.type(line)).toThrow('cannot be checked');
  });
});

describe('an acceptor that crashes at its save is not said to ignore the request', () => {
  const LACKS = 'n1 accepts red in 1.1. Ballot 1.1 has 1 of the 2 votes that it needs.';

  it('before the save', () => {
    const played = Played.byHand();
    played.type('n1 prepares 1 for red with n1, n2', 'n2 will crash before its next save');
    expect(played.type('n1 sends accept to n1, n2')).toBe(`${LACKS} n2 crashes before it saves.`);
    expect(attemptsIn(played.world, 1)[0].cells[1][2]).toEqual({ state: 'lost', cause: 'dead' });
  });

  it('after the save', () => {
    const played = Played.byHand();
    played.type('n1 prepares 1 for red with n1');
    played.command({ type: 'crash', node: 2, point: 'after-save' });
    expect(played.type('deliver prepare from n1 to n2')).toBe('n2 crashes after it saves.');
  });
});
