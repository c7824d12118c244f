import { foundersOf } from '#cluster/setup/deployment.ts';
import { withHeader } from '#features/fuzz/full/extension.ts';
import { withSlowSyncs } from '#features/fuzz/full/slow-syncs.ts';
import { sampleFuzzRun, type FuzzRun } from '#features/fuzz/fuzz-run.ts';
import type { FuzzPlanName } from '#features/fuzz/job.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { fuzzProfileOf } from '#protocols/proofs.ts';
import { createRandom } from '#util/random.ts';
import { runOf } from '../scenarios.ts';

/** A fuzzed run of Raft or ZAB in which slow disks share syncs. Steady-load runs have no faults, and stay as drawn. */
export function drawSharedSyncs(protocol: string, seed: number, plan: FuzzPlanName = 'basic'): FuzzRun {
  const run = sampleFuzzRun({ protocol, mutant: null, plan }, seed);
  if (run.until === Infinity) return run;
  const own =
    protocol === 'raft'
      ? { syncMode: 'group', backendInterval: (seed % 2) * 100_000, maxInflight: 8, reads: 'quorum' }
      : { syncMode: seed % 4 === 0 ? 'group' : 'background' };
  const config = protocolNamed(protocol).config({ ...(run.header.config as object), ...own }, foundersOf(run.header));
  return withSlowSyncs(createRandom(seed), withHeader(run, { config }), fuzzProfileOf(protocol));
}

export const slowDisk = (node: string, sync: string, at = '2 s'): string =>
  `at: ${at}, type: fault, node: ${node}, fault: slow-disk, settings: { sync: ${sync} }`;

export const ALL_SLOW = ['n1', 'n2', 'n3'].map((node) => slowDisk(node, '200 ms'));

/** A run with `like` whose writers start at 2 s. They never retry. */
export function writersRun(
  like: string,
  commands: readonly string[],
  { writers = 1, pause = '0', until = '7 s', nodes = 3, config = '' } = {},
) {
  const start = `at: 2 s, type: configure, config: { load: { sessions: ${writers} } }`;
  return runOf(`
synod: 1
title: Writers
like: ${like}
nodes: ${nodes}
clients: 1
seed: 1
config: { clientTimeout: 60 s, load: { sessions: 0, pause: ${pause}, transactions: 0, reads: 0, swaps: 0 }, ${config} }
commands: [${[...commands, start].map((command) => `{ ${command} }`).join(', ')}]
until: ${until}`);
}
