import { afterEach, describe, expect, it } from 'vitest';
import ServerRows from '#renderer/panels/rows/ServerRows.vue';
import { leaderOf } from '#view/model/leader.ts';
import { logExtent, serverRows, stateOf } from '#view/model/server-rows.ts';
import { slotTipFactsOf } from '#renderer/panels/rows/slot-facts.ts';
import ColumnDetail from '#renderer/panels/rows/ColumnDetail.vue';
import { findableEntries } from '#renderer/actions/findable.ts';
import { logCells } from '#test/support/view/log-cells.ts';
import type { World } from '#cluster/world/world.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import {
  clear,
  one,
  play,
  press,
  scene,
  settled,
  show,
  flushThrottled,
  type TestScene,
} from '../../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
/** Eight concurrent sessions without think time. */
const BUSY = { load: { sessions: 4, pause: 0 } };

afterEach(clear);

function busy(us: number, config: object = {}): Promise<TestScene> {
  return scene({ protocol: 'multipaxos', seed: 3, config: { ...BUSY, ...config }, us });
}

function leaderIn(world: World): number {
  return leaderOf(world)!.node;
}

async function playUntil(on: TestScene, wanted: (world: World) => boolean): Promise<void> {
  for (let i = 0; i < 400; i++) {
    if (wanted(on.run.world!)) return;
    await play(on, 150_000);
  }
  throw new Error('that never came about');
}

describe('rows of servers', () => {
  it("each row of the slot chart matches its server's replica state", SLOW, async () => {
    const on = await busy(200 * SECOND);
    const world = on.run.world!;
    const rows = serverRows(world);
    expect(rows.map(({ node }) => node)).toEqual([1, 2, 3, 4, 5]);
    for (const row of rows) {
      const replica = world.nodes.get(row.node)!.view!.replica!;
      expect([row.snapshot, row.applied, row.highest]).toEqual([replica.snapshot, replica.applied, replica.highest]);
      expect(row.snapshot).toBeGreaterThan(100);
      expect(stateOf(world, row, row.snapshot)).toBe('snapshot');
      expect(stateOf(world, row, row.applied)).toBe('applied');
      expect(stateOf(world, row, row.highest + 1)).toBe('unknown');
    }
  });

  it('the slot chart shows a missed slot as a hole until the server learns it', async () => {
    const on = await busy(20 * SECOND);
    const leader = leaderIn(on.run.world!);
    const other = leader === 1 ? 2 : 1;
    await on.run.command({ type: 'cut', links: [{ from: leader, to: other }] });
    await play(on, 1.5 * SECOND);
    await on.run.command({ type: 'mend', links: [{ from: leader, to: other }] });
    const holes = (world: World) => {
      const row = serverRows(world).find(({ node }) => node === other)!;
      return logCells(world, row).filter(({ state }) => state === 'hole');
    };
    await playUntil(on, (world) => holes(world).length > 0);
    const [hole] = holes(on.run.world!);
    const row = serverRows(on.run.world!).find(({ node }) => node === other)!;
    expect(hole!.slot).toBe(row.applied + 1);
    expect(row.slots.get(hole!.slot) ?? { accepted: null }).toMatchObject({ accepted: null });
    await playUntil(on, (world) => serverRows(world).find(({ node }) => node === other)!.applied >= hole!.slot);
  });

  it('the slot chart shows the disk of a crashed server', async () => {
    const on = await busy(20 * SECOND);
    const node = leaderIn(on.run.world!) === 5 ? 4 : 5;
    const before = serverRows(on.run.world!)[node - 1]!.applied;
    await on.run.command({ type: 'crash', node });
    await play(on, 10 * SECOND);
    const rows = serverRows(on.run.world!);
    expect(rows[node - 1]).toMatchObject({ up: false, leading: null, applied: rows[node - 1]!.snapshot });
    expect(rows[node - 1]!.applied).toBeLessThanOrEqual(before);
    expect(logExtent(rows).applied).toBeGreaterThan(before);
  });
});

