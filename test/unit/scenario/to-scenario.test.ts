import { describe, expect, test } from 'vitest';
import { commandSchema, type Command } from '#cluster/commands/commands.ts';
import { createHeader, type Run, type RunHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { presets } from '#cluster/network/settings.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { headerOfEngine } from '../../support/older-run.ts';
import { randomConditions } from '../../support/random/random-conditions.ts';
import { randomRun } from '../../support/random/random-run.ts';
import { SLOW, slowUnless } from '../../support/tiers.ts';

const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 42, client: { enabled: false } });
const runWith = (...commands: (readonly [number, Command])[]): Run => {
  return { header, journal: commands.map(([at, command], seq) => ({ at, seq, command })) };
};

/** A change to a client that never runs says that it is off, or the scenario would be refused. */
function exported(given: Command, { client }: RunHeader, journal: readonly { readonly command: Command }[]): Command {
  const command = commandSchema.parse(given);
  const runs = client.enabled || journal.some(({ command: one }) => one.type === 'client' && one.settings.enabled);
  return command.type !== 'client' || runs
    ? command
    : { ...command, settings: { ...command.settings, enabled: false } };
}

describe('a run exported as a scenario', () => {
  test('a run exported as a scenario is readable YAML with units and node names', () => {
    const text = toScenario(
      runWith(
        [500_000, { type: 'propose', node: 1, value: 'red', slot: 1 }],
        [1_250_000, { type: 'crash', node: 2, point: 'after-save' }],
        [1_250_000, { type: 'partition', groups: [[1, 2], [3]] }],
        [1_250_001, { type: 'network', settings: { loss: { probability: 0.3 }, latency: { min: 10_000 } } }],
        [2_000_000, { type: 'link', from: 1, to: 3, settings: null }],
        [2_000_000, { type: 'cut', links: [{ from: 1, to: 2 }] }],
        [2_000_000, { type: 'mend' }],
        [3_000_000, { type: 'fault', node: 3, fault: 'freeze', settings: { duration: 2_000_000 } }],
        [4_000_000, { type: 'restart', node: 2, disk: 'kept' }],
        [5_000_000, { type: 'died', node: 1, error: 'RangeError: no\nway' }],
      ),
      { title: 'What I did: everything', about: 'Watch n3.', until: 9_000_000 },
    );
    expect(text).toBe(`synod: 1
title: "What I did: everything"
about: Watch n3.
protocol: paxos
nodes: 3
seed: 42
until: 9 s
commands:
  - { at: 500 ms, type: propose, node: n1, value: red, slot: 1 }
  - { at: 1.25 s, type: crash, node: n2, point: after-save }
  - { at: 1.25 s, type: partition, groups: [ [ n1, n2 ], [ n3 ] ] }
  - { at: 1.250001 s, type: network, settings: { loss: { probability: 30 % }, latency: { min: 10 ms } } }
  - { at: 2 s, type: link, from: n1, to: n3, settings: null }
  - { at: 2 s, type: cut, links: [ { from: n1, to: n2 } ] }
  - { at: 2 s, type: mend }
  - { at: 3 s, type: fault, node: n3, fault: freeze, settings: { duration: 2 s } }
  - { at: 4 s, type: restart, node: n2 }
  # its thread ended: RangeError: no
  # way
  - { at: 5 s, type: crash, node: n1 }
`);
    expect(parseScenario(text, 'saved.yaml')).toMatchObject({ title: 'What I did: everything', until: 9_000_000 });
  });

  test('a run exported as a scenario repeats a shared object instead of using a YAML alias', () => {
    const head = createHeader(protocolNamed('multipaxos'), { nodes: 3, seed: 1 });
    const command = { type: 'request', node: 1, request: { type: 'campaign' } } as const;
    const text = toScenario({ header: head, journal: [1, 2].map((at) => ({ at, seq: 0, command })) }, { title: 'T' });
    expect(parseScenario(text, 'saved.yaml').commands).toHaveLength(2);
  });

  test('a run exported as a scenario includes only the network, client and configuration settings that differ from the defaults', () => {
    const protocol = protocolNamed('paxos');
    const of = (choices: object): string => {
      const head = createHeader(protocol, { nodes: 3, seed: 1, client: { enabled: false }, ...choices });
      const text = toScenario({ header: head, journal: [] }, { title: 'T' });
      expect(scenarioRun(parseScenario(text, 'saved.yaml'), 9).header).toEqual(head);
      return text;
    };
    expect(of({})).not.toMatch(/network|client|config|commands/);
    expect(of({ network: presets.find(({ name }) => name === 'wan')!.network })).toContain('network: wan\n');
    expect(of({ client: { enabled: true } })).toContain('client:\n  enabled: true\n');
    expect(of({ client: { enabled: true, interval: 2_000_000, proposers: [2] } })).toMatch(/interval: 2 s\n/);
    expect(of({ config: { backoff: false } })).toContain('config:\n  backoff: false\n');
  });

  for (const [first, last, least] of [
    [1, 10, 0],
    [11, 80, 260],
  ] as const) {
    test(`a random run replays to the same digest: seeds ${first}-${last}`, slowUnless(first === 1), () => {
      let commands = 0;
      for (let seed = first; seed <= last; seed++) {
        const { header: head, script, until } = randomRun(seed, 6, { protocol: 'mixed' });
        const cluster = new InlineCluster({ ...head, script });
        cluster.runUntil(until);
        const run = cluster.run();
        const again = scenarioRun(parseScenario(toScenario(run, { title: `Seed ${seed}`, until }), 'saved.yaml'), 9);
        expect({ ...again.header, script: undefined }).toEqual(head);
        const second = new InlineCluster(again.header);
        second.runUntil(again.until!);
        const done = run.journal.filter(({ refused }) => refused === undefined);
        expect(second.run().journal, `seed ${seed}`).toEqual(
          done.map(({ at, seq, command }, scripted) => {
            return { at, seq, command: exported(command, head, done), scripted };
          }),
        );
        expect(second.digest, `seed ${seed}`).toBe(cluster.digest);
        commands += run.journal.length;
      }
      expect(commands).toBeGreaterThan(least);
    });
  }

  test('a run exported as a scenario gives conditional commands the times at which they fired', SLOW, () => {
    for (let seed = 1; seed <= 20; seed++) {
      const { header: head, script, until } = randomRun(seed, 6, { protocol: 'mixed' });
      const cluster = new InlineCluster({ ...head, script: [...script, ...randomConditions(seed, head)] });
      cluster.runUntil(until);
      const journal = cluster.run().journal.filter(({ refused }) => refused === undefined);
      const { header: again } = scenarioRun(parseScenario(toScenario(cluster.run(), { title: 'T' }), 'saved.yaml'), 9);
      expect(again.script ?? []).toEqual(
        journal.map(({ at, command }) => ({ at, command: exported(command, head, journal) })),
      );
    }
  });

  test('a run exported as a scenario spells out an operation that engine 3 parsed differently', () => {
    const protocol = protocolNamed('multipaxos');
    const command = { type: 'request', node: 16, request: { type: 'operate', operation: 'put x = "a b"' } } as const;
    const operationIn = (engine: number): unknown => {
      const run = {
        header: headerOfEngine(engine, protocol, { nodes: 3, seed: 1 }),
        journal: [{ at: 0, seq: 0, command }],
      };
      const [saved] = scenarioRun(parseScenario(toScenario(run, { title: 'T' }), 'saved.yaml'), 9).header.script!;
      return (saved!.command as typeof command).request.operation;
    };
    expect(operationIn(3)).toEqual({ type: 'put', key: 'x', value: '"a b"' });
    expect(operationIn(ENGINE_VERSION)).toBe('put x = "a b"');
  });

  test('a run exported as a scenario is refused if it has too many commands', () => {
    const many = Array.from({ length: 10_001 }, (_, at) => [at, { type: 'mend' }] as const);
    expect(() => toScenario(runWith(...many), { title: 'T' })).toThrow(
      'a scenario has at most 10,000 commands, and this run has 10,001',
    );
  });
});
