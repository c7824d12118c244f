import * as z from 'zod';
import { eventLabel } from '#features/fuzz/event-label.ts';
import {
  ANSWERED,
  countIn,
  EVENTS,
  HISTORIES,
  LIVE,
  OPERATIONS,
  RUNS,
  UNKNOWN,
  VIOLATIONS,
  WARNED,
} from '#features/fuzz/tally.ts';
import { checksNotRun } from '#cluster/checks/not-run.ts';
import { hasClients, requestNoun, uncheckedInJob } from '#features/fuzz/program/target.ts';
import { commandLineOf } from '#features/fuzz/window/fuzz-command.ts';
import { failedChecks, type FuzzEnding } from '#features/fuzz/fuzz-conclusion.ts';
import { rangeOf } from '#session/terminal/jobs/shards.ts';
import { findingText } from '#features/fuzz/finding-text.ts';
import { failedChecksText } from '#features/search/finding-text.ts';
import type { Finding, JobProgress, JobResult } from '#features/search/job.ts';
import { fuzzPlans } from '../../job.ts';
import { plural } from '#util/plural.ts';
import { invocation } from '#session/terminal/invocation.ts';
import type { SavedFinding } from '../finding-files.ts';
import { followUpText } from './finding-notices.ts';
import type { FuzzOptions } from './options.ts';

const size = z.object({ nodes: z.int(), commands: z.int(), packets: z.int(), events: z.int() });

const findingSchema = z.object({
  check: z.string(),
  text: z.string(),
  slot: z.int(),
  seed: z.int(),
  size,
  /** The size before shrinking. */
  before: size.nullable(),
  file: z.string().nullable(),
  scenario: z.string().nullable(),
  /** The command line that reproduces the finding. Absent in summaries that predate plans. */
  command: z.string().optional(),
});

export const summarySchema = z.object({
  /** Completed runs, and their total events. */
  runs: z.int(),
  events: z.int(),
  /** The finding with the lowest seed. */
  violation: findingSchema.nullable(),
  /** For each check, the finding with the lowest seed. */
  findings: z.array(findingSchema),
  /** The number of runs in which any check failed. */
  violations: z.int(),
  /** `met` counts the runs in which every request finished after the faults were healed. */
  liveness: z.object({ met: z.int() }),
  linearizability: z.object({ checked: z.int(), unknown: z.int() }),
  sometimes: z.record(z.string(), z.boolean()),
  /** Only for a user's program. */
  program: z
    .object({
      command: z.string(),
      firstName: z.int(),
      clients: z.literal(0).optional(),
      instances: z.int().optional(),
      faults: z.array(z.string()).readonly(),
      transport: z.literal('tcp').optional(),
    })
    .optional(),
  operations: z.object({ invoked: z.int(), answered: z.int(), share: z.number() }).optional(),
  /** Runs in which the program printed something that is not a valid message. */
  warned: z.int().optional(),
  /** Whether all runs finished. For a program, only the runs up to its first finding count. */
  complete: z.boolean(),
  seconds: z.number(),
  perSecond: z.object({ runs: z.number(), events: z.number() }),
  /** Some runs came from `--resume`, so `perSecond` overstates the speed. */
  resumed: z.boolean().optional(),
  protocol: z.string(),
  mutant: z.string().nullable(),
  checksNotRun: z.array(z.string()).optional(),
  plan: z.enum(fuzzPlans).default('basic'),
  only: z.array(z.string()).optional(),
  nodes: z.int().nullable(),
  /** The first seed and the number of runs of the whole job, across shards. */
  seed: z.int(),
  asked: z.int(),
  shrink: z.boolean(),
  shard: z.object({ index: z.int(), of: z.int() }).nullable(),
  /** Present only in shards written by engine 6 or later. */
  engine: z.int().optional(),
});

export type FuzzFinding = z.output<typeof findingSchema>;
export type FuzzSummary = z.output<typeof summarySchema>;

export function findingLine(
  options: FuzzOptions,
  finding: Finding,
  file: string | null,
  scenario: string | null,
): FuzzFinding {
  const { violation, seed, size: now, before } = finding;
  return {
    check: violation.check,
    text: violation.text,
    slot: violation.slot,
    seed: seed!,
    size: now,
    before,
    file,
    scenario,
    command: commandLineOf(options, seed!, process.platform === 'win32'),
  };
}

export function summaryOf(
  options: FuzzOptions,
  result: JobResult,
  findings: readonly FuzzFinding[],
  seconds: number,
): FuzzSummary {
  const { progress, complete, sometimes } = result;
  const [runs, events] = [countIn(progress, RUNS), countIn(progress, EVENTS)];
  const { protocol, mutant, plan, nodes, seed, shrink, shard } = options;
  const notRun = checksNotRun({ protocol, mutant });
  return {
    runs,
    events,
    violation: findings[0] ?? null,
    findings: [...findings],
    violations: Math.max(countIn(progress, VIOLATIONS), Number(findings.length > 0)),
    liveness: { met: countIn(progress, LIVE) },
    linearizability: { checked: countIn(progress, HISTORIES), unknown: countIn(progress, UNKNOWN) },
    sometimes: Object.fromEntries(sometimes.map(({ name, seen }) => [name, seen])),
    complete,
    seconds: rounded(seconds),
    perSecond: { runs: rounded(runs / seconds), events: Math.round(events / seconds) },
    ...{ protocol, mutant, plan, nodes, seed, asked: options.runs, shrink, shard },
    ...(notRun.length > 0 && { checksNotRun: notRun }),
    ...(options.only !== undefined && { only: [...options.only] }),
    ...(options.program && {
      program: options.program,
      operations: operationsOf(countIn(progress, OPERATIONS), countIn(progress, ANSWERED)),
      warned: countIn(progress, WARNED),
    }),
  };
}

