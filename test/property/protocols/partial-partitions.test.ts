// @module-tag slow
/**
 * Under partial partitions, if one server and quorums of both phases reach each other, a value is chosen within five
 * election timeouts and the leader then stays.
 */
import { describe, expect, it } from 'vitest';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import {
  eligible,
  playPartition,
  reachOf,
  type PartialPartition,
  type Reach,
} from '#test/support/protocols/partial-partition.ts';

const MAJORITY = { type: 'majority' } as const;
/** The deadline for choosing a value, in multiples of the longest election timeout. */
const WITHIN = 5;

function problemsOf(partition: PartialPartition): string[] {
  const { chosen, changed, serves, violations } = playPartition(partition);
  const wrong: string[] = [...violations];
  if (chosen === null || chosen > WITHIN) wrong.push(`chosen after ${chosen} timeouts`);
  if (changed !== null && changed > WITHIN) wrong.push(`the leader changed after ${changed} timeouts`);
  if (!serves) wrong.push('nothing is chosen in the end');
  return wrong.length === 0 ? [] : [`${JSON.stringify(partition)}: ${wrong.join('; ')}`];
}

function sampleReach(random: Random, servers: number): Reach {
  const density = nextItem(random, [0.4, 0.6, 0.8]);
  return reachOf(servers, () => nextFloat(random) < density);
}

function drawUsable(random: Random, quorum: PartialPartition['quorum']): Reach {
  for (;;) {
    const reach = sampleReach(random, 5);
    if (eligible(reach, quorum).length > 0) return reach;
  }
}

const links = (servers: number, ...pairs: readonly string[]): Reach =>
  reachOf(servers, (from, to) => pairs.includes(`${from}-${to}`) || pairs.includes(`${to}-${from}`));

describe('a server that reaches a quorum becomes a stable leader', () => {
  it('a stable leader emerges in every network of three servers in which one reaches a quorum', () => {
    const usable: Reach[] = [];
    for (let graph = 0; graph < 64; graph++) {
      let link = 0;
      const reach = reachOf(3, () => ((graph >> link++) & 1) === 1);
      if (eligible(reach, MAJORITY).length > 0) usable.push(reach);
    }
    expect(usable.length).toBe(37);
    expect(usable.flatMap((reach) => problemsOf({ reach, quorum: MAJORITY, seed: 1 }))).toEqual([]);
  });

  it.each<readonly [string, Reach]>([
    ['the leader hears nobody', reachOf(5, (_from, to) => to !== 1)],
    ['nobody hears the leader', reachOf(5, (from) => from !== 1)],
    ['the leader hears one only', reachOf(5, (from, to) => to !== 1 || from === 2)],
    ['each is heard by higher ones, and by n4', reachOf(5, (from, to) => from < to || to === 4 || from === 4)],
    ['a bridge', links(5, '1-2', '1-3', '2-3', '3-4', '3-5', '4-5')],
    ['a star', links(5, '1-2', '2-3', '2-4', '2-5')],
    ['a chain', links(5, '1-2', '2-3', '3-4', '4-5')],
    ['a ring', links(5, '1-2', '2-3', '3-4', '4-5', '5-1')],
    // Howard and Abraham, *Raft does not guarantee liveness in the face of network faults*, 2020.
    ['three that reach each other, and two beside them', links(5, '1-2', '1-3', '2-3', '2-4', '3-5')],
    ['three that reach each other, one beside them and one alone', links(5, '2-3', '2-4', '3-4', '1-3')],
  ])('a stable leader emerges in a network of five: %s', (_, reach) => {
    expect(eligible(reach, MAJORITY)).not.toEqual([]);
    expect(problemsOf({ reach, quorum: MAJORITY, seed: 1 })).toEqual([]);
  });

  it('a stable leader emerges in random networks of five, with any quorums, read mode and earlier partition', () => {
    const random = createRandom(1, 0x9a7);
    const wrong: string[] = [];
    for (let seed = 1; seed <= 60; seed++) {
      const quorum = nextItem(random, [
        MAJORITY,
        MAJORITY,
        { type: 'counted', phase1: 4, phase2: 2 } as const,
        { type: 'counted', phase1: 2, phase2: 4 } as const,
      ]);
      const before =
        nextFloat(random) < 0.5
          ? { reach: sampleReach(random, 5), lasts: nextInteger(random, 1, 30_000_000) }
          : undefined;
      const config = { reads: nextItem(random, ['log', 'quorum', 'lease']) };
      wrong.push(...problemsOf({ reach: drawUsable(random, quorum), before, quorum, seed, config }));
    }
    expect(wrong).toEqual([]);
  });
});

/**
 * The partitions are from Ng, Haridi, Carbone, *Omni-Paxos*, EuroSys 2023, table 1. Under quorum loss, our classic
 * Multi-Paxos does better than the paper reports: higher ballots reach the server that is connected to all others,
 * which then stops following the leader.
 */
describe('Multi-Paxos in the partitions of the Omni-Paxos paper', () => {
  const whole = reachOf(5, () => true);
  const cases: readonly (readonly [string, Omit<PartialPartition, 'quorum' | 'seed'>, boolean])[] = [
    ['quorum loss', { reach: links(5, '1-2', '2-3', '2-4', '2-5') }, true],
    [
      'constrained election',
      {
        reach: links(5, '2-3', '2-4', '2-5'),
        // The server that stays connected to the others (n2) has missed the latest decisions.
        before: { reach: whole.map((to, i) => (i === 0 ? to & ~2 : to)), lasts: 2_000_000 },
      },
      true,
    ],
    ['chained', { reach: links(3, '1-2', '2-3') }, false],
  ];

  it.each(cases)('Multi-Paxos keeps deciding under the partition: %s', (_, partition, classic) => {
    const given = { ...partition, quorum: MAJORITY, seed: 1 };
    expect(problemsOf(given)).toEqual([]);
    expect(problemsOf({ ...given, config: { checkQuorum: false, preVote: false } }).length === 0).toBe(classic);
  });

  it('without checkQuorum, a leader that receives nothing never steps down', () => {
    const deaf = { reach: reachOf(5, (_from, to) => to !== 1), quorum: MAJORITY, seed: 1 };
    expect(playPartition({ ...deaf, config: { checkQuorum: false } })).toMatchObject({
      chosen: null,
      changed: null,
      serves: false,
    });
  });
});
