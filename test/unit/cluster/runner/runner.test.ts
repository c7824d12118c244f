import { describe, expect, it } from 'vitest';
import type { RunEvent } from '#cluster/events/events.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { recordedEffects } from '#protocols/kit/effects.ts';
import { NodeRunner } from '#cluster/runner/runner.ts';
import { CodecError } from '#util/codec.ts';
import { eventsOf } from '#test/support/events.ts';
import { puppet, puppetHeader, puppetScript, type Action } from '#test/support/puppet.ts';
import { batch, runner, started, type Input } from '#test/support/runner.ts';

function story(...actions: readonly Action[]) {
  const cluster = new InlineCluster(puppetHeader(1), { protocol: puppet });
  cluster.runUntil(1000);
  const mark = cluster.scheduler.log.mark();
  cluster.command({ type: 'propose', node: 1, value: puppetScript(...actions) });
  cluster.runUntil(1_000_000);
  return eventsOf(cluster.scheduler.log, mark).map((event: RunEvent) => {
    const what =
      event.type === 'note'
        ? event.text
        : event.type === 'timer'
          ? event.name
          : event.type === 'crash'
            ? event.error
            : '';
    return `${event.at} ${event.type} ${what}`.trim();
  });
}

describe('a node runner', () => {
  it('a node runner handles self-sent messages, then inputs, then timers in the order they were set', () => {
    const node = runner();
    node.run(batch(0, 100, [{ at: 0, start: true }]));
    node.run(
      batch(100, 200, [
        {
          at: 100,
          ask: [
            ['timer', 'b', 150, [['note', 'timer b']]],
            ['timer', 'a', 150, [['note', 'timer a']]],
          ],
        },
      ]),
    );
    const { output } = node.run(
      batch(200, 300, [
        {
          at: 249,
          ask: [
            ['timer', 'c', 1, [['note', 'timer c']]],
            [
              'send',
              1,
              [
                ['note', 'self 1'],
                ['send', 1, [['note', 'self 3']]],
              ],
            ],
            ['send', 1, [['note', 'self 2']]],
          ],
        },
        {
          at: 250,
          hear: [
            ['note', 'heard'],
            ['send', 1, [['note', 'self 4']]],
          ],
        },
        { at: 250, ask: [['note', 'asked']] },
      ]),
    );
    const text = Buffer.from(output.bytes).toString('latin1');
    const order = ['self 1', 'self 2', 'self 3', 'heard', 'self 4', 'asked', 'timer b', 'timer a', 'timer c'];
    // The words also occur in the bodies of sent messages, so only the last occurrence of each is the logged note.
    const places = order.map((word) => text.lastIndexOf(word));
    expect(places).toEqual([...places].sort((a, b) => a - b));
    expect(places).not.toContain(-1);
    expect(output.nextDue).toBe(Infinity);
  });

  it('a node runner fires timers on time, including those set in the same slice, but not at its end', () => {
    expect(
      story([
        'timer',
        'a',
        10,
        [
          ['note', 'one'],
          ['timer', 'a', 10, [['note', 'two']]],
        ],
      ]),
    ).toEqual([
      '1000 request',
      '1000 setTimer',
      '1010 timer a',
      '1010 note one',
      '1010 setTimer',
      '1020 timer a',
      '1020 note two',
    ]);
    const node = runner();
    node.run(batch(0, 1, [{ at: 0, start: true }]));
    expect(node.run(batch(1, 50, [{ at: 1, ask: [['timer', 'x', 49, [['note', 'later']]]] }])).output.nextDue).toBe(50);
    expect(node.run(batch(50, 51, [])).output.bytes.length).toBeGreaterThan(0);
  });

  it('a node runner forgets a timer that is cancelled or reset', () => {
    expect(
      story(
        ['timer', 'a', 10, [['note', 'never']]],
        ['timer', 'b', 20, [['note', 'never']]],
        ['cancel', 'b'],
        ['cancel', 'none'],
        ['timer', 'a', 30, [['note', 'once']]],
      ),
    ).toEqual([
      '1000 request',
      '1000 setTimer',
      '1000 setTimer',
      '1000 cancelTimer',
      '1000 cancelTimer',
      '1000 setTimer',
      '1030 timer a',
      '1030 note once',
    ]);
  });

  it('a node runner makes one step per batch in single-step mode', () => {
    const node = runner();
    node.run(batch(0, 1, [{ at: 0, start: true }]));
    const said = (inputs: readonly Input[]) => {
      const { bytes } = node.run(batch(5, 6, inputs, { single: true })).output;
      return ['first', 'second', 'third'].filter((word) =>
        Buffer.from(bytes)
          .toString('latin1')
          .includes(`${String.fromCharCode(recordedEffects.note.number, word.length)}${word}`),
      );
    };
    expect(
      said([
        {
          at: 5,
          ask: [
            ['note', 'first'],
            ['send', 1, [['note', 'second']]],
            ['timer', 't', 0.5 * 2, [['note', 'third']]],
          ],
        },
      ]),
    ).toEqual(['first']);
    expect(said([])).toEqual(['second']);
    expect(said([])).toEqual([]);
  });
});

