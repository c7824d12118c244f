/** Random traces of Raft give the same leaders, logs and commits as a model of figure 2 that shares no code. */
import { expect, it } from 'vitest';
import { createRandom, nextFloat, nextInteger, nextItem, shuffled } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { PaperRaft } from '#test/support/oracles/paper-raft.ts';
import { SLOW } from '#test/support/tiers.ts';
import { Played } from '#test/support/trace.ts';

const seeds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);
const list = (nodes: readonly number[]): string => nodes.map((node) => `n${node}`).join(', ');

/** @returns the rules that the model has met @throws at the first step on which the engine and the model differ */
function compare(seed: number, fields: object = {}): Set<string> {
  const random = createRandom(seed);
  const preVote = seed % 2 === 0;
  const model = new PaperRaft(nextItem(random, [3, 4, 5, 5]));
  const { ids, servers } = model;
  const config = { preVote, checkQuorum: seed % 3 > 0, maxInflight: seed % 5 === 0 ? 4 : 1 };
  const played = Played.byHand({ protocol: 'raft', nodes: ids.length, config, ...fields });
  const typed: string[] = [];
  const where = () => `seed ${seed}:\n${typed.join('\n')}\n`;
  const running = () => ids.filter((id) => servers[id].up);
  const othersOf = (id: number) =>
    shuffled(random, ids)
      .filter((one) => one !== id)
      .slice(0, nextInteger(random, 1, ids.length - 1));

  function next(): string | null {
    const draw = nextFloat(random);
    const leaders = ids.filter((id) => servers[id].leads);
    if (draw < 0.08) {
      const id = ids.find((one) => !servers[one].up) ?? nextItem(random, ids);
      model.toggle(id);
      return `n${id} ${servers[id].up ? 'restarts' : 'crashes'}`;
    }
    if (draw < 0.12) return 'drop all';
    if (draw < 0.35 || leaders.length === 0) {
      const id = nextItem(random, running());
      const voters = othersOf(id);
      // The paper has no pre-vote, which changes only the elections that are lost.
      if (preVote && !model.canWin(id, voters)) return null;
      const known = preVote || nextFloat(random) < 0.5 ? ids : [id];
      const term =
        (known === ids ? nextInteger(random, 1, 2) : 1) + Math.max(...known.map((one) => servers[one].currentTerm));
      model.campaign(id, term, voters);
      return `n${id} asks ${list(voters)} for votes in term ${term}`;
    }
    const id = nextItem(random, leaders);
    if (draw < 0.5) return (model.request(id), `n${id} is asked to put x = ${typed.length}`);
    const { log, matchIndex } = servers[id];
    const [to] = othersOf(id);
    const upTo = nextFloat(random) < 0.6 ? Math.max(1, log.length - nextInteger(random, 0, 2)) : undefined;
    if (matchIndex[to] >= (upTo ?? log.length)) return null;
    model.replicate(id, to, upTo);
    return `n${id} replicates ${upTo ?? ''} to n${to}`;
  }

  while (typed.length < 30) {
    const line = next();
    if (line === null) continue;
    typed.push(line);
    played.type(line);
    const { steps, chosen } = played.world;
    const { servers: table, impossible } = steps.at(-1)!;
    expect(
      {
        impossible,
        servers: table.map(({ role, rank, entries }) => [
          role === 'leader',
          rank?.round ?? 0,
          entries.map((cell) => cell.rank.round),
        ]),
        committed: Math.max(0, ...chosen.keys()),
      },
      where(),
    ).toEqual({
      impossible: false,
      servers: ids.map((id) => [servers[id].leads, servers[id].currentTerm, servers[id].log]),
      committed: model.committed.length,
    });
    for (const { node, commit } of table) expect(commit, where()).toBeGreaterThanOrEqual(servers[node].commitIndex);
  }

  // Without a term, the logs alone decide who can be elected.
  for (const id of running().filter((one) => !servers[one].leads)) {
    const voters = othersOf(id);
    const branch = Played.byHand({ protocol: 'raft', nodes: ids.length, config, ...fields });
    // A restart ends an open campaign, whose earlier voters would count too.
    branch.type(...typed, `n${id} crashes`, `n${id} restarts`, `n${id} is elected by ${list(voters)}`);
    const canWin = model.canWin(id, voters);
    expect(!branch.world.steps.at(-1)!.impossible, `${where()}n${id} is elected by ${list(voters)}`).toBe(canWin);
    model.seen.add(canWin ? 'elected' : 'not elected');
    if (canWin) break;
  }
  return model.seen;
}

it.each([101, 102])('the trace of seed %i agrees with figure 2, step by step', (seed) => {
  expect(compare(seed)).not.toEqual(new Set());
});

it('random traces agree with figure 2, and meet each of its rules', SLOW, () => {
  expect(new Set(seeds(breadth(20, 250)).flatMap((seed) => [...compare(seed)]))).toEqual(
    new Set([
      ...['stale candidate', 'one vote per term', 'election restriction', 'elected', 'not elected'],
      ...['deposed', 'overwritten', 'older term on a majority'],
    ]),
  );
});

it.each(['logs-not-compared', 'vote-not-stored', 'older-terms-committed'])(
  'the model tells the mutant %s from Raft',
  SLOW,
  (mutant) => {
    expect(() => seeds(100).forEach((seed) => compare(seed, { mutant }))).toThrow(/seed \d+/);
  },
);
