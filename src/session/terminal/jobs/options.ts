/** The options of jobs that can be sharded, merged and resumed. */
import { launchOptions } from '#session/launch/options.mjs';
import { folder, path, refuse, UsageError, type ValueParser } from '../options/values.ts';
import { flag, option } from '../options/declare.ts';
import { seedValue, threads } from '../options/shared.ts';

const SEED_MAX = launchOptions.seed.range[1];
const SHARDS_MAX = 10_000;

/** The i-th of n parts of the work; i counts from 1. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

const shardValue: ValueParser<Shard> = {
  label: 'I/N',
  parse(given, name) {
    const [, index = 0, of = 0] = (/^(\d+)\s*(?:\/|of)\s*(\d+)$/.exec(given.trim()) ?? []).map(Number);
    return index >= 1 && index <= of && of <= SHARDS_MAX
      ? { index, of }
      : refuse(name, 'I/N, the I-th of N parts from 1/N to N/N', given);
  },
};

export const shardFiles = {
  syntax: '[FILE...]',
  value: path,
  help: 'with --merge: results of shards, or - for standard input',
};
export const jobOptions = {
  threads,
  shard: option(shardValue, 'do only the I-th of N parts of the work'),
  merge: flag('merge the --json output of all shards'),
  resume: option(folder, 'record finished work in DIR, and skip what is already there'),
};
export const batchOptions = {
  seed: option(seedValue, 'seed of the first run; the others count up', 1),
  ...jobOptions,
};

export function checkOperands<Key extends string>(
  merge: boolean,
  files: readonly string[],
  fixedByShards: readonly Key[],
  isGiven: (key: Key) => boolean,
): void {
  if (!merge && files.length > 1)
    throw new UsageError(`too many arguments: ${files.join(' ')}. Only --merge takes several files`);
  const other = merge ? fixedByShards.find(isGiven) : undefined;
  if (other !== undefined) throw new UsageError(`--${other} does not go with --merge: the shards already set it`);
}

export function checkMerge(command: string, merge: boolean, files: readonly string[]): void {
  if (merge && files.length === 0)
    throw new UsageError(`--merge needs the results of the shards: synod ${command} --merge a.json b.json`);
  if (!merge && files.length > 0)
    throw new UsageError(`synod ${command} takes no file, not ${files.join(' and ')}; --merge does`);
}

export function checkSeeds(name: string, first: number, total: number): void {
  if (first + total - 1 > SEED_MAX)
    throw new UsageError(`${name}: there are no ${total} seeds from ${first}; the highest is ${SEED_MAX}`);
}

export function checkShard(shard: Shard | null, total: number, unit: string): void {
  if (shard !== null && shard.of > total)
    throw new UsageError(`--shard: ${total} ${unit} cannot be split into ${shard.of} parts`);
}
