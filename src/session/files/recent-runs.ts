import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { SessionBranch } from '#cluster/run-file/branches.ts';
import { parseComparisonRecord, type ComparisonRecord } from '#cluster/run-file/comparison-record.ts';
import { runFileError, RunFileError } from '#cluster/run-file/error.ts';
import type { ParsedSession } from '#cluster/run-file/journal.ts';
import { parseSession, readSummary } from '#cluster/run-file/read-journal.ts';
import type { RunPlace, Run } from '#cluster/setup/run.ts';
import { RECENT_MAX, type RecentRun } from '#cluster/replay/timeline.ts';
import { removeFile, renameFile } from '#util/system/busy-files.ts';
import { COMPARISON_SUFFIX, isComparisonId } from './comparison-journal.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { ranOnThisMachine } from '#util/system/machine.ts';
import { isRunning, ownIdentity, startedBy } from '#util/system/process-identity.ts';
import { replayTo } from '#cluster/inline/replay.ts';
import { isOpenHere, JOURNAL_SUFFIX } from './session-journal.ts';
import { systemFault } from '#util/system/system-errors.ts';
import { TEMP_FILE_NAME } from '#util/system/write-file.ts';
import { isTouched, listingOf, nameFor, listedSteps } from './run-listing.ts';
import type { DocumentFile } from './document.ts';
import { isIntact, readSavedCopy, SAVED_SUFFIX } from './saved-copy.ts';

export interface RecoveredSession extends ParsedSession {
  readonly run: Run;
  readonly end: RunPlace;
  /** The digest of all events up to `end`; null if unknown. */
  readonly digest: string | null;
}

/**
 * A process on another machine cannot be queried. After this long without a write, its session is offered for recovery,
 * but its journal is kept.
 */
const REMOTE_IDLE_MS = 24 * 3600 * 1000;

/** A temporary file older than this is abandoned. */
const HALF_WRITTEN_MS = 60_000;

const ID = /^[\w-]{1,100}$/;
/** Marks a damaged journal whose readable part has been recovered into a new one. */
const DAMAGED_SUFFIX = '.damaged';

type JournalOwner = Pick<ParsedSession, 'closed' | 'process'>;

interface ListedRun {
  readonly run: RecentRun;
  readonly touched: boolean;
  readonly savedCopy?: DocumentFile | undefined;
}

/** The listings of the folder that was read last, by ID. Unsaved runs pile up, and each new run lists them all. */
let listings = new Map<string, { readonly version: string; readonly listed: ListedRun }>();

/**
 * Lists the recent runs, latest first, without open sessions. Deletes all untouched runs but the latest, and runs
 * beyond `RECENT_MAX` that a file still holds. The only copy of a user's work is never deleted.
 */
export async function recentRuns(folder: string): Promise<RecentRun[]> {
  const names = await readdir(folder).catch(() => [] as string[]);
  await Promise.all(names.map((name) => removeStaleTempFile(folder, name)));
  const found = (await readListings(folder, names)).sort((a, b) => (a.run.saved < b.run.saved ? 1 : -1));
  const gone = new Set(found.filter(({ touched }) => !touched).slice(1));
  const notes = new Set(names.filter((name) => name.endsWith(SAVED_SUFFIX)));
  for (const old of found.filter((one) => !gone.has(one)).slice(RECENT_MAX)) {
    const note = old.run.id + SAVED_SUFFIX;
    const copy = notes.has(note) ? await readSavedCopy(join(folder, note)) : old.savedCopy;
    if (copy !== undefined && (await isIntact(copy))) gone.add(old);
  }
  const journals = new Set(names);
  for (const { run } of gone) {
    await removeFile(pathOf(folder, run.id)).catch(() => {});
    journals.delete(run.id + JOURNAL_SUFFIX);
  }
  for (const note of notes)
    if (!journals.has(note.slice(0, -SAVED_SUFFIX.length) + JOURNAL_SUFFIX))
      await removeFile(join(folder, note)).catch(() => {});
  return found.filter((one) => !gone.has(one)).map(({ run }) => run);
}

