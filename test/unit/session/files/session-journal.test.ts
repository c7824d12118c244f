import {
  chmodSync,
  statSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
  mkdirSync,
  unlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { SLOW } from '#test/support/tiers.ts';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import type { JournalSession } from '#cluster/run-file/journal.ts';
import { parseSession } from '#cluster/run-file/read-journal.ts';
import type { SessionBranch } from '#cluster/run-file/branches.ts';
import { ownIdentity } from '#util/system/process-identity.ts';
import { readRunText, saveRunFile } from '#session/files/run-file.ts';
import { replaceFile } from '#util/system/write-file.ts';
import { SessionJournal, type JournalFiles, type SessionJournalOptions } from '#session/files/session-journal.ts';
import { parseRunFile } from '#cluster/run-file/run-file.ts';
import { shortRunFile } from '#test/support/run-files.ts';
import { POSIX } from '#test/support/system.ts';

const file = shortRunFile();
const { header } = file.run;
const digest = '0123456789abcdef';

const branchOf = (journal: readonly JournalEntry[], more: Partial<SessionBranch> = {}): SessionBranch => ({
  id: 1,
  name: 'Branch 1',
  parent: null,
  forkedAt: null,
  chosen: 0,
  run: { header, journal },
  end: journal.at(-1) === undefined ? { at: 0, seq: 0 } : { at: journal.at(-1)!.at, seq: journal.at(-1)!.seq },
  digest: null,
  ...more,
});

const sessionOf = (
  branches: readonly SessionBranch[] = [branchOf([])],
  live = branches.at(-1)!.id,
): JournalSession => ({
  title: 'A session',
  app: '0.1.0',
  branches,
  live,
});

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-journal-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return join(folder, 'autosave');
}

function begin(folder: string, options: Partial<SessionJournalOptions> = {}) {
  const problems: string[] = [];
  const journal = new SessionJournal({
    folder,
    session: sessionOf(),
    onProblem: ({ detail }) => problems.push(detail),
    markEveryMs: 0,
    retryMs: 1,
    ...options,
  });
  onTestFinished(() => journal.close());
  return { journal, problems };
}

function read(journal: SessionJournal) {
  return parseSession(readFileSync(journal.path, 'utf8'), 'journal');
}

const batchOf = (...entries: JournalEntry[]) => ({
  entries,
  at: entries.at(-1)!.at,
  seq: entries.at(-1)!.seq + 2,
  digest,
});
const [first, second, third] = file.run.journal as [JournalEntry, JournalEntry, JournalEntry];

