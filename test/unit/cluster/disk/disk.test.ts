import { describe, expect, it } from 'vitest';
import { SLOW } from '#test/support/tiers.ts';
import type { RestartDisk } from '#cluster/events/events.ts';
import { Disk, type DiskSave, type DiskWrite } from '#cluster/disk/disk.ts';
import { LayeredMap, type DiskLayer } from '#cluster/disk/layers.ts';
import { createRandom, nextFloat, nextInteger } from '#util/random.ts';

const save = (...writes: DiskWrite[]): DiskSave => ({ writes, lies: false });
const lie = (...writes: DiskWrite[]): DiskSave => ({ writes, lies: true });
const held = (disk: Disk) => Object.fromEntries(disk.load().map(({ key, value }) => [key, value]));

function after(how: RestartDisk, ...saves: DiskSave[]) {
  const disk = new Disk();
  disk.commit(saves);
  disk.crash();
  disk.start(how);
  return held(disk);
}

describe('a disk', () => {
  it('a disk keeps the last write per key, applies deletes and loads in key order', () => {
    const disk = new Disk();
    const changes = disk.commit([
      save(['b', '1'], ['a', '[2]']),
      save(['b', '3'], ['c', '4']),
      save(['c', null], ['d', null]),
    ]);
    expect(disk.load()).toEqual([
      { key: 'a', value: [2] },
      { key: 'b', value: 3 },
    ]);
    expect(changes).toEqual({
      records: new Map([
        ['b', '3'],
        ['a', '[2]'],
        ['c', null],
        ['d', null],
      ]),
      undo: [
        ['c', '4'],
        ['d', null],
      ],
    });
    expect(disk.commit([])).toBeNull();
    expect(disk.start('kept')).toBeNull();
    disk.start('erased');
    expect(disk.load()).toEqual([]);
  });

  it('a disk throws when it loads a damaged record', () => {
    const disk = new Disk();
    disk.commit([save(['a', 'no JSON'])]);
    expect(() => disk.load()).toThrow(SyntaxError);
  });
});

describe('a restart', () => {
  const first = save(['a', '1'], ['b', '1'], ['c', '1'], ['d', '1']);

  it.each<[RestartDisk, DiskSave, object]>([
    ['kept', save(['a', '2'], ['e', '2']), { a: 2, b: 1, c: 1, d: 1, e: 2 }],
    ['last-lost', save(['a', '2'], ['e', '2'], ['b', null]), { a: 1, b: 1, c: 1, d: 1 }],
    ['erased', save(['a', '2']), {}],
    // A torn save writes the first half of its records, loses the record at the tear and leaves the rest unchanged.
    ['last-torn', save(['a', '2']), { b: 1, c: 1, d: 1 }],
    ['last-torn', save(['a', '2'], ['b', '2']), { a: 2, c: 1, d: 1 }],
    ['last-torn', save(['a', '2'], ['b', '2'], ['c', '2']), { a: 2, c: 1, d: 1 }],
    ['last-torn', save(['a', null], ['b', '2'], ['c', null], ['d', '2']), { b: 2, d: 1 }],
    ['last-torn', save(['e', '2']), { a: 1, b: 1, c: 1, d: 1 }],
    ['last-torn', save(), { a: 1, b: 1, c: 1, d: 1 }],
    ['last-lost', save(), { a: 1, b: 1, c: 1, d: 1 }],
  ])('a restart with the disk %s after a save of %j finds %j', (how, last, found) => {
    expect(after(how, first, last)).toEqual(found);
  });

  it('a restart undoes a lost or torn save correctly when it writes a key several times', () => {
    const twice = save(['a', '2'], ['a', '3'], ['b', '2'], ['a', '4']);
    expect(after('last-lost', first, twice)).toEqual({ a: 1, b: 1, c: 1, d: 1 });
    // Two writes succeed, the third is torn and the fourth never happens.
    expect(after('last-torn', first, twice)).toEqual({ a: 3, c: 1, d: 1 });
  });

  it('a restart loses the last save once, whichever incarnation made it', () => {
    const disk = new Disk();
    disk.commit([first, save(['a', '2']), save(['a', '3'])]);
    for (const how of ['kept', 'last-lost', 'last-lost', 'last-torn', 'kept'] as const) disk.start(how);
    expect(held(disk)).toMatchObject({ a: 2 });
    disk.commit([save(['a', '5'])]);
    disk.start('last-lost');
    expect(held(disk)).toMatchObject({ a: 2 });
  });
});

