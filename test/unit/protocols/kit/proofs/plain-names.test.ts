import { expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { violationText } from '#protocols/violation-text.ts';
import { library } from '#scenario/library.ts';
import { faultSentence } from '#cluster/events/fault-text.ts';
import { breachOf } from '#cluster/world/violations.ts';
import { isHarm } from '#protocols/kit/proofs/harm.ts';
import { protocols } from '#protocols/kits.ts';
import { checkNames, disasterOf } from '#protocols/proofs.ts';
import { eventsOf } from '#test/support/events.ts';
import { jargonIn } from '#test/support/view/jargon.ts';
import { libraryRun, played, runOf } from '#test/support/scenarios.ts';

it('violationText removes the check name from every violation of the broken stories', () => {
  const violations = library()
    .filter(({ name }) => /broken|disk|amnesia/.test(name))
    .flatMap(({ name }) => {
      const { header, until } = libraryRun(name);
      const cluster = new InlineCluster(header);
      cluster.runUntil(until!);
      return cluster.scheduler.violations;
    });
  expect(violations.some(({ check, text }) => text.includes(check))).toBe(true);
  expect(violations.filter(({ check, text }) => violationText(text).includes(check))).toEqual([]);
});

it.each([
  [
    'n2 restarted in term 0, which is not a Stutter step: its disk had term 1',
    'n2 restarted in term 0, but its disk had term 1',
  ],
  [
    'n2 restarts, which is no stutter: its maxBal was 1.1, and its disk holds –',
    'n2 restarts: it had promised 1.1, and its disk holds no promise',
  ],
  ['n2 promised 1.1, but the promise on its disk is –', 'n2 promised 1.1, but its disk holds no promise'],
  ['n1 learned 1.1 = "c1.1001#17 put x = 1" in slot 2', 'n1 learned 1.1 = "c1: put x = 1" in slot 2'],
  ['the response to c1.1001#3 get x was 1, but its result is 2', 'c1’s get x was answered “1”, but its result is 2'],
  ['n1 has "c1.1#1 begin" and "c1.1#2 begin"', 'n1 has "c1: begin" and "c1: begin" (another request)'],
  [
    'c1.1001#3 was given transaction #1, which c2.1001#1 already had',
    'c1 was given transaction #1, which c2 already had',
  ],
  [
    'refused: operation 3 of this session was over before operation 5',
    'refused: the client has already made a later request',
  ],
  ['{ is what a program printed', '{ is what a program printed'],
  ['n1 voted for n3@2 in term 2', 'n1 voted for n3 (new disk) in term 2'],
])('violationText keeps the facts of "%s"', (stored, shown) => {
  expect(violationText(stored)).toBe(shown);
});

it.each(['c1.1001#17', 'its maxBal was n3@2, which no step does'])(
  'violationText leaves the value "%s" alone',
  (value) => {
    const text = `n1 learned 1.1 = "${value}" in instance 1`;
    expect(violationText(text)).toBe(text);
  },
);

it.each(protocols.map(({ name }) => name))('every check of %s has a rule in plain words', (name) => {
  for (const check of checkNames(name)) {
    const { rule = '', headline = '', kind } = breachOf({ name }, check) ?? {};
    expect([check, rule !== '', jargonIn(`${headline} ${rule}`, name)]).toEqual([check, true, []]);
    expect([check, kind === 'harm']).toEqual([check, isHarm({ disaster: disasterOf(name) }, check)]);
  }
});

// The digests are those of the last version that showed these texts as they are stored.
it.each([
  ['multipaxos', '798e43a53e97e81d'],
  ['raft', '5bd7437ded145aa1'],
  ['zab', '0a168e2c4b4f4019'],
])('a full disk of %s stores its crash with the session numbers, and shows it without', (protocol, digest) => {
  const fault = { at: '9 s', type: 'fault', node: 'n2', fault: 'full-disk', settings: { full: 'yes' } };
  const file = { synod: 1, title: 'Full', protocol, nodes: 3, seed: 2, until: '20 s', commands: [fault] };
  const run = runOf(JSON.stringify(file));
  const cluster = played(run);
  const crash = [...eventsOf(cluster.scheduler.log)].find((event) => event.type === 'crash')!;
  expect([crash.error, cluster.digest]).toEqual([expect.stringMatching(/c\d\.\d+#\d+/), digest]);
  expect(jargonIn(faultSentence(crash), protocol)).toEqual([]);
});
