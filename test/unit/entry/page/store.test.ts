import { expect, it } from 'vitest';
import type { MainProblem } from '#session/contract/contract.ts';
import type { StoreChange } from '#entry/page/backup.ts';
import { PageStore } from '#entry/page/store.ts';

class Browser {
  items = new Map<string, string>();
  isBackupFull = false;
  readonly problems: MainProblem[] = [];
  readonly #backup = new Map<string, StoreChange>();

  open(): PageStore {
    const storage = {
      getItem: (key: string) => this.items.get(key) ?? null,
      setItem: (key: string, text: string) => void this.items.set(key, text),
      removeItem: (key: string) => void this.items.delete(key),
    };
    const store = new PageStore(
      'page',
      () => storage as Storage,
      (problem) => this.problems.push(problem),
    );
    store.attach({
      changes: [...this.#backup.values()],
      write: async (changes) => {
        if (this.isBackupFull) throw new Error('full');
        for (const change of changes) this.#backup.set(change.key, change);
      },
    });
    return store;
  }
}

it.each([0, 1, 2, 3, 4, 5])('two tabs lose nothing if the storage has only their first %i changes', (written) => {
  const browser = new Browser();
  const [first, second] = [browser.open(), browser.open()];
  const disks = [new Map(browser.items)];
  for (const change of [
    () => first.set('a', 1),
    () => second.set('b', 1),
    () => second.set('a', 2),
    () => first.remove('b'),
    () => first.set('c', 3),
  ]) {
    change();
    disks.push(new Map(browser.items));
  }
  browser.items = disks[written]!;
  const store = browser.open();
  expect(['a', 'b', 'c'].map((key) => store.get(key))).toEqual([2, undefined, 3]);
  expect(browser.problems).toEqual([]);
});

it('a backup that fails is reported until it works again, and undoes nothing', async () => {
  const browser = new Browser();
  const store = browser.open();
  store.set('a', 1);
  store.set('b', 1);
  browser.isBackupFull = true;
  store.set('a', 2);
  store.remove('b');
  expect(['a', 'b'].map((key) => browser.open().get(key))).toEqual([2, undefined]);
  browser.isBackupFull = false;
  store.set('a', 3);
  await expect.poll(() => browser.problems).toMatchObject([{ warning: true, resolved: false }, { resolved: true }]);
});
