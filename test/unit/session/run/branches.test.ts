import { expect, test } from 'vitest';
import { Branches, BRANCHES_MAX } from '#session/run/branches.ts';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import { createHeader, type Run } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';

const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1 });
const crash = (at: number, seq: number): JournalEntry => ({
  at,
  seq,
  command: { type: 'crash', node: 1, point: 'now' },
});
const run = (...journal: JournalEntry[]): Run => ({ header, journal });
const tree = (): Branches => Branches.of(run(), { at: 0, seq: 0 });
const names = (branches: Branches) =>
  branches.list().map(({ id, name, parent, current }) => ({ id, name, parent, current }));

test('a run starts with one current branch', () => {
  expect(tree().list()).toEqual([
    { id: 1, name: 'Branch 1', parent: null, forkedAt: null, seq: 0, at: 0, chosen: 0, current: true },
  ]);
});

test('a fork becomes current, is named after its time, and leaves its parent unchanged', () => {
  const branches = tree();
  branches.updateProgress({ at: 20_000_000, seq: 900 }, 4);
  branches.park({ run: run(crash(5, 7)), end: { at: 20_000_001, seq: 901 }, digest: '0'.repeat(16) });
  branches.fork(run(), { at: 12_449_999, seq: 600 });
  expect(branches.list()).toMatchObject([
    { id: 1, parent: null, seq: 901, at: 20_000_001, chosen: 4, current: false },
    { id: 2, name: 'No acts after 0:12.4', parent: 1, forkedAt: { at: 12_449_999, seq: 600 }, seq: 600, current: true },
  ]);
  expect(branches.get(1).run.journal).toHaveLength(1);
  branches.fork(run(), { at: 3100, seq: 4 });
  expect(branches.current.name).toBe('No acts after 0:00.003');
});

test('progress returns true only when the position or count changes', () => {
  const branches = tree();
  expect(branches.updateProgress({ at: 1, seq: 1 }, 0)).toBe(true);
  expect(branches.updateProgress({ at: 1, seq: 1 }, 0)).toBe(false);
  expect(branches.updateProgress({ at: 1, seq: 1 }, 1)).toBe(true);
});

test('deleting a branch moves its children to its parent, and restoring moves them back', () => {
  const branches = tree();
  branches.fork(run(), { at: 1, seq: 1 });
  branches.fork(run(), { at: 2, seq: 2 });
  branches.rename(2, 'Two');
  const deleted = branches.delete(2);
  expect(names(branches)).toEqual([
    { id: 1, name: 'Branch 1', parent: null, current: false },
    { id: 3, name: 'No acts after 0:00.000', parent: 1, current: true },
  ]);
  branches.restore(deleted);
  expect(names(branches)).toMatchObject([
    { id: 1 },
    { id: 2, name: 'Two', parent: 1 },
    { id: 3, parent: 2, current: true },
  ]);
});

test('deleting the root leaves its children without a parent', () => {
  const branches = tree();
  branches.fork(run(), { at: 1, seq: 1 });
  const root = branches.delete(1);
  expect(names(branches)).toMatchObject([{ id: 2, parent: null }]);
  branches.restore(root);
  expect(names(branches)).toMatchObject([
    { id: 1, parent: null },
    { id: 2, parent: 1 },
  ]);
});

test('a branch restored after its parent was deleted has no parent', () => {
  const branches = tree();
  branches.fork(run(), { at: 1, seq: 1 });
  branches.fork(run(), { at: 2, seq: 2 });
  const middle = branches.delete(2);
  branches.delete(1);
  branches.restore(middle);
  expect(names(branches)).toMatchObject([
    { id: 2, parent: null },
    { id: 3, parent: 2 },
  ]);
});

test('deleting the current branch and using an unknown branch are refused', () => {
  const branches = tree();
  expect(() => branches.delete(1)).toThrow('“Branch 1” is the current branch; switch to another branch first');
  expect(() => branches.delete(9)).toThrow('there is no branch 9');
  expect(() => branches.switchTo(9)).toThrow('there is no branch 9');
  expect(() => branches.rename(9, 'x')).toThrow('there is no branch 9');
});

test('branch IDs are never reused', () => {
  const branches = tree();
  branches.fork(run(), { at: 1, seq: 1 });
  branches.switchTo(1);
  branches.delete(2);
  expect(branches.fork(run(), { at: 1, seq: 1 }).id).toBe(3);
});

test('only an inactive fork without commands of its own is dropped', () => {
  const branches = tree();
  branches.fork(run(crash(1, 1)), { at: 2, seq: 2 });
  expect(branches.dropIfUnused(2)).toBeNull();
  branches.switchTo(1);
  expect(branches.dropIfUnused(1)).toBeNull();
  expect(branches.dropIfUnused(2)).not.toBeNull();
  branches.fork(run(crash(1, 1)), { at: 2, seq: 2 });
  branches.park({ run: run(crash(1, 1), crash(3, 3)), end: { at: 4, seq: 4 }, digest: '0'.repeat(16) });
  branches.switchTo(1);
  expect(branches.dropIfUnused(3)).toBeNull();
});

test('a branch descends from its ancestors and itself, but not from its children', () => {
  const branches = tree();
  branches.fork(run(), { at: 1, seq: 1 });
  branches.fork(run(), { at: 1, seq: 1 });
  expect(branches.descends(3, 1)).toBe(true);
  expect(branches.descends(3, 3)).toBe(true);
  expect(branches.descends(2, 3)).toBe(false);
});

test('a stored tree loads unchanged', () => {
  const branches = tree();
  branches.fork(run(crash(1, 1)), { at: 2, seq: 2 });
  branches.park({ run: run(crash(1, 1), crash(3, 3)), end: { at: 4, seq: 4 }, digest: '0'.repeat(16) });
  branches.switchTo(1);
  const again = new Branches(structuredClone(branches.stored()), 1);
  expect(again.list()).toEqual(branches.list());
  expect(again.get(2)).toEqual(branches.get(2));
  expect(again.fork(run(), { at: 1, seq: 1 }).id).toBe(3);
});

test('forking beyond the branch limit is refused', () => {
  const branches = tree();
  for (let id = 2; id <= BRANCHES_MAX; id++) branches.fork(run(), { at: 1, seq: 1 });
  expect(() => branches.fork(run(), { at: 1, seq: 1 })).toThrow(`there are ${BRANCHES_MAX} branches already`);
});
