/** Saves findings so that none is lost to Ctrl+C, to a kill during shrinking, or to a folder that cannot be written. */
import { rm } from 'node:fs/promises';
import { isAbsolute, relative, sep } from 'node:path';
import { parseDocument } from 'yaml';
import manifest from '#package.json' with { type: 'json' };
import type { Finding, JobUpdate } from '#features/search/job.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { anchorPaths } from '#features/programs/processes/shell-command.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { systemCode, systemFault } from '#util/system/system-errors.ts';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import { saveFinding } from '#session/terminal/files/result-files.ts';
import { withoutHome } from '#util/system/home-folder.ts';

export const TEMPORARY = Symbol('a new temporary folder');

export interface SavedFinding {
  readonly finding: Finding;
  readonly file: string | null;
  readonly scenario: string | null;
  /** Why the files are not where the user asked; to be printed after the finding. */
  readonly problem: string | null;
}

/** How the command line tells its user where a finding is. */
export interface FindingNotices {
  drafted(file: string | null, isFinal: boolean): void;
  saved(file: string): void;
  /** True once the output is closed, such as a pipe whose reader has left. */
  isOutputClosed(): boolean;
}

export class FindingFiles {
  /** The smallest version so far of a finding that has not been passed to `save`. */
  latest: Finding | null = null;
  readonly #out: string | typeof TEMPORARY | null;
  readonly #cwd: string;
  readonly #notices: FindingNotices | undefined;
  #temporary: Promise<string> | undefined;
  #draft: Promise<SavedFinding> | undefined;

  /**
   * @param out null saves only what can no longer be printed
   * @param cwd the folder that the program's command refers to
   */
  constructor(out: string | typeof TEMPORARY | null, cwd: string, notices?: FindingNotices) {
    this.#notices = notices;
    this.#cwd = cwd;
    this.#out = out;
  }

  /** Takes a finding that is still being shrunk. The first one is written at once. */
  keepDraft({ finding, isFinal = false }: Extract<JobUpdate, { type: 'draft' }>): void {
    this.latest = finding;
    this.#draft ??= this.#write(finding, '-unshrunk').then((saved) => {
      this.#notices?.drafted(saved.file, isFinal);
      return saved;
    });
  }

  /** Saves a finding in place of its draft. Never rejects. */
  async save(finding: Finding): Promise<SavedFinding> {
    this.latest = null;
    const draft = await this.#draft;
    const saved = await this.#write(finding, '');
    if (saved.file !== null)
      for (const path of [draft?.file, draft?.scenario]) if (path) await rm(path, { force: true }).catch(() => {});
    if (saved.file !== null) this.#notices?.saved(saved.file);
    return saved;
  }

  async #write(finding: Finding, suffix: string): Promise<SavedFinding> {
    let problem: string | null = null;
    for (const place of this.#out === null && !this.#notices?.isOutputClosed()
      ? []
      : new Set([this.#out ?? TEMPORARY, TEMPORARY])) {
      try {
        const folder = typeof place === 'string' ? place : await (this.#temporary ??= makeWorkFolder());
        const { run: file, scenario } = await writeFinding(
          finding,
          folder,
          suffix,
          this.#cwd,
          (text) => (problem ??= text),
        );
        return { finding, file, scenario, problem };
      } catch (error) {
        const reason = systemCode(error) === '' ? (error as Error).message : `${systemFault(error, 'write').reason}.`;
        problem ??= `the finding could not be saved${typeof place === 'string' ? ` in ${place}` : ''}: ${reason}`;
      }
    }
    return { finding, file: null, scenario: null, problem };
  }
}

/** Saves a finding as a run that opens right after the violation, and as a scenario. */
function writeFinding(
  finding: Finding,
  folder: string,
  suffix: string,
  cwd: string,
  warn: (text: string) => void,
): ReturnType<typeof saveFinding> {
  const { run, end, violation, seed, scenario, about } = finding;
  const { protocol, mutant } = run.header;
  const name = [protocol, ...(mutant === undefined ? [] : [mutant]), violation.check.toLowerCase(), seed].join('-');
  const cluster = new InlineCluster(run.header);
  finish(replayTo(cluster, run.journal, end));
  const { digest, marks } = cluster.scheduler.log;
  const title = `${violation.check} violated, seed ${seed}`;
  const file = { title, about, app: manifest.version, run, end, digest, marks: [...marks], expect: null };
  return saveFinding(folder, name + suffix, file, scenario === null ? null : savedIn(folder, scenario, cwd), warn);
}

/**
 * Rewrites the program's paths, which resolve against the scenario's folder. Inside the project they stay relative, so
 * that the project can be moved or handed in.
 */
function savedIn(folder: string, scenario: string, cwd: string): string {
  const document = parseDocument(scenario);
  const command = document.get('program');
  if (typeof command !== 'string') return scenario;
  const path = relative(cwd, folder);
  const isInside = !isAbsolute(path) && path.split(sep)[0] !== '..';
  document.set('program', withoutHome(anchorPaths(command, cwd, undefined, isInside ? folder : undefined)));
  return document.toString({ lineWidth: 0 });
}
