/** Plays the rounds of the default `synod test` in this thread. Its clock stands still, so only runs are counted. */
import { rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { defaultFaults, type ProgramTarget } from '#features/fuzz/program/target.ts';
import type { Finding } from '#features/search/job.ts';
import { lockStepRound } from '#features/fuzz/test/lock-step.ts';
import { TRACES } from '#features/fuzz/test/stages.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import { startPrograms } from '#features/programs/processes/processes.ts';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import type { JobPrograms } from '#protocols/kit/programs.ts';

const clock = { now: () => 0, sleep() {} };

/** Without `playsTraces`, only the contests can find a mistake. */
export function countedTest(
  programs: JobPrograms,
  target: Partial<ProgramTarget>,
  { seed = 1, limit = 20, shrinks = false, playsTraces = false, nodes = undefined as number | undefined } = {},
) {
  const program = { command: './node', firstName: 1, faults: defaultFaults(target), ...target } as const;
  const request = { type: 'test', protocol: 'program', mutant: null, mode: 'lock-step', seconds: 60 } as const;
  const plan = new TestPlan({ ...request, program, seed, runs: limit, ...(nodes && { nodes }) }, clock.now);
  const fuzzer = new ProgramFuzzer(programs);
  let finding: Finding | undefined;
  let runs = 0;
  for (let round = plan.next(); round !== null; round = plan.next()) {
    if (round.stage !== TRACES) runs++;
    else if (!playsTraces) {
      plan.end(round, { state: 'passed', traces: [] });
      continue;
    }
    const steps = lockStepRound(fuzzer, clock, round);
    let step = steps.next();
    while (!step.done) {
      if (step.value.type !== 'progress') {
        ({ finding } = step.value);
        plan.take(round, step.value);
      }
      step = step.value.type === 'draft' && !shrinks ? steps.return({ state: 'failed' }) : steps.next();
    }
    plan.end(round, step.value);
  }
  return { runs, finding, report: plan.result().progress.test! };
}

/** Calls `use` with the processes of a command in test/programs, or else in a folder with these `files`. */
export async function withProcesses<T>(
  command: string,
  use: (programs: JobPrograms) => T,
  files?: Readonly<Record<string, string>>,
): Promise<T> {
  const folder = await makeWorkFolder();
  for (const [name, text] of Object.entries(files ?? {})) await writeFile(join(folder, name), text);
  const worker = resolve('out/main/program-worker.cjs');
  const programs = startPrograms({ command, cwd: files ? folder : resolve('test/programs'), folder, worker });
  try {
    return use({ reused: programs, fresh: programs, hasHung: () => false });
  } finally {
    await programs.close();
    await rm(folder, { recursive: true, force: true });
  }
}
