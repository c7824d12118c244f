/** Builds a student's Raft into a lock-step program in Synod's cache, or into a wall-clock one if that fails. */
import { existsSync } from 'node:fs';
import { copyFile, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { Refusal } from '#util/refusal.ts';
import { makeFolder } from '#util/system/make-folder.ts';
import { systemFault } from '#util/system/system-errors.ts';
import type { GoLab } from '#protocols/program/go-lab/command.ts';
import { executableOf } from './executable.ts';
import { layoutOf, type LabLayout } from './layout.ts';
import { labOverlay, MAIN_PACKAGE, moduleFileOf, moduleOverlay, usesCrypto, type Overlay } from './overlay.ts';
import { runtimeOverlay } from './runtime.ts';
import { findGo, runGo, type Toolchain } from './toolchain.ts';
import { computerFailure, failureCodeIn, failureWithCode } from '#util/system/computer-failures.ts';
import { pathWithHome } from '#util/system/home-folder.ts';

/** A first build compiles about this many packages. */
const PACKAGES = 75;
/** `go build -v` prints the name of each package that it compiles. */
const PACKAGE_LINE = /^[^\s#:]+\r?\n/gm;
const RUNTIME_ERROR = /^# runtime$|\bruntime\.Synod|must not be replaced|^link: |relocation target/m;
const MISSING_MODULE = /no required module provides|cannot find module providing|is not in (?:std|GOROOT)/;

export interface BuildOptions {
  readonly cwd: string;
  readonly signal?: AbortSignal | undefined;
  readonly warn?: (warning: string) => void;
  /** Receives the reason for a fallback to wall-clock time, in place of `warn`. */
  readonly onFallback?: (reason: string) => void;
  /** @param done an estimate from 0; 1 once the build has ended, even in failure */
  readonly onBuild?: (done: number, title: string) => void;
}

interface Build extends BuildOptions {
  readonly layout: LabLayout;
  readonly go: Toolchain;
  readonly title: string;
  /** In a folder of this build alone, because several Synods may build one lab at once. */
  readonly output: string;
}

/** @throws Refusal for an unknown layout, a missing Go, a compile error or a cache that cannot be written */
export async function buildGoLab(lab: GoLab, options: BuildOptions): Promise<void> {
  try {
    await buildInCache(lab, options);
  } catch (error) {
    const { path, syscall } = error as NodeJS.ErrnoException;
    throw syscall === undefined
      ? error
      : (computerFailure(error, `the build cannot use ${path ?? 'its cache'}`) ??
          new Refusal(`the build cannot use ${path}: ${systemFault(error, 'write').reason}.`));
  }
}

async function buildInCache(lab: GoLab, options: BuildOptions): Promise<void> {
  const layout = layoutOf(resolve(options.cwd, pathWithHome(lab.folder)));
  const go = await findGo({ cwd: layout.root, signal: options.signal });
  const executable = executableOf(lab, options.cwd);
  await makeFolder(dirname(executable));
  const scratch = await mkdtemp(join(dirname(executable), 'build-'));
  const output = join(scratch, basename(executable));
  const title = `Building ${join(layout.root, layout.raft)} with Go 1.${go.release}`;
  let notice: string;
  options.onBuild?.(0, title);
  try {
    // Go does not link again if the output is up to date.
    if (existsSync(executable)) await copyFile(executable, output);
    notice = await compileBest({ ...options, layout, go, title, output }, lab.wantsWallClock);
    // Windows can move a running program, but not replace it.
    if (process.platform === 'win32' && existsSync(executable)) await rename(executable, `${output}.old`);
    await rename(output, executable);
  } finally {
    options.onBuild?.(1, title);
    await rm(scratch, { recursive: true, force: true, maxRetries: 3 }).catch(() => {});
  }
  if (notice !== '') (options.onFallback ?? options.warn)?.(notice);
}

/** Returns the notice of a fallback to wall-clock time, or the empty text. */
async function compileBest(build: Build, wantsWallClock: boolean): Promise<string> {
  const { layout, go } = build;
  const runtime = wantsWallClock || process.platform === 'win32' ? null : runtimeOverlay(go.root);
  const tags = usesCrypto(layout) ? 'faketime,labcrypto' : 'faketime';
  let errors = runtime && (await compile(build, { ...labOverlay(layout, ''), ...runtime }, tags));
  let notice = '';
  if (errors === null || RUNTIME_ERROR.test(errors)) {
    if (!wantsWallClock)
      notice = `Synod cannot control the clock of Go 1.${go.release} on this system, so the lab runs in wall-clock time: runs are recorded, not exact. Go 1.22 and 1.26 on Linux are known to work.`;
    errors = await compile(build, labOverlay(layout, notice), '');
  }
  if (errors !== '')
    throw new Refusal(`the lab does not compile. In ${layout.root}, Go printed:\n${errors.replaceAll(/^/gm, '  ')}`);
  return notice;
}

/** Returns Go's errors, or the empty text. The student's go.mod is used only if Raft needs other modules. */
async function compile(build: Build, overlay: Overlay, tags: string): Promise<string> {
  const { layout, go } = build;
  const errors = await goBuild(build, { ...overlay, ...moduleOverlay(layout, go.release) }, [`-tags=${tags}`], true);
  const needsOwn = MISSING_MODULE.test(errors) && moduleFileOf(layout.root) !== null;
  return needsOwn ? goBuild(build, overlay, [`-tags=${tags}`], false) : errors;
}

async function goBuild(
  build: Build,
  overlay: Overlay,
  flags: readonly string[],
  ignoresVendor: boolean,
): Promise<string> {
  const { layout, output, signal, onBuild, title } = build;
  const scratch = dirname(output);
  const replacements: Record<string, string> = {};
  for (const [index, [path, text]] of Object.entries(overlay).entries()) {
    replacements[path] = text === null ? '' : join(scratch, `${index}-${basename(path)}`);
    if (text !== null) await writeFile(replacements[path], text);
  }
  const list = join(scratch, 'overlay.json');
  await writeFile(list, JSON.stringify({ Replace: replacements }));
  // Relative imports work only without modules, and outside the GOPATH.
  const isModule = layout.prefix !== '..';
  const env = { GOTMPDIR: scratch, ...(isModule ? { GO111MODULE: 'on' } : { GO111MODULE: 'off', GOPATH: scratch }) };
  const mode = isModule && ignoresVendor ? ['-mod=readonly'] : [];
  const args = ['build', '-v', '-ldflags=-s -w', ...flags, ...mode, '-overlay', list, '-o', output, MAIN_PACKAGE];
  const onStderr = (soFar: string) => onBuild?.(Math.min(0.95, soFar.split('\n').length / PACKAGES), title);
  const { ok, stderr } = await runGo(args, { cwd: layout.root, env, signal, onStderr });
  // A compile error can quote anything from the lab's source.
  const failure = failureWithCode(
    failureCodeIn(stderr.replace(/^(\S+\.go:\d+:|\t).*/gm, '')),
    `Go cannot build in ${scratch}`,
  );
  if (!ok && failure !== null) throw failure;
  return ok ? '' : stderr.replace(PACKAGE_LINE, '').trimEnd() || 'nothing, but it failed.';
}
