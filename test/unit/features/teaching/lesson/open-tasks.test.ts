import { describe, expect, it } from 'vitest';
import { CommandError, type Command } from '#cluster/commands/commands.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import type { RehearsedStep } from '#features/teaching/lesson/rehearsal.ts';
import { mix } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { Learner, stepsOf } from './learner.ts';
import { SLOW } from '#test/support/tiers.ts';

const C1 = 16;
/** A move, or a number of seconds to run. */
type Move = Command | number;
const crash = (node: number): Command => ({ type: 'crash', node, point: 'now' });
const restart = (node: number, disk: 'kept' | 'erased' = 'kept'): Command => ({ type: 'restart', node, disk });
const propose = (node: number, value: string, slot?: number): Command => ({
  type: 'propose',
  node,
  value,
  ...(slot && { slot }),
});
const split = (...groups: number[][]): Command => ({ type: 'partition', groups });
const elect = (node: number): Command => ({ type: 'fire', node, timer: 'election' });

const rehearsed = new Map<string, RehearsedStep[]>();
const rehearsalOf = (text: string) => rehearsed.get(text) ?? rehearsed.set(text, stepsOf(text)).get(text)!;

async function make(learner: Learner, moves: readonly Move[]): Promise<void> {
  for (const move of moves) {
    if (typeof move !== 'number') await learner.move(move);
    else await learner.play().then(() => learner.wait(move * 1_000_000));
  }
}

/** Returns `solved`, or what the card says instead. @param step counted from 1 */
async function outcomeOf(text: string, step: number, moves: readonly Move[]): Promise<string> {
  const learner = new Learner(rehearsalOf(text));
  await learner.player.go(step - 1);
  await make(learner, moves);
  const { phase, shortfall } = learner.player.view;
  return phase === 'done' ? 'solved' : `${shortfall!.isFinal ? 'reset: ' : ''}${shortfall!.text}`;
}

it.each<[string, number, Move[], string | RegExp]>([
  ['lesson-1', 9, [restart(3), restart(4), 30], 'solved'],
  ['lesson-1', 9, [restart(4), crash(1), restart(5), propose(2, 'blue'), 30], 'solved'],
  ['lesson-1', 9, [10], 'You have not yet reached the goal “a value chosen”. No island has enough running servers.'],
  [
    'lesson-1',
    9,
    [restart(5)],
    'You have not yet reached the goal “a value chosen”. Run the cluster when you are ready.',
  ],
  ['lesson-2', 11, [split([1], [2, 3, 4, 5]), propose(5, 'green'), 10], 'solved'],
  [
    'lesson-2',
    11,
    [crash(1), 5],
    'You have not yet reached the goal “green chosen in instance 1”. You have not proposed green yet.',
  ],
  [
    'lesson-2',
    11,
    [crash(1), propose(3, 'gren'), 5],
    'reset: “gren” is chosen in instance 1, and that is final. You can no longer reach the goal “green chosen in instance 1”.',
  ],
  [
    'lesson-2',
    11,
    [crash(1), propose(3, 'green', 2), 5],
    /^You have not yet.* So far: green chosen, but not in instance 1\.$/,
  ],
  ['lesson-3', 6, [crash(3), propose(5, 'blue'), 5], 'solved'],
  ['lesson-3', 6, [crash(3), propose(5, 'Blue'), 5], 'solved'],
  ['lesson-3', 6, [restart(1), crash(3), propose(1, 'blue'), 5], 'solved'],
  ['lesson-3', 6, [crash(4), propose(5, 'blue'), 10], /^reset: “red” is chosen in instance 1, and that is final\./],
  ['lesson-3', 6, [crash(4), propose(5, 'green'), 10, propose(5, 'blue'), 10], /^reset: “red” is chosen in instance 1/],
  ['lesson-4', 6, [split([1], [2, 3, 4, 5]), 10], 'solved'],
  ['lesson-4', 6, [{ type: 'configure', config: { backoff: true } }, 60], 'solved'],
  ['lesson-4', 6, [10], 'You have not yet reached the goal “a value chosen”.'],
  ['lesson-7', 8, [elect(3), 5], 'solved'],
  [
    'lesson-7',
    8,
    [elect(1), 5],
    /^You have not yet reached the goal “a node leads”\. The next election is over a minute away/,
  ],
  [
    'lesson-7',
    8,
    [crash(1), 20],
    /^You have not yet reached the goal “a node leads”\. The next election is over a minute away/,
  ],
  ['lesson-7', 8, [elect(3), 0.3], 'You have not yet reached the goal “a node leads”.'],
  ['lesson-8', 9, [split([1, 3, 4, C1], [2], [5]), 10], 'solved'],
  ['lesson-8', 9, [split([1, 2, 3, 4, C1], [5]), elect(3), 10], 'solved'],
  ['lesson-8', 9, [crash(1), split([1, 2, 3, 4, 5, C1]), elect(3), 10], 'solved'],
  [
    'lesson-8',
    9,
    [5],
    'You have not yet reached the goal “entry 2 of term 1 committed”. No island has enough running servers.',
  ],
  ['lesson-8', 9, [split([1, 3, C1], [2, 4, 5]), 3, elect(5), 10], /^reset: Entry 2 of term 2 is committed, and/],
  ['lesson-10', 7, [crash(3), restart(1), 20], 'solved'],
  [
    'lesson-10',
    7,
    [crash(2), restart(1), 20],
    /^You have not yet reached the goal “n2 learns in transaction 1”\. .*\bn2\b/,
  ],
])('%s, step %i, judges attempt %#', async (name, step, moves, expected) => {
  const outcome = await outcomeOf(lessonTexts[name]!, step, moves);
  expect(outcome).toEqual(typeof expected === 'string' ? expected : expect.stringMatching(expected));
});

