import { expect, test } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';

const scenario = (protocol: string, change: string, config = 'load: { pause: 70 ms, keys: 3, plain: true }') => `
synod: 1
title: Configured
protocol: ${protocol}
nodes: 3
config: { ${config} }
commands: [{ at: 1 ms, type: configure, config: { ${change} } }]`;

function played(text: string, engine = ENGINE_VERSION) {
  const { header } = scenarioRun(parseScenario(text, 'a.yaml'), 1);
  const cluster = new InlineCluster({ ...header, engine });
  while (cluster.runNextSlice(2_000));
  return cluster.scheduler;
}

test.each(['multipaxos', 'raft', 'zab'])('configuring one setting of the load keeps the others in %s', (protocol) => {
  const { header, config } = played(scenario(protocol, 'load: { sessions: 2 }'));
  expect(config).toEqual({ ...header.config, load: { ...header.config.load, sessions: 2 } });
});

test('a quorum is replaced whole', () => {
  const text = scenario('paxos', 'quorum: { type: majority }', 'quorum: { type: counted, phase1: 3, phase2: 1 }');
  expect(played(text).config.quorum).toEqual({ type: 'majority' });
});

test.each(['load: 3', 'load: [1]', 'load: { session: 1 }'])('%s is refused', (change) => {
  expect(() => played(scenario('raft', change))).toThrow(/config\.load/);
});

test('a run of engine 5 resets the rest of the load, and so does the scenario saved from it', () => {
  const { header, journal, config } = played(scenario('raft', 'load: { sessions: 2 }'), 5);
  expect(config.load).toMatchObject({ sessions: 2, pause: 5_000_000, keys: 8 });
  expect(played(toScenario({ header, journal }, { title: 'Saved' })).config).toEqual(config);
});
