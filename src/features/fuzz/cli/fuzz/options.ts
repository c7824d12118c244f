import { LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import { fuzzerChecks, JOIN_TIME, LIVENESS, NO_EXCEPTION, RECOVERY } from '#features/fuzz/checks.ts';
import { SEED_MAX } from '#features/fuzz/fuzz-job.ts';
import { hasClients, PROGRAM_RUNS, PROGRAM_RUNS_BASIC, type ProgramTarget } from '#features/fuzz/program/target.ts';
import { FUZZ_PLAN_DEFAULT, fuzzPlans, type FuzzPlanName } from '../../job.ts';
import { PROTOCOL_DEFAULT } from '#protocols/default.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { DECIDING_PROGRAM, PROGRAM } from '#protocols/program/config.ts';
import { checksNotRun } from '#cluster/checks/not-run.ts';
import { checkNames, fuzzProfileOf } from '#protocols/proofs.ts';
import { didYouMean, matchName } from '#util/spelling.ts';
import { asOption, choice, count, folder, UsageError } from '#session/terminal/options/values.ts';
import { flag, flagOf, option, requirement, type RequestOf } from '#session/terminal/options/declare.ts';
import {
  checks,
  clusterOptions,
  mutant,
  mutantOf,
  programOptions,
  threadsOf,
} from '#session/terminal/options/shared.ts';
import { clientsOption, faultOptions, faultsOf, overTransport } from '../faults.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';
import { batchOptions, checkMerge, checkSeeds, checkShard, shardFiles } from '#session/terminal/jobs/options.ts';
import { withoutHome } from '#util/system/home-folder.ts';

const FOR_PROGRAMS = ['firstName', 'clients', 'with', 'without', 'transport'] as const;
/** Options that `--program` excludes. `--resume` is one because it cannot detect edits to the program. */
const FOR_PROTOCOLS = ['protocol', 'mutant', 'resume'] as const;
const DECIDING: readonly string[] = checkNames(DECIDING_PROGRAM);

export const fuzzCommand = declareCommand(
  {
    name: 'fuzz',
    summary: 'Look for violations in many runs with random faults',
    details:
      'Each run ends on a healed network, where every request must finish. A violation is shrunk and printed with its seed.',
    operand: shardFiles,
    options: {
      protocol: clusterOptions.protocol,
      ...programOptions,
      program: { ...programOptions.program, help: 'fuzz this lock-step program, up to its first finding' },
      ...faultOptions,
      runs: option(
        count(1, SEED_MAX),
        `number of runs; for a program ${PROGRAM_RUNS}, or ${PROGRAM_RUNS_BASIC} with the basic plan`,
        1000,
      ),
      plan: option(
        choice(fuzzPlans),
        'basic strikes at random, deep also aims its faults, full adds non-voting members, regions and given states',
        FUZZ_PLAN_DEFAULT,
      ),
      nodes: { ...clusterOptions.nodes, help: 'number of servers; by default random' },
      mutant,
      listMutants: flag('list the broken protocols'),
      only: checks,
      noShrink: flag('print findings as they were found'),
      out: option(folder, 'save each finding in DIR, as a run and as a scenario'),
      ...requirement('requireComplete', 'a history whose check gave up'),
      ...requirement('requireEvidence', 'runs in which nothing was decided'),
      ...requirement('requireService', 'a program that never serves some kind of request'),
      ...requirement('requireLabels', 'a program that decides values without labels'),
      ...batchOptions,
      json: flag('print one line per finding, then the summary'),
    },
    examples: [
      'synod fuzz --runs 10000 --out found',
      'synod fuzz --mutant quorum-of-one',
      'synod fuzz --program "python3 node.py" --out found',
      'synod fuzz --merge 1.json 2.json',
    ],
  },
  (
    {
      listMutants,
      merge,
      noShrink,
      only,
      program: command,
      firstName,
      with: added,
      without,
      clients,
      transport,
      requireComplete,
      requireEvidence,
      requireService,
      requireLabels,
      ...values
    },
    files,
    isGiven,
  ) => {
    if (listMutants) return { type: 'list-mutants', protocol: values.protocol, json: values.json };
    checkMerge('fuzz', merge, files);
    const demands = { requireComplete, requireEvidence, requireService, requireLabels };
    if (merge) return { type: 'fuzz-merge', files, json: values.json, demands };
    const misplaced = (command === null ? FOR_PROGRAMS : FOR_PROTOCOLS).find(isGiven);
    if (misplaced !== undefined)
      throw new UsageError(`${flagOf(misplaced)} ${command === null ? 'needs' : 'cannot be used with'} --program`);
    const protocol = command === null ? (values.protocol ?? PROTOCOL_DEFAULT) : PROGRAM;
    if (command === null) asOption(() => fuzzProfileOf(protocol));
    const { plan } = values;
    const programRuns = plan === 'basic' ? PROGRAM_RUNS_BASIC : PROGRAM_RUNS;
    const runs = command === null || isGiven('runs') ? values.runs : programRuns;
    checkSeeds('--runs', values.seed, runs);
    checkShard(values.shard, runs, 'runs');
    return {
      type: 'fuzz',
      ...values,
      ...(command !== null && {
        program: overTransport(
          {
            command: withoutHome(command),
            firstName: firstName ?? 1,
            faults: faultsOf(added, without),
            ...clientsOption(command, clients),
          },
          transport,
        ),
      }),
      ...(without && { without }),
      demands,
      runs,
      protocol,
      isPlanGiven: isGiven('plan'),
      isSeedGiven: isGiven('seed'),
      mutant: mutantOf(protocol, values.mutant),
      ...(only !== null && { only: checksOf(protocol, plan, only, mutantOf(protocol, values.mutant)) }),
      shrink: !noShrink,
      threads: threadsOf(values.threads),
    };
  },
);

type FuzzCommandRequest = RequestOf<typeof fuzzCommand>;
export type FuzzOptions = Extract<FuzzCommandRequest, { type: 'fuzz' }>;
export type MergeOptions = Extract<FuzzCommandRequest, { type: 'fuzz-merge' }>;
export type ListMutantsOptions = Extract<FuzzCommandRequest, { type: 'list-mutants' }>;

/** Resolves check names. Rejects a check that would never run, because it would appear to pass. */
export function checksOf(
  protocol: string,
  plan: FuzzPlanName,
  given: readonly string[],
  mutant: string | null = null,
): string[] {
  const { clients, membership } = protocolNamed(protocol);
  const own =
    plan === 'basic' || protocol === PROGRAM
      ? [LIVENESS]
      : fuzzerChecks.filter((check) => membership || check !== JOIN_TIME);
  const known = [...checkNames(protocol), ...(clients > 0 ? [LINEARIZABILITY] : []), ...own];
  // Only the program's answer to `init` tells whether it decides values; see `assertChecksApply`.
  if (protocol === PROGRAM)
    known.push(
      ...DECIDING.filter((name) => !known.includes(name)),
      NO_EXCEPTION,
      ...(plan === 'full' ? [RECOVERY] : []),
    );
  const names = given.map((name) => matchName(name, known) ?? name);
  const idle = names.find((name) => checksNotRun({ protocol, mutant }).includes(name));
  if (idle !== undefined) throw new UsageError(`--only: the check ${idle} is not run for ${mutant}; leave it out`);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return names;
  const lack =
    protocol === PROGRAM
      ? `a program has no check "${unknown}"`
      : `the ${plan} plan has no check "${unknown}" for ${protocol}`;
  throw new UsageError(`--only: ${lack}; it has ${known.join(', ')}${didYouMean(unknown, known)}`);
}

/** @throws UsageError if `--only` names a check that this kind of program cannot fail */
export function assertChecksApply(program: ProgramTarget, only: readonly string[] = []): void {
  const live = program.instances === undefined ? checkNames(PROGRAM) : DECIDING;
  const known = [...live, LIVENESS, NO_EXCEPTION, ...(hasClients(program) ? [LINEARIZABILITY, RECOVERY] : [])];
  const unfit = only.find((name) => !known.includes(name));
  const kind = hasClients(program) ? 'a key-value store' : 'a program without clients';
  if (unfit) throw new UsageError(`--only: ${kind} has no check "${unfit}"; it has ${known.join(', ')}`);
}
