import { ClassicLevel } from 'classic-level';
import { mkdir } from 'node:fs/promises';
import { removeFolder } from '#util/system/busy-files.ts';
import type { Saved } from '#protocols/kit/protocol.ts';
import type { DiskAtStart } from '#cluster/events/events.ts';
import {
  Disk,
  RESERVED_KEY_PREFIX,
  type DiskChanges,
  type DiskData,
  type DiskSave,
  type DiskWrite,
} from '#cluster/disk/disk.ts';
import { LayeredMap } from '#cluster/disk/layers.ts';
import { uninterrupted } from './termination-lock.ts';

const UNDO_KEY = `${RESERVED_KEY_PREFIX}undo`;

/**
 * A node thread's stable storage: a LevelDB that holds exactly the durable records of the disk model (disk.ts), plus
 * its undo record. Each commit is one atomic batch, synced before the promise resolves.
 */
export class LevelStorage {
  private readonly db: ClassicLevel<string, string>;
  private readonly disk: Disk;

  private constructor(db: ClassicLevel<string, string>, disk: Disk) {
    this.db = db;
    this.disk = disk;
  }

  /**
   * Opens or creates the storage.
   * @param how the damage or erasure to apply first; `kept` changes nothing
   * @throws Error if the folder cannot be created, or another thread has it open
   */
  static async open(directory: string, how: DiskAtStart): Promise<LevelStorage> {
    if (how === 'erased' || how === 'new') await removeFolder(directory);
    const db = await openLevel(directory);
    try {
      const records = new Map<string, string>();
      let undo: readonly DiskWrite[] = [];
      for await (const [key, json] of uninterrupted(() => db.iterator())) {
        if (key === UNDO_KEY) undo = JSON.parse(json) as DiskWrite[];
        else records.set(key, json);
      }
      const storage = new LevelStorage(db, new Disk({ layers: [records], undo, cache: new Map() }));
      await storage.persist(storage.disk.start(how));
      return storage;
    } catch (error) {
      await db.close();
      throw error;
    }
  }

  /**
   * Replaces the storage in `directory` with `data`, and resolves once it is synced.
   * @throws Error if the folder cannot be created, or another thread has it open
   */
  static async restore(directory: string, data: DiskData): Promise<LevelStorage> {
    await removeFolder(directory);
    const storage = new LevelStorage(await openLevel(directory), new Disk(data));
    await storage.persist({ records: new LayeredMap(data.layers).all(), undo: data.undo });
    return storage;
  }

  async commit(saves: readonly DiskSave[]): Promise<void> {
    await this.persist(this.disk.commit(saves));
  }

  /** Returns all records that the node can read, ascending by key. Durable ones come from the real disk. */
  async load(): Promise<Saved[]> {
    const durable = new Map<string, string>();
    for await (const [key, json] of uninterrupted(() => this.db.iterator()))
      if (!key.startsWith(RESERVED_KEY_PREFIX)) durable.set(key, json);
    return this.disk.loadFrom(durable);
  }

  async close(): Promise<void> {
    await this.db.close();
  }

  private async persist(changes: DiskChanges | null): Promise<void> {
    if (changes === null) return;
    const { records, undo } = changes;
    const writes: DiskWrite[] = [...records, [UNDO_KEY, undo.length === 0 ? null : JSON.stringify(undo)]];
    await this.db.batch(
      writes.map(([key, value]) => (value === null ? { type: 'del', key } : { type: 'put', key, value })),
      { sync: true },
    );
  }
}

async function openLevel(directory: string): Promise<ClassicLevel<string, string>> {
  await mkdir(directory, { recursive: true });
  const db = new ClassicLevel<string, string>(directory);
  await db.open().catch((error: Error) => {
    // LevelDB's reason is in `cause`; the wrapper only says that opening failed.
    throw error.cause instanceof Error ? error.cause : error;
  });
  return db;
}