describe('a lying disk', () => {
  it('a lying disk returns unsynced writes until a crash', () => {
    const disk = new Disk();
    disk.commit([save(['a', '1'], ['b', '1'])]);
    expect(disk.commit([lie(['a', '2'], ['b', null], ['c', '2'])])).toBeNull();
    expect(held(disk)).toEqual({ a: 2, c: 2 });
    disk.crash();
    expect(held(disk)).toEqual({ a: 1, b: 1 });
  });

  it('a lying disk flushes its unsynced writes with the next honest save', () => {
    const disk = new Disk();
    disk.commit([save(['a', '1']), lie(['a', '2'], ['b', '2']), lie(['c', '2'])]);
    const changes = disk.commit([save(['a', '3'])]);
    expect(changes).toEqual({
      records: new Map([
        ['a', '3'],
        ['b', '2'],
        ['c', '2'],
      ]),
      undo: [['a', '2']],
    });
    disk.crash();
    expect(held(disk)).toEqual({ a: 3, b: 2, c: 2 });
    disk.start('last-lost');
    expect(held(disk)).toEqual({ a: 2, b: 2, c: 2 });
  });

  it('a lying disk also loses its last real save on a last-lost restart', () => {
    expect(after('last-lost', save(['a', '1']), save(['a', '2']), lie(['a', '3']))).toEqual({ a: 1 });
  });
});

describe('a disk snapshot', () => {
  it('a disk snapshot is immutable, includes cache and undo data, and can be restored repeatedly', () => {
    const disk = new Disk();
    disk.commit([save(['a', '1'], ['b', '1']), save(['a', '2']), lie(['c', '9'])]);
    const moment = disk.save();
    const copy = structuredClone(moment);
    disk.commit([save(['a', null]), lie(['b', '7'])]);
    disk.start('last-torn');
    expect(moment).toEqual(copy);
    for (const data of [moment, copy, moment]) {
      const again = new Disk(data);
      expect(held(again)).toEqual({ a: 2, b: 1, c: 9 });
      again.crash();
      again.start('last-lost');
      expect(held(again)).toEqual({ a: 1, b: 1 });
    }
  });

  it('a disk snapshot equals a full copy after any mix of writes, deletes and snapshots', SLOW, () => {
    for (let seed = 1; seed <= 100; seed++) {
      const random = createRandom(seed);
      let layers = new LayeredMap();
      const map = new Map<string, string>();
      const moments: { readonly layers: readonly DiskLayer[]; readonly map: ReadonlyMap<string, string> }[] = [];
      const misread: number[] = [];
      for (let i = 0; i < 300; i++) {
        const key = `k${nextInteger(random, 0, 40)}`;
        if (nextFloat(random) < 0.3) {
          layers.set(key, null);
          map.delete(key);
        } else {
          layers.set(key, String(i));
          map.set(key, String(i));
        }
        if (layers.get(key) !== (map.get(key) ?? null)) misread.push(i);
        if (nextFloat(random) < 0.1) {
          moments.push({ layers: layers.freeze(), map: new Map(map) });
          if (nextFloat(random) < 0.3) layers = new LayeredMap(moments.at(-1)!.layers);
        }
      }
      expect(misread, `seed ${seed}`).toEqual([]);
      const sorted = (one: ReadonlyMap<string, string>) => [...one].sort();
      for (const moment of moments)
        expect(sorted(new LayeredMap(moment.layers).all()), `seed ${seed}`).toEqual(sorted(moment.map));
      expect(sorted(layers.all())).toEqual(sorted(map));
    }
  });

  it('a disk snapshot shares unchanged records with other snapshots', () => {
    const disk = new Disk();
    for (let i = 0; i < 5000; i++) disk.commit([save([`instance/${i}`, '1'])]);
    const distinct = new Set<DiskLayer>();
    let layersMax = 0;
    for (let moment = 0; moment < 100; moment++) {
      for (let i = 0; i < 20; i++) disk.commit([save([`instance/${(moment * 20 + i * 7) % 5000}`, '2'])]);
      const { layers } = disk.save();
      layersMax = Math.max(layersMax, layers.length);
      for (const layer of layers) distinct.add(layer);
    }
    const kept = [...distinct].reduce((sum, layer) => sum + layer.size, 0);
    // 100 copies would be 500,000 records.
    expect(kept).toBeLessThan(40_000);
    expect(layersMax).toBeLessThan(12);
    expect(disk.save().layers).toBe(disk.save().layers);
  });
});
