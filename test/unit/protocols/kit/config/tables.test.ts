import { describe, expect, expectTypeOf, it } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import { sampleNewSettings } from '#protocols/kit/config/sample.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { protocolNamed } from '#protocols/kits.ts';
import type { MultiPaxosConfig } from '#protocols/multipaxos/machine/config.ts';
import { fuzzable, fuzzProfileOf } from '#protocols/proofs.ts';
import { createRandom } from '#util/random.ts';

const nodes = [1, 2, 3];

describe.each(fuzzable)('the settings of %s', (name) => {
  const protocol = protocolNamed(name);
  const table = protocol.settingTable;

  it("the fuzzer draws only valid values for a protocol's settings", () => {
    const plan = fuzzProfileOf(name);
    for (let seed = 0; seed < 50; seed++) {
      const random = createRandom(seed, 0);
      const released = plan.config(random, nodes, plan.shape(random, nodes));
      const config = sampleNewSettings(table, random, released, nodes);
      expect(createHeader(protocol, { nodes: 3, seed, config }).config).toBeTypeOf('object');
    }
  });

  it("a protocol's settings name no future engine, and have conditions that can hold", () => {
    for (const declaration of Object.values(table.declarations)) {
      expect(declaration.since ?? 0).toBeLessThanOrEqual(ENGINE_VERSION);
      if (!('when' in declaration) || declaration.when === undefined) continue;
      const choices = declaration.when.is.map((value) => expect.objectContaining({ value }));
      expect(table.declarations[declaration.when.field]).toMatchObject({ choices: expect.arrayContaining(choices) });
    }
  });
});

it('the type of a configuration follows from its table', () => {
  const config = protocolNamed('multipaxos').config({}, nodes) as MultiPaxosConfig;
  expectTypeOf(config.followers).toEqualTypeOf<'forward' | 'refuse'>();
  expectTypeOf(config.preVote).toEqualTypeOf<boolean | undefined>();
  expectTypeOf(config.load.keys).toEqualTypeOf<number>();
  expectTypeOf(config.quorum).not.toBeAny();
  expect([config.followers, config.preVote, config.load.keys]).toEqual(['forward', undefined, 8]);
});

it('a null numeric setting selects the default only where released versions allowed that', () => {
  expect(protocolNamed('multipaxos').config({ heartbeat: null }, nodes)).toMatchObject({ heartbeat: 1_000_000 });
  expect(() => protocolNamed('raft').config({ heartbeat: null }, nodes)).toThrow('not null');
});
