import { afterEach, describe, expect, it } from 'vitest';
import ColumnDetail from '#renderer/panels/rows/ColumnDetail.vue';
import NodePanel from '#renderer/panels/side/NodePanel.vue';
import { useWhy } from '#renderer/stores/why.ts';
import { latestSlot } from '#view/model/slots.ts';
import { changedPaths, leavesOf, stateTreeRows } from '#renderer/panels/side/json-rows.ts';
import { acceptedBy } from '#cluster/world/votes.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import type { PaxosSlot } from '#protocols/paxos-family/view.ts';
import { clear, one, play, scene, settled, show, advanceClock } from '../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

afterEach(clear);

describe('the outcome of a column', () => {
  it('the panel shows a placeholder before the first instance', async () => {
    await scene();
    show(ColumnDetail);
    expect(document.body.textContent).toContain('No ballots yet');
  });

  it('the panel shows the voters of the selected instance, and asks why about that instance', SLOW, async () => {
    const on = await scene({ us: 40 * SECOND });
    show(ColumnDetail);
    expect(on.run.world!.chosen.size).toBeGreaterThan(2);
    for (const { slot, value, rank, quorum } of on.run.world!.chosen.values()) {
      on.selection.selectSlot(slot);
      await settled();
      expect(one('.outcome').textContent).toContain(value);
      expect(one('.voters').textContent).toContain(formatRank(rank));
      expect(document.querySelectorAll('.decided .dot')).toHaveLength(quorum.length);
      expect(document.querySelectorAll('.voters .dot')).toHaveLength(
        acceptedBy(on.run.world!.votes!, slot, value, rank!).length,
      );
      one(`[aria-label="Why is instance ${slot} chosen?"]`).click();
      expect(useWhy().question).toEqual({ type: 'slot', slot });
    }
  });

  it('a crashed learner no longer counts as knowing the value', async () => {
    const on = await scene({ us: 12 * SECOND });
    on.selection.selectSlot(1);
    show(ColumnDetail);
    await on.run.command({ type: 'crash', node: 3 });
    await settled();
    expect(one('.outcome').textContent).toContain('known to n1, n2, n4, n5.');
  });

  it('the panel shows an alert when two values are chosen', async () => {
    const on = await scene({ us: 12 * SECOND });
    show(ColumnDetail);
    on.selection.selectSlot(1);
    // The conflict is faked, since a correct protocol never produces one.
    const { chosen } = on.run.world!;
    chosen.set(1, { ...chosen.get(1)!, conflict: { value: 'other', nodes: [4] }, alsoChosen: ['other'] });
    await play(on, 1000);
    expect(one('[role="alert"]').textContent).toMatch(
      /Two values are chosen.*"other".*both in instance 1.*Agreement is broken/s,
    );
  });
});

describe('the servers of a column', () => {
  it('a column’s detail shows promise and vote of every node in the latest instance', async () => {
    const on = await scene({ us: 12 * SECOND });
    show(ColumnDetail);
    const rows = on.run.nodes.map((node) => one(`[data-server="${node}"]`).closest('tr'));
    expect(new Set(rows).size, 'servers that agree share a row').toBeLessThan(5);
    const slot = latestSlot(on.run.world!);
    expect(document.body.textContent).toContain(`Instance ${slot}`);
    for (const [i, node] of [...on.run.world!.nodes.values()].entries()) {
      const view = node.view!.slots.find((each) => each.slot === slot) as PaxosSlot;
      expect(rows[i]!.textContent).toContain(formatRank(view.promised));
      if (view.accepted !== null) expect(rows[i]!.textContent).toContain(view.accepted.value);
    }
  });

  it('a column’s detail follows the selected instance, and returns to the latest', SLOW, async () => {
    const on = await scene({ us: 40 * SECOND });
    show(ColumnDetail);
    on.selection.selectSlot(2);
    await settled();
    expect(document.body.textContent).toContain('Instance 2');
    expect(document.body.textContent).toContain(on.run.world!.chosen.get(2)!.value);
    on.selection.selectSlot(null);
    await settled();
    expect(document.body.textContent).toContain(`Instance ${latestSlot(on.run.world!)}`);
  });

  it('a column’s detail marks nodes that are not acceptors', async () => {
    await scene({
      nodes: 3,
      us: 9 * SECOND,
      config: { roles: [['proposer', 'learner'], ['acceptor'], ['acceptor', 'learner']] },
    });
    show(ColumnDetail);
    expect(document.querySelectorAll('tbody tr')[0]!.textContent).toContain('not an acceptor');
  });
});

async function showMemory(): Promise<void> {
  show(NodePanel);
  one('button', 'Memory and disk').click();
  await settled();
}

