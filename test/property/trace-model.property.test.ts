/** Random traces give the same promises, votes, choices and refusals as a model of the paper that shares no code. */
import { expect, it } from 'vitest';
import { CommandError } from '#engine/cluster/commands/command-error.ts';
import { chosenValues } from '#engine/cluster/world/credits.ts';
import { formatRank } from '#kit/votes/rank.ts';
import { createRandom, nextFloat, nextInteger, nextItem, shuffled } from '#util/random.ts';
import { breadth } from '../support/breadth.ts';
import { ballotText, PaperTrace } from '../support/paper-trace.ts';
import { Played } from '../support/trace.ts';
import { SLOW } from '../support/tiers.ts';

const STEPS = 45;
const VALUES = ['red', 'green', 'blue'];

const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, at) => from + at);
const list = (nodes: readonly number[]): string => nodes.map((node) => `n${node}`).join(', ');

/** @returns what the model has seen @throws at the first step on which the engine and the model differ */
function compare(seed: number, fields: object = {}): Set<string> {
  const random = createRandom(seed);
  const acceptors = range(1, nextInteger(random, 3, 5));
  const isApart = nextFloat(random) < 0.3;
  const count = acceptors.length + (isApart ? 2 : 0);
  const proposers = isApart ? [count - 1, count] : acceptors;
  const model = new PaperTrace(count, acceptors, proposers);
  const played = Played.byHand({ nodes: count, ...(isApart && { acceptors }), ...fields });
  const typed: string[] = [];
  const some = () => shuffled(random, acceptors).slice(0, nextInteger(random, 1, acceptors.length));
  let last = { node: proposers[0]!, round: 1 };

  function next(): readonly [line: string, refusal: string | null] {
    const draw = nextFloat(random);
    const node = nextItem(random, proposers);
    if (draw < 0.3) {
      const round = Math.max(1, last.round + nextInteger(random, -1, 2));
      const [value, to] = [nextItem(random, VALUES), some()];
      const wish = round > model.nodes[node]!.round ? ` for ${value}` : '';
      last = { node, round };
      return [`n${node} prepares ${round}${wish} with ${list(to)}`, model.prepares(node, round, value, to)];
    }
    if (draw < 0.6) {
      const old = nextFloat(random) < 0.4 && model.waiting.length > 0 && nextItem(random, model.waiting).ballot;
      const [from, round] = old ? [old % 100, Math.floor(old / 100)] : [last.node, last.round];
      const value = nextFloat(random) < 0.3 ? nextItem(random, VALUES) : null;
      const to = some().slice(0, nextFloat(random) < 0.6 ? 1 : undefined);
      return [
        `n${from} sends accept ${round} ${value ?? ''} to ${list(to)}`,
        model.sendsAccept(from, round, value, to),
      ];
    }
    if (draw < 0.85 && model.waiting.length > 0) {
      const { kind, ballot, from, to } = nextItem(random, model.waiting.slice(-12));
      const action = nextItem(random, ['deliver', 'deliver', 'deliver', 'drop', 'duplicate']);
      const receiver = nextFloat(random) < 0.1 ? nextInteger(random, 1, count) : to;
      const line = `${action} ${kind} ${ballotText(ballot)} from n${from} to n${receiver}`;
      return [line, model.handle(action, kind, ballot, from, receiver)];
    }
    // The model has no announcements among learners, which a learner falls back on.
    const isTold = [...played.world.packets.values()].some(({ kind, to }) => kind === 5 && to === node);
    if (draw < 0.92 && !isTold && model.waiting.some(({ kind, to }) => kind === 'accepted' && to === node))
      return [`n${node} learns`, model.learns(node)];
    const any = nextInteger(random, 1, count);
    const down = range(1, count).find((one) => !model.nodes[one]!.up) ?? any;
    return nextFloat(random) < 0.4
      ? [`n${any} crashes`, model.crashes(any)]
      : [`n${down} restarts`, model.restarts(down)];
  }

  for (let step = 0; step < STEPS; step++) {
    const [line, refusal] = next();
    typed.push(line);
    const where = `seed ${seed}:\n${typed.join('\n')}\n`;
    if (refusal !== null) {
      const { digest } = played.cluster;
      expect(() => played.type(line), where).toThrow(CommandError);
      expect(() => played.type(line), where).toThrow(refusal);
      expect(played.cluster.digest, where).toBe(digest);
      model.seen.add(`impossible: ${refusal.replace(/ (\d+|red|green|blue)$|^[\d.]+$/, '')}`);
      continue;
    }
    expect(() => played.type(line), where).not.toThrow();
    const { steps, chosen, packets } = played.world;
    const instance = chosen.get(1);
    expect(
      {
        acceptors: steps.at(-1)!.voters.map(({ up, promised, vote }) => {
          return [up, formatRank(promised), vote && `${vote.value} ${formatRank(vote.rank)}`];
        }),
        chosen: instance === undefined ? [] : chosenValues(instance),
        learners: [...(instance?.knownTo.keys() ?? [])].sort(),
        waiting: [...packets.values()].filter(({ kind }) => kind < 5).length,
      },
      where,
    ).toEqual({
      acceptors: acceptors.map((node) => {
        const { up, promised, vote } = model.nodes[node]!;
        return [up, promised === 0 ? '–' : ballotText(promised), vote && `${vote.value} ${ballotText(vote.ballot)}`];
      }),
      chosen: [...model.chosen],
      learners: proposers.filter((node) => model.nodes[node]!.learned !== null),
      waiting: model.waiting.length,
    });
  }
  if (!('mutant' in fields)) expect(played.world.violations, `seed ${seed}`).toEqual([]);
  return model.seen;
}

it.each([101, 102, 103])('the trace of seed %i agrees with the paper’s rules, step by step', (seed) => {
  expect(compare(seed)).not.toEqual(new Set());
});

it('random traces agree with the paper’s rules, and meet each of them', SLOW, () => {
  const seen = new Set(range(1, breadth(40, 3000)).flatMap((seed) => [...compare(seed)]));
  expect([...seen]).toEqual(
    expect.arrayContaining([
      ...['adoption', 'late accept', 'refused prepare', 'refused accept', 'a promise beyond the quorum decides'],
      ...['drop promise', 'drop accepted', 'duplicate accept', 'lost at a crashed node'],
      ...['must send', 'and needs', 'only one value', 'must be higher', 'is down', 'is on its way'].map(
        (rule) => `impossible: ${rule}`,
      ),
    ]),
  );
});

it.each(['reported-votes-ignored', 'accept-without-ballot-check', 'votes-lost-at-restart'])(
  'the model tells the mutant %s from Paxos',
  SLOW,
  (mutant) => {
    expect(() => range(1, 300).forEach((seed) => compare(seed, { mutant }))).toThrow(/seed \d+/);
  },
);
