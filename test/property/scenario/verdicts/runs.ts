/** The runs on which verdicts are checked: fuzzed, broken, damaged, started from given states, By hand, and the library's. */
import type { Command } from '#cluster/commands/commands.ts';
import { givenProtocols } from '#cluster/setup/given.ts';
import { clientsOf, type RunHeader } from '#cluster/setup/run.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { mutantsOf, protocolNamed, protocols } from '#protocols/kits.ts';
import { library } from '#scenario/library.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { breadth, LONG } from '#test/support/breadth.ts';
import { drawGivenHeader } from '#test/support/given.ts';
import { randomTraces } from '#test/support/random/random-trace.ts';
import { libraryRun } from '#test/support/scenarios.ts';

export interface JudgedRun {
  readonly name: string;
  readonly header: RunHeader;
  readonly until: number;
}

/** Stories with what fuzzed runs seldom have: two chosen values, snapshots, and changes of members. */
const TELLING_STORIES = [
  'amnesia',
  'attempt-changing-votes',
  'lying-disk',
  'coordinator-gone',
  'broken-low-promise',
  'behind-a-snapshot',
  'lost-disk',
  'figure-8',
  'joint-consensus',
  'broken-old-reply',
  'zab-new-members',
];

/** The runs of `npm test`. */
export const QUICK_RUNS = ['amnesia', 'broken-old-reply', 'paxos, trace 1', 'twophase, damaged, seed 1'];

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

/** Adds what the fuzzer leaves out, because it breaks the protocols' assumptions or is too odd. */
function damaged(header: RunHeader, until: number, seed: number): RunHeader {
  const random = createRandom(seed);
  const { propose, membership } = protocolNamed(header.protocol);
  const extra = seeds(12).flatMap((turn) => {
    const at = turn === 1 && seed % 3 === 0 ? 0 : nextInteger(random, 0, until >> 1);
    const [node, other] = [nextItem(random, header.nodes), nextItem(random, header.nodes)];
    const crash = (one: number, disk: 'kept' | 'erased' | 'last-lost' | 'last-torn'): Command[] => [
      { type: 'crash', node: one, point: 'now' },
      { type: 'restart', node: one, disk },
    ];
    const choices: Command[][] = [
      crash(node, 'erased'),
      crash(node, nextItem(random, ['erased', 'last-lost', 'last-torn'] as const)),
      crash(nextItem(random, [node, ...clientsOf(header.clients)]), 'kept'),
      [{ type: 'fault', node, fault: 'lying-disk', settings: { lies: 'yes' } }, ...crash(node, 'kept')],
      [{ type: 'cut', links: [{ from: node, to: other }] }, membership ? { type: 'retire', node } : { type: 'mend' }],
      propose === null
        ? [{ type: 'add' }]
        : [node, other].map((one) => ({ type: 'propose', node: one, value: `v${turn}${one}`, slot: 1 })),
    ];
    const gap = nextInteger(random, 1, until >> 4);
    return nextItem(random, choices).map((command, i) => ({ at: at + i * gap, command }));
  });
  return { ...header, script: [...(header.script ?? []), ...extra] };
}

export const judgedRuns: readonly JudgedRun[] = [
  ...library()
    .filter(({ name }) => LONG || name.startsWith('trace-') || TELLING_STORIES.includes(name))
    .map(({ name }) => ({ ...libraryRun(name), name }) as JudgedRun),
  ...randomTraces(breadth(2, 10)),
  ...protocols.flatMap(({ name: protocol }) => [
    ...seeds(breadth(1, 30)).map((seed) => ({
      ...sampleFuzzRun({ protocol, mutant: null, plan: seed % 2 === 0 ? 'full' : 'basic' }, seed),
      name: `${protocol}, seed ${seed}`,
    })),
    ...seeds(breadth(4, 40)).map((seed) => {
      const { header, until } = sampleFuzzRun({ protocol, mutant: null }, seed);
      return { header: damaged(header, until, seed), until, name: `${protocol}, damaged, seed ${seed}` };
    }),
    ...mutantsOf(protocol).flatMap(({ name: mutant }, i) =>
      seeds(breadth(i % 8 === 0 ? 1 : 0, 5)).map((seed) => ({
        ...sampleFuzzRun({ protocol, mutant }, seed),
        name: `${protocol}, ${mutant}, seed ${seed}`,
      })),
    ),
  ]),
  ...givenProtocols.flatMap(({ name }) =>
    seeds(breadth(2, 30)).map((seed) => {
      const until = 20_000_000;
      return {
        header: damaged(drawGivenHeader(name, createRandom(seed)), until, seed),
        until,
        name: `${name}, given, seed ${seed}`,
      };
    }),
  ),
];
