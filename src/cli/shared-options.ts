import { availableParallelism } from 'node:os';
import { logGroups } from '#contract/log.ts';
import { fileConflict, goLabCommand, launchOptions, programConflict, valueProblem } from '#launch/options.mjs';
import { PROTOCOL_DEFAULT } from '#protocols/default.ts';
import { matchProtocol, mutants, mutantsOf, protocols } from '#protocols/kits.ts';
import { storyNames } from '#scenario/library.ts';
import { validNamesText } from '#util/listed.ts';
import { didYouMean, matchName } from '#util/spelling.ts';
import {
  choice,
  count,
  folder,
  list,
  path,
  refuse,
  seconds,
  text,
  UsageError,
  type ValueParser,
} from './argument-values.ts';
import { flag, option } from './declare.ts';
import { systemNames } from '#protocols/systems.ts';
import { transports } from '#engine/cluster/deployment.ts';

const SEED_MAX = launchOptions.seed.range[1];
const SHARDS_MAX = 10_000;
const THREADS_MAX = 256;

export const seedValue = count(...launchOptions.seed.range);
export const protocolValue = choice(
  protocols.map(({ name }) => name),
  matchProtocol,
);
export const systemValue = choice(systemNames);
export const groupsValue = list(choice(logGroups, (given) => matchName(`${given}s`, logGroups)));
export const fileOrStory: ValueParser<string> = { ...path, words: storyNames };

export const savedRun = { syntax: '<FILE>', value: fileOrStory, help: 'a saved run, a story, or - for standard input' };
export const cluster = option(text('NAME'), 'cluster of a saved comparison, by title or number');
export const branch = option(text('NAME'), 'branch of the saved run; by default the one that was open');
export const outFile = option(path, 'write to this file, as UTF-8, instead of standard output');
export const strict = flag('exit with 7 after any warning, such as about something that was not tested');
export const untilEvent = option(count(1), 'stop after N events');
export const checks = option(list(text('NAME')), 'make only these checks, separated by commas, such as Agreement');
export const mutant = option(
  text(
    'NAME',
    mutants.map(({ name }) => name),
  ),
  'break the protocol on purpose; see synod fuzz --list-mutants',
);

export function mutantOf(
  protocol: string,
  given: string | null,
  known: readonly { readonly name: string }[] = mutantsOf(protocol),
): string | null {
  const names = known.map(({ name }) => name);
  const name = given === null ? null : matchName(given, names);
  if (name !== undefined) return name;
  const others =
    names.length === 0 ? 'it has none' : `there are ${validNamesText(names, given!)}${didYouMean(given!, names)}`;
  throw new UsageError(`--mutant: ${protocol} has none called ${JSON.stringify(given)}; ${others}`);
}

export const clusterOptions = {
  protocol: option(protocolValue, `${launchOptions.protocol.help}; by default ${PROTOCOL_DEFAULT}`),
  like: option(systemValue, launchOptions.like.help),
  transport: option(choice(transports), launchOptions.transport.help),
  nodes: option(count(...launchOptions.nodes.range), launchOptions.nodes.help),
  clients: option(count(...launchOptions.clients.range), launchOptions.clients.help),
  seed: option(seedValue, launchOptions.seed.help),
};

export const comparedOptions = {
  like: option(list(systemValue), 'run these real systems in place of the clusters of FILE'),
  transport: option(choice(transports), 'transport of every cluster; by default as in FILE'),
};

function launchText<T>(key: 'program' | 'goLab' | 'firstName', read: (given: string) => T, words?: readonly string[]) {
  const declared = launchOptions[key];
  const parse = (given: string): T => {
    refuseProblem(valueProblem(declared, given));
    return read(given);
  };
  return option({ label: declared.label, words, parse }, declared.help);
}

export const programOptions = {
  program: launchText('program', (given) => given.trim()),
  goLab: { ...launchText('goLab', goLabCommand), sets: 'program' },
  firstName: launchText('firstName', (given) => Number(given.at(-1)) as 0 | 1, ['n0', 'n1']),
};

export const stderr = option(
  { ...path, label: 'DIR' },
  'write the standard error of your program to DIR/n1.log and so on; - prints it',
);

/** @throws UsageError unless `problem` is null */
export function refuseProblem(problem: string | null): void {
  if (problem !== null) throw new UsageError(problem);
}

/** @param file the command's operand, which may name a program itself */
export function checkProgramOptions(values: Readonly<Record<string, unknown>>, file: string | null): void {
  refuseProblem(programConflict(values, file));
}

export function refuseClusterOptions(values: Readonly<Record<string, unknown>>): void {
  refuseProblem(fileConflict(values));
}

export const playOptions = (host: 'threads' | 'inline') => ({
  host: option(choice(['threads', 'inline']), 'a thread and a disk per node, or all in memory', host),
  only: option(groupsValue, 'print only these kinds of events, separated by commas', logGroups),
  json: flag('print JSON Lines: one object per event, then the summary'),
});

export const searchOptions = {
  quick: flag('start from a scope that ends within half a minute'),
  seconds: option(seconds, 'give up after N seconds'),
  requireComplete: flag('exit with 7 if the search gives up'),
  only: checks,
  json: flag('print the result as one line of JSON'),
};

export const threads = option(count(1, THREADS_MAX), 'number of threads; by default one per core');
export const threadsOf = (given: number | null): number => given ?? Math.min(availableParallelism(), THREADS_MAX);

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