describe('inspector', () => {
  it('the inspector lists the nodes while none is selected', async () => {
    const on = await scene({ us: SECOND });
    show(NodePanel);
    one<HTMLButtonElement>('button[aria-label="Select n4"]').click();
    await settled();
    expect(on.selection.node).toBe(4);
    expect(one('h2').textContent).toBe('n4');
  });

  it('the inspector shows memory beside disk', async () => {
    const on = await scene({ us: 12 * SECOND });
    on.selection.selectNode(2);
    await showMemory();
    await settled();
    const inspection = on.bridge.cluster.inspect(2);
    const rounds = [...document.querySelectorAll('.tree tbody tr')].find(
      (row) => row.querySelector('th')!.textContent.trim() === 'round',
    )!;
    const { round } = (inspection.disk as { proposer: { round: number } }).proposer;
    expect([...rounds.querySelectorAll('td')].map((cell) => cell.textContent)).toEqual([String(round), String(round)]);
  });

  it('the inspector shows only the disk of a crashed node, and can restart it with an erased disk', async () => {
    const on = await scene({ us: 12 * SECOND });
    on.selection.selectNode(2);
    await showMemory();
    one<HTMLButtonElement>('[data-action="crash"]').click();
    await advanceClock(300);
    expect(document.body.textContent).toContain('crashed');
    expect([...document.querySelectorAll('.tree tbody td:nth-child(2)')].every((cell) => cell.textContent === '')).toBe(
      true,
    );
    expect(document.querySelectorAll('.tree tbody tr').length).toBeGreaterThan(3);
    one('button[aria-label="Which disk to restart with"]').dispatchEvent(
      new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }),
    );
    await settled();
    one('[role="menuitem"]', 'Restart with an erased disk (unsafe)').click();
    await settled();
    expect(on.bridge.commands.at(-1)).toMatchObject({ type: 'restart', node: 2, disk: 'erased' });
    await play(on, 1000);
    expect(document.body.textContent).toContain('unsafe');
  });

  it('the inspector shows no memory while a restart waits for its step', async () => {
    const on = await scene({ us: 12 * SECOND });
    await on.run.command({ type: 'crash', node: 2 });
    await on.run.command({ type: 'restart', node: 2, disk: 'kept' });
    await settled();
    on.selection.selectNode(2);
    await showMemory();
    await advanceClock(300);
    expect([one('.state').textContent, on.bridge.cluster.inspect(2).up]).toEqual(['crashed', true]);
    expect(
      new Set([...document.querySelectorAll('.tree tbody td:nth-child(2)')].map((cell) => cell.textContent)),
    ).toEqual(new Set(['']));
  });

  it('the inspector refreshes after a step of the node, at most four times a second', SLOW, async () => {
    const on = await scene({ us: 12 * SECOND });
    on.selection.selectNode(1);
    await showMemory();
    await settled();
    const looks = () => on.bridge.requests.filter(({ channel }) => channel === 'node:inspect').length;
    const [before, begun] = [looks(), performance.now()];
    for (let i = 0; i < 10; i++) await play(on, SECOND);
    expect(looks() - before).toBeLessThanOrEqual(2 + (performance.now() - begun) / 250);
    await advanceClock(300);
    const { learner } = on.bridge.cluster.inspect(1).memory as { learner: { chosen: Record<string, unknown> } };
    expect(document.querySelector('.tree')!.textContent).toContain(String(Object.keys(learner.chosen).length));
  });

  it('the inspector marks changed values', SLOW, async () => {
    const on = await scene({ us: 12 * SECOND });
    on.selection.selectNode(1);
    await showMemory();
    await advanceClock(300);
    expect(document.querySelector('.changed:not(.mark)')).toBeNull();
    await play(on, 8 * SECOND);
    await advanceClock(300);
    expect(document.querySelectorAll('.tree .changed').length).toBeGreaterThan(0);
  });

  it('the inspector cuts a node off, and offers to join it again', async () => {
    const on = await scene({ us: SECOND });
    on.selection.selectNode(5);
    show(NodePanel);
    one<HTMLButtonElement>('[data-action="isolate"]').click();
    await settled();
    expect(on.run.world!.groups).toEqual([[1, 2, 3, 4], [5]]);
    one<HTMLButtonElement>('[data-action="join"]').click();
    await settled();
    expect(on.run.world!.groups).toEqual([[1, 2, 3, 4, 5]]);
  });
});

describe('the memory and disk trees', () => {
  const closed = () => false;

  it('memory and disk are merged into rows, newest instances first', () => {
    const trees = {
      memory: { acceptor: { 2: { promised: '1.1' }, 10: { promised: '2.1' } } },
      disk: { acceptor: { 2: { promised: '1.1' } } },
    };
    const rows = stateTreeRows(trees, (path) => path === 'acceptor');
    expect(rows.map(({ path, memory, disk }) => [path, memory, disk])).toEqual([
      ['acceptor', '', ''],
      ['acceptor.10', '2.1', null],
      ['acceptor.2', '1.1', '1.1'],
    ]);
  });

  it('memory and disk differ only where the disk has another value, not where it has none', () => {
    const rows = stateTreeRows({ memory: { round: 4, attempts: { 1: 'x' } }, disk: { round: 3 } }, closed);
    expect(rows.map(({ name, differs }) => [name, differs])).toEqual([
      ['round', true],
      ['attempts', false],
    ]);
  });

  it('no row is marked as differing when the node has no memory', () => {
    expect(stateTreeRows({ memory: null, disk: { round: 3 } }, closed)[0]!.differs).toBe(false);
  });

  it('comparing two state trees reports changed paths and their ancestors', () => {
    const before = leavesOf({ memory: { a: { b: 1, c: 2 } }, disk: {} });
    const after = leavesOf({ memory: { a: { b: 1, c: 3, d: 4 } }, disk: { a: { b: 5 } } });
    expect([...changedPaths(before, after)].sort()).toEqual(['a', 'a.b', 'a.c', 'a.d']);
    expect(changedPaths(after, after).size).toBe(0);
    expect([...changedPaths(after, before)].sort()).toEqual(['a', 'a.b', 'a.c', 'a.d']);
  });
});
