/** However an attempt By hand is handed in, it gets the same outcome and count of moves. */
import { expect, test } from 'vitest';
import { CommandError } from '#cluster/commands/commands.ts';
import { moveNames } from '#cluster/commands/moves.ts';
import { handViewIn } from '#cluster/by-hand/cluster-view.ts';
import { joinedStep } from '#cluster/world/by-hand/join.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { handText } from '#scenario/trace/text.ts';
import { breadth } from '#test/support/breadth.ts';
import { readStep } from '#test/support/read-step.ts';
import { Player } from '#test/support/teaching/challenges.ts';
import { brief, gradeLines, gradesOfSaved, homework } from '#test/support/teaching/homework.ts';
import { SLOW } from '#test/support/tiers.ts';
import { createRandom, nextItem } from '#util/random.ts';

const SETUPS = [
  { trace: [], commands: [{ at: '0 s', type: 'partition', groups: [['n1', 'n2'], ['n3']] }] },
  { trace: [], commands: [{ when: 'n1 crashes', type: 'crash', node: 'n2' }] },
  { trace: [], commands: [] },
  { commands: [] },
  { trace: ['n2 crashes', 'n2 restarts'], commands: [] },
  { commands: [{ at: '0 s', type: 'crash', node: 'n2' }] },
  { commands: [{ at: '1 s', type: 'partition', groups: [['n1', 'n3'], ['n2']] }] },
];

function attempt(protocol: string, seed: number): { grades: string[]; clicks: string[] } {
  const random = createRandom(seed);
  const pick = <T>(list: readonly T[]): T => nextItem(random, list);
  const node = () => pick(['n1', 'n2', 'n3']);
  const fields = SETUPS[seed % SETUPS.length]!;
  const lacking = pick(['crash', 'drop', 'partition', 'hold', '', '']);
  const aim = protocol === 'paxos' ? '2 nodes accept red' : 'a node leads';
  const setup = homework(
    { ...fields, protocol, seed, until: '2 s' },
    { goal: pick([[aim], [aim], [aim, 'never n3 crashes']]), moves: moveNames.filter((move) => move !== lacking) },
  );
  const player = new Player(setup.header);
  if (!('trace' in fields)) player.byHand();
  const clicks: string[] = [];
  const lines: (TraceStep | string)[] = [];
  const say = (text: string) => [clicks.push(text), lines.push(text)];
  const click = (text: string): void => {
    const [last, step] = [lines.at(-1), readStep(text, setup.header)];
    const joined = typeof last === 'object' ? joinedStep(last, step) : null;
    try {
      player.command({ type: 'step', step: joined === null ? step : { ...step, joins: true } });
    } catch (error) {
      if (error instanceof CommandError) return;
      throw error;
    }
    // The window runs a challenge's commands as soon as they are due.
    while (player.cluster.step());
    clicks.push(text);
    lines[lines.length - (joined === null ? 0 : 1)] = joined ?? step;
  };
  for (let turn = 1; turn <= 20; turn++) {
    if (turn === 5 && fields.commands[0]?.at === '1 s') {
      player.wait();
      say('wait');
    }
    const waiting = handViewIn(player.cluster.scheduler)
      .waiting(null, null)
      .filter(({ from }) => from <= 3);
    const message = waiting.length === 0 ? null : pick(waiting);
    const fault = pick([`${node()} crashes`, `${node()} restarts`, `${node()} is cut off`, 'heal', 'drop all']);
    const phases = [`${node()} prepares ${turn} for red with *`, `${node()} sends accept to *`];
    const text = pick([
      fault,
      ...(protocol === 'paxos' ? [...phases, ...phases] : [`${node()} times out`, `${node()} times out`, 'all talk']),
      ...(message ? [`${pick(['deliver', 'deliver', 'drop'])} ${message.label} from n${message.from} to *`] : []),
    ]);
    for (const _ of text.includes('*') ? [1, 2, 3] : [1]) click(text.replace('*', node()));
  }
  if (pick([true, false])) {
    player.byHand(false).at(2);
    say('let it run');
  }
  const texts = [
    [handText(player.file.run)],
    clicks,
    lines.map((line) => (typeof line === 'string' ? line : stepText(line))),
  ];
  return { grades: [...gradesOfSaved(setup, player), ...texts.map((one) => brief(gradeLines(setup, one)))], clicks };
}

test('one attempt gets one grade as a run, a scenario, clicks and lines', () => {
  const { grades } = attempt('paxos', 1);
  expect(grades).toEqual(grades.map(() => grades[0]));
  expect(grades[0]).not.toMatch(/^damaged/);
});

test('dropping a message from a server of a log to itself costs no move, since there is none', SLOW, () => {
  const { grades, clicks } = attempt('raft', 37);
  expect(clicks).toContain('drop pre-vote from n1 to n1');
  expect(new Set(grades)).toEqual(new Set(['solved in 14']));
});

for (const protocol of ['paxos', 'raft', 'multipaxos', 'zab'])
  test(`${protocol}: run, scenario, clicks and lines get one grade`, SLOW, () => {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= breadth(7, 56); seed++) {
      const { grades, clicks } = attempt(protocol, seed);
      expect(grades, `seed ${seed}: ${clicks.join('; ')}`).toEqual(grades.map(() => grades[0]));
      outcomes.add(grades[0]!.split(' ')[0]!);
    }
    expect(outcomes).toContain('solved');
    expect(outcomes).not.toContain('damaged');
    expect(outcomes.size).toBeGreaterThan(1);
  });
