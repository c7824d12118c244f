import { describe, expect, test } from 'vitest';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { challenges } from '#protocols/challenges.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { finish } from '#cluster/inline/replay.ts';
import { gradeFile } from '#features/teaching/challenge/grade-file.ts';
import { readChallenge } from '#features/teaching/challenge/library.ts';
import { readAnswer } from '#features/teaching/challenge/read-answer.ts';
import { Player, plays } from '#test/support/teaching/challenges.ts';
import { brief, gradeLines, homework, LATE_ACCEPT } from '#test/support/teaching/homework.ts';
import { SLOW } from '#test/support/tiers.ts';
import { sample } from '#test/support/breadth.ts';
import { FORMS } from '#scenario/trace/grammar/forms.ts';
import { ProseFinder } from '#scenario/trace/grammar/prose.ts';
import { readTrace } from '#scenario/trace/read-step.ts';

const graded = (setup, text: string) => finish(gradeFile(setup, text, 'answer'));
const scenarioOf = ({ file }: Player, title = LATE_ACCEPT.title) =>
  toScenario(file.run, { title, until: Math.max(1, file.end.at) });
const timed = homework({}, { moves: ['cut'] });
const raft = homework(
  {
    protocol: 'raft',
    names: ['A', 'B', 'C'],
    config: { preVote: false },
    commands: [],
    trace: ['A is elected by B, C', 'A replicates to all', 'A is asked to put x = 1'],
  },
  { goal: ['"put x = 2" committed'], moves: ['deliver', 'fire', 'request'] },
);
const STEPS = ['B is elected by C', 'B is asked to put x = 2', 'B replicates to all'];

describe('a saved scenario', () => {
  test.each(sample(Object.keys(plays), 0, 1))('a scenario of %s is graded as its run is', SLOW, (name) => {
    const setup = readChallenge(challenges[name]!, name);
    for (const play of Object.values(plays[name]!)) {
      const player = play(new Player(setup.header));
      const [run, scenario] = [player.text, scenarioOf(player, setup.title)].map((text) => graded(setup, text));
      expect([brief(scenario!), scenario!.warnings]).toEqual([brief(run!), run!.warnings]);
    }
  });

  test('a move that followed a single step still follows it', () => {
    const setup = homework({}, { moves: ['crash'], goal: ['n2 promises', 'n2 crashes'] });
    const player = new Player(setup.header).at(1.1);
    while (!player.sent().some(({ node, at }) => node === 2 && at > 1_400_000)) player.cluster.step();
    player.crash(2);
    expect(brief(graded(setup, scenarioOf(player)))).toBe('solved in 1');
  });

  test('one without a move is unfinished, and says so', () => {
    const idle = homework({ commands: [] }, { moves: ['cut'] });
    expect(graded(idle, scenarioOf(new Player(idle.header)))).toMatchObject({
      outcome: 'unfinished',
      reason: expect.stringContaining('a branch without a move'),
    });
  });

  test.each([
    ['transport', 'tcp'],
    ['regions', 'three-zones'],
    ['timers', 'auto'],
  ])('its own %s is named as ignored', (field, value) => {
    const { warnings } = graded(timed, `${scenarioOf(new Player(timed.header).at(2))}${field}: ${value}`);
    expect(warnings).toContain(`"${field}" is not as in the challenge, and was ignored`);
  });

  const refusedWith = (own: object) => () =>
    graded(raft, JSON.stringify({ synod: 1, title: raft.title, ...own, trace: ['B is elected by D'] }));

  test.each([
    ['nodes', 'A B C D E'],
    ['nodes', 'A B D'],
    ['names', 'A B D'],
  ])('a step for a node that only its own %s %s have is refused with that field', (field, names) => {
    expect(refusedWith({ protocol: 'raft', [field]: names.split(' ') })).toThrow(
      RegExp(`"${field}" is not as in the challenge, and was ignored; .*"D" is not a node`),
    );
  });

  test.each(['nodes', 'names'])('the challenge’s own names in %s get no warning', (field) => {
    const answer = { synod: 1, title: raft.title, protocol: 'raft', [field]: ['A', 'B', 'C'], trace: STEPS };
    const { outcome, warnings } = graded(raft, JSON.stringify(answer));
    expect([outcome, warnings]).toEqual(['solved', undefined]);
  });

  test('a refused step is not blamed on names that are the challenge’s', () => {
    expect(refusedWith({ protocol: 'raft', names: ['A', 'B', 'C'] })).toThrow(/^answer.*"D" is not a node/);
  });

  test('neither it nor a copy of the challenge is said to lack a move that it has', () => {
    const setup = homework({}, { moves: ['crash'] });
    const copy = { ...LATE_ACCEPT, commands: [...LATE_ACCEPT.commands, { at: '29 s', type: 'crash', node: 'n1' }] };
    for (const text of [JSON.stringify(copy), scenarioOf(new Player(setup.header).crash(1).at(2))])
      expect(graded(setup, text).reason).not.toContain('without a move');
  });

  test('its moves must be allowed, and its own settings gain nothing', () => {
    expect(graded(timed, scenarioOf(new Player(timed.header).crash(1).at(2))).outcome).toBe('forbidden-move');
    const quiet = homework({}, { moves: ['cut'], goal: ['nothing chosen'] });
    expect(graded(quiet, `${scenarioOf(new Player(quiet.header).at(30))}network: { loss: 100 % }`)).toMatchObject({
      outcome: 'failed',
      warnings: ['"network" is not as in the challenge, and was ignored'],
    });
  });
});

