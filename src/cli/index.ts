#!/usr/bin/env node
/** synod: the same engine as in the app, without a window. Bundled to out/cli/cli.cjs. */
import { commands, readArguments, type CliRequest } from './arguments.ts';
import { atlas, mergeAtlas } from './atlas/atlas.ts';
import { check } from './check/check.ts';
import { compare } from './compare/compare.ts';
import { EXIT_OK } from '../launch/exit-codes.ts';
import { exportRun } from './export/export.ts';
import { explore } from './explore/explore.ts';
import { failureOf } from './failure.ts';
import { printOrSave } from './files.ts';
import { fuzz, listMutants, mergeShards } from './fuzz/fuzz.ts';
import { grade } from './grade/grade.ts';
import { newProject } from './new/new.ts';
import { exitCode, watchOutput, write } from './output.ts';
import { guardOutputs } from './output-guard.ts';
import { extensionWarnings } from './output-names.ts';
import { printable } from '../util/printable.ts';
import { practice } from './practice/practice.ts';
import { replay } from './replay/replay.ts';
import { run } from './run/run.ts';
import { spec } from './spec/spec.ts';
import { sweep } from './sweep/sweep.ts';
import { why } from './why/why.ts';
import { app } from './app/app.ts';
import { scripts } from './completion/completion.ts';
import { test } from './test/test.ts';

export { windowArguments } from './app/app.ts';

/** The commands whose exit code is a verdict. */
const JUDGING = ['test', 'fuzz', 'explore', 'spec', 'check', 'grade', 'replay'];

/** Resolves to the exit code. The installed app awaits this, because it loads the CLI in-process. */
export const finished: Promise<number> = main(process.argv.slice(2)).then(
  (code) => (process.exitCode = exitCode(code, JUDGING.includes(process.argv[2]!))),
);

/** Prints any error and returns the exit code. */
async function main(args: readonly string[]): Promise<number> {
  watchOutput();
  try {
    const request = readArguments(args);
    guardOutputs(request);
    const code = await executeCommand(request);
    // Print warnings last, so that the run's events do not scroll them away.
    for (const warning of extensionWarnings(request)) process.stderr.write(`synod: warning: ${printable(warning)}\n`);
    return code;
  } catch (error) {
    const { message, code } = failureOf(error, args);
    process.stderr.write(`synod: ${printable(message)}\n`);
    return code;
  }
}

async function executeCommand(request: CliRequest): Promise<number> {
  if (request.type === 'run') return run(request);
  if (request.type === 'new') return newProject(request);
  if (request.type === 'test') return test(request);
  if (request.type === 'replay') return replay(request);
  if (request.type === 'grade') return grade(request);
  if (request.type === 'practice') return practice(request);
  if (request.type === 'why') return why(request);
  if (request.type === 'spec') return spec(request);
  if (request.type === 'check') return check(request);
  if (request.type === 'export') return exportRun(request);
  if (request.type === 'compare') return compare(request);
  if (request.type === 'sweep') return sweep(request);
  if (request.type === 'explore') return explore(request);
  if (request.type === 'fuzz') return fuzz(request);
  if (request.type === 'fuzz-merge') return mergeShards(request);
  if (request.type === 'list-mutants') return listMutants(request);
  if (request.type === 'atlas') return atlas(request);
  if (request.type === 'atlas-merge') return mergeAtlas(request);
  if (request.type === 'app') return app(request);
  if (request.type === 'library') await printOrSave(request.out, request.text);
  else write(request.type === 'completion' ? scripts[request.shell](commands) : request.text);
  return EXIT_OK;
}
