/**
 * Resume folders hold one journal per command and shard, all with the same engine. Concurrent jobs can share a folder,
 * because results are keyed by the run that produced them.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { withoutNewerPresets } from '#cluster/setup/presets.ts';
import { EXACT_ENGINES, type RunHeader } from '#cluster/setup/run.ts';
import { journalOrigin, type JournalOrigin } from '#session/jobs/job-journal.ts';
import { systemCode } from '#util/system/system-errors.ts';
import { ENGINE_EXACT_CONDITIONS, ENGINE_VERSION, ENGINE_PRESETS } from '#protocols/kit/engine.ts';
import type { Expected } from '#scenario/expectations/expect.ts';
import { Refusal } from '#util/refusal.ts';
import { warn } from '../output.ts';
import type { Shard } from './options.ts';
import { hasSettingsAfter } from '#protocols/kit/config/engines.ts';
import { protocolNamed } from '#protocols/kits.ts';

export const JOURNAL_NAME = /^(?:fuzz|atlas|sweep|compare)(?:-\d+-of-\d+)?\.progress$/i;

export interface Resume {
  /** Null if the job is not journalled. */
  readonly folder: string | null;
  readonly engine: number;
  /**
   * If the folder was begun with an older engine, the ID of the Synod build under which its results are stored. Null
   * means the current build.
   */
  readonly build: string | null;
}

/** One file per shard, since appending from several machines is not safe on NFS. */
export function journalPath(folder: string, command: string, shard: Shard | null): string {
  return join(folder, `${command}${shard === null ? '' : `-${shard.index}-of-${shard.of}`}.progress`);
}

/**
 * Determines the engine that a job must use to resume from a folder. Writes nothing.
 * @param begun the engine and file name of the job's results outside the folder
 * @throws Refusal if engines would be mixed, or this version cannot run the folder's engine.
 */
export async function loadResume(
  folder: string | null,
  begun: { readonly name: string; readonly engine: number } | null = null,
): Promise<Resume> {
  const journals = folder === null ? [] : await journalsIn(folder);
  const first = begun ?? journals[0];
  if (first === undefined) return { folder, engine: ENGINE_VERSION, build: null };
  const { engine } = first;
  const other = journals.find((journal) => journal.engine !== engine);
  if (other !== undefined)
    throw new Refusal(
      `${other.name} has results of engine ${other.engine}, and ${first.name} of engine ${engine}. They cannot be mixed: choose another folder.`,
    );
  if (!EXACT_ENGINES.includes(engine))
    throw new Refusal(
      `${first.name} has results of engine ${engine}; this version of Synod has engine ${ENGINE_VERSION}. Use the version that made it, or choose another folder.`,
    );
  if (engine === ENGINE_VERSION) return { folder, engine, build: null };
  if (begun === null)
    warn(`${folder} was begun with engine ${engine} and keeps its rules. A new folder uses engine ${ENGINE_VERSION}.`);
  return { folder, engine, build: journals[0]?.build ?? null };
}

/**
 * Returns a copy of `start` that uses the resumed job's engine version, unless `start` already has an earlier version.
 * @throws Refusal if that engine cannot run it.
 */
export function startForResume<Start extends { readonly header: RunHeader; readonly expected?: Expected | null }>(
  { engine: newest, folder }: Resume,
  start: Start,
): Start {
  const { expected } = start;
  const header = withoutNewerPresets(start.header, newest);
  const engine = Math.min(newest, header.engine);
  const { presets, ...released } = header;
  const { settingTable } = protocolNamed(header.protocol);
  const isOlder = engine < ENGINE_PRESETS;
  if (
    (isOlder && (header.transport === 'tcp' || presets?.like)) ||
    hasSettingsAfter(settingTable, header.config, newest)
  )
    throw new Refusal(
      `${folder} keeps engine ${engine}, which lacks this transport or these settings. Choose another folder.`,
    );
  return {
    ...start,
    header: { ...(isOlder ? released : header), engine },
    ...(expected && { expected: expectedIn(engine, expected) }),
  };
}

/** Results are stored under a checksum of their job, so an older engine's job has none of the later fields. */
function expectedIn(engine: number, expected: Expected): Expected {
  const { unplaced: _, ...released } = expected;
  return { ...(engine < ENGINE_EXACT_CONDITIONS ? released : expected), run: { ...expected.run, engine } };
}

async function journalsIn(folder: string): Promise<(JournalOrigin & { readonly name: string })[]> {
  const names = await readdir(folder).catch((error: unknown) => {
    // If a file has the folder's name, creating the folder reports it later.
    if (['ENOENT', 'ENOTDIR'].includes(systemCode(error))) return [];
    throw error;
  });
  const journals = [];
  for (const name of names.filter((one) => JOURNAL_NAME.test(one)).sort()) {
    const origin = await journalOrigin(join(folder, name));
    if (origin !== null) journals.push({ name: join(folder, name), ...origin });
  }
  return journals;
}
