import { describe, expect, it } from 'vitest';
import { basisText, futureVerdict, futurePathText } from '#features/search/futures/answer.ts';
import { faceOf, protocols } from '#protocols/kits.ts';
import { headerWith } from '#test/support/trace.ts';
import { answerAt, momentOf, opened } from '#test/support/futures.ts';
import { libraryRun, runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';
import { SLOW } from '#test/support/tiers.ts';

const RED = 'c1.1500#1 put x = red';

function asked(name: string, seconds: number, slot: number) {
  const { header } = libraryRun(name);
  const face = faceOf({ name: header.protocol });
  const answer = answerAt(momentOf(header, seconds * 1_000_000), slot);
  const values = answer.outcomes.map(({ value }) => value);
  return { ...answer, header, face, values, verdict: futureVerdict(face, answer), basis: basisText(face, answer) };
}

describe('figure 8', () => {
  it('in figure 8, a slot that three of five servers have can still change if n5 is elected', () => {
    const { canChange, values, outcomes, futures, face, header } = asked('figure-8', 13, 2);
    expect([canChange, values.toSorted()]).toEqual([true, [RED, 'no-op']]);
    const other = values.indexOf('no-op');
    expect(futurePathText(face, outcomes[other]!)).toBe('n5 is elected in term 4.');
    const { world } = replayed(header, opened(futures[other]!));
    expect([world.chosen.get(2)!.value, world.terms.at(-1)!.node]).toEqual(['no-op', 5]);
  });

  it('the outcome search answers while a scripted command waits for the next leader', () => {
    expect(asked('figure-8', 8, 2)).toMatchObject({ canChange: true, values: expect.arrayContaining([RED, 'no-op']) });
  });

  it('no-ops of different terms are distinct outcomes', () => {
    const { canChange, verdict } = asked('figure-8', 13, 3);
    expect(canChange).toBe(true);
    expect(verdict).toContain('no-op of term 3');
    expect(verdict).toContain('no-op of a new term');
  });

  it('a committed slot is proved final without a search', () => {
    const { canChange, bounds, basis } = asked('figure-8', 25, 2);
    expect([canChange, bounds]).toEqual([false, null]);
    expect(basis).toMatch(/^n2, n3 and n5 acknowledged it in term 4\. .* rejects any candidate whose log lacks it\./);
  });
});

describe('a crashed coordinator', () => {
  it('a crashed coordinator can restart and commit while the votes are in flight', () => {
    const { canChange, values, outcomes } = asked('coordinator-gone', 1.2, 1);
    expect([canChange, values.toSorted()]).toEqual([true, ['abort red', 'commit red']]);
    expect(outcomes[values.indexOf('commit red')]!.restarted).toEqual([1]);
  });

  it('after a coordinator crash, finding only one outcome is not reported as a proof', SLOW, () => {
    const { canChange, verdict, basis } = asked('coordinator-gone', 10, 1);
    expect([canChange, verdict]).toEqual([null, 'In every future that was found, red is aborted.']);
    expect(basis).toMatch(/^This is not a proof\. The search covered 12 schedules of up to 600 steps/);
  });

  it('a crashed coordinator has made a final decision once it has restarted', () => {
    expect(asked('coordinator-gone', 30, 1)).toMatchObject({
      canChange: false,
      basis: expect.stringContaining('has saved the abort'),
    });
  });
});

it.each([
  ['amnesia', 6.5, 'the disk of n2 has lost data'],
  ['lying-disk', 4, 'the disk of n2 has lied about syncs'],
  ['quorums-that-miss', 4, 'the quorums do not intersect'],
])('a chosen value can change in %s', (name, seconds, breach) => {
  const answer = asked(name, seconds, 1);
  expect(answer).toMatchObject({ canChange: true, breach });
  expect(answer.outcomes[0]!.id).toBeNull();
});

it.each(protocols.map(({ name }) => name))(
  'an empty slot of %s can change in a cluster too large for the state search',
  (protocol) => {
    const { header } = runOf(`synod: 1\ntitle: Nine\nprotocol: ${protocol}\nnodes: 9\nuntil: 1 s`);
    expect(answerAt(momentOf(header, 1000), 2)).toMatchObject({ canChange: true });
  },
);

it.each([
  ['gap-and-no-op', 3.6, 1],
  ['client-retry', 4, 2],
])('a new leader of Multi-Paxos gets past the pre-vote in %s', (name, seconds, slot) => {
  // A limit of one state disables the state search, so only the simulations that favour one server can find the other
  // outcome.
  expect(answerAt(momentOf(libraryRun(name).header, seconds * 1_000_000), slot, 1).canChange).toBe(true);
});

it.each(['packets', 'tcp'])(
  'over %s, a value can still lose while its proposer waits By hand to vote for it',
  (transport) => {
    const trace = ['n1 prepares 1 for red with n1, n2', 'n1 sends accept to n2', 'n3 prepares 2 for blue with n2, n3'];
    const header = headerWith({ transport, trace });
    const { canChange, outcomes, futures } = answerAt(momentOf(header, 0), 1);
    const chosen = futures.map((future) => replayed(header, opened(future)).world.chosen.get(1)!.value);
    expect([canChange, chosen]).toEqual([true, outcomes.map(({ value }) => value)]);
    expect(chosen).toEqual(['red', expect.not.stringMatching('red')]);
  },
);