describe('a session journal', () => {
  test('a session journal stores the commands and the position of the run', async () => {
    const { journal } = begin(scratch());
    await journal.append(batchOf(first));
    expect(read(journal)).toMatchObject({
      title: 'A session',
      app: '0.1.0',
      live: 1,
      lost: '',
      closed: false,
      readOnly: '',
    });
    await journal.append(batchOf(second));
    await journal.append({ entries: [], at: 900_000, seq: 5000, digest });
    const session = read(journal);
    expect(session.branches).toEqual([branchOf([first, second], { end: { at: 900_000, seq: 5000 }, digest })]);
    expect(session.process).toEqual(ownIdentity());
  });

  test('a session journal has a command on disk when its promise resolves, even with concurrent appends', async () => {
    const { journal } = begin(scratch());
    const found: number[] = [];
    const all = Array.from({ length: 100 }, async (_, index) => {
      await journal.append(batchOf({ ...first, seq: index * 10 }));
      found[index] = read(journal).branches[0]!.run.journal.length;
    });
    await Promise.all(all);
    expect(found.filter((count, index) => count <= index)).toEqual([]);
    await journal.append(batchOf({ ...first, seq: 2000 }));
    expect(read(journal).branches[0]!.run.journal).toHaveLength(101);
  });

  test('a session journal stores appends that each follow the previous sync immediately', async () => {
    const { journal } = begin(scratch());
    for (let seq = 0; seq < 50; seq++) await journal.append(batchOf({ ...first, seq: seq * 10 }));
    expect(read(journal).branches[0]!.run.journal).toHaveLength(50);
  });

  test('a session journal stores the tree of branches', async () => {
    const { journal } = begin(scratch());
    await journal.append(batchOf(first, second));
    const parent = branchOf([first, second], { end: { at: second.at, seq: second.seq }, digest });
    const fork = branchOf([first], {
      id: 2,
      name: 'Later',
      parent: 1,
      forkedAt: { at: first.at, seq: first.seq + 50 },
      end: { at: first.at, seq: first.seq + 50 },
    });
    await journal.replace(sessionOf([parent, fork]));
    await journal.append(batchOf({ ...third, seq: 600 }));
    const session = read(journal);
    expect(session.live).toBe(2);
    expect(session.branches[0]).toEqual(parent);
    expect(session.branches[1]).toMatchObject({
      id: 2,
      name: 'Later',
      parent: 1,
      end: { at: third.at, seq: 602 },
      digest,
    });
    expect(session.branches[1]!.run.journal).toHaveLength(2);
    await journal.replace(sessionOf(session.branches, 1));
    await journal.append(batchOf(third));
    expect(read(journal)).toMatchObject({ live: 1 });
    expect(read(journal).branches.map(({ run }) => run.journal.length)).toEqual([3, 2]);
  });

  test('a session journal throttles marks but always writes the last one', async () => {
    const { journal } = begin(scratch(), { markEveryMs: 50 });
    await journal.flush();
    const before = readFileSync(journal.path, 'utf8').length;
    const marks = Array.from({ length: 40 }, (_, index) =>
      journal.append({ entries: [], at: index, seq: index + 1, digest }),
    );
    await Promise.all(marks);
    expect(read(journal).branches[0]!.end).toEqual({ at: 39, seq: 40 });
    expect(readFileSync(journal.path, 'utf8').slice(before).split('\n').length).toBeLessThan(10);
  });

  test('a session journal compacts outdated marks', SLOW, async () => {
    const { journal } = begin(scratch(), { compactBytes: 4000 });
    const lines = (): number => readFileSync(journal.path, 'utf8').split('\n').length;
    await journal.append(batchOf(first));
    let most = 0;
    for (let seq = 1000; seq < 1000 + 1000; seq++) {
      await journal.append({ entries: [], at: 900_000, seq, digest });
      if (seq % 20 === 0) most = Math.max(most, lines());
    }
    expect(most).toBeLessThan(200);
    expect(read(journal).branches[0]).toMatchObject({ run: { journal: [first] }, end: { seq: 1999 } });
  });

  test('an append resolves only after the file is synced', async () => {
    const order: string[] = [];
    const replace: JournalFiles['replace'] = async (path, text) => {
      const handle = await replaceFile(path, text);
      const sync = handle.datasync.bind(handle);
      return Object.assign(handle, { datasync: () => sync().then(() => void order.push('synced')) });
    };
    const { journal } = begin(scratch(), { files: { replace } });
    await journal.flush();
    await journal.append(batchOf(first));
    expect(order).toEqual(['synced']);
  });
});

test('a command appended while the journal stats its file is still synced', async () => {
  let late: Promise<void> | null = null;
  const files: JournalFiles = {
    async replace(path, text) {
      const real = await replaceFile(path, text);
      const stat = async () => {
        late ??= journal.append(batchOf(second));
        return real.stat();
      };
      return {
        write: real.write.bind(real),
        datasync: () => real.datasync(),
        stat: stat as typeof real.stat,
        close: () => real.close(),
      };
    },
  };
  const { journal } = begin(scratch(), { files });
  await journal.flush();
  await journal.append(batchOf(first));
  await late;
  expect(read(journal).branches[0]!.run.journal).toEqual([first, second]);
});