/** Reads only the journals that have changed since the last time. */
async function readListings(folder: string, names: readonly string[]): Promise<ListedRun[]> {
  const ids = names
    .filter((name) => name.endsWith(suffixOf(name)))
    .map((name) => name.slice(0, -suffixOf(name).length));
  const versions = await Promise.all(ids.map((id) => versionOf(join(folder, id + suffixOf(id)))));
  const read: typeof listings = new Map();
  // Read one at a time, because together they may exceed memory.
  for (const [index, id] of ids.entries()) {
    const [version, known] = [versions[index]!, listings.get(id)];
    const listed = known?.version === version && !isOpenHere(id) ? known.listed : await readListing(folder, id);
    if (listed === null) continue;
    read.set(id, { version, listed });
    // A listing that has begun meanwhile need not read it again.
    listings.set(id, { version, listed });
  }
  listings = read;
  return [...read.values()].map(({ listed }) => listed);
}

async function versionOf(path: string): Promise<string> {
  const found = await stat(path).catch(() => null);
  return [path, found?.ino, found?.size, found?.mtimeMs, found?.ctimeMs].join(' ');
}

/**
 * @param id from `recentRuns`
 * @throws RunFileError if the session is missing, unreadable or open in another process
 */
export async function recover(folder: string, id: string): Promise<RecoveredSession> {
  const session = parseSession(await textOf(folder, id), id + JOURNAL_SUFFIX);
  if (await isInUse(folder, id, session)) throw inUseError(id);
  const branches: SessionBranch[] = [];
  for (const branch of session.branches) {
    branches.push(
      session.unmarked.includes(branch.id) ? { ...branch, ...(await afterLastCommand(branch.run)) } : branch,
    );
  }
  const { run, end, digest } = branches.find((branch) => branch.id === session.live)!;
  return { ...session, branches, run, end, digest };
}

/** @throws RunFileError like `recover` */
export async function recoverComparison(folder: string, id: string): Promise<ComparisonRecord> {
  const record = parseComparisonRecord(await textOf(folder, id), id + COMPARISON_SUFFIX);
  if (await isInUse(folder, id, record)) throw inUseError(id);
  return record;
}

/** Deletes a recent run. @throws RunFileError if it is open in another process or cannot be deleted */
export async function discard(folder: string, id: string): Promise<void> {
  const session = await readSession(folder, id);
  if (session !== null && (await isInUse(folder, id, session))) throw inUseError(id);
  await removeFile(pathOf(folder, id)).catch((error: unknown) => {
    const { reason, remedy } = systemFault(error, 'write');
    throw runFileError(id, null, `the journal cannot be deleted: ${reason}. ${remedy}`);
  });
}

/** Removes a journal that a new one has replaced. A damaged journal is renamed and kept, for manual recovery. */
export async function supersede(
  folder: string,
  id: string,
  { lost, process }: Pick<RecoveredSession, 'lost' | 'process'>,
): Promise<void> {
  const path = pathOf(folder, id);
  if (lost !== '') await renameFile(path, join(folder, id + DAMAGED_SUFFIX));
  // Keep an unclosed journal from another machine, which may still be writing it.
  else if (ranOnThisMachine(process, await writtenAt(path)) || (await readSession(folder, id))?.closed === true)
    await removeFile(path);
}

