import { protocolNamed } from '#protocols/kits.ts';
import { createHeader, type RunHeader } from '#cluster/setup/run.ts';
import type { RunNote } from '#cluster/run-file/notes.ts';
import type { LineComment } from '#cluster/run-file/written.ts';
import { flawCode } from '#protocols/kit/mutants/hidden-flaw.ts';
import { CHALLENGE_SEED_DEFAULT, challengeOf } from './teaching/challenge.ts';
import { expectedOf, type Expected } from './expectations/expect.ts';
import type { IdleRemark } from './warnings/idle-faults.ts';
import type { Scenario } from './schema.ts';
import { deploymentOf } from '#cluster/setup/deployment.ts';
import { Refusal } from '#util/refusal.ts';
import { runNotes } from './notes.ts';
import { scriptOf, TRACE_SEED_DEFAULT } from './trace/trace.ts';
import { checkProgramScript, type StartedProgram } from './program.ts';
import { forWorkload } from './workload.ts';

export interface ScenarioRun {
  readonly title: string;
  readonly header: RunHeader;
  /** The end time in virtual µs, if the scenario has one. */
  readonly until: number | null;
  readonly expected: Expected | null;
  readonly remarks: readonly string[];
  readonly idleFaults?: readonly IdleRemark[];
  readonly notes: readonly RunNote[];
  readonly comments?: readonly LineComment[];
}

/**
 * @param seed an unsigned 32-bit integer, used if the scenario has none
 * @param program required if the scenario names one
 * @throws Refusal without that program, or if its mode rules out a command.
 */
export function scenarioRun(
  read: Scenario & Partial<Pick<ScenarioRun, 'remarks' | 'idleFaults' | 'comments'>>,
  seed: number,
  program?: StartedProgram,
): ScenarioRun {
  const scenario = program ? forWorkload(read, program) : read;
  if (scenario.program !== undefined && program === undefined)
    throw new Refusal(
      `“${scenario.title}” runs a program, and only built-in protocols can be compared, swept or graded. Use synod run or synod app`,
    );
  const { nodes, clients, mutant, config, network, client, until, challenge, trace } = scenario;
  const header = createHeader(protocolNamed(scenario.protocol), {
    nodes,
    names: scenario.names,
    checks: scenario.checks,
    clients,
    ...deploymentOf(scenario),
    seed:
      scenario.seed ??
      (challenge !== undefined ? CHALLENGE_SEED_DEFAULT : trace !== undefined ? TRACE_SEED_DEFAULT : seed),
    config,
    given: scenario.given,
    network,
    client,
    ...(mutant !== undefined && { mutant: challenge?.hidden === true ? flawCode(mutant) : mutant }),
    script: [
      ...scenario.links.map((link) => ({ at: 0, command: { type: 'link' as const, ...link } })),
      ...(trace === undefined ? [] : scriptOf(trace)),
      ...scenario.commands,
    ],
  });
  if (program) checkProgramScript(header, scenario);
  return {
    title: scenario.title,
    header: challenge === undefined ? header : { ...header, challenge: challengeOf(challenge, scenario.about, until!) },
    until,
    expected: until === null || scenario.expect.length === 0 ? null : expectedOf(scenario.expect, until, header),
    remarks: scenario.remarks ?? [],
    ...(scenario.idleFaults && { idleFaults: scenario.idleFaults }),
    notes: runNotes(scenario.notes, header.script),
    // A challenge's comments are its author's, and would be saved with every attempt.
    ...(scenario.comments && challenge === undefined && { comments: scenario.comments }),
  };
}