it.each<[string, Move[], RegExp]>([
  ['lesson-11', [split([1, 2], [3, 4, 5]), elect(4), 10], /^solved$/],
  ['lesson-11', [elect(2), 10], /^reset: Entry [34] of term 3 is committed/],
  [
    'lesson-11',
    [elect(5), 10],
    /^You have not yet reached the goal “entry 4 of term 2 committed”\. The next election is over a minute/,
  ],
  ['lesson-12', [restart(1), 10], /^You have not yet reached .* The next election is over a minute away/],
  ['lesson-12', [restart(1), crash(3), elect(2), 10], /^solved$/],
  ['lesson-12', [elect(2), 10], /^You have not yet reached the goal “‘c1: begin’ chosen in slot 1”\.$/],
  ['lesson-13', [restart(3), { type: 'retire', node: 3, replace: false, cancel: false }, 30], /^solved$/],
  [
    'lesson-13',
    [{ type: 'retire', node: 3, replace: false, cancel: false }, 10],
    /^You have not yet reached the goal “n3 leaves”\. No island has enough running servers\.$/,
  ],
  ['lesson-13', [split([1, 2, 3, 4, C1]), 10], /^You have not yet reached the goal “n3 leaves”\.$/],
  ['lesson-14', [{ type: 'network', settings: { latency: { min: 5000, max: 5000 } } }, 10], /^solved$/],
  ['lesson-14', [3], /^You have not yet reached the goal “a node leads”\.$/],
])('the open task of %s judges attempt %#', SLOW, async (name, moves, expected) => {
  const step = rehearsalOf(lessonTexts[name]!).findIndex(({ kind }) => kind === 'goal') + 1;
  expect(await outcomeOf(lessonTexts[name]!, step, moves)).toMatch(expected);
});

