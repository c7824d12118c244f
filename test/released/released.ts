import { execFile, type ChildProcess } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '#build/setup/paths.mjs';

export const FILES = join(root, 'test', 'released', 'files');
export const HISTORIES = join(FILES, 'histories');
export const ENGINE_4 = join(root, 'test', 'released', 'engine-4');
export const ENGINE_5 = join(root, 'test', 'released', 'engine-5');
export const ENGINE_6 = join(root, 'test', 'released', 'engine-6');
export const ENGINE_7 = join(root, 'test', 'released', 'engine-7');
export const ENGINE_8 = join(root, 'test', 'released', 'engine-8');
export const ENGINE_9 = join(root, 'test', 'released', 'engine-9');
export const TRACES_9 = join(ENGINE_9, 'traces');
export const ENGINE_10 = join(root, 'test', 'released', 'engine-10');
/** What the packaged 1.3.0 saved. */
export const RELEASE_10 = join(ENGINE_10, 'release');
export const ENGINE_11 = join(root, 'test', 'released', 'engine-11');
/** What the packaged 1.4.0 saved. */
export const RELEASE_11 = join(ENGINE_11, 'release');
export const ENGINE_12 = join(root, 'test', 'released', 'engine-12');
export const LIBRARY = join(root, 'test', 'released', 'library');

/** Returns the names of the files with this suffix, without the suffix. */
export function filesEnding(end: string, folder = FILES): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(end))
    .map((name) => name.slice(0, -end.length))
    .sort();
}

export function readJson<T>(path: string): T {
  return JSON.parse(readFileSync(path, 'utf8')) as T;
}

/** These summaries added up votes of different ballots. The deciding ballot's own voters, by index in `chosen`. */
const CORRECTED_VOTERS: Readonly<Record<string, Readonly<Record<number, number[]>>>> = {
  'duelling-proposers': { 0: [2, 3, 4, 5] },
  'given-multipaxos': { 1: [1, 3], 3: [1, 2] },
};

/** Corrects the `chosen` list of a released summary in place. */
export function correctVoters(name: string, chosen: unknown): void {
  for (const [i, voters] of Object.entries(CORRECTED_VOTERS[name] ?? {}))
    (chosen as { acceptedBy: number[] }[])[Number(i)]!.acceptedBy = voters;
}

/** Removes from a summary the sentences that are only shown, and so may change. */
export function withoutWording({ warnings: _warnings, steps, conclusion, ...rest }) {
  return {
    ...rest,
    ...(steps && { steps: steps.map(({ outcome: _outcome, ...step }) => step) }),
    ...(conclusion && { conclusion: { state: conclusion.state, failure: conclusion.failure } }),
  };
}

export interface CliResult {
  readonly code: number;
  readonly output: string;
  readonly errors: string;
}

export function synod(
  args: readonly string[],
  { cwd = FILES, input = '', env = process.env } = {},
): Promise<CliResult> {
  const { child, outcome } = spawnCli(args, cwd, env);
  if (input !== '') child.stdin!.end(input);
  return outcome.then((ended) => ended ?? Promise.reject(new Error(`synod ${args.join(' ')} was killed`)));
}

/**
 * Runs the CLI and sends SIGINT. Restarts with a longer delay if the signal arrives before its handler is installed.
 */
export async function interruptedSynod(args: readonly string[], { cwd = FILES } = {}): Promise<CliResult> {
  for (let after = 500; ; after *= 2) {
    const { child, outcome } = spawnCli(args, cwd);
    const timer = setTimeout(() => child.kill('SIGINT'), after);
    const ended = await outcome;
    clearTimeout(timer);
    if (ended !== null) return ended;
  }
}

function spawnCli(args: readonly string[], cwd: string, env = process.env) {
  let child!: ChildProcess;
  const outcome = new Promise<CliResult | null>((resolve, reject) => {
    const cli = join(root, 'out', 'cli', 'cli.cjs');
    child = execFile(process.execPath, [cli, ...args], { cwd, env, maxBuffer: 2 ** 28 }, (error, output, errors) => {
      const code = error === null ? 0 : error.code;
      if (typeof code === 'number') resolve({ code, output, errors });
      else if (error!.signal === 'SIGINT') resolve(null);
      else reject(error!);
    });
  });
  return { child, outcome };
}

export function jsonLines(output: string): Record<string, unknown>[] {
  return output
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
}

/** The last line of `synod grade`, which versions up to 1.4 did not print. */
export const GRADED = 'Passed: the grading is complete.\n';

/** A JSON summary as releases up to 1.4 printed it, without its last field. */
export function withoutConclusion(output: string): string {
  return output.replace(/,"conclusion":\{.*\}\}$/m, '}');
}
