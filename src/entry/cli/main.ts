import { commands, readArguments, type CliRequest } from './arguments.ts';
import { EXIT_OK } from '#session/launch/exit-codes.ts';
import { failureOf } from './failure.ts';
import { write } from '#session/terminal/output.ts';
import { extensionWarnings } from './output-names.ts';
import { printable } from '#util/printable.ts';
import { app } from './app/app.ts';
import { scripts } from './completion/completion.ts';
import { guardCommand } from './command-outputs.ts';

export { windowArguments } from './app/app.ts';

/** Prints any error and returns the exit code. */
export async function main(args: readonly string[]): Promise<number> {
  try {
    const request = readArguments(args);
    guardCommand(request);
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

/** Loads only the command that runs: compiling code is most of the start-up time. */
async function executeCommand(request: CliRequest): Promise<number> {
  if (request.type === 'run') return (await import('./run/run.ts')).run(request);
  if (request.type === 'new') return (await import('#features/programs/cli/new/new.ts')).newProject(request);
  if (request.type === 'test') return (await import('#features/fuzz/cli/test/test.ts')).test(request);
  if (request.type === 'replay') return (await import('./replay/replay.ts')).replay(request);
  if (request.type === 'grade') return (await import('#features/teaching/cli/grade/grade.ts')).grade(request);
  if (request.type === 'practice')
    return (await import('#features/teaching/cli/practice/practice.ts')).practice(request);
  if (request.type === 'why') return (await import('#features/search/cli/why/why.ts')).why(request);
  if (request.type === 'spec') return (await import('#features/search/cli/spec/spec.ts')).spec(request);
  if (request.type === 'check') return (await import('./check/check.ts')).check(request);
  if (request.type === 'export' && request.format === 'page')
    return (await import('./export/page.ts')).exportPage(request);
  if (request.type === 'export') return (await import('./export/export.ts')).exportRun(request);
  if (request.type === 'compare')
    return (await import('#features/experiments/cli/compare/compare.ts')).compare(request);
  if (request.type === 'sweep') return (await import('#features/experiments/cli/sweep/sweep.ts')).sweep(request);
  if (request.type === 'explore') return (await import('#features/search/cli/explore/explore.ts')).explore(request);
  if (request.type === 'fuzz') return (await import('#features/fuzz/cli/fuzz/fuzz.ts')).fuzz(request);
  if (request.type === 'fuzz-merge') return (await import('#features/fuzz/cli/fuzz/fuzz.ts')).mergeShards(request);
  if (request.type === 'list-mutants') return (await import('#features/fuzz/cli/fuzz/fuzz.ts')).listMutants(request);
  if (request.type === 'atlas') return (await import('#features/experiments/cli/atlas/atlas.ts')).atlas(request);
  if (request.type === 'atlas-merge')
    return (await import('#features/experiments/cli/atlas/atlas.ts')).mergeAtlas(request);
  if (request.type === 'app') return app(request);
  if (request.type === 'library')
    await (await import('#session/terminal/files/files.ts')).printOrSave(request.out, request.text);
  else write(request.type === 'completion' ? scripts[request.shell](commands) : request.text);
  return EXIT_OK;
}
