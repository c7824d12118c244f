import { describe, expect, it } from 'vitest';
import { STEP_CORRUPT } from '#cluster/scheduler/batch.ts';
import { checksumOf, readChecksum, writeChecksum } from '#cluster/scheduler/checksum.ts';
import type { CrashPoint } from '#cluster/events/events.ts';
import { Reader, Writer } from '#util/codec.ts';
import { type Action } from '#test/support/puppet.ts';
import { batch, started, type Input } from '#test/support/runner.ts';

describe('a frozen node', () => {
  it('a frozen node handles nothing until it thaws, then self-sent messages, inputs and overdue timers', () => {
    const { run } = started();
    run(1, 2, [
      {
        at: 1,
        ask: [
          ['timer', 'late', 60, [['note', 'tock']]],
          ['timer', 'soon', 20, [['note', 'tick']]],
        ],
      },
    ]);
    expect(run(2, 3, [{ at: 2, ask: [['send', 1, [['note', 'one']]]] }], { single: true })).toMatchObject({
      notes: [],
      busy: true,
      nextDue: 2,
    });
    const inputs: Input[] = [
      { at: 3, ask: [['note', 'two']] },
      { at: 30, hear: [['note', 'three']] },
    ];
    expect(run(3, 50, inputs, { control: { frozenUntil: 100 } })).toMatchObject({
      notes: [],
      busy: true,
      nextDue: 100,
      blockedUntil: 100,
    });
    expect(run(50, 100, [{ at: 70, ask: [['note', 'four']] }])).toMatchObject({ notes: [], nextDue: 100 });
    const { notes, busy, nextDue } = run(100, 101);
    expect([notes, busy, nextDue]).toEqual([['one', 'two', 'three', 'four', 'tick', 'tock'], false, Infinity]);
  });

  it('a frozen node handles one waiting input per single step, and its freeze can only be extended', () => {
    const { run } = started();
    run(
      1,
      2,
      [
        { at: 1, ask: [['note', 'one']] },
        { at: 1, ask: [['note', 'two']] },
      ],
      { control: { frozenUntil: 50 } },
    );
    run(2, 3, [], { control: { frozenUntil: 30 } });
    expect(run(50, 51, [], { single: true })).toMatchObject({ notes: ['one'], busy: true, nextDue: 50 });
    expect(run(50, 51, [], { single: true, control: { frozenUntil: 80 } })).toMatchObject({ notes: [], nextDue: 80 });
    expect(run(80, 81, [], { single: true })).toMatchObject({ notes: ['two'], busy: false });
  });
});

describe('a slow disk', () => {
  const words: Action[] = [
    ['note', 'one'],
    ['save', 'a', 1],
    ['note', 'two'],
    ['save', 'b', 1],
    ['note', 'three'],
  ];

  it('a slow disk delays each save and all that follows it until the sync', () => {
    const { run } = started();
    const slow = { control: { diskDelay: 10 } };
    expect(
      run(
        1,
        5,
        [
          { at: 1, ask: words },
          { at: 2, hear: [['note', 'four']] },
        ],
        slow,
      ),
    ).toMatchObject({
      notes: ['one'],
      saves: [],
      nextDue: 11,
      blockedUntil: 11,
      busy: true,
    });
    expect(run(5, 11)).toMatchObject({ notes: [], saves: [] });
    expect(run(11, 12)).toMatchObject({ notes: ['two'], saves: ['a'], nextDue: 21 });
    expect(run(12, 40)).toMatchObject({ notes: ['three', 'four'], saves: ['b'], nextDue: Infinity, busy: false });
  });

  it('a slow disk gives the same result when the save and its sync fall in one batch', () => {
    const { run } = started();
    const slow = { control: { diskDelay: 10 } };
    const all = run(
      1,
      40,
      [
        { at: 1, ask: words },
        { at: 2, hear: [['note', 'four']] },
      ],
      slow,
    );
    expect(all).toMatchObject({ notes: ['one', 'two', 'three', 'four'], saves: ['a', 'b'], busy: false });
  });

  it('a slow disk delays an after-save crash until the sync, and other crashes until the step ends', () => {
    const after = (crashAt: CrashPoint) => {
      const { run } = started();
      run(1, 5, [{ at: 1, ask: words }], { control: { diskDelay: 10 } });
      return run(5, 100, [{ at: 6, ask: [['note', 'four']] }], { crashAt });
    };
    expect(after('after-save')).toMatchObject({ notes: [], saves: ['a'], nextDue: Infinity });
    expect(after('after-step')).toMatchObject({ notes: ['two', 'three'], saves: ['a', 'b'], nextDue: Infinity });
    expect(after('before-step')).toMatchObject({ notes: ['two', 'three'], saves: ['a', 'b'], nextDue: Infinity });
  });

  it('a slow disk marks a save as a lie if the disk lies at sync time', () => {
    const { node, run } = started();
    run(1, 5, [{ at: 1, ask: [['save', 'a', 1]] }], { control: { diskDelay: 10 } });
    const { saves } = node.run(batch(5, 20, [], { control: { diskLies: true } }));
    expect(saves).toEqual([{ writes: [['a', '1']], lies: true }]);
  });
});

