import { describe, expect, it } from 'vitest';
import { linkFaults, nodeFaults } from '#cluster/network/faults/registry.ts';
import { comparisonStartOf } from '#features/experiments/compare/run/start.ts';
import { sweepIn } from '#features/experiments/sweep/read.ts';
import { parseComparison } from '#scenario/comparisons/comparison.ts';
import { parseScenario } from '#scenario/parse.ts';

const file = (rest: string, head = 'protocol: raft'): string => `synod: 1\ntitle: Faults\n${head}\nnodes: 3\n${rest}\n`;
const listed = (...commands: string[]): string => `commands:\n${commands.map((one) => `  - { ${one} }`).join('\n')}`;
const read = (rest: string) => parseScenario(file(rest), 'a.yaml');
const remarksOn = (...commands: string[]) => read(listed(...commands)).remarks;
const disk = (when: string, node: string, sync: string): string =>
  `${when}, type: fault, node: ${node}, fault: slow-disk, settings: { sync: ${sync} }`;
const adviceIn = (remark = ''): string => /To cause it, \w+ "([^"]+)"/.exec(remark)![1]!;

describe('a fault without settings', () => {
  it('gets a warning with its line and what to add, and plays as written', () => {
    const { remarks, commands } = read(listed('at: 0 s, type: fault, node: n3, fault: lying-disk'));
    expect(remarks).toEqual([
      'a.yaml, line 6: commands[0].fault lying-disk has no settings, so it does nothing. To cause it, add "settings: { lies: yes }"',
    ]);
    expect(commands).toEqual([{ at: 0, command: { type: 'fault', node: 3, fault: 'lying-disk', settings: {} } }]);
  });

  it.each(nodeFaults.filter(({ freeze }) => !freeze))('of a node is advised settings that cause it: $name', (fault) => {
    const bare = `at: 1 s, type: fault, node: leader, fault: ${fault.name}`;
    const { remarks, commands } = read(listed(`${bare}, ${adviceIn(remarksOn(bare)[0])}`));
    expect(remarks).toEqual([]);
    expect(fault.active((commands[0]!.command as { settings: never }).settings)).toBe(true);
  });

  it.each(linkFaults.filter(({ name }) => name !== 'latency'))('of links is advised such settings: $name', (fault) => {
    for (const place of [
      (settings: string) => `network: { ${settings} }`,
      (settings: string) => `links: [{ from: n1, settings: { ${settings} } }]`,
      (settings: string) => listed(`at: 1 s, type: network, settings: { ${settings} }`),
      (settings: string) => listed(`at: 1 s, type: link, to: n2, settings: { ${settings} }`),
    ]) {
      const advice = adviceIn(read(place(`${fault.name}: {}`)).remarks[0]);
      expect(read(place(advice)).remarks).toEqual([]);
      expect(fault.active(read(`network: { ${advice} }`).network[fault.name]!)).toBe(true);
    }
  });

  it('does not end one that is on, and the warning says what would', () => {
    expect(remarksOn(disk('at: 1 s', 'n1', '1 s'), 'at: 2 s, type: fault, node: n1, fault: slow-disk')).toEqual([
      expect.stringContaining('To end it, "settings: { sync: 0 s }"'),
    ]);
  });

  it('is fine for a freeze, which has a default length', () => {
    expect(remarksOn('at: 1 s, type: fault, node: n1, fault: freeze')).toEqual([]);
  });
});

