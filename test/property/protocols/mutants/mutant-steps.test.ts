/** With every mutant, a step tells once what the node did, the rule, and what follows. Its cells are true. */
import { describe, expect, it } from 'vitest';
import { flawCode } from '#protocols/kit/mutants/hidden-flaw.ts';
import { mutantNamed, mutantsOf, protocols } from '#protocols/kits.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { attemptsIn } from '#test/support/view/attempts.ts';
import { whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { createRandom } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { jargonIn } from '#test/support/view/jargon.ts';
import { nextStep } from '#test/support/random/random-trace.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { headerWith, Played } from '#test/support/trace.ts';
import { MUTANT_TRACES, NEED_TIME } from './mutant-steps/traces.ts';

const casesOf = (protocol: string) =>
  MUTANT_TRACES[protocol]!.flatMap(([trace, mutants, fields]) =>
    mutants.split(' ').map((mutant) => ({ mutant, lines: trace.split('; '), fields: { protocol, ...fields } })),
  );

/** The table shows what each running node would act on, as the node's own view has it. */
function expectTrueCells({ cluster, world }: Played): void {
  const { voters, servers, slot } = world.steps.at(-1)!;
  cluster.refreshViews();
  for (const { node, promised, vote } of voters.filter(({ up }) => up)) {
    const own = cluster.views.get(node)!.slots.find((one) => one.slot === slot);
    expect([promised, vote && { ballot: vote.rank, value: vote.value }]).toEqual([
      own?.promised ?? null,
      own?.accepted ?? null,
    ]);
  }
  for (const { node, rank, commit, entries } of servers.filter(({ role }) => role !== 'down')) {
    const { replica, slots } = cluster.views.get(node)!;
    const held = slots.flatMap((one) => {
      const value = (one.chosen ?? one.entry ?? one.accepted)?.value;
      return value === undefined ? [] : [[one.slot, value]];
    });
    expect(
      [
        rank?.round ?? 0,
        commit,
        entries.filter((one) => one.slot >= slots[0]?.slot).map((one) => [one.slot, one.value]),
      ],
      `n${node}`,
    ).toEqual([replica.term ?? replica.accepted ?? replica.promised?.round ?? 0, replica.applied, held]);
  }
}

/** Every step with a violation tells of one rule, no rule is spelled out twice, and all of it is in plain words. */
function expectToldOnce({ world }: Played): void {
  const { steps, violations, protocol } = world;
  for (const { outcome, seq, end } of steps) {
    const isViolated = violations.some((one) => one.seq >= seq && one.seq < end!);
    expect(isViolated ? [1] : [0, 1], outcome).toContain(outcome.split('That breaks ').length - 1);
    expect(jargonIn(outcome, protocol), outcome).toEqual([]);
  }
  const rules = steps.flatMap(({ outcome }) => /the rule that [^.]*/.exec(outcome) ?? []);
  expect(rules).toEqual([...new Set(rules)]);
}

/** Returns the first step that tells of a broken rule. No violation may come before it. */
function firstTold({ mutant, lines, fields }: ReturnType<typeof casesOf>[number]): string {
  const played = Played.byHand({ ...fields, mutant });
  for (const line of lines) {
    played.type(line);
    expectTrueCells(played);
  }
  const { cluster, world } = played;
  const again = new InlineCluster(cluster.scheduler.header);
  expect([finish(replayTo(again, cluster.scheduler.journal, { at: 0, seq: world.seq })), again.digest]).toEqual([
    null,
    cluster.digest,
  ]);
  const at = world.steps.findIndex(({ outcome }) => outcome.includes('That breaks'));
  const { rule } = mutantNamed(fields.protocol, mutant);
  expect(world.steps.at(at)!.outcome).toMatch(RegExp(`\\. That breaks the rule that ${rule}\\. (So|As a result,) `));
  expectToldOnce(played);
  return `# ${mutant}\n${lines[at]}\n    ${world.steps[at]!.outcome}\n`;
}

describe.each(protocols.map(({ name }) => name))('the mutants of %s', (protocol) => {
  it('each has a rule, and a trace unless it needs time', () => {
    const traced = [...casesOf(protocol).map(({ mutant }) => mutant), ...NEED_TIME];
    for (const { name, rule, risk, control = false } of mutantsOf(protocol))
      expect([name, Boolean(rule && risk), traced.includes(name)]).toEqual([name, !control, !control]);
  });

  it('each is told of in the step in which it acts', slowUnless(protocol === 'twophase'), async () => {
    const told = casesOf(protocol).map(firstTold);
    await expect(told.join('\n')).toMatchFileSnapshot(`mutant-steps/${protocol}.txt`);
  });

  const sampled = mutantsOf(protocol).filter((_, at) => at % breadth(6, 1) === 0);
  it.each(sampled)(
    'in a random trace of $name, cells are true and no violation comes untold',
    SLOW,
    ({ name, rule, control }) => {
      const random = createRandom(name.length);
      const played = Played.byHand({ protocol, mutant: name });
      if (played.cluster.scheduler.protocol.leaders) played.type('n3 asks n1, n2 for votes');
      for (let left = 50; left > 0; left--) {
        const step = nextStep(random, played);
        if (whyNotStep(played.world, step) === null) expectTrueCells(played.command({ type: 'step', step }));
      }
      const first = played.world.steps.find(({ outcome }) => outcome.includes('That breaks'));
      if (control) expect(first).toBeUndefined();
      else if (first) expect(first.outcome).toContain(`That breaks the rule that ${rule}.`);
      expectToldOnce(played);
    },
  );
});

it.each(['older-terms-committed', 'previous-entry-not-checked', 'members-changed-too-early', 'read-before-own-commit'])(
  'the harmless part of %s is not called a mistake',
  SLOW,
  (mutant) => {
    const played = Played.byHand({ protocol: 'raft', mutant });
    played.type('n1 is elected by n2', 'n1 is asked to put x = 1', 'n1 is asked to put y = 2', 'n1 replicates to all');
    expect(played.world.steps.map(({ outcome }) => outcome).join()).not.toContain('That breaks');
  },
);

describe('a promise that a restart loses', () => {
  const mutant = 'promises-lost-at-restart';
  const lines = ['n1 prepares 1 with n2', 'n2 crashes', 'n2 restarts'];

  it('is marked as forgotten in the ballots', () => {
    const played = Played.byHand({ mutant });
    const marks = lines.map((line) => (played.type(line), attemptsIn(played.world, 1)[0]!.cells[0][2].isForgotten));
    expect(marks).toEqual([false, false, true]);
  });

  it('is not explained if the flaw is hidden', () => {
    const played = new Played({ ...headerWith(), mutant: flawCode(mutant) }).command({ type: 'by-hand', on: true });
    expect(played.type(...lines)).toBe('n2 is up again.');
  });
});

it.each(['raft', 'multipaxos', 'zab'])(
  'a removed server of %s is shown as removed, whether or not it knows',
  (protocol) => {
    for (const talk of ['all talk', 'n2, n3 talk']) {
      const played = Played.byHand({ protocol });
      played.type('n3 is elected by n1, n2', 'all talk', 'n3 is asked to remove n1', talk);
      expect(played.world.steps.at(-1)!.servers.map(({ role }) => role)).toEqual(['removed', 'follower', 'leader']);
    }
  },
);
