/** Clicks at random in the logs By hand, and holds every picture against the disks. */
import { expect, it } from 'vitest';
import { whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { createRandom, nextFloat, nextItem } from '#util/random.ts';
import { drawRows } from '#view/stage/rows/draw-rows.ts';
import { rowsTable, type RowsTable } from '#view/stage/rows/table.ts';
import { breadth } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';
import { headerWith } from '#test/support/trace.ts';
import { isSameVote, type LedgerVote } from './claims/ledger.ts';
import { checkLogControls } from './claims/log-controls.ts';
import { checkLogs } from './claims/logs.ts';
import { AuditScene } from './claims/scene.ts';

/** In Multi-Paxos, a refused candidate tries a higher ballot within the same click. */
const SEEN = { raft: ['pre-voted', 'refused', 'Confirm'], multipaxos: ['pre-voted', 'Confirm'], zab: ['elsewhere'] };

/** Returns the steps that the table offers, in groups that are equally likely. */
function offered({ controls, rows, columns }: RowsTable): TraceStep[][] {
  const entries = rows.flatMap((row) => columns.flatMap(({ to }) => controls!.entry(row, to) ?? []));
  const [votes, stands, powers] = (['vote', 'stand', 'power'] as const).map((kind) =>
    controls!.rows.map((row) => row[kind]),
  );
  const restarts = powers.filter(({ label }) => label === 'Restart');
  const copies = entries.filter(({ label }) => label !== '');
  return [
    ...[votes, votes, votes, stands, powers, restarts, restarts, copies, copies].map((some) =>
      some.flatMap(({ click }) => click?.step ?? []),
    ),
    ...[entries, [...votes, ...stands]].map((some) => some.flatMap(({ menu }) => menu.map(({ step }) => step))),
  ].filter(({ length }) => length > 0);
}

/** The frames of a log of entries are exactly the differences between the disks before and after the step. */
function checkChanges(scene: AuditScene, { controls, rows }: RowsTable, before: LedgerVote[]): void {
  const after = scene.onDisks();
  const without = (some: LedgerVote[], others: LedgerVote[]) =>
    some.filter((one) => !others.some((other) => other.node === one.node && isSameVote(one, other)));
  const places = (some: { node: number; slot: number }[]) => {
    const shown = some.filter(({ node, slot }) => slot > rows.find((row) => row.node === node)!.snapshot);
    return [...new Set(shown.map(({ node, slot }) => `${node}:${slot}`))].sort();
  };
  const said = controls!.changes.filter(({ kind }) => kind !== 'committed');
  scene.equal('logs: changes', places(said), places([...without(after, before), ...without(before, after)]), said);
}

it.each(Object.entries(SEEN))(
  '%s: every offered click is possible, and every cell is true',
  SLOW,
  (protocol, kinds) => {
    const checked = new Set<string>();
    for (let seed = 1; seed <= breadth(8, 60); seed++) {
      const random = createRandom(seed);
      const config = {
        ...(protocol !== 'zab' && { preVote: seed % 3 > 0 }),
        ...(seed % 4 === 0 && { snapshotEvery: 4, snapshotKeep: 1 }),
      };
      const scene = new AuditScene(headerWith({ protocol, seed, nodes: 3 + (seed % 3), config }));
      const { world, cluster } = scene;
      if (seed % 4 === 0) cluster.runUntil(40_000_000);
      cluster.command({ type: 'by-hand', on: true });
      scene.advance(0, 0);
      let before = scene.onDisks();
      for (let turn = 0; turn < 60; turn++) {
        const node = nextItem(random, world.founders);
        const rarely = <T>(one: T): T | null => (nextFloat(random) < 0.15 ? one : null);
        const size = { width: nextItem(random, [724, 1064]), height: 200 };
        const table = rowsTable(world, { ...size, picked: rarely({ node, seq: world.seq }), selected: rarely(1) });
        const where = `seed ${seed}, turn ${turn}`;
        checkLogs(scene);
        checkLogControls(scene, table);
        if (scene.face.entries !== undefined) checkChanges(scene, table, before);
        expect([...scene.refuted.values()], where).toEqual([]);
        expect(table.columns.at(-1)!.x + table.columns.at(-1)!.width, where).toBeLessThanOrEqual(table.controls!.right);
        expect(
          Object.values(drawRows(table))
            .flat()
            .flatMap(([, , draw]) => draw())
            .join(),
        ).not.toMatch(/undefined|NaN|null/);
        const { acting } = table.controls!;
        const put: TraceStep = {
          type: 'operate',
          node: acting!,
          operation: { type: 'put', key: 'x', value: `${turn}` },
        };
        const faults: TraceStep[] = [
          { type: 'cut-off', nodes: [node] },
          { type: 'heal' },
          { type: 'heal' },
          { type: 'drop-all' },
        ];
        const step = nextItem(random, nextItem(random, [...offered(table), faults, ...(acting ? [[put], [put]] : [])]));
        expect(whyNotStep(world, step), where).toBeNull();
        before = scene.onDisks();
        cluster.command({ type: 'step', step });
        scene.advance(0, 0);
        expect(world.steps.at(-1)!.impossible, `${where}: ${world.steps.at(-1)!.outcome}`).toBe(false);
      }
      for (const kind of scene.checked) checked.add(kind);
    }
    expect([...checked]).toEqual(expect.arrayContaining([...kinds, 'voted', 'Copy'].map((kind) => `logs: ${kind}`)));
  },
);
