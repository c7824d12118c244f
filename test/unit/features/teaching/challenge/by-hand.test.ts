import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { grade } from '#features/teaching/cli/grade/grade.ts';
import { moveNames } from '#cluster/commands/moves.ts';
import { handText } from '#scenario/trace/text.ts';
import { parseScenario } from '#scenario/parse.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish } from '#cluster/inline/replay.ts';
import { gradeAnswer } from '#features/teaching/challenge/grade-answer.ts';
import { challengeWarnings } from '#features/teaching/challenge/slips.ts';
import { headerInEngine } from '#features/teaching/challenge/engines.ts';
import { gradeText, Player } from '#test/support/teaching/challenges.ts';
import { brief, gradeLines, gradesOfSaved, homework, LATE_ACCEPT } from '#test/support/teaching/homework.ts';
import { SLOW } from '#test/support/tiers.ts';

const RED = ['n1 prepares 1 for red with n1, n2', 'n1 sends accept to n1'];
const BLUE = ['n3 prepares 1 with n2', 'n3 sends accept to n2, n3'];
const OPENING = { commands: [], trace: [RED[0]], until: '3 s' };

function warningsOf(fields: object, rules: object): string[] {
  const text = JSON.stringify({ ...LATE_ACCEPT, ...fields, challenge: { ...LATE_ACCEPT.challenge, ...rules } });
  const scenario = parseScenario(text, 'a');
  return [...scenario.remarks, ...challengeWarnings(scenario, text, 'a')];
}

test('By hand, a challenge needs a time limit only for timed commands', () => {
  const untimed = { ...OPENING, until: undefined };
  const rules = (...goal: string[]) => ({ goal, moves: ['deliver'], par: 1 });
  const graded = (goal: string[], ...lines: string[]) => gradeLines(homework(untimed, rules(...goal)), lines);
  expect(warningsOf(untimed, rules('red chosen'))).toEqual([]);
  expect(brief(graded(['red chosen'], 'n1 sends accept to n1, n2'))).toBe('solved in 1');
  expect(brief(graded(['n1 accepts red', 'never red chosen'], RED[1]!, 'let it run'))).toBe('solved in 1');
  expect(graded(['red chosen'], RED[1]!, 'let it run').reason).toContain('had not happened by the last step');
  expect(() => homework({ trace: [], until: undefined })).toThrow('until: is missing');
});

describe('with timed commands', () => {
  const setup = homework();

  test('a run, its scenario and its steps get one grade', () => {
    const player = new Player(setup.header)
      .at(1.2)
      .byHand()
      .steps(...RED)
      .wait()
      .steps(...BLUE);
    expect(gradesOfSaved(setup, player)).toEqual(['solved in 5', 'solved in 5']);
    expect(brief(gradeLines(setup, [handText(player.file.run)]))).toBe('solved in 5');
    for (const between of [[], ['wait'], ['n3 proposes blue']])
      expect(brief(gradeLines(setup, [...RED, ...between, ...BLUE]))).toBe('solved in 5');
  });

  test('a scenario is graded like its run if By hand began after single steps', SLOW, () => {
    const player = new Player(setup.header).at(1);
    while (player.cluster.step(1_000_001));
    player
      .byHand()
      .steps('n1 prepares 1 with n2', RED[1]!)
      .wait()
      .steps(...BLUE);
    expect(gradesOfSaved(setup, player)).toEqual(['solved in 5', 'solved in 5']);
  });

  test('waiting holds no message unless holding is allowed', () => {
    const { reason } = gradeLines(homework({}, { moves: ['deliver'] }), [...RED, 'wait', ...BLUE]);
    expect(reason).toContain('has chosen “red”');
  });

  test('a round of the student’s own is refused with the one that is under way', () => {
    expect(gradeLines(setup, [...RED, 'n3 prepares 2 for blue with n2, n3'])).toMatchObject({
      outcome: 'forbidden-move',
      reason: expect.stringMatching(/^line 3.*n3 is at ballot 1\.3/),
    });
  });

  test('entering and leaving By hand delays nothing', () => {
    const player = new Player(setup.header);
    for (let tenths = 11; tenths < 30; tenths++)
      player
        .at(tenths / 10)
        .byHand()
        .byHand(false);
    expect(gradeText(setup, player.text).reason).toContain('has chosen “red”');
  });

  test('a step cannot get ahead of a command that is due', () => {
    const open = homework({}, { moves: moveNames });
    const { text } = new Player(open.header).at(1).byHand().steps('n1 crashes');
    expect(gradeText(open, text)).toMatchObject({
      outcome: 'forbidden-move',
      reason: expect.stringContaining('come first'),
    });
  });

  test('engine 8 still counts every command', () => {
    const old = homework({}, { goal: ['n1 accepts red'], moves: moveNames });
    const { text } = new Player(headerInEngine(old.header, 8, null)!).byHand().steps(...RED);
    expect(brief(gradeText(old, text))).toBe('solved in 3');
  });
});