describe('a saved node runner', () => {
  it('a saved node runner resumes identically with a sync, messages and timers pending', () => {
    const build = () => {
      const { node, run } = started();
      run(1, 2, [{ at: 1, ask: [['timer', 'soon', 30, [['note', 'tick']]]] }]);
      run(
        2,
        3,
        [
          {
            at: 2,
            ask: [
              ['send', 1, [['note', 'two']]],
              ['save', 'a', 1],
              ['send', 1, [['note', 'three']]],
              ['note', 'one'],
            ],
          },
        ],
        {
          single: true,
          control: { diskDelay: 10, clockRate: 2 },
        },
      );
      run(3, 4, [
        {
          at: 3,
          hear: [
            ['note', 'four'],
            ['timer', 'then', 10, [['note', 'tock']]],
          ],
        },
      ]);
      return node;
    };
    const rest = (node: NodeRunner) => {
      const made = [node.run(batch(4, 13, [])), node.run(batch(13, 100, []))];
      return made.map(({ output, saves }) => ({ ...output, bytes: [...output.bytes], saves }));
    };
    const whole = rest(build());
    expect(whole[0]!.saves).toEqual([{ writes: [['a', '1']], lies: false }]);
    const saved = build().save();
    const copy = structuredClone(saved);
    for (const data of [saved, copy, saved]) {
      expect(rest(NodeRunner.resume({ protocol: puppet, observe: false }, data))).toEqual(whole);
    }
    expect(saved).toEqual(copy);
  });

  it('a saved node runner that has not started keeps its stored records', () => {
    const node = runner(false, [{ key: 'a', value: 1 }]);
    const resumed = NodeRunner.resume({ protocol: puppet, observe: false }, node.save());
    const { output } = resumed.run(batch(0, 1, [{ at: 0, start: true }]));
    expect(Buffer.from(output.bytes).toString()).toContain('up with [{"key":"a","value":1}]');
  });
});

