import { describe, expect, it } from 'vitest';
import { pillLabels } from '#renderer/stage/packets/packet-text.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { situationOf } from '#view/model/headline/situation.ts';
import { whyChosen } from '#view/model/why/choice.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { whyWaiting } from '#view/model/why/waiting.ts';
import { briefLinesOf } from '#test/support/view/brief-lines.ts';
import { libraryRun, played, runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';

const SECOND = 1_000_000;

function told(run: ReturnType<typeof runOf>, seconds: number) {
  const cluster = played({ ...run, until: seconds * SECOND });
  const protocol = protocolNamed(run.header.protocol);
  return { ...replayed(run.header, cluster), protocol, lines: () => briefLinesOf(cluster) };
}

const scenario = (setup: string, ...commands: string[]) =>
  runOf(`{ synod: 1, title: Test, seed: 7, ${setup}, commands: [${commands.map((one) => `{ ${one} }`)}], until: 1 s }`);
const propose = (at: number, node: number, value: string, slot = 1) =>
  `at: ${at} s, type: propose, node: n${node}, value: ${value}, slot: ${slot}`;
const campaign = (at: number, node: number) =>
  `at: ${at} s, type: request, node: n${node}, request: { type: campaign }`;

describe('a duel', () => {
  it('rivals without a quorum are told as lacking it', () => {
    const run = scenario(
      'protocol: paxos, nodes: 5',
      'at: 0 s, type: partition, groups: [[n1, n2], [n3, n4], [n5]]',
      ...[1, 2, 3, 4].map((node) => propose(0.1, node, `v${node}`)),
    );
    const { world, causes } = told(run, 60);
    expect(situationOf(world, false, false, causes).text).toMatch(/^No island can choose: 2 of 5, needs 3\./);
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
    expect(known.lines()).toContainEqual(
      expect.objectContaining({
        text: 'n3 must propose 1: x=5',
        reason: 'n2 reported its vote for x = 5 in ballot 1.1.',
      }),
    );
    const { reasons } = whyChosen({ ...known, chosen: known.world.chosen.get(1)! });
    expect(reasons.at(-1)!.text).toMatch(/^n1 was free to ask for x = 5 in ballot 1\.1/);
  });

  it('has its phases named in the headline', () => {
    expect(situationOf(told(run, 0.15).world).text).toBe('Nobody leads. Phase 1: n1 prepares ballot 1.1.');
    expect(situationOf(told(run, 12).world).text).toMatch(
      /^n\d leads ballot \d\.\d\. n\d adopted x = 5\. n5 is cut off/,
    );
    expect(situationOf(told(libraryRun('gap-and-no-op'), 11.5).world).text).toBe(
      'n4 leads ballot 2.4. n4 adopted b = kept in slot 2. n1 is down.',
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