describe('with a trace of its own', () => {
  test.each([
    ['n1 sends accept to n2', ['deliver']],
    ['n1 prepares 1 with n3', ['deliver']],
    ['all talk', ['deliver']],
    ['n1 sends accept blue to n2', ['propose']],
    ['n1 prepares 1 for blue', ['propose']],
    ['n1 prepares 2 for blue', ['propose']],
    ['n2 prepares 2', ['propose']],
    ['n1 prepares 2 in instance 2', ['propose']],
    ['n2 proposes blue', ['propose']],
    ['n1 prepares 2', ['propose', 'fire']],
    ['n1 sends accept to n2; n1 sends accept to n2', ['propose', 'duplicate']],
    ['drop prepare from n1 to n3; n1 prepares 1 with n3', ['propose', 'duplicate']],
    ['n1 times out', ['fire']],
    ['partition n1 | n2, n3', ['partition']],
    ['n1 is cut off; heal', ['partition']],
    ['drop all', ['drop']],
    ['n2 crashes; n2 restarts with an erased disk', ['damage-disk']],
  ])('"%s" needs one of %j', (text, needed) => {
    const others = moveNames.filter((move) => !needed.includes(move));
    for (const more of [[], ...needed.map((move) => [move])]) {
      const setup = homework(OPENING, { moves: [...others, ...more] });
      const lines = text.split('; ');
      const run = gradeText(setup, new Player(setup.header).steps(...lines).text);
      expect(run.outcome).toBe(more.length === 0 ? 'forbidden-move' : 'unfinished');
      expect(gradeLines(setup, lines).outcome).toBe(run.outcome);
    }
  });

  test.each([
    ['n1 sends accept to n1, n2', 1],
    [`${RED[0]}; n1 sends accept to n1, n2`, 1],
    ['n1 sends accept to n1; n1 accepts red; n1 sends accept 1 red to n2; red is chosen', 1],
    ['n1 sends accept to n1; n1 prepares 1 with n3; n1 sends accept to n2', 3],
    ['n2, n3 crash; n2 restarts; n1 sends accept to n1, n2', 4],
    ['n1 sends accept to n1; drop accept from n1 to n2, n3; n1 sends accept to n2', 4],
  ])('"%s" counts as %i', (text, moves) => {
    const setup = homework(OPENING, { goal: ['red chosen'], moves: moveNames });
    expect(brief(gradeLines(setup, text.split('; ')))).toBe(`solved in ${moves}`);
  });

  test('the trace cannot be skipped', () => {
    const setup = homework(OPENING, { goal: ['nothing chosen'] });
    const player = Object.assign(new Player(setup.header), { cluster: new InlineCluster(setup.header) });
    expect(gradeText(setup, player.byHand().byHand(false).at(3).text).outcome).toBe('forbidden-move');
  });

  test('the commands after an empty trace cannot be skipped', () => {
    const commands = [{ ...LATE_ACCEPT.commands[0], at: '0 s' }];
    const setup = homework({ trace: [], commands, until: '4 s' }, { goal: ['nothing chosen'] });
    const player = Object.assign(new Player(setup.header), { cluster: new InlineCluster(setup.header) });
    expect(gradeText(setup, player.byHand().byHand(false).at(4).text).outcome).toBe('failed');
  });

  test.each(['never red chosen', 'nothing chosen within 2 s'])('"%s" is not met by standing still', (goal) => {
    const rules = { goal: [goal], moves: ['deliver', 'crash'] };
    const setup = homework(OPENING, rules);
    expect(warningsOf(OPENING, rules)).toEqual([]);
    expect(gradesOfSaved(setup, new Player(setup.header))).toEqual(['unfinished', 'unfinished']);
    expect(gradeLines(setup, ['n1 crashes']).reason).toContain('"let it run"');
    for (const [line, result] of [
      ['n1 crashes', 'solved in 1'],
      ['n3 crashes', 'failed'],
    ] as const) {
      const copy = { ...LATE_ACCEPT, ...OPENING, trace: [...OPENING.trace, line] };
      expect(brief(finish(gradeAnswer(setup, JSON.stringify(copy), 'copy.yaml')))).toBe(result);
      expect(brief(gradeLines(setup, [line, 'let it run']))).toBe(result);
      expect(gradesOfSaved(setup, new Player(setup.header).steps(line).byHand(false).at(3))).toEqual([result, result]);
    }
  });

  test('the teacher is warned of an impossible step, and of a goal that letting it run reaches', () => {
    expect(warningsOf({ trace: [RED[0], 'n2 restarts'] }, {}).join()).toContain('trace[1]: is impossible');
    expect(warningsOf(OPENING, { goal: ['red chosen'] }).join()).toContain('without a move');
  });

  test('an answer that stops at a lost election is told so', () => {
    const fields = { ...OPENING, protocol: 'raft', names: ['A', 'B', 'C'], trace: [] };
    const setup = homework(fields, { goal: ['C leads'], moves: ['deliver', 'fire'] });
    const { outcome, reason } = gradeLines(setup, ['A is elected by B', 'A replicates to B', 'C is elected by B']);
    expect(outcome).toBe('failed');
    expect(reason).toMatch(
      /^line 3, “C is elected by B”, is impossible: C is not elected\. B refuses, because its log/,
    );
  });

  test('a lost election also ends an answer whose goal is an overwritten entry', () => {
    const trace = ['A is elected by B, C', 'A replicates to all', 'A is asked to put x = 1'];
    const fields = { ...OPENING, protocol: 'raft', nodes: 5, names: [...'ABCDE'], config: { preVote: false }, trace };
    const setup = homework(fields, { goal: ['an entry on 2 servers is overwritten'], moves: ['deliver', 'fire'] });
    const [copied, lost, ...rest] = [
      'A replicates to B',
      'C is elected by B',
      'C is elected by D, E',
      'C replicates to all',
    ];
    expect(gradeLines(setup, [copied, ...rest]).outcome).toBe('solved');
    expect(gradeLines(setup, [copied, ...rest, 'A is elected by B'])).toMatchObject({
      outcome: 'solved',
      reason: expect.stringContaining('after the goal, line 4, “A is elected by B”, is impossible'),
    });
    for (const lines of [
      [copied, lost],
      [copied, lost, ...rest],
    ])
      expect(gradeLines(setup, lines)).toMatchObject({
        outcome: 'failed',
        reason: expect.stringMatching(/^line 2, “C is elected by B”, is impossible/),
      });
  });

  test('the run of a copy fails at its impossible step', () => {
    const copy = homework({ ...OPENING, trace: [RED[0], 'n2 learns'] });
    expect(gradeText(homework(OPENING), new Player(copy.header).text).reason).toBe('“n2 learns” is impossible');
  });

  test.each([
    ['raft', ['C times out', 'all talk']],
    ['multipaxos', ['C times out', 'all talk']],
    ['zab', ['all talk', 'all talk']],
  ])('a challenge of %s is solved with its own names', SLOW, (protocol, election) => {
    const fields = { ...OPENING, protocol, names: ['A', 'B', 'C'], trace: [] };
    const rules = { goal: ['C leads', 'red chosen'], moves: ['deliver', 'fire', 'request'] };
    const setup = homework(fields, rules);
    const lines = [...election, 'C proposes red', 'all talk'];
    const result = `solved in ${lines.length}`;
    expect(warningsOf(fields, rules)).toEqual([]);
    expect(gradeLines(setup, lines)).toMatchObject({ moves: lines.length, reason: '' });
    expect(gradesOfSaved(setup, new Player(setup.header).steps(...lines))).toEqual([result, result]);
    expect(gradeLines(homework(fields, { ...rules, moves: ['deliver', 'fire'] }), lines).outcome).toBe(
      'forbidden-move',
    );
  });
});

test('synod grade gives each trace in a folder a row, on the challenge’s own set-up', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-homework-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    'homework.yaml': JSON.stringify(LATE_ACCEPT),
    'a.txt': [...RED, ...BLUE].join('\r\n'),
    'b.yaml': JSON.stringify({ synod: 1, nodes: 1, trace: ['n1 prepares 1 with n1', RED[1]] }),
    'c.txt': `${RED[0]}\n\nn1 dances`,
    'd.txt': '',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const [challenge, out] = [join(folder, 'homework.yaml'), join(folder, 'grades.json')];
  // The second time, the folder also holds the grades.
  for (const _ of [1, 2]) await grade({ type: 'grade', challenge, files: [folder], format: 'json', out, strict: true });
  expect(
    readFileSync(out, 'utf8')
      .trim()
      .split('\n')
      .map((row) => JSON.parse(row)),
  ).toMatchObject([
    { outcome: 'solved', moves: 5 },
    {
      outcome: 'failed',
      reason: expect.stringMatching(/^step 2.*1 of the 2 promises that it needs; "nodes" is not as in the challenge/),
    },
    { outcome: 'damaged', reason: expect.stringMatching(/^line 3.*dances/) },
    { outcome: 'damaged' },
  ]);
});
