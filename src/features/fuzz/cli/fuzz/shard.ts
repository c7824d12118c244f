import { ENGINE_DEEP_DEFAULT, ENGINE_SEED_CHOOSES_PLAN } from '#protocols/kit/engine.ts';
import * as z from 'zod';
import type { FuzzRequest } from '../../job.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import type { Resume } from '#session/terminal/jobs/resume.ts';
import { rangeOf, type ShardFormat } from '#session/terminal/jobs/shards.ts';
import { checksOf, type FuzzOptions } from './options.ts';
import { operationsOf, rounded, summarySchema, type FuzzFinding, type FuzzSummary } from './report.ts';

/**
 * Adapts the options to a `--resume` folder of an older engine, so that the command which began the folder continues
 * with the plan that it had then.
 * @throws UsageError if the user asked for a plan that the folder's engine does not have.
 */
export function optionsForResume({ folder, engine }: Resume, options: FuzzOptions): FuzzOptions {
  const lacksFull = engine <= ENGINE_DEEP_DEFAULT;
  if (options.isPlanGiven && lacksFull && options.plan === 'full')
    throw new UsageError(
      `--resume: ${folder} was begun with engine ${engine}, which has no plan ${options.plan}. Choose another folder`,
    );
  const plan = options.isSeedGiven && engine <= ENGINE_SEED_CHOOSES_PLAN ? 'basic' : lacksFull ? 'deep' : null;
  if (options.isPlanGiven || plan === null) return options;
  return { ...options, plan, ...(options.only && { only: checksOf(options.protocol, plan, options.only) }) };
}

export function shardRequestOf({
  protocol,
  mutant,
  plan,
  runs,
  seed,
  nodes,
  only,
  shrink,
  shard,
  program,
}: FuzzOptions): FuzzRequest {
  const { from, to } = rangeOf(runs, shard);
  return {
    type: 'fuzz',
    protocol,
    mutant,
    plan,
    runs: to - from,
    seed: seed + from,
    shrink,
    ...(program && { program }),
    ...(only !== undefined && { only }),
    ...(nodes !== null && { nodes }),
  };
}

export const fuzzShards: ShardFormat<FuzzSummary> = {
  command: 'fuzz',
  parse(json, name) {
    const parsed = summarySchema.safeParse(json);
    if (!parsed.success)
      throw new UsageError(
        `the last line of ${name} is not a summary of synod fuzz --json: ${z.prettifyError(parsed.error)}`,
      );
    const {
      engine = null,
      shard,
      complete,
      program,
      protocol,
      mutant,
      plan,
      only,
      nodes,
      seed,
      asked,
      shrink,
    } = parsed.data;
    const job = {
      'faults or another program': program,
      ...{ protocol, mutant, plan, checks: only, nodes, seed, 'number of runs': asked, shrink },
    };
    return { engine, job, shard, complete, content: parsed.data };
  },
};

/** Combines the summaries of all shards, given in order. Only the timing differs from an unsharded job. */
export function mergedSummary(all: readonly FuzzSummary[]): FuzzSummary {
  const { engine: _, ...first } = all[0]!;
  const sum = (of: (summary: FuzzSummary) => number): number => all.reduce((total, one) => total + of(one), 0);
  const findings = firstOfEach(all.flatMap((one) => one.findings));
  return {
    ...first,
    runs: sum(({ runs }) => runs),
    events: sum(({ events }) => events),
    violation: findings[0] ?? null,
    findings,
    violations: sum(({ violations }) => violations),
    liveness: { met: sum(({ liveness }) => liveness.met) },
    linearizability: {
      checked: sum(({ linearizability }) => linearizability.checked),
      unknown: sum(({ linearizability }) => linearizability.unknown),
    },
    sometimes: Object.fromEntries(
      Object.keys(first.sometimes).map((name) => [name, all.some(({ sometimes }) => sometimes[name] === true)]),
    ),
    seconds: Math.max(...all.map(({ seconds }) => seconds)),
    perSecond: {
      runs: rounded(sum(({ perSecond }) => perSecond.runs)),
      events: sum(({ perSecond }) => perSecond.events),
    },
    ...(all.some(({ resumed }) => resumed) && { resumed: true }),
    ...(first.operations && {
      operations: operationsOf(
        sum(({ operations }) => operations?.invoked ?? 0),
        sum(({ operations }) => operations?.answered ?? 0),
      ),
      warned: sum(({ warned }) => warned ?? 0),
    }),
    shard: null,
  };
}

/** The findings must be sorted by seed. */
function firstOfEach(findings: readonly FuzzFinding[]): FuzzFinding[] {
  return findings.filter(({ check }, index) => findings.findIndex((one) => one.check === check) === index);
}
