/** Laws that every protocol must satisfy. */
import { describe, expect, it } from 'vitest';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish } from '#cluster/inline/replay.ts';
import type { Kit } from '#protocols/kit/kit.ts';
import { CLIENT_FIRST } from '#protocols/kit/protocol.ts';
import { faceOf, kitNamed, kits, mutantsOf } from '#protocols/kits.ts';
import { checkersOf, fuzzable } from '#protocols/proofs.ts';
import { withContractChecks, type ContractCoverage } from '#test/support/protocols/contract-checks.ts';
import { breadth } from '#test/support/breadth.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

const RUNS = 40;
/** The checks that compare states are by far the most expensive, so they stop after about this many steps. */
const COMPARED_STEPS = breadth(3000, Infinity);
const BROKEN_RUNS = 400;

describe.each(kits.map(({ machine }) => machine))('$title', (protocol) => {
  const { name } = protocol;
  const runs = Array.from({ length: RUNS }, (_, seed) => sampleFuzzRun({ protocol: name, mutant: null }, seed + 1));

  it('the protocol has checkers and can be fuzzed', () => {
    expect(checkersOf(name)).not.toEqual([]);
    expect(fuzzable).toContain(name);
  });

  it('no other protocol has one of its aliases or story names', () => {
    const namesIn = ({ aliases = [], stories = {} }: Kit) => [...aliases, ...Object.keys(stories)];
    const taken = kits.filter(({ machine }) => machine !== protocol).flatMap(namesIn);
    expect(namesIn(kitNamed(name)).filter((own) => taken.includes(own))).toEqual([]);
  });

  it('fuzzed runs have no violations and complete their work', SLOW, () => {
    const executed = runs.slice(0, breadth(12, RUNS)).map((run) => finish(executing(run)));
    expect(executed.flatMap(({ violation }) => violation ?? [])).toEqual([]);
    expect(executed.filter(({ live }) => live === true).length).toBeGreaterThan(executed.length / 4);
  });

  it('the protocol is deterministic', SLOW, () => {
    for (const run of runs.slice(0, breadth(1, 10))) {
      const [first, second] = [1, 2].map(() => {
        const cluster = new InlineCluster(run.header);
        cluster.runUntil(run.until);
        return cluster.digest;
      });
      expect(second).toBe(first);
    }
  });

  it(
    'every step obeys the protocol contract, and every declared message and timer is used',
    slowUnless(name === 'twophase'),
    () => {
      const seen: ContractCoverage = { steps: 0, kinds: new Set(), timers: new Map(), broken: new Set() };
      // Some messages are sent only with the settings of a real system.
      const real = kitNamed(name).system?.settings({});
      const imitating = runs
        .slice(0, real ? 2 : 0)
        .map(({ header, until }) => ({ header: { ...header, config: { ...header.config, ...real } }, until }));
      for (const run of [...runs, ...imitating]) {
        const cluster = new InlineCluster(run.header, {
          protocol: withContractChecks(protocol, seen, seen.steps < COMPARED_STEPS),
          checks: false,
        });
        cluster.runUntil(Math.min(run.until, 20_000_000));
      }
      expect([...seen.broken]).toEqual([]);
      expect(seen.steps).toBeGreaterThan(1000);
      expect(protocol.messages.map((kind) => kind.name).filter((kind) => !seen.kinds.has(kind))).toEqual([]);
      const declared = new Map(
        [...new Set(seen.timers.values())].map((node) => [node, new Set(protocol.timers(node, 10_000))]),
      );
      expect([...seen.timers].filter(([timer, node]) => !declared.get(node)!.has(timer))).toEqual([]);
      expect(
        [1, CLIENT_FIRST].flatMap((node) => protocol.timers(node, 1)).filter((timer) => !seen.timers.has(timer)),
      ).toEqual([]);
    },
  );

  it('the contract checks detect a fork that shares state', () => {
    const seen: ContractCoverage = { steps: 0, kinds: new Set(), timers: new Map(), broken: new Set() };
    const broken = { ...protocol, fork: (state: unknown) => state };
    const law = 'a fork does not see what happens to the other';
    const cluster = new InlineCluster(runs[0]!.header, { protocol: withContractChecks(broken, seen), checks: false });
    while (!seen.broken.has(law) && cluster.runNextSlice(Math.min(runs[0]!.until, 20_000_000)));
    expect([...seen.broken]).toContain(law);
  });

  it('every role that a node shows has a label', () => {
    const { roles, rolesAt } = faceOf(protocol);
    const { header } = runs[0]!;
    const shown = header.nodes.flatMap((_, index) => rolesAt(header.config, index));
    expect(shown.filter((role) => !Object.hasOwn(roles, role))).toEqual([]);
  });

  it("the protocol's checks catch at least one of its mutants", slowUnless(name === 'twophase'), () => {
    const broken = mutantsOf(name).filter(({ control }) => control !== true);
    expect(broken).not.toEqual([]);
    const found = broken.some((mutant) => {
      for (let seed = 1; seed <= BROKEN_RUNS; seed++) {
        if (finish(executing(sampleFuzzRun({ protocol: name, mutant: mutant.name }, seed))).violation !== null)
          return true;
      }
      return false;
    });
    expect(found).toBe(true);
  });
});