describe('settings that leave a fault off', () => {
  const lossy = 'at: 1 s, type: link, from: n1, to: n2, settings: { loss: 10 % }';
  const mended = (ends: string) => `at: 2 s, type: link, ${ends}, settings: { loss: 0 % }`;

  it.each([
    [[disk('at: 2 s', 'n1', '0 s')], 'slow-disk is already off on n1'],
    [[disk('at: 1 s', 'n2', '1 s'), disk('at: 2 s', 'n1', '0 s')], 'slow-disk is already off on n1'],
    [[disk('at: 3 s', 'n1', '1 s'), disk('at: 2 s', 'n1', '0 s')], 'slow-disk is already off on n1'],
    [[disk('at: 2 s', 'leader', '0 s')], 'already off on every server'],
    [[disk('at: 2 s', '[n1, n2]', '0 s')], 'slow-disk is already off on n1'],
    [['at: 2 s, type: network, settings: { loss: 0 % }'], 'does nothing, because loss is already off in the network'],
    [[lossy, mended('from: n2, to: n1')], 'already off on these links'],
    [['at: 2 s, type: network, settings: { flapping: { period: 2 s } }'], '"flapping: { down: 10 %, period: 2 s }"'],
  ])('get one warning where nothing has the fault: %j', (commands, words) => {
    expect(remarksOn(...commands)).toEqual([expect.stringContaining(words)]);
  });

  it.each([
    [disk('at: 1 s', 'n1', '1 s'), disk('at: 2 s', 'n1', '0 s')],
    [disk('at: 2 s', 'n1', '0 s'), disk('at: 1 s', 'n1', '1 s')],
    [disk('at: 1 s', 'leader', '1 s'), disk('at: 2 s', 'n1', '0 s')],
    [disk('at: 2 s', 'n1', '0 s'), disk('when: n2 leads', 'n1', '1 s')],
    [disk('at: 1 s', 'n2', '1 s'), disk('at: 2 s', '[n1, n2, n3]', '0 s')],
    [lossy, mended('from: n2, to: n1, both: true')],
    [lossy, mended('from: all')],
    [mended('from: n1'), 'at: 3 s, type: network, settings: wan'],
    ['at: 1 s, type: network, settings: wan', 'at: 2 s, type: network, settings: { loss: 0, corruption: 0 }'],
    ['at: 1 s, type: network, settings: classroom', 'at: 2 s, type: link, settings: null'],
  ])('get none where they may end it: %s, %s', (...commands) => expect(remarksOn(...commands)).toEqual([]));

  it('get none where they describe the network, or prepare a later fault', () => {
    const later = listed('at: 1 s, type: network, settings: { flapping: 20 % }');
    expect(read(`network: { loss: 0 %, flapping: { period: 2 s } }\n${later}`).remarks).toEqual([]);
  });
});

describe('in other kinds of file', () => {
  const heal = listed('at: 2 s, type: network, settings: { loss: 0 % }');

  it('a lesson keeps its faults from step to step, until a new cluster starts', () => {
    const step = (sync: string, more = '') => `  - { say: Look., ${more} do: [{ ${disk('', 'n1', sync).slice(2)} }] }`;
    const { remarks } = read(['steps:', step('1 s'), step('0 s'), step('0 s', 'start: { nodes: 5 },')].join('\n'));
    expect(remarks).toEqual([
      expect.stringContaining('line 8: steps[2].do[0].fault does nothing, because slow-disk is already off'),
    ]);
  });

  it('a comparison may end a fault that only one cluster has', () => {
    const remarksWith = (own: string) => {
      const text = file(listed(disk('at: 2 s', 'n1', '0 s')), `compare: [{ protocol: zab }, { protocol: raft${own} }]`);
      return comparisonStartOf(parseComparison(text, 'a.yaml'), 1, 1).remarks;
    };
    expect(remarksWith('')).toHaveLength(1);
    expect(remarksWith(`, commands: [{ ${disk('at: 1 s', 'n1', '1 s')} }]`)).toEqual([]);
  });

  it('a sweep may end the fault that it varies', () => {
    const warnings = (vary: string) =>
      sweepIn(file(`${heal}\nsweep: { vary: { ${vary} } }`), 'a.yaml', {}).warnings.filter((one) =>
        one.includes('loss is already off'),
      );
    expect(warnings('jitter: [1 ms, 2 ms]')).toHaveLength(1);
    expect(warnings('loss: [0 %, 5 %]')).toEqual([]);
  });
});

describe('a fault of several servers', () => {
  it('plays as one command for each, also after a condition', () => {
    const next = 'then: 1 s, type: crash, node: n1';
    for (const when of ['at: 1 s', 'when: n2 leads'])
      expect(read(listed(disk(when, '[n1, follower, n1]', '1 s'), next)).commands).toEqual(
        read(listed(disk(when, 'n1', '1 s'), disk('then: 0 s', 'follower', '1 s'), next)).commands,
      );
  });

  it('leaves later warnings in their own lines', () => {
    expect(remarksOn(disk('at: 1 s', '[n1, n2]', '1 s'), 'at: 2 s, type: fire, node: n1, timer: egg')).toEqual([
      expect.stringContaining('line 7: commands[1].timer'),
    ]);
  });

  it.each([
    ['[n1, c8]', 'c8'],
    ['[]', 'commands[0].node'],
  ])('is refused for %s', (nodes, words) => expect(() => remarksOn(disk('at: 1 s', nodes, '1 s'))).toThrow(words));
});