async function readListing(folder: string, id: string): Promise<ListedRun | null> {
  // Check before reading: if the journal were closed during the read, its outdated text could look like an empty run.
  if (isOpenHere(id)) return null;
  let saved: string;
  let text: string;
  try {
    saved = (await stat(pathOf(folder, id))).mtime.toISOString();
    text = await textOf(folder, id);
  } catch {
    // Another process may have deleted it meanwhile.
    return null;
  }
  try {
    if (isComparisonId(id)) {
      const record = parseComparisonRecord(text, id + COMPARISON_SUFFIX);
      if (await isInUse(folder, id, record)) return null;
      const { summary, closed, touched, savedCopy } = record;
      return { run: { id, saved, ...summary, branches: 1, closed, lost: '' }, touched, savedCopy };
    }
    const summary = readSummary(text, id);
    if (summary !== null) {
      const { title, header, ...about } = summary;
      const steps = about.at === 0 && listedSteps(parseSession(text, id + JOURNAL_SUFFIX));
      return {
        run: { id, saved, title, name: nameFor(title, header), ...about, ...steps, closed: true, lost: '' },
        touched: true,
      };
    }
    const session = parseSession(text, id + JOURNAL_SUFFIX);
    if (await isInUse(folder, id, session)) return null;
    const { branches, closed, lost } = session;
    const touched = lost !== '' || isTouched(session);
    if (!touched && branches.every(({ run, end }) => run.journal.length === 0 && end.seq === 0)) {
      await removeFile(pathOf(folder, id)).catch(() => {});
      return null;
    }
    return { run: { id, saved, ...listingOf(session), closed, lost }, touched };
  } catch (error) {
    if (!(error instanceof RunFileError)) throw error;
    const lost = `Nothing of it can be read: ${error.message}`;
    return {
      run: { id, saved, title: '', name: 'Damaged run', commands: 0, at: 0, branches: 0, closed: false, lost },
      touched: true,
    };
  }
}

async function readSession(folder: string, id: string): Promise<JournalOwner | null> {
  try {
    return (isComparisonId(id) ? parseComparisonRecord : parseSession)(await textOf(folder, id), id + suffixOf(id));
  } catch (error) {
    if (error instanceof RunFileError) return null;
    throw error;
  }
}

async function textOf(folder: string, id: string): Promise<string> {
  const path = pathOf(folder, id);
  try {
    if (!(await stat(path)).isFile()) throw runFileError(id, null, 'the journal is not an ordinary file');
    return await readFile(path, 'utf8');
  } catch (error) {
    if (error instanceof RunFileError) throw error;
    const { reason, remedy } = systemFault(error, 'read');
    throw runFileError(id, null, `the journal cannot be read: ${reason}. ${remedy}`);
  }
}

async function isInUse(folder: string, id: string, { closed, process }: JournalOwner): Promise<boolean> {
  if (closed) return false;
  const written = await writtenAt(pathOf(folder, id));
  if (!ranOnThisMachine(process, written)) return Date.now() - written < REMOTE_IDLE_MS;
  if (process.pid === ownIdentity().pid) return isOpenHere(id);
  // Older journals from systems without /proc have no start time.
  return isRunning({ ...process, start: process.start || startedBy(written) });
}

async function writtenAt(path: string): Promise<number> {
  return (await stat(path).catch(() => null))?.mtimeMs ?? 0;
}

function inUseError(id: string): RunFileError {
  return runFileError(id, null, 'the session is open in another window');
}

async function afterLastCommand(run: Run): Promise<{ readonly end: RunPlace; readonly digest: string | null }> {
  const cluster = new InlineCluster(run.header);
  const steps = replayTo(cluster, run.journal, null);
  while (steps.next().done !== true) await new Promise((resolve) => setImmediate(resolve));
  const { now, log } = cluster.scheduler;
  return { end: { at: now, seq: log.seq }, digest: log.digest };
}

async function removeStaleTempFile(folder: string, name: string): Promise<void> {
  const pid = (TEMP_FILE_NAME.exec(name) ?? /\.journal\.(\d{1,10})\.tmp$/.exec(name))?.[1];
  if (pid === undefined || isRunning({ pid: Number(pid), start: '' })) return;
  const path = join(folder, name);
  const found = await stat(path).catch(() => null);
  if (found !== null && Date.now() - found.mtimeMs > HALF_WRITTEN_MS) await removeFile(path).catch(() => {});
}

function pathOf(folder: string, id: string): string {
  if (!ID.test(id)) throw runFileError('autosave', null, `there is no session ${JSON.stringify(id.slice(0, 100))}`);
  return join(folder, id + suffixOf(id));
}

function suffixOf(id: string): string {
  return isComparisonId(id) ? COMPARISON_SUFFIX : JOURNAL_SUFFIX;
}