describe('facts of a slot', () => {
  it("a slot's details include the chosen value, its quorum and the servers that applied it", SLOW, async () => {
    const on = await busy(60 * SECOND);
    const world = on.run.world!;
    const rows = serverRows(world);
    const chosen = [...world.chosen.values()].at(-5)!;
    const facts = slotTipFactsOf(world, rows, chosen.slot);
    const value = chosen.value.replace(/\.\d+#\d+/, ':');
    expect(facts).toMatchObject({ value, rank: { text: formatRank(chosen.rank) }, chosen: true });
    expect(facts.voters).toEqual(expect.arrayContaining([...chosen.quorum]));
    expect(facts.applied).toEqual(rows.filter(({ applied }) => applied >= chosen.slot).map(({ node }) => node));
  });
});

describe('panel of slots', () => {
  const grid = (): HTMLElement => one('[role="grid"]');
  const spoken = (): string => one('#slot-in-focus').textContent;

  it('the slot chart starts with an empty row for each server', async () => {
    await scene({ protocol: 'multipaxos', us: 0 });
    show(ServerRows);
    await settled();
    expect(document.querySelectorAll('[data-row]')).toHaveLength(5);
    expect(document.querySelector('[data-log-cell]')).toBeNull();
  });

  it('the slot chart says who leads, and for how many slots phase 1 was skipped', SLOW, async () => {
    const on = await busy(60 * SECOND);
    show(ColumnDetail);
    await settled();
    const { node, rank } = on.run.world!.terms.at(-1)!;
    const { skipped } = on.run.world!.nodes.get(node)!.view!.replica!;
    expect(skipped).toBeGreaterThan(100);
    expect(document.body.textContent).toContain(
      `n${node} leads in ballot ${rank.round}.${rank.node} · phase 1 once, for ${skipped} slots`,
    );
  });

  it(
    'the slot chart labels each server with its lag, and keeps the DOM size bounded as the log grows',
    SLOW,
    async () => {
      const on = await busy(60 * SECOND);
      show(ServerRows);
      await on.run.command({ type: 'crash', node: 2 });
      await settled();
      const before = document.querySelectorAll('*').length;
      await play(on, 300 * SECOND);
      await flushThrottled();
      // The log is six times as long now. How full the visible columns are depends on the followers' lag.
      expect(document.querySelectorAll('*').length).toBeLessThan(2 * before);
      expect(one('[data-row="2"]').textContent).toContain('down');
      findableEntries()
        .find(({ title }) => title === 'Fit the whole log')!
        .perform();
      await settled();
      expect(one('[data-row="1"]').textContent).toMatch(/snapshot(?! up to)/);
      expect(document.querySelectorAll('*').length).toBeLessThan(1.1 * before);
      const labels = [...document.querySelectorAll('.server')].map((each) => each.getAttribute('aria-label'));
      const lag = logExtent(serverRows(on.run.world!)).applied - serverRows(on.run.world!)[1]!.applied;
      expect(lag).toBeGreaterThan(500);
      expect(labels[1]).toMatch(/^n2, down; on its disk: applied up to slot \d+/);
      expect(labels[1]).toContain(`, ${lag} behind`);
      expect(labels).toHaveLength(5);
    },
  );

  it('the slot chart moves between slots with the keyboard, describes each, and selects one', SLOW, async () => {
    const on = await busy(60 * SECOND);
    show(ServerRows);
    await settled();
    grid().focus();
    await settled();
    const latest = logExtent(serverRows(on.run.world!)).highest;
    expect(spoken()).toMatch(new RegExp(`^Slot ${latest}, n${leaderIn(on.run.world!)}: `));
    for (let i = 0; i < 20; i++) press('ArrowLeft');
    await settled();
    expect(spoken()).toMatch(
      new RegExp(
        `^Slot ${latest - 20}, n\\d: applied\\. c\\d: .*, chosen in ballot \\d+\\.\\d; accepted by .*; applied by `,
      ),
    );
    press('Enter');
    expect(on.selection.slot).toBe(latest - 20);
    press('Home');
    await settled();
    expect(spoken()).toMatch(/^Slot 1, n\d: in the snapshot only|^Slot 1, n\d: applied/);
    press('ArrowDown');
    press('Escape');
    expect(on.selection.slot).toBeNull();
  });

  it(
    'the slot chart follows the end of the log until the user scrolls back, and resumes on request',
    SLOW,
    async () => {
      const on = await busy(120 * SECOND);
      show(ServerRows);
      await settled();
      const follows = () => !document.body.textContent.includes('Back to latest');
      expect(follows()).toBe(true);
      grid().dispatchEvent(new WheelEvent('wheel', { deltaY: -900, cancelable: true }));
      await settled();
      expect(follows()).toBe(false);
      one('button', 'Back to latest').click();
      await play(on, 5 * SECOND);
      expect(follows()).toBe(true);
    },
  );

  it('the slot chart shows a slot that is selected elsewhere', SLOW, async () => {
    const on = await busy(200 * SECOND);
    show(ServerRows);
    await settled();
    on.selection.selectSlot(40);
    await settled();
    expect(one('[data-column="40"]').textContent).toBe('40');
  });

  it('the slot chart shows the logs of a past moment', SLOW, async () => {
    const on = await busy(60 * SECOND);
    show(ServerRows);
    await settled();
    const label = () => document.querySelector('.server')!.getAttribute('aria-label');
    const now = label();
    on.timeline.seek(Math.floor(on.timeline.total / 2));
    await settled();
    const row = serverRows(on.run.past!.world)[0]!;
    expect(label()).not.toBe(now);
    expect(label()).toContain(`applied up to slot ${row.applied}`);
  });
});
