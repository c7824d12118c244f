// @module-tag slow
/** Checks that adding a fault takes only one entry in the registry. */
import { describe, expect, it, vi } from 'vitest';
import { commandSchema } from '#cluster/commands/commands.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { Link } from '#cluster/network/link.ts';
import { completeNetwork, defaultNetwork, everyFault, presets } from '#cluster/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { parseScenario } from '#scenario/parse.ts';
import { eventsOf } from '#test/support/events.ts';
import { naps } from '#test/support/naps.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { FUZZ_PLAN_DEFAULT } from '#features/fuzz/job.ts';
import { drawsDigest, releasedSeeds } from '#test/support/random/fuzz-seeds.ts';

const head = 'synod: 1\ntitle: Test\nprotocol: paxos\n';

// The example is added whether or not an engine is open.
vi.mock(import('#cluster/setup/additions.ts'), () => ({ checkAdditions: () => {} }));

vi.mock(import('#cluster/network/faults/registry.ts'), async (original) => {
  const registry = await original();
  const { naps } = await import('#test/support/naps.ts');
  return { ...registry, faults: [...registry.faults, naps], linkFaults: [...registry.linkFaults, naps] };
});

describe('a fault that was added to the registry', () => {
  it('a newly registered fault has validated settings in networks, presets and commands', () => {
    expect(linkFaults.at(-1)).toBe(naps);
    expect(defaultNetwork().naps).toBeUndefined();
    expect(everyFault(defaultNetwork()).naps).toEqual({ every: 0, nap: 1_000_000 });
    expect(completeNetwork({ naps: { every: 2 } }).naps).toEqual({ every: 2, nap: 1_000_000 });
    expect(() => completeNetwork({ naps: { every: 2.5 } })).toThrow(
      'network.naps.every: must be a whole number (packets)',
    );
    for (const { network } of presets) expect(everyFault(network).naps).toEqual({ every: 0, nap: 1_000_000 });
    expect(commandSchema.safeParse({ type: 'link', from: 1, to: 2, settings: { naps: { every: 1 } } }).success).toBe(
      true,
    );
    expect(commandSchema.safeParse({ type: 'network', settings: { naps: { every: 101 } } }).success).toBe(false);
  });

  it('a newly registered fault acts on packets and keeps its state across a checkpoint', () => {
    const settings = completeNetwork({ latency: { distribution: 'constant', min: 0 }, naps: { every: 3, nap: 900 } });
    const link = new Link(1, 1, 2, settings);
    const naptimes = (on: Link) => [0, 1, 2, 3].map((at) => on.judge(at, 1, false).latency >= 900);
    expect(naptimes(link)).toEqual([false, false, true, false]);
    const again = Link.restore(1, structuredClone(link.save()), settings);
    expect(naptimes(again)).toEqual([false, true, false, false]);
  });

  it('a newly registered fault does not change the draws of other faults', () => {
    const drawn = (every: number) => {
      const link = new Link(5, 1, 2, completeNetwork({ loss: { probability: 0.5 }, naps: { every, nap: 0 } }));
      return Array.from({ length: 100 }, (_, i) => {
        const { lost, latency } = link.judge(i, 9, false);
        return [lost, latency];
      });
    };
    expect(drawn(2)).toEqual(drawn(0));
  });

  it.each(['basic', 'deep'] as const)(
    'a newly registered fault does not change the released seeds of the %s plan',
    (plan) => {
      expect(drawsDigest('paxos', plan)).toBe(releasedSeeds[plan].paxos.draws);
    },
  );

  it('a newly registered fault is drawn by the default fuzz plan, and ends when a run is healed', () => {
    const target = { protocol: 'paxos', mutant: null, plan: FUZZ_PLAN_DEFAULT } as const;
    const runs = Array.from({ length: 100 }, (_, seed) => sampleFuzzRun(target, seed));
    const napping = runs.filter(({ header, liveness }) => header.network.naps !== undefined && liveness !== null);
    expect(napping.length).toBeGreaterThan(5);
    for (const { header, liveness } of napping) {
      expect(header.network.naps).toMatchObject({ nap: 500_000 });
      const command = { type: 'network', settings: { naps: { every: 0, nap: 1_000_000 } } };
      expect(header.script).toContainEqual({ at: liveness!.at, command });
    }
  });

  it('a newly registered fault is not drawn by a resumed job of an earlier engine', () => {
    const target = { protocol: 'paxos', mutant: null, plan: FUZZ_PLAN_DEFAULT, engine: naps.since! - 1 } as const;
    for (let seed = 0; seed < 100; seed++)
      expect(sampleFuzzRun(target, seed).header.network).not.toHaveProperty('naps');
  });

  it('a newly registered fault is available to scenarios and runs', () => {
    const { network } = parseScenario(`${head}network: { naps: { every: 1, nap: 5 s } }\n`, 'test.yaml');
    expect(network.naps).toEqual({ every: 1, nap: 5_000_000 });
    const cluster = new InlineCluster(createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1, network }));
    cluster.runUntil(20_000_000);
    const sent = eventsOf(cluster.scheduler.log).filter((event) => event.type === 'send' && event.to !== event.node);
    expect(sent.length).toBeGreaterThan(0);
    for (const send of sent) expect(send.type === 'send' && send.due - send.at).toBeGreaterThan(5_000_000);
  });
});
