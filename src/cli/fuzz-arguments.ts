/** What `synod fuzz` takes. */
import * as z from 'zod';
import { nodeCountSchema, seedSchema } from '../cluster/run.ts';
import { SEED_MAX } from '../explore/fuzz/fuzz-job.ts';
import { fuzzPlanOf } from '../protocols/proofs.ts';
import { mutantNamed } from '../protocols/kits.ts';
import { PROTOCOL_DEFAULT } from '../protocols/default.ts';
import { protocolOf, splitArguments, UsageError, wholeNumber } from './argument-values.ts';
import { named, numberOr, shardOf, threadsOf, type Shard } from './job-arguments.ts';

export interface FuzzOptions {
  readonly type: 'fuzz';
  readonly protocol: string;
  /** How it is broken; null: not at all. */
  readonly mutant: string | null;
  /** How many runs there are in all shards, and the seed of the first. */
  readonly runs: number;
  readonly seed: number;
  /** Servers of every run; null: drawn. */
  readonly nodes: number | null;
  readonly shrink: boolean;
  /** Null: all runs are had here. */
  readonly shard: Shard | null;
  /** Folder for the findings; null: they are only told. */
  readonly out: string | null;
  readonly threads: number;
  readonly json: boolean;
}

/** Puts the summaries of shards together. */
export interface MergeOptions {
  readonly type: 'fuzz-merge';
  readonly files: readonly string[];
  readonly json: boolean;
}

export interface ListMutantsOptions {
  readonly type: 'list-mutants';
  /** Null: of all protocols. */
  readonly protocol: string | null;
  readonly json: boolean;
}

const RUNS_DEFAULT = 1000;

const options = {
  protocol: { type: 'string' },
  mutant: { type: 'string' },
  runs: { type: 'string' },
  seed: { type: 'string' },
  nodes: { type: 'string' },
  'no-shrink': { type: 'boolean' },
  shard: { type: 'string' },
  out: { type: 'string' },
  threads: { type: 'string' },
  merge: { type: 'boolean' },
  'list-mutants': { type: 'boolean' },
  json: { type: 'boolean' },
} as const;

export const FUZZ_HELP = `fuzz plays many short runs, each with faults drawn from its own seed: first anything that
the protocol must survive, then a healed network in which every request must finish. It
makes each violation as small as possible, and prints it with its seed.

  --protocol NAME  as above; by default ${PROTOCOL_DEFAULT}
  --runs N         number of runs; by default ${RUNS_DEFAULT}
  --seed N         seed of the first run; each next run has the next seed; by default 1
  --mutant NAME    a deliberately broken protocol
  --nodes N        servers of every run; by default random
  --no-shrink      prints findings as they were found
  --shard I/N      plays only the I-th of N parts of the runs
  --out DIR        saves each finding in DIR, as a run and as a scenario that expects it
  --threads N      runs at a time; by default one per core
  --merge FILES    merges the --json output of all shards
  --list-mutants   lists the broken protocols
  --json           one line per finding, then the summary:
                   {"runs", "events", "violation", "findings", …}
`;

/** @throws UsageError saying which argument is wrong and what it must be. */
export function readFuzzArguments(args: readonly string[]): FuzzOptions | MergeOptions | ListMutantsOptions {
  const { values, positionals } = splitArguments(args, options);
  const json = values.json === true;
  const protocol = values.protocol === undefined ? null : protocolOf(values.protocol);
  if (values['list-mutants'] === true) return { type: 'list-mutants', protocol, json };
  if (values.merge === true) {
    if (positionals.length === 0)
      throw new UsageError('--merge needs the summaries of the shards: synod fuzz --merge a.json b.json');
    return { type: 'fuzz-merge', files: positionals, json };
  }
  if (positionals.length > 0)
    throw new UsageError(`synod fuzz takes no file, not ${positionals.join(' and ')}; --merge does`);
  const { mutant } = values;
  const name = protocol ?? PROTOCOL_DEFAULT;
  named(() => fuzzPlanOf(name));
  const seed = numberOr('seed', values.seed, 1, seedSchema);
  const runs = numberOr('runs', values.runs, RUNS_DEFAULT, z.int().min(1).max(SEED_MAX));
  if (seed + runs - 1 > SEED_MAX)
    throw new UsageError(`--runs: there are no ${runs} seeds from ${seed}; the highest is ${SEED_MAX}`);
  return {
    type: 'fuzz',
    protocol: name,
    mutant: mutant === undefined ? null : named(() => mutantNamed(name, mutant).name),
    runs,
    seed,
    nodes: values.nodes === undefined ? null : wholeNumber('--nodes', values.nodes, nodeCountSchema),
    shrink: values['no-shrink'] !== true,
    shard: shardOf(values.shard, 'runs', runs),
    out: values.out ?? null,
    threads: threadsOf(values.threads),
    json,
  };
}
