/**
 * Exhaustive searches that prove a challenge's par (its target number of moves) to be the minimum, wherever it is
 * marked as proved. library.test.ts plays the solutions at par.
 */
import { expect, test } from 'vitest';
import { Judge } from '#features/teaching/challenge/judge.ts';
import type { ChallengeHeader } from '#features/teaching/challenge/setup.ts';
import { CommandError } from '#cluster/commands/commands.ts';
import { crashPoints } from '#cluster/events/events.ts';
import { finish } from '#cluster/inline/replay.ts';
import { parProofs } from '#protocols/challenges.ts';
import { challengeNamed, Player } from '#test/support/teaching/challenges.ts';
import { LONG } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';

/** Lets the run continue without further moves until the judge has decided. */
function outcomeOf(header: ChallengeHeader, player: Player): string {
  const judge = new Judge(header);
  while (!judge.isDecided) {
    const { run, end } = player.at(player.cluster.now / 1e6 + 0.9).file;
    finish(judge.follow(run, end));
  }
  return judge.verdict.outcome;
}

test('only the pars searched here are marked as proved', () => {
  expect(Object.keys(parProofs)).toEqual(['fewest-cuts', 'leave-in-doubt']);
});

test('fewest-cuts: the par equals the smallest number of cuts that stops the cluster', SLOW, () => {
  const header = challengeNamed('fewest-cuts');
  const links = [12, 13, 14, 15, 23, 24, 25, 34, 35, 45];
  let fewest = Infinity;
  for (let set = 1; set < 2 ** links.length; set++) {
    const cut = links.filter((_, bit) => (set >> bit) & 1);
    // Only the long suite tries the sets that are far from par.
    if (!LONG && ![0, 1].includes(header.challenge.par - cut.length)) continue;
    const outcome = outcomeOf(header, new Player(header).cut(...cut));
    // Independent check: the cluster stops exactly when no node keeps two links.
    const ends = links.filter((link) => !cut.includes(link)).join('');
    expect(outcome, cut.join()).toBe(new Set(ends).size === ends.length ? 'solved' : 'failed');
    if (outcome === 'solved') fewest = Math.min(fewest, cut.length);
  }
  expect(fewest).toBe(header.challenge.par);
});

test('no single move solves the challenge leave-in-doubt, whichever step it follows', SLOW, () => {
  const header = challengeNamed('leave-in-doubt');
  const { until, par } = header.challenge;
  const idle = new Player(header);
  const crashes = header.nodes.flatMap((node) => crashPoints.map((point) => ({ type: 'crash', node, point })));
  const outcomes: string[] = [];
  for (let steps = 0; steps === 0 || idle.cluster.step(until); steps++) {
    const drops = idle.sent().map(({ packet }) => ({ type: 'packet', packet, action: 'drop' }));
    for (const move of [...crashes, ...drops]) {
      const player = new Player(header);
      for (let step = 0; step < steps; step++) player.cluster.step(until);
      try {
        player.command(move);
      } catch (error) {
        // The packet has already arrived.
        if (error instanceof CommandError && move.type === 'packet') continue;
        throw error;
      }
      outcomes.push(outcomeOf(header, player));
    }
  }
  expect(par).toBe(2);
  expect(outcomes.length).toBeGreaterThan(100);
  expect(new Set(outcomes)).toEqual(new Set(['failed']));
});
