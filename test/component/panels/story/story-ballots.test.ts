import { afterEach, describe, expect, it } from 'vitest';
import type { StoryEntry } from '#renderer/panels/story/entries.ts';
import { Story } from '#renderer/panels/story/story.ts';
import StoryPanel from '#renderer/panels/story/StoryPanel.vue';
import { pillLabels } from '#renderer/stage/packets/packet-text.ts';
import { logRow } from '#view/text/log.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { proofSummaryOf } from '#protocols/proofs.ts';
import { Reader } from '#util/codec.ts';
import { situationOf } from '#view/model/situation.ts';
import { whyChosen } from '#view/model/why/choice.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { whyWaiting } from '#view/model/why/waiting.ts';
import { eventsOf } from '#test/support/events.ts';
import { followPeriods } from '#test/support/follow-periods.ts';
import { libraryRun, played, runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';
import { clear, one, play, scene, settled, show } from '../../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

afterEach(clear);

function told(run: ReturnType<typeof runOf>, seconds: number) {
  const cluster = played({ ...run, until: seconds * SECOND });
  const protocol = protocolNamed(run.header.protocol);
  const known = { ...replayed(run.header, cluster), protocol };
  const session = { header: { ...run.header, script: [] }, proven: proofSummaryOf(protocol.name), title: '' };
  const [story, world] = [new Story(protocol, session), createWorld(run.header)];
  const account = followPeriods(run.header);
  const prepared = new Set<string>();
  for (const event of eventsOf(cluster.scheduler.log)) {
    story.addRow(logRow(world, event), known.world);
    applyEvent(world, event);
    account.take(event);
    if (event.type === 'send' && protocol.messages[event.kind]!.name === 'prepare')
      prepared.add(faceOf(protocol).rank(protocol.decode(event.kind, new Reader(event.body)).ballot).text);
  }
  return { ...known, prepared: [...prepared], entries: story.entries(known.world, account.periods()) };
}

const scenario = (setup: string, ...commands: string[]) =>
  runOf(`{ synod: 1, title: Test, seed: 7, ${setup}, commands: [${commands.map((one) => `{ ${one} }`)}], until: 1 s }`);
const propose = (at: number, node: number, value: string, slot = 1) =>
  `at: ${at} s, type: propose, node: n${node}, value: ${value}, slot: ${slot}`;
const campaign = (at: number, node: number) =>
  `at: ${at} s, type: request, node: n${node}, request: { type: campaign }`;
const lines = (entries: readonly StoryEntry[]) => entries.map(({ title, detail = '' }) => `${title}: ${detail}`);
const namedIn = (entries: readonly StoryEntry[]) =>
  entries.flatMap(({ title }) => /(?:prepares|wins) ballot (\S+)/.exec(title)?.[1] ?? []);
const DUEL = [propose(0.1, 1, 'red'), propose(0.1, 5, 'blue')];

describe('the story of a duel', () => {
  it.each([
    ['Paxos', scenario('protocol: paxos, nodes: 5', ...DUEL)],
    ['Paxos without nacks', scenario('protocol: paxos, nodes: 5, config: { nacks: false }', ...DUEL)],
    [
      'Multi-Paxos',
      scenario('protocol: multipaxos, nodes: 5', campaign(0.1, 1), campaign(0.2, 5), campaign(1, 1), campaign(1.8, 5)),
    ],
  ])('names every ballot of a short duel in %s', (_, run) => {
    const { entries, prepared } = told(run, 6.4);
    expect(prepared.length).toBeGreaterThan(1);
    expect([...new Set(namedIn(entries))]).toEqual(prepared);
  });

  it('folds all but the last ballot of a long duel, and still counts every ballot', SLOW, () => {
    const { entries, prepared } = told(
      scenario('protocol: paxos, nodes: 5, network: { latency: 500 ms }, config: { backoff: false }', ...DUEL),
      40,
    );
    const folded = entries.flatMap(({ title }) => /prepares? (\d+) ballots/.exec(title)?.[1] ?? []);
    expect([namedIn(entries).length, folded.map(Number)]).toEqual([1, [prepared.length - 1]]);
  });

  it('a fold of ballots stays within one island and one period, and stands at its first ballot', () => {
    const { entries } = told(
      scenario(
        'protocol: paxos, nodes: 5, network: { latency: 10 ms }, config: { backoff: false }',
        'at: 0 s, type: partition, groups: [[n1], [n2, n3, n4], [n5]]',
        ...DUEL,
        'at: 20 s, type: crash, node: n3',
      ),
      60,
    );
    const times = entries.map(({ at, span }) => span?.[0].at ?? at);
    const folds = entries.filter(({ title }) => /prepares? \d+ ballots/.test(title));
    const sides = folds.map(
      ({ node, span }) => `n${node} ${span!.map(({ at }) => (at > 20 * SECOND ? 'after' : 'before'))}`,
    );
    expect(sides.sort()).toEqual(['n1 after,after', 'n1 before,before', 'n5 after,after', 'n5 before,before']);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });

  it('the retry that gets through keeps its own entry, after the heal', () => {
    const { entries, prepared } = told(
      scenario(
        'protocol: paxos, nodes: 5, network: { latency: 10 ms }, config: { backoff: false }',
        'at: 0 s, type: partition, groups: [[n1], [n2, n3, n4], [n5]]',
        ...DUEL,
        'at: 1 s, type: crash, node: n5',
        'at: 19 s, type: partition, groups: [[n1, n2, n3, n4, n5]]',
      ),
      25,
    );
    expect(entries.some(({ title }) => /^n1 prepares \d+ ballots/.test(title))).toBe(true);
    expect(namedIn(entries.filter(({ at }) => at > 19 * SECOND))).toEqual([prepared.at(-1)]);
  });

  it('the headline names only the duellists of one island', () => {
    const run = scenario(
      'protocol: paxos, nodes: 5',
      'at: 0 s, type: partition, groups: [[n1, n2], [n3, n4], [n5]]',
      ...[1, 2, 3, 4].map((node) => propose(0.1, node, `v${node}`)),
    );
    expect(situationOf(told(run, 60).world).text).toMatch(/^n1 and n2 keep overtaking each other\./);
  });

  it('gives the loser an ending, with the vote that defeated it', () => {
    expect(lines(told(libraryRun('adopted-value'), 9).entries)).toEqual(
      expect.arrayContaining([
        'n5 must propose red: n2 reported its vote for red in ballot 1.1. n5 wanted blue.',
        'Blue lost instance 1 to red: n2 reported its vote for red in ballot 1.1, so n5 had to propose that.',
      ]),
    );
  });
});

describe('a new leader of Multi-Paxos', () => {
  const run = scenario(
    'protocol: multipaxos, nodes: 5, clients: 1, network: { latency: 100 ms }, config: { load: { sessions: 0 } }',
    campaign(0.1, 1),
    'at: 1 s, type: partition, groups: [[n1, n2, c1], [n3, n4, n5]]',
    'at: 1 s, type: request, node: c1, request: { type: operate, operation: put x = 5, server: n1 }',
    'at: 1.5 s, type: crash, node: n1',
    'at: 1.6 s, type: partition, groups: [[n1, n5, c1], [n2, n3, n4]]',
    campaign(1.7, 3),
  );

  it('is told whose vote forces a slot, and Why? goes back to the first leader', () => {
    const known = told(run, 12);
    expect(lines(known.entries).join('\n')).toMatch(/must propose x = 5: n2 .* for x = 5 in ballot 1\.1 of slot 1\./);
    const { reasons } = whyChosen({ ...known, chosen: known.world.chosen.get(1)! });
    expect(reasons.at(-1)!.text).toMatch(/^n1 was free to ask for x = 5 in ballot 1\.1/);
  });

  it('has its phases named in the headline', () => {
    expect(situationOf(told(run, 0.15).world).text).toBe('Nobody leads. Phase 1: n1 prepares ballot 1.1.');
    expect(situationOf(told(run, 12).world).text).toMatch(
      /^n\d leads ballot \d\.\d\. Slot 1 is chosen\. n5 is cut off/,
    );
    expect(situationOf(told(libraryRun('gap-and-no-op'), 11.5).world).text).toBe(
      'n4 leads ballot 2.4. Phase 2 of slot 1 is open. n1 is down.',
    );
    const calm = scenario('protocol: multipaxos, nodes: 3');
    expect(situationOf(told(calm, 12).world).text).toMatch(/^n\d leads ballot \S+ Phase 2 has chosen slot \d+\.$/);
  });
});

it('only the promise that reports a vote says so, and names an instance that is not in focus', () => {
  const { world, protocol } = told(libraryRun('adopted-value'), 5.75);
  const labels = (focus: number) =>
    [...world.packets.values()]
      .map(pillLabels(protocol, faceOf(protocol), () => focus).labelOf)
      .filter((label) => label.startsWith('promise'));
  expect(labels(1)).toEqual(['promise 2.5, voted red in 1.1', 'promise 2.5', 'promise 2.5']);
  expect(labels(2).at(-1)).toBe('promise 2.5, instance 1');
});

it('a node that is busy with another instance names it', () => {
  const split = 'at: 0 s, type: partition, groups: [[n1, n4, n5], [n2, n3]]';
  const { world } = told(
    scenario('protocol: paxos, nodes: 5', split, propose(0.1, 2, 'red'), propose(0.1, 5, 'blue', 2)),
    1.5,
  );
  const focus = { slot: 2, picked: false, now: world.at, leaving: new Map() };
  expect([1, 2, 3].map((node) => cardOf(world, world.nodes.get(node)!, focus).otherSlot)).toEqual([
    '',
    'instance 1',
    'instance 1',
  ]);
});

it('an entry for events at different times shows the first time and the last', async () => {
  const on = await scene({ seed: 3, us: SECOND });
  await play(on, 20 * SECOND);
  show(StoryPanel);
  await settled();
  const times = [1, on.run.world!.chosenCount - 2].map(
    (slot) => Math.floor(on.run.world!.chosen.get(slot)!.at / 100_000) / 10,
  );
  expect(one('.entries li:first-child time').textContent).toBe(
    times.map((time) => `0:${time.toFixed(1).padStart(4, '0')}`).join('–\n'),
  );
});

it('By hand, a proposer counts every promise, only wants its value, and tells heard votes from cast ones', () => {
  const steps = [
    'n1 prepares 1 for red with n1, n2, n3',
    'n1 sends accept to n2, n3',
    'n5 prepares 2 for blue with n2, n3, n4, n5',
  ];
  const known = told(
    runOf(`{ synod: 1, title: Test, protocol: paxos, nodes: 5, trace: ${JSON.stringify(steps)} }`),
    1e-6,
  );
  const focus = { slot: 1, picked: false, now: 0, leaving: new Map() };
  expect(cardOf(known.world, known.world.nodes.get(5)!, focus)).toMatchObject({
    isUnsettled: true,
    proposalText: '4 promises',
  });
  expect(
    whyWaiting(known, 1)
      .reasons.map(({ text }) => text)
      .join(' '),
  ).toContain('n1 has heard 0 of 3 votes');
});