test('a file for another challenge is called that', () => {
  const reasonFor = (other, title: string) =>
    graded(timed, runFileText({ ...new Player(other.header).file, title })).reason;
  expect(reasonFor(raft, 'Week 6')).toMatch(/^this is a run of “Week 6”; /);
  expect(reasonFor(homework({}, { goal: ['red chosen'] }), 'Week 6')).toMatch(/^this is a run of “Week 6”; /);
  expect(reasonFor(timed, 'Mine')).toMatch(/^the run ends/);
  expect(graded(timed, scenarioOf(new Player(raft.header), 'Week 6'))).toMatchObject({
    outcome: 'other-setup',
    reason: 'this is a scenario of “Week 6”',
  });
  expect(graded(timed, JSON.stringify(LATE_ACCEPT)).reason).toMatch(/^this is the challenge’s own file/);
});

describe('a typed answer', () => {
  const around = (line: string) =>
    [0, 1, 3].map((at) => ({ row: at + 1, text: STEPS.toSpliced(at, 0, line).join('\n') }));

  test('the row names the prose that was skipped', () => {
    expect(
      gradeLines(raft, ['Name: Student 5', ...STEPS, '', 'Explanation:', 'B wins with the vote of C, and so on.']),
    ).toMatchObject({
      outcome: 'solved',
      moves: 3,
      reason:
        'skipped as prose: lines 1 (“Name: Student 5”), 6 (“Explanation:”), 7 (“B wins with the vote of C, and so on.”)',
    });
  });

  test.each([
    'Student 5 (12345678)',
    'HW 5b: Lose a write',
    'Homework 5: Raft leader election',
    'Submitted by Student 5',
    'Group B',
    'A. Student',
    '3 May 2026',
    '2026-05-03',
    'student@example.org',
    'Answer:',
    'My answer to question 2',
    'Here are all my steps:',
    'A short solution',
    'Explanation: A never replicated x = 1, so it is lost.',
    'A never replicated x = 1 to B, so it is lost.',
    'A loses its entry because B has a higher term.',
    'B has the higher term.',
    'A was the old leader.',
    'B is now the leader, so the entry of A is overwritten.',
    "A's entry is overwritten.",
    'This works because B is elected by C.',
    'The write is lost.',
    'I think this is the shortest.',
    'That is all.',
    'Now x = 1 is lost.',
    'So x = 1 is overwritten by x = 2.',
    'x = 2 is chosen.',
    'x = 1 disappears from the log.',
    'x is now 2.',
    'We lose x = 1.',
    'All writes are lost.',
    'Thanks!',
    '学生 5',
    '***',
  ])('%j is prose', SLOW, (line) => {
    for (const { row, text } of around(line))
      expect(readAnswer(raft, text, 'a')).toMatchObject({
        lines: { length: 3 },
        warnings: [expect.stringContaining(`prose: line ${row} `)],
      });
  });

  test.each([
    'B is elcted by C',
    'B replicats to all',
    'b repliactes to al',
    'a crahses',
    'A dances',
    'A crashes because it has no power',
    'A has crashed',
    'B pushes its log to A so that it is overwritten',
    'B replicates to all, which overwrites x',
    'B quickly replicates',
    'D crashes',
    'D crahses',
    'n99 crahses',
    'Server B crahses',
    'Bb is asked to put x = 2',
    'Bis asked to put x = 2',
    'Bcrashes',
    'the leader replicates',
    'replicates to all',
    'Answer: B is elcted by C',
    'Note: B replicates to all',
    'In the very end, B crashes',
    'partiton A | B, C',
    'a clinet asks B to put x = 2',
    'put x = 2',
    'write x = 2',
    'replicates x = 2',
    'drop x = 1',
    'x = 1 from A is lost',
    'Bob is asked to put x = 2',
    'hael',
    '"B is asked to put x = 2"',
    '`B crashes`',
    '<li>_B crashes_</li>',
    '| 3 | B crashes |',
    'And after a long while B is asked to put x',
    'al talk',
    'all tlak',
    'and C',
    'B -> D: append',
    'let it rnu',
    'wiat',
    '{ type: crsh }',
  ])('%j looks like a step, and is never skipped', SLOW, (line) => {
    for (const { row, text } of around(line))
      expect(() => readAnswer(raft, `Student 5\n${text}`, 'a')).toThrow(`line ${row + 1}: `);
  });

  test('a sentence about a value of Paxos is prose, and a slip in a check is not', () => {
    const finder = new ProseFinder(homework({}).header);
    const isProse = (line: string) => finder.isProse([line], 0, new Set());
    expect(['So blue is chosen too.', 'Red is chosen twice.', 'Red is accepted.'].filter(isProse)).toHaveLength(3);
    expect(['red is chosn', 'red iz chosen', 'red is chosen in balot 1', '1 is lost'].filter(isProse)).toEqual([]);
  });

  test('no slip of one letter turns a step into prose', SLOW, () => {
    const paxos = homework({ nodes: 5, names: ['A', 'B', 'C', 'P1', 'P2'], acceptors: ['A', 'B', 'C'], commands: [] });
    const log = homework(
      { protocol: 'raft', nodes: 4, names: ['A', 'B', 'C', 'D'], commands: [] },
      { goal: ['B leads'] },
    );
    const skipped = FORMS.flatMap(({ needs, examples }) => {
      const { header } = needs === 'log' ? log : paxos;
      const finder = new ProseFinder(header);
      return sample(examples, 0)
        .flatMap((line) =>
          Array.from(line, (letter, at) =>
            sample(['', 'z', letter + letter], 0).map((typed) => line.slice(0, at) + typed + line.slice(at + 1)),
          ).flat(),
        )
        .filter((line) => finder.isProse([line], 0, new Set()) && readTrace(line, header).problems.length > 0);
    });
    expect(skipped).toEqual([]);
  });

  test.each(['Answer:', 'First,', 'And after that'])(
    'a step after %j is played, and a slip there is refused',
    SLOW,
    (opener) => {
      expect(
        brief(
          gradeLines(
            raft,
            STEPS.map((step) => `${opener} ${step}`),
          ),
        ),
      ).toBe('solved in 3');
      expect(() => gradeLines(raft, [...STEPS, `${opener} B replcates to all`])).toThrow('line 4: ');
    },
  );

  test('an operation may be in quotes', () => {
    expect(brief(gradeLines(raft, STEPS.with(1, 'B is asked to “put x = 2”')))).toBe('solved in 3');
    expect(() => gradeLines(raft, ['A is asked to "remove B"'])).toThrow('without the quotes');
  });

  test('a key that differs from the goal’s only in case is pointed out', () => {
    expect(graded(raft, STEPS.join('\n').toUpperCase()).reason).toContain('line 2 has “put X = 2”, not “put x = 2”');
    expect(gradeLines(raft, STEPS.slice(0, 2)).reason).not.toContain('capitals');
  });

  test('an unread line is refused, with a note if the lines above it are a solution', () => {
    const [first, second, last] = around('A dances').map(
      ({ text }) =>
        () =>
          graded(raft, text),
    );
    expect(last).toThrow(/^line 4: .*above it solve the challenge in 3 moves$/);
    for (const early of [first, second]) expect(early).toThrow(/^line \d: (?!.*above it)/);
  });

  test('an item in the list of steps is never prose', () => {
    const lines = [...STEPS, 'the same once more'].map((line, at) => `${at + 1}. ${line}`);
    expect(() => gradeLines(raft, lines)).toThrow('line 4: ');
  });

  test('a delivery that does less than its words say is told, with the step that would do it', () => {
    const short = STEPS.with(2, 'B sends AppendEntries to A and C');
    expect(gradeLines(raft, short).reason).toMatch(
      /“‘put x = 2’ committed” is decided; line 3 delivered only .* A and C without entry 3. “B replicates to A, C” would copy it$/,
    );
    expect(gradeLines(raft, ['B times out', 'B sends RequestVote to C']).reason).toMatch(
      /line 2 .* “B asks C for votes” would make B the leader$/,
    );
    expect(gradeLines(raft, short.toSpliced(1, 1)).reason).not.toContain('delivered');
  });
});
