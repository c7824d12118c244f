/** The law *Remedy*: what is said to help does so in fresh futures too, and cuts and crashes always have a remedy. */
import { describe, expect, test } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { cutFaults } from '#cluster/network/faults/registry.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import { IslandFutures } from '#features/search/remedies/futures.ts';
import { kitNamed } from '#protocols/kits.ts';
import { createRandom, nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { prefixOf, remediesAt } from '#test/support/remedies.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { FAULTS, healthyHeader, PROTOCOLS, SECOND, Watched } from '../../cluster/results/cause/faults.ts';

const seeds = (quick: number, long: number): number[] => Array.from({ length: breadth(quick, long) }, (_, i) => i + 1);
type Draw = (run: Watched, random: Random) => Command[];

const pattern: Draw = ({ world, cluster }, random) => {
  const { name, picks } = nextItem(random, cutFaults);
  const { servers } = cluster.scheduler;
  const nodes = shuffled(random, servers).slice(0, picks.min);
  return world.cuts.size > 0 || servers.length < picks.cluster ? [] : [{ type: 'cut-pattern', pattern: name, nodes }];
};
const ANY = [...Object.values(FAULTS).map(({ commands }) => commands), pattern];
const CUTS_AND_CRASHES = [
  ...['partition', 'leader away', 'last node away', 'crashes', 'leader crash', 'one-way links'].map(
    (name) => FAULTS[name]!.commands,
  ),
  pattern,
];

/** A run with one, two or three faults in force. */
function withFaults(protocol: string, seed: number, draws: readonly Draw[]): Watched {
  const random = createRandom(seed, 0x4e3d);
  const run = new Watched(healthyHeader(protocol, seed, random)).run(15 * SECOND);
  for (let faults = 1 + (seed % 3); faults > 0; faults--)
    run.do(nextItem(random, draws)(run, random)).run(nextInteger(random, 1, 5) * SECOND);
  return run.run(nextInteger(random, 5, 60) * SECOND);
}

/** A run of the fuzzer, stopped among its faults; halfway, if it drew none. */
function fuzzed(protocol: string, seed: number, mutant: string | null = null): InlineCluster {
  const { header, until } = sampleFuzzRun({ protocol, mutant }, seed);
  const cluster = new InlineCluster(header);
  const times = header.script!.flatMap((one) => ('at' in one ? one.at : [])).sort((a, b) => a - b);
  cluster.runUntil((times[times.length >> 1] ?? Math.floor(until / 2)) + 1);
  cluster.letRun();
  return cluster;
}

/** Says of each change that helps whether it has the shorter median in nine futures that the job has not seen. */
function confirmations(cluster: InlineCluster): boolean[] {
  const { remedies, island, horizon } = remediesAt(cluster);
  const futures = new IslandFutures(RunMoment.at(prefixOf(cluster)), island);
  const median = (commands: readonly Command[]): number =>
    Array.from({ length: 9 }, (_, i) => futures.play(commands, 100 + i, horizon).meanWait).sort((a, b) => a - b)[4]!;
  const helping = remedies.filter(({ verdict }) => verdict === 'helps');
  const before = helping.length > 0 ? median([]) : 0;
  return helping.map(({ commands }) => median(commands) < before);
}

test('the futures of a fuzz run without commands can be played', () => {
  const cluster = fuzzed('multipaxos', 9);
  expect(cluster.scheduler.header.script).toEqual([]);
  expect(cluster.now).toBeGreaterThan(SECOND);
  const futures = new IslandFutures(RunMoment.at(prefixOf(cluster)), cluster.scheduler.servers);
  expect(futures.play([], 1, SECOND).length).toBe(SECOND);
});

describe.each(PROTOCOLS)('%s', (protocol) => {
  test('19 in 20 changes that are said to help have the shorter median in fresh futures', SLOW, () => {
    const all = [
      ...seeds(3, 15).flatMap((seed) => confirmations(withFaults(protocol, seed, ANY).cluster)),
      ...seeds(1, 5).flatMap((seed) => confirmations(fuzzed(protocol, seed))),
    ];
    if (process.env.SYNOD_FIGURES) console.log(`${protocol}: ${all.filter(Boolean).length} of ${all.length} confirmed`);
    expect(all.length).toBeGreaterThan(0);
    expect(all.filter((one) => !one).length).toBeLessThanOrEqual(all.length / 20);
  });

  test(
    'a request that cuts and crashes keep waiting has a remedy, which works in the run itself',
    slowUnless(protocol === 'paxos'),
    () => {
      let checked = 0;
      for (const seed of seeds(4, 20)) {
        const [run, untouched] = [1, 2].map(() => withFaults(protocol, seed, CUTS_AND_CRASHES)) as [Watched, Watched];
        const from = run.cluster.now;
        const servedOn = ({ log }: Watched, island: readonly number[]): boolean =>
          log.records().some((one) => one.type === 'answered' && one.at > from && island.includes(one.request.node));
        untouched.run(200 * SECOND);
        for (const { nodes, clients, quorum } of run.periods().at(-1)!.islands) {
          const island = [...nodes, ...clients];
          const waits = untouched
            .periods()
            .at(-1)!
            .islands.some((one) => one.waiting > 0 && [...one.nodes, ...one.clients].includes(island[0]!));
          if (servedOn(untouched, island) || (quorum && !waits)) continue;
          const report = remediesAt(run.cluster, [island]);
          const best = report.remedies.find(({ verdict }) => verdict === 'helps');
          expect(best, `seed ${seed}, ${island}: ${report.remedies.map(({ title }) => title)}`).toBeDefined();
          checked++;
          if (!waits) continue;
          const mended = withFaults(protocol, seed, CUTS_AND_CRASHES).do(best!.commands).run(report.horizon);
          expect(servedOn(mended, island), `seed ${seed}: ${best!.title}`).toBe(true);
        }
      }
      expect(checked).toBeGreaterThan(0);
    },
  );

  test('the futures of every mutant can be played', SLOW, () => {
    for (const { name } of kitNamed(protocol).mutants.slice(0, breadth(1, Infinity)))
      expect(remediesAt(fuzzed(protocol, 2, name)).remedies, name).toContainEqual(
        expect.objectContaining({ verdict: 'baseline' }),
      );
  });
});