describe('a teacher’s task', () => {
  const lesson = (protocol: string, step: string) =>
    `{ synod: 1, title: Task, nodes: 3, network: { latency: 100 ms }, ${protocol}, steps: [{ say: Do it., ${step} }] }`;
  const RAFT =
    'protocol: raft, clients: 0, config: { preVote: false, checkQuorum: false, electionMin: 5 min, electionMax: 10 min }';
  const fire = '{ type: fire, node: n1, timer: election }';

  it('is out of reach once another server has won the term', async () => {
    const text = lesson(RAFT, `do: [${fire}], done: n1 leads in term 1`);
    expect(await outcomeOf(text, 1, [elect(2), 2])).toMatch(/^reset: n2 has won term 1, and that is final/);
    expect(await outcomeOf(text, 1, [split([1], [2, 3]), elect(1), 2])).toMatch(/^You have not yet/);
  });

  it('accepts the last leader when it is elected again', async () => {
    const text = lesson(
      RAFT,
      `commands: [${fire}], skip: 2 s, do: [{ type: fire, node: n2, timer: election }], done: a node leads`,
    );
    expect(await outcomeOf(text, 1, [crash(1), restart(1), 1, elect(1), 2])).toBe('solved');
  });

  it('counts the occurrences that it has', async () => {
    const text = lesson('protocol: paxos', 'do: [{ type: propose, node: n1, value: red }], done: 3 nodes accept red');
    expect(await outcomeOf(text, 1, [crash(3), propose(1, 'red'), 2])).toMatch(/You have 2 of 3\.$/);
  });

  it('is not called out of reach if its solution undoes a decision', async () => {
    const text = lesson(
      'protocol: paxos',
      `commands: [{ type: partition, groups: [[n1, n2], [n3]] }, { type: propose, node: n1, value: red }], skip: 1 s,
       do: [{ type: crash, node: n2 }, { type: restart, node: n2, disk: erased },
            { type: partition, groups: [[n1], [n2, n3]] }, { type: propose, node: n3, value: blue, slot: 1 }],
       done: blue chosen in instance 1`,
    );
    expect(await outcomeOf(text, 1, [1])).toMatch(/^You have not yet/);
  });

  it('is solved even if the run is far past the goal when the player looks', async () => {
    const text = lesson(RAFT, `do: [${fire}], done: n1 leads`);
    expect(await outcomeOf(text, 1, [elect(1), 4000])).toBe('solved');
  });
});

describe.each(Object.keys(lessonTexts))('random attempts at the open tasks of %s', (name) => {
  it('are told what is missing, and never solve a task that was called out of reach', SLOW, async () => {
    const steps = rehearsalOf(lessonTexts[name]!);
    for (const [index, step] of steps.entries()) {
      for (let seed = 1; step.kind === 'goal' && seed <= breadth(2, 40); seed++) {
        let draws = 0;
        const below = (count: number) => mix(seed, index, ++draws) % count;
        const { nodes } = step.before.run.header;
        const learner = new Learner(steps);
        await learner.player.go(index);
        let wasFinal = false;
        for (let i = 0; i < 12 && learner.player.view.phase === 'task'; i++) {
          const node = nodes[below(nodes.length)]!;
          const all = learner.cluster.scheduler.actors;
          const side = all.filter(() => below(2) === 0);
          const sides = [side, all.filter((one) => !side.includes(one))].filter(({ length }) => length > 0);
          const ways: Move[][] = [
            [crash(node)],
            [restart(node)],
            [elect(node)],
            [propose(node, 'grey', 1)],
            [split(...sides)],
            [split([...all])],
            [...step.moves],
          ];
          await make(learner, ways[below(ways.length)]!).catch(
            (error) => error instanceof CommandError || Promise.reject(error),
          );
          await make(learner, [1 + below(4)]);
          const { phase, shortfall } = learner.player.view;
          if (wasFinal) expect(shortfall?.isFinal, `step ${index + 1}, seed ${seed}`).toBe(true);
          if (phase === 'task') expect(shortfall?.text).toMatch(/(not yet reached|no longer reach) the goal “.+”/);
          wasFinal = shortfall?.isFinal === true;
        }
      }
    }
  });
});