describe('a full disk', () => {
  it('a full disk crashes the node at its next save and keeps none of it', () => {
    const { run } = started();
    const { output, notes, saves } = run(
      1,
      5,
      [
        {
          at: 1,
          ask: [
            ['note', 'one'],
            ['save', 'a', 1],
            ['note', 'two'],
          ],
        },
      ],
      { control: { diskFull: true } },
    );
    expect([notes, saves, output.nextDue]).toEqual([['one'], [], Infinity]);
    expect(Buffer.from(output.bytes).toString('latin1')).toContain('its disk is full: a could not be saved');
  });
});

describe('a clock', () => {
  it.each([
    [0.5, 20],
    [2, 5],
    [1, 10],
    [16, 1],
    [3, 3],
  ])('a clock at %f times its speed takes %i µs for a timer of 10', (clockRate, due) => {
    const { run } = started();
    const set: Input[] = [{ at: 1, ask: [['timer', 't', 10, [['note', 'tick']]]] }];
    expect(run(1, 2, set, { control: { clockRate } }).nextDue).toBe(1 + due);
    expect(run(2, 1 + due, [], { control: { clockRate: 1 } }).notes).toEqual([]);
    expect(run(1 + due, 2 + due).notes).toEqual(['tick']);
  });
});

describe('a timer fired by hand', () => {
  it('a timer fired by hand fires once, immediately; an unknown timer only logs a note', () => {
    const { run } = started();
    run(1, 2, [{ at: 1, ask: [['timer', 't', 100, [['note', 'tick']]]] }]);
    expect(run(5, 6, [{ at: 5, fire: 't' }])).toMatchObject({ notes: ['tick'], nextDue: Infinity });
    const { output } = run(6, 7, [{ at: 6, fire: 't' }]);
    expect(Buffer.from(output.bytes).toString('latin1')).toContain('has no timer t to fire');
    expect(run(100, 200).output.bytes).toHaveLength(0);
  });

  it('a timer fired by hand waits for a frozen node, and does not fire if cancelled meanwhile', () => {
    const { run } = started();
    run(1, 2, [{ at: 1, ask: [['timer', 't', 100, [['note', 'tick']]]] }]);
    run(
      2,
      3,
      [
        { at: 2, ask: [['cancel', 't']] },
        { at: 2, fire: 't' },
      ],
      { control: { frozenUntil: 50 } },
    );
    expect(Buffer.from(run(50, 51).output.bytes).toString('latin1')).toContain('has no timer t to fire');
  });
});

describe('a checksum', () => {
  it('the packet checksum detects every single-bit flip, and the node drops the message and continues', () => {
    const { run } = started();
    const hear: Action[] = [['note', 'one']];
    const bits = 8 * JSON.stringify({ actions: hear }).length;
    for (let flip = 0; flip < bits; flip++) {
      const { output, notes } = run(flip + 1, flip + 2, [
        { at: flip + 1, hear, flip },
        { at: flip + 1, ask: [['note', 'two']] },
      ]);
      expect([output.bytes[0], notes], `bit ${flip}`).toEqual([STEP_CORRUPT, ['two']]);
    }
  });

  it('the packet checksum is FNV-1a and round-trips', () => {
    // Test vectors of the authors' reference code.
    for (const [text, sum] of [
      ['', 0x811c9dc5],
      ['a', 0xe40c292c],
      ['foobar', 0xbf9cf968],
    ] as const) {
      const bytes = Buffer.from(text);
      expect(checksumOf(bytes, 0, bytes.length)).toBe(sum);
      const writer = new Writer();
      writeChecksum(writer, sum);
      expect(readChecksum(new Reader(writer.view()))).toBe(sum);
    }
  });
});
