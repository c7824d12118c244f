import { readFile } from 'node:fs/promises';
import { homedir, hostname, release, totalmem, userInfo } from 'node:os';
import type { AppInfo } from '#session/contract/contract.ts';
import { editCommand, type RunJson } from '#session/files/public-file.ts';

/** The length of the log's tail to include, in UTF-16 code units. */
const LOG_LENGTH_MAX = 100_000;
const PROSE_FIELDS = ['title', 'about'];

/** Identifying details that must not appear in a report. */
export interface UserIdentity {
  readonly home: string;
  readonly user: string;
  readonly host: string;
}

export function currentIdentity(): UserIdentity {
  let user = '';
  try {
    user = userInfo().username;
  } catch {
    // The system has no user database, so there is no user name to hide.
  }
  return { home: homedir(), user, host: hostname() };
}

export function anonymize(text: string, { home, user, host }: UserIdentity): string {
  const names = [
    [home, '~'],
    [user, 'user'],
    [host, 'host'],
  ] as const;
  let clean = text;
  // A single letter or a root path would match too much.
  for (const [name, instead] of names) if (name.length > 1) clean = clean.replace(wholeWordPattern(name), instead);
  return clean.replace(/(\/home\/|\/Users\/|[A-Za-z]:\\+Users\\+)[^/\\\s"':]+/g, '$1user');
}

function wholeWordPattern(name: string): RegExp {
  const escaped = name.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
  return new RegExp(`(?<![\\p{L}\\p{N}])${escaped}(?![\\p{L}\\p{N}])`, 'gu');
}

/** Leaves what is played unchanged, such as a value that equals the user's name, so that the run still replays. */
function anonymousRun(text: string, identity: UserIdentity): RunJson {
  const run = JSON.parse(text, (key, value: unknown) =>
    typeof value === 'string' && PROSE_FIELDS.includes(key) ? anonymize(value, identity) : value,
  ) as RunJson;
  editCommand(run, (command) => anonymize(command, identity));
  return run;
}

/** @param run the text of the run file, or the error that prevented serializing it */
export async function reportText(
  info: AppInfo,
  run: string | Error,
  logFile: string,
  identity = currentIdentity(),
): Promise<string> {
  const log = await readFile(logFile, 'utf8').catch(() => '');
  const clean = (text: string): string => anonymize(text, identity);
  const report = {
    synod: 'report',
    ...info,
    system: `${release()}, ${Math.round(totalmem() / 2 ** 30)} GB of memory`,
    run: run instanceof Error ? clean(run.message) : anonymousRun(run, identity),
    log: clean(log.slice(-LOG_LENGTH_MAX))
      .split('\n')
      .filter((line) => line !== ''),
  };
  return `${JSON.stringify(report, null, 2)}\n`;
}
