// @module-tag slow
/** Checks that adding a setting takes only one declaration in the protocol's table. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { parseRunFile } from '#cluster/run-file/run-file.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { sampleNewSettings, releasedSamplers, unsampledSettings } from '#protocols/kit/config/sample.ts';
import { effectiveConfig, settingIn, withEngineDefaults } from '#protocols/kit/config/engines.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { fuzzProfileOf } from '#protocols/proofs.ts';
import { scenarioJsonSchema } from '#scenario/json-schema.ts';
import { parseScenario } from '#scenario/parse.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { createRandom } from '#util/random.ts';
import { sections } from '#test/manual/sections.ts';
import { ENGINE_4 } from '#test/released/released.ts';

// The example is added whether or not an engine is open.
vi.mock(import('#cluster/setup/additions.ts'), () => ({ checkAdditions: () => {} }));

vi.mock(import('#protocols/raft/machine/config.ts'), async (original) => {
  const config = await original();
  const { defineSettings } = await import('#protocols/kit/config/table.ts');
  const { DURATION } = await import('#protocols/kit/config/declaration.ts');
  const { between } = await import('#protocols/kit/config/sample.ts');
  const { ENGINE_VERSION: since } = await import('#protocols/kit/engine.ts');
  const { declarations, released } = config.raftSettings;
  const linger = {
    ...DURATION,
    default: 5_000,
    since,
    before: 1_000,
    group: 'Requests',
    label: 'Linger',
    help: 'How long the leader collects entries, µs.',
    sample: between(1_000, 9_000),
  };
  const trace = {
    type: 'flag',
    default: false,
    since,
    before: false,
    help: 'Whether servers explain every step.',
    sample: { never: 'It changes only notes.' },
  } as const;
  return { ...config, raftSettings: defineSettings({ ...declarations, linger, trace }, { released }) as never };
});

const raft = protocolNamed('raft');
const table = raft.settingTable;
const nodes = [1, 2, 3];

const newConfig = (config: object = {}) => createHeader(raft, { nodes: 3, seed: 1, config }).config as object;

describe('a setting that was added to a table', () => {
  it('a newly declared setting has its default in new runs, stored after the released settings', () => {
    expect(Object.entries(newConfig()).at(-1)).toEqual(['linger', 5_000]);
  });

  it('a newly declared setting is validated', () => {
    expect(newConfig({ linger: 2_000 })).toMatchObject({ linger: 2_000 });
    expect(() => newConfig({ linger: 10 })).toThrow('must be a whole number from 1000 to 3600000000 µs, not 10');
    expect(() => newConfig({ trace: 'yes' })).toThrow('must be true or false, not "yes"');
  });

  it('a newly declared setting has a control in its group of the panel', () => {
    expect(raft.settings!.find(({ title }) => title === 'Requests')!.fields.linger).toEqual({
      type: 'number',
      label: 'Linger',
      unit: 'µs',
      min: 1_000,
      max: 60_000_000,
      meaning: 'How long the leader collects entries, µs.',
    });
  });

  it('a newly declared setting is a scenario key that takes units, and is in the JSON Schema', () => {
    const text = 'synod: 1\ntitle: Test\nprotocol: raft\nconfig: { linger: 7 ms }\n';
    expect(parseScenario(text, 'test.yaml').config).toMatchObject({ linger: 7_000 });
    expect(scenarioJsonSchema()).toMatchObject({
      $defs: {
        'config-raft': {
          properties: {
            linger: { description: 'How long the leader collects entries, µs.' },
            trace: { type: 'boolean' },
          },
        },
      },
    });
  });

  it('a newly declared setting has a row in the manual', () => {
    expect(sections.config!('raft')).toContain('| `linger` | `5000` | How long the leader collects entries, µs. |');
  });

  it('a newly declared setting is absent from older runs, where it has its earlier value', () => {
    const { run } = parseRunFile(readFileSync(join(ENGINE_4, 'figure-8.synod'), 'utf8'), 'figure-8.synod');
    const { config } = run.header;
    expect(config).not.toHaveProperty('linger');
    expect(settingIn(table, config, 'linger')).toBe(1_000);
    expect(effectiveConfig(table, config)).toMatchObject({ linger: 1_000, trace: false });
    expect(withEngineDefaults(table, {}, ENGINE_VERSION - 1)).not.toHaveProperty('linger');
    const scenario = toScenario({ ...run, journal: [] }, { title: 'Old', until: 1_000_000 });
    expect(parseScenario(scenario, 'old.yaml').config).toMatchObject({ linger: 1_000 });
  });

  it('a newly declared setting whose default matches the earlier behaviour is stored only when it is changed', () => {
    expect(newConfig({ trace: false })).not.toHaveProperty('trace');
    expect(newConfig({ trace: true })).toMatchObject({ trace: true });
  });

  it('the fuzzer draws a newly declared setting, unless the declaration exempts it', () => {
    const drawn = [1, 2, 3, 4].map((seed) => sampleNewSettings(table, createRandom(seed, 0), newConfig(), nodes));
    expect(new Set(drawn.map(({ linger }) => linger as number)).size).toBe(4);
    for (const config of drawn) expect(raft.config(config, nodes)).not.toHaveProperty('trace');
    expect(unsampledSettings(table)).toMatchObject({ trace: 'It changes only notes.' });
  });

  it('a newly declared setting does not change the runs of released fuzz plans', async () => {
    const { raftSettings } = await vi.importActual<typeof import('#protocols/raft/machine/config.ts')>(
      '#protocols/raft/machine/config.ts',
    );
    const [now, before] = [fuzzProfileOf('raft'), releasedSamplers(raftSettings)].map((plan) => {
      const random = createRandom(1, 0);
      return { config: plan.config(random, nodes, plan.shape(random, nodes)), random };
    });
    expect(now).toEqual(before);
  });
});