describe('an exception in a step', () => {
  it.each<[string, Action[], string]>([
    ['the protocol throws', [['throw', 'no']], 'TypeError: no'],
    ['the protocol throws no error', [['throwText', 'just text']], 'just text'],
    ['a timer is set to no time', [['timer', 't', 0, []]], 'RangeError: timer t of n1: 0 is no time in µs'],
    ['a timer is set to half a µs', [['timer', 't', 1.5, []]], 'RangeError: timer t of n1: 1.5 is no time in µs'],
    ['a message cannot be encoded', [['sendBroken', 1]], 'Error: cannot be encoded'],
    [
      'a key belongs to the storage',
      [['save', '\u0000undo', 1]],
      'RangeError: the key "\\u0000undo" belongs to the storage',
    ],
  ])('an exception in a step crashes the node with the error when %s', (_, actions, error) => {
    expect(story(...actions)).toEqual(['1000 request', `1000 crash ${error}`]);
  });

  it('an exception in a step keeps the effects before the failing one and drops the rest', () => {
    expect(story(['note', 'before'], ['sendBroken', 1], ['note', 'after'])).toEqual([
      '1000 request',
      '1000 note before',
      '1000 crash Error: cannot be encoded',
    ]);
  });

  it('an exception in a step leaves no partial save', () => {
    const node = runner();
    node.run(batch(0, 1, [{ at: 0, start: true }]));
    const { saves, output } = node.run(
      batch(1, 2, [
        {
          at: 1,
          ask: [
            ['save', 'whole', 1],
            ['saveBroken', 'half'],
          ],
        },
      ]),
    );
    expect(saves).toEqual([{ writes: [['whole', '1']], lies: false }]);
    expect(Buffer.from(output.bytes).toString('latin1')).not.toContain('half');
    expect(output.nextDue).toBe(Infinity);
  });

  it('an exception in a step ends the node: later batches do nothing', () => {
    const node = runner(true);
    node.run(batch(0, 1, [{ at: 0, start: true }]));
    node.run(
      batch(1, 2, [
        {
          at: 1,
          ask: [
            ['timer', 't', 1, [['note', 'x']]],
            ['throw', 'no'],
          ],
        },
      ]),
    );
    const { output, saves } = node.run(batch(2, 3, [{ at: 2, ask: [['save', 'k', 1]] }]));
    expect([output.bytes.length, saves.length, output.view, output.nextDue]).toEqual([0, 0, null, Infinity]);
  });

  it('a message that cannot be decoded crashes the node', () => {
    const node = runner();
    node.run(batch(0, 1, [{ at: 0, start: true }]));
    // The checksum is valid, but the body is not a message.
    const { output, saves } = node.run(
      batch(1, 3, [
        { at: 1, hear: 7 as never },
        { at: 2, ask: [['save', 'k', 1]] },
      ]),
    );
    expect(Buffer.from(output.bytes).toString('latin1')).toContain('TypeError');
    expect(saves).toEqual([]);
  });

  it('a malformed batch throws to the host', () => {
    const broken = batch(0, 1, [{ at: 0, start: true }]);
    broken[broken.length - 3] = 77;
    expect(() => runner().run(broken)).toThrow(new RangeError('no input has the number 77'));
    expect(() => runner().run(broken.subarray(0, 4))).toThrow(CodecError);
  });
});

describe("a node runner's output", () => {
  it("a node runner's output has a view after each batch with activity, only if observed", () => {
    expect(runner(false).run(batch(0, 1, [{ at: 0, start: true }])).output.view).toBeNull();
    const node = runner(true);
    expect(node.run(batch(0, 1, [{ at: 0, start: true }])).output.view).toMatchObject({ status: '1 steps' });
    expect(node.run(batch(1, 2, [])).output.view).toBeNull();
  });

  it("a node runner's output for the inspector has its memory and current disk", () => {
    const node = runner(false, [{ key: 'a', value: 1 }]);
    node.run(batch(0, 1, [{ at: 0, start: true }]));
    expect(node.inspect([{ key: 'b', value: 2 }])).toEqual({ memory: { steps: 1 }, disk: { b: 2 } });
  });
});

describe('stable storage', () => {
  it('the stable storage of a node holds what it saved; null deletes', () => {
    const cluster = new InlineCluster(puppetHeader(1), { protocol: puppet });
    cluster.command({
      type: 'propose',
      node: 1,
      value: puppetScript(
        [
          'saveAll',
          [
            { key: 'a', value: 1 },
            { key: 'b', value: 2 },
          ],
        ],
        ['save', 'a', null],
      ),
    });
    cluster.runUntil(1);
    expect(cluster.inspect(1)).toEqual({ up: true, memory: { steps: 2 }, disk: { b: 2 } });
    expect(eventsOf(cluster.scheduler.log).filter(({ type }) => type === 'save')).toMatchObject([
      {
        records: [
          { key: 'a', value: 1 },
          { key: 'b', value: 2 },
        ],
      },
      { records: [{ key: 'a', value: null }] },
    ]);
  });
});
