import type { Finding, RunSize } from '#features/search/job.ts';
import { ABOUT_MAX } from '#cluster/run-file/schema.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { mutantNamed } from '#protocols/kits.ts';
import { DECIDING_PROGRAM, isProgram } from '#protocols/program/config.ts';
import type { FindingLine } from '#protocols/program/label-account.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { endsByHand } from '#scenario/trace/lines.ts';
import { fuzzerChecks } from './checks.ts';
import type { ExecutedRun } from './execute.ts';
import type { FuzzRun } from './fuzz-run.ts';
import { retryOf } from './program/retry.ts';

export interface FailingRun {
  readonly fuzzed: FuzzRun;
  readonly executed: ExecutedRun;
  readonly violation: Violation;
}

/** A violation whose text is also given line by line. */
export interface Explained extends Violation {
  readonly lines?: readonly FindingLine[];
}

export function findingOf(
  { executed, violation: { lines, ...violation } }: { readonly executed: ExecutedRun; readonly violation: Explained },
  seed: number,
  before: RunSize | null,
): Finding {
  const { run, end } = executed;
  const finding = {
    violation,
    run,
    end,
    seed,
    size: sizeOf(executed),
    before,
    scenario: scenarioOf(executed, violation),
  };
  if (lines === undefined) return finding;
  // The window draws the ballots of a program that decides values.
  const drawn = run.header.protocol === DECIDING_PROGRAM ? ['table', 'caption'] : [];
  const told = lines.filter(({ kind }) => kind !== 'terminal' && !drawn.includes(kind));
  return { ...finding, lines, about: aboutOf(told.map(({ text }) => text).join('\n')) };
}

function aboutOf(text: string): string {
  return text.length > ABOUT_MAX ? `${text.slice(0, ABOUT_MAX - 1)}…` : text;
}

export function sizeOf({ run, end, events }: ExecutedRun): RunSize {
  let packets = 0;
  for (const { seq, type } of events()) {
    if (seq >= end.seq) break;
    if (type === 'send' || type === 'duplicate') packets++;
  }
  const commands = run.journal.filter(
    ({ command, refused }) => refused === undefined && command.type !== 'output',
  ).length;
  return { nodes: run.header.nodes.length, commands, packets, events: end.seq };
}

/**
 * Writes the run as a scenario that expects the violation. A program's scenario expects nothing, so that it passes once
 * the bug is fixed.
 */
function scenarioOf(executed: ExecutedRun, { check, text }: Violation): string | null {
  const { run, end } = executed;
  const { protocol, mutant } = run.header;
  if (isProgram(protocol)) {
    const about = aboutOf(text);
    const title = `Retry of the ${check} finding`;
    if (endsByHand(run.journal)) return toScenario(run, { title, about });
    const retry = retryOf(executed);
    return toScenario(retry.run, { title, about, until: retry.until });
  }
  if (fuzzerChecks.includes(check)) return null;
  const broken =
    mutant === undefined ? '' : ` The protocol is broken on purpose: ${mutantNamed(protocol, mutant).meaning}`;
  return toScenario(run, {
    title: `${check} violated`,
    about: `Found by the fuzzer: ${text}.${broken}`,
    until: end.at + 1,
    expect: [`${check} violated`],
  });
}
