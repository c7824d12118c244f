import { afterEach, describe, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import { votersFor } from '#view/model/headline/chosen.ts';
import { islandStatus } from '#view/model/network/islands.ts';
import { serverRows } from '#view/model/server-rows.ts';
import { tallyAt } from '#view/model/slots.ts';
import { whyChosen } from '#view/model/why/choice.ts';
import { slotTipFactsOf } from '#renderer/panels/rows/slot-facts.ts';
import WhyPanel from '#renderer/panels/why/WhyPanel.vue';
import { useWhy } from '#renderer/stores/why.ts';
import { protocols } from '#protocols/kits.ts';
import { libraryRun, played } from '#test/support/scenarios.ts';
import { replayed, traced } from '#test/support/traced.ts';
import { clear, one, play, settled, show } from '../support/mounting.ts';
import { opened } from '../support/headline.ts';
import { SLOW } from '#test/support/tiers.ts';
import { useOutlook } from '#renderer/features/search/outlook.ts';

const SECOND = 1_000_000;

afterEach(clear);

function worldOf(name: string, seconds: number) {
  const run = libraryRun(name);
  return replayed(run.header, played({ ...run, until: seconds * SECOND })).world;
}

describe('figure 8', () => {
  it(
    "in Raft's figure 8, the Why panel and the outcome search both cover entry 2, and Why cites the term rule",
    SLOW,
    async () => {
      const on = await opened('figure-8');
      await play(on, 13 * SECOND);
      await on.run.setPlayback({ playing: false });
      show(WhyPanel);
      useActions().perform('why');
      await settled();
      expect(one('h2').textContent).toBe('What does entry 2 wait for?');
      expect(useWhy().explanation!.summary.text).toMatch(
        /^3 of 5 have entry 2.* Only a majority for an entry of term 3/,
      );
      expect(one('.why').textContent).not.toContain('copies');
      expect(tallyAt(on.run.world!, on.run.world!.nodes.get(1)!, 2)).toBeNull();
      useActions().perform('future');
      await settled();
      expect(useOutlook().future!.slot).toBe(2);
    },
  );

  it.each([
    [13, 1, 2, { value: 'c1: put x = red', own: { text: '1' }, chosen: false, voters: [1, 2, 3] }],
    [13, 5, 2, { value: 'no-op', own: { text: '2' }, chosen: false, voters: [5] }],
    [25, 1, 3, { value: 'no-op', own: { text: '3' }, chosen: false, voters: [1] }],
    [25, 2, 3, { value: 'no-op', own: { text: '4' }, chosen: true, voters: [2, 3, 4, 5] }],
  ])('at %i s, the tooltip of n%i is about its own entry %i', (seconds, node, slot, facts) => {
    const world = worldOf('figure-8', seconds);
    const rows = serverRows(world);
    expect(slotTipFactsOf(world, rows, slot, rows[node - 1])).toMatchObject(facts);
  });

  it("in Raft's figure 8, n1 is not shown as having the no-op of term 4", () => {
    const world = worldOf('figure-8', 25);
    expect(votersFor(world, world.chosen.get(3)!)).toEqual([2, 3, 4, 5]);
  });
});

describe('a node that lost its disk', () => {
  it.each([
    [5, 'n2 reports no vote although it had voted 1.1 "red"'],
    [4, 'n2 reports 1.1 "red"'],
  ])('engine %i describes the report of a node that lost its disk as: %s', (engine, text) => {
    const run = libraryRun('amnesia');
    const { violations } = played({ ...run, header: { ...run.header, engine } }).scheduler;
    expect(violations.find(({ check }) => check === 'Phase2a')!.text).toContain(text);
  });

  it('a node that lost its disk no longer counts as a voter', () => {
    const world = worldOf('amnesia', 6.5);
    expect(slotTipFactsOf(world, serverRows(world), 1).voters).toEqual([1]);
  });

  it('a vote lost with a disk is not shown as constraining a proposer', () => {
    const propose = (node: number) => ({ type: 'propose', node, value: 'red', slot: 1 }) as const;
    const run = traced({
      nodes: 3,
      until: 12 * SECOND,
      commands: [
        [0, { type: 'network', settings: { latency: { distribution: 'constant', min: 500_000 } } }],
        [SECOND, propose(2)],
        [2.1 * SECOND, { type: 'partition', groups: [[1], [2], [3]] }],
        [2.2 * SECOND, { type: 'crash', node: 2, point: 'now' }],
        [3 * SECOND, { type: 'restart', node: 2, disk: 'erased' }],
        [4 * SECOND, { type: 'partition', groups: [[1], [2, 3]] }],
        [5 * SECOND, propose(3)],
      ],
    });
    expect(run.trace.signs.find(({ type }) => type === 'voted')!.node).toBe(2);
    const { reasons } = whyChosen({ ...run, chosen: run.world.chosen.get(1)! });
    expect(reasons.at(-1)!.text).toMatch(/^It was free to: n2.* reported no earlier vote\.$/);
  });
});

it.each(protocols.filter(({ leaders }) => leaders).map(({ name }) => name))(
  'an island of %s needs a leader to decide',
  (protocol) => {
    const verdictAt = (until: number) =>
      islandStatus(traced({ protocol, nodes: 3, until, commands: [] }).world, [1, 2, 3]).verdict;
    expect(verdictAt(1000)).toBe('can elect a leader');
    expect(verdictAt(10 * SECOND)).toMatch(/^can (commit|choose)$/);
  },
);