export function endingOf(summary: FuzzSummary): FuzzEnding {
  const { runs, findings, liveness, linearizability, sometimes, only, program, operations } = summary;
  const { from, to } = rangeOf(summary.asked, summary.shard);
  return {
    ...{ runs, asked: to - from, live: liveness.met, histories: linearizability, sometimes, only },
    failed: failedChecks(
      findings.map(({ check }) => check),
      summary.violations,
    ),
    program: program && { ...program, answered: operations?.answered ?? 0 },
  };
}

export function operationsOf(invoked: number, answered: number): FuzzSummary['operations'] {
  return { invoked, answered, share: rounded(answered / (invoked || 1)) };
}

/** Tells a finding: what went wrong and the rule, then the run's size, and where to find it. */
export function describeFinding(protocol: string, finding: FuzzFinding): string {
  const { seed, size: now, before, file, scenario, command } = finding;
  const parts = (given: typeof now): string =>
    `${plural(given.nodes, 'node')}, ${plural(given.commands, 'command')}, ${plural(given.packets, 'packet')}, ${given.events} events`;
  const sizes = before === null ? parts(now) : `${parts(now)}; before it was shrunk ${parts(before)}`;
  const { action, rule, details } = findingText(protocol, finding);
  const lines = [
    `seed ${seed}: ${action}`,
    rule,
    ...details,
    sizes,
    file,
    scenario,
    command?.replace(/^synod/, invocation),
  ];
  return `${lines.filter(Boolean).join('\n  ')}\n`;
}

export function nextSteps({ program, out }: FuzzOptions, saved: SavedFinding): string {
  if (program === undefined) return '';
  return out === null ? 'To save it and watch it, add --out DIR to that command.\n' : followUpText(saved);
}

export function describeProgress(progress: JobProgress): string {
  const share = Math.floor((progress.done ?? 0) * 100);
  const [runs, events, violations] = [RUNS, EVENTS, VIOLATIONS].map((name) =>
    countIn(progress, name).toLocaleString('en-US'),
  );
  return `${share} %: ${runs} runs, ${events} events, ${violations} with a violation`;
}

export function describeSummary(summary: FuzzSummary): string {
  const { runs, events, violations, liveness, linearizability, complete, seconds, perSecond, program, operations } =
    summary;
  const count = (value: number): string => Math.round(value).toLocaleString('en-US');
  const runsText = (value: number): string => `${count(value)} ${value === 1 ? 'run' : 'runs'}`;
  const noun = program && requestNoun(program);
  const others = liveness.met < runs ? ' The others ended early, or were promised no progress.' : '';
  const lines = [
    `${runsText(runs)}${complete ? '' : `, of ${count(summary.asked)} asked for`}, ${count(events)} events, ` +
      (summary.resumed === true
        ? 'resumed from earlier work'
        : `in ${seconds.toFixed(1)} s: ${perSecond.runs < 10 ? perSecond.runs.toFixed(1) : count(perSecond.runs)} runs and ${count(perSecond.events)} events a second`),
    ...(summary.only === undefined ? [] : [onlyText(summary.only, summary.violation)]),
    ...(summary.checksNotRun === undefined ? [] : [`Not run: ${summary.checksNotRun.join(', ')}.`]),
    ...(violations === 0 ? [] : [`A check has failed in ${count(violations)} of them.`]),
    ...(summary.findings.length === 0 ? [] : [failedChecksText(summary.findings.map(({ check }) => check))]),
    ...(program && operations
      ? [
          ...(violations > 0 ? ['Fuzzing stopped at the first finding.'] : []),
          `Faults${program.transport ? ' over TCP' : ''}: ${program.faults.join(', ') || 'none'}. After healing, ${runsText(liveness.met)} ${hasClients(program) ? 'answered again' : 'decided'}.`,
          ...(noun
            ? [
                `${count(operations.answered)} of ${count(operations.invoked)} ${noun}s were answered (${Math.floor(100 * operations.share)} %).`,
              ]
            : []),
          ...(summary.warned
            ? [
                `Warning: in ${runsText(summary.warned)}, the program printed invalid lines or messages. synod run quotes such lines.`,
              ]
            : []),
        ]
      : [`After healing, ${runsText(liveness.met)} finished every request.${others}`]),
    ...(linearizability.checked === 0
      ? []
      : [
          `Linearizability was checked in ${runsText(linearizability.checked)}; the search gave up on ${count(linearizability.unknown)}.`,
        ]),
    ...(program && complete
      ? violations > 0
        ? []
        : uncheckedInJob(program, summary.sometimes)
      : Object.entries(summary.sometimes).flatMap(([name, seen]) =>
          seen ? [] : [`Never happened: ${eventLabel(name)}.`],
        )),
  ];
  return `${lines.join('\n')}\n`;
}

function onlyText(only: readonly string[], finding: FuzzFinding | null): string {
  return finding === null || only.includes(finding.check)
    ? `Only these checks counted: ${only.join(', ')}.`
    : `Nothing was fuzzed for ${only.join(', ')}: even with --only, a first run without faults must pass ${finding.check}.`;
}

export function rounded(value: number): number {
  return Number(value.toFixed(3));
}