describe('a journal on a failing disk', () => {
  /** Real files whose operation `what` fails `times` times. A failed write leaves half of its bytes. */
  function failing(what: 'replace' | 'write' | 'datasync', times: number, code: string): JournalFiles {
    let left = times;
    const fails = (kind: string): boolean => kind === what && left-- > 0;
    const error = Object.assign(new Error(`${code}: no luck`), { code });
    return {
      async replace(path, text) {
        if (fails('replace')) throw error;
        const real = await replaceFile(path, text);
        return {
          write: (async (bytes: Buffer, from: number, length: number, position: number) => {
            if (fails('write')) {
              await real.write(bytes, from, Math.ceil(length / 2), position);
              throw error;
            }
            return real.write(bytes, from, length, position);
          }) as unknown as typeof real.write,
          datasync: async () => {
            if (fails('datasync')) throw error;
            return real.datasync();
          },
          stat: real.stat.bind(real),
          close: () => real.close(),
        };
      },
    };
  }

  test.each([
    ['write', 'ENOSPC'],
    ['datasync', 'EIO'],
    ['replace', 'ENOSPC'],
  ] as const)(
    'a journal on a failing disk reports once, retries and loses nothing when %s fails with %s',
    async (what, code) => {
      const recovered = vi.fn<() => void>();
      const { journal, problems } = begin(scratch(), { files: failing(what, 3, code), onRecovered: recovered });
      if (what !== 'replace') await journal.flush();
      const all = [journal.append(batchOf(first)), journal.append(batchOf(second))];
      await journal.append(batchOf(third));
      await Promise.all(all);
      expect(problems).toHaveLength(1);
      expect(problems[0]).toMatch(/: the disk (is full|reports an error)\. Nothing is lost/);
      expect(recovered).toHaveBeenCalledOnce();
      expect(read(journal).branches[0]!.run.journal).toEqual([first, second, third]);
    },
  );

  test('a journal on a failing disk stays readable and can be closed', async () => {
    const folder = scratch();
    const { journal } = begin(folder);
    await journal.append(batchOf(first));
    const whole = readFileSync(journal.path, 'utf8');
    const broken = begin(folder, { files: failing('write', Infinity, 'EIO'), retryMs: 1_000_000 });
    await broken.journal.flush();
    const never = broken.journal.append(batchOf(first));
    while (broken.problems.length === 0) await new Promise((resume) => setImmediate(resume));
    expect(read(broken.journal).branches[0]!.run.journal).toEqual([]);
    await broken.journal.close();
    await never;
    expect(readFileSync(journal.path, 'utf8')).toBe(whole);
    expect(readdirSync(folder)).toEqual([`${journal.id}.journal`]);
  });

  test('a journal on a failing disk is rewritten in full if its file is deleted', async () => {
    const { journal, problems } = begin(scratch());
    await journal.append(batchOf(first));
    unlinkSync(journal.path);
    await journal.append(batchOf(second));
    expect(read(journal).branches[0]!.run.journal).toEqual([first, second]);
    rmSync(join(journal.path, '..'), { recursive: true });
    await journal.append(batchOf(third));
    expect(read(journal).branches[0]!.run.journal).toEqual([first, second, third]);
    expect(problems).toEqual([]);
  });
});

describe('run files on disk', () => {
  test.runIf(POSIX)('run files on disk round-trip and keep their permissions when overwritten', async () => {
    const folder = scratch();
    mkdirSync(folder);
    const path = join(folder, 'a.json');
    await saveRunFile(path, file);
    expect(statSync(path).mode & 0o777).toBe(0o666 & ~process.umask());
    chmodSync(path, 0o640);
    await saveRunFile(path, { ...file, title: 'Again' });
    expect(statSync(path).mode & 0o777).toBe(0o640);
    expect(parseRunFile(await readRunText(path), 'a.json').title).toBe('Again');
    expect(readdirSync(folder)).toEqual(['a.json']);
    await expect(saveRunFile(join(folder, 'no', 'a.json'), file)).rejects.toThrow('that folder does not exist');
  });

  test.runIf(POSIX)('run files on disk are rejected if too large, missing or not regular files', async () => {
    const folder = scratch();
    mkdirSync(folder);
    const path = join(folder, 'huge.json');
    writeFileSync(path, '');
    const { truncateSync } = await import('node:fs');
    truncateSync(path, 200_000_000);
    await expect(readRunText(path)).rejects.toThrow('huge.json: the file is too large for a run: 200,000,000 bytes');
    await expect(readRunText(folder)).rejects.toThrow('it is a folder');
    await expect(readRunText('/dev/zero')).rejects.toThrow('it is not an ordinary file');
    await expect(readRunText(join(folder, 'none'))).rejects.toThrow('none: the file cannot be read');
  });
});
