import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { rowWith, sentence } from '#view/text/log.ts';
import { canonical, partsOf } from '#protocols/program/json-text.ts';
import { program } from '#protocols/program/machine.ts';
import { callService, createServices } from '#protocols/program/services.ts';
import { primaryCopy, programRun, type MemoryProgram } from '#test/support/programs/memory-programs.ts';

const idle = { clients: 0 };
const ignore = (): void => {};
const BIG = '18446744073709551615';

const atStart =
  (act: (io: Parameters<MemoryProgram>[0]) => void): MemoryProgram =>
  (io, { dest }) => {
    if (dest === 'n1') act(io);
    return ignore;
  };

describe.each(['wall-clock', 'lock-step'] as const)('a %s server', (mode) => {
  it("a program's server passes a body on as it was printed, labelled by its type", () => {
    const body = `{"type": "gossip", "2": ${BIG}, "1": 1.0, "text": "é\\"],"}`;
    const run = programRun(
      mode,
      atStart((io) => io.raw(`{"dest":"n2","body":${body}}`)),
      idle,
    );
    run.play(0.1);
    expect(run.started[1]!.lines[1]).toContain(body);
    expect(sentence(program, rowWith(run.eventsOf('send')[0]!, null))).toBe(`n1 → n2 gossip: ${body}`);
  });

  it("a program's server warns once per kind of mistake, quotes the latest stderr lines, and continues", () => {
    const sloppy = atStart((io) => {
      io.log('\u001b[31mwarming up');
      for (let i = 0; i < 3; i++) io.print('hello');
      io.raw('42');
      io.send('n0', {});
      io.send('synod', { type: 'report', term: -1 });
      io.send('c1', { type: 'read_ok' });
    });
    const run = programRun(mode, sloppy);
    run.play(0.1);
    expect(run.cluster.warnings.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^n1 printed a line that is not JSON.*hello\n.*\n {2}warming up$/),
      expect.stringContaining('"n0", which does not exist (the servers are n1, n2, n3)'),
      expect.stringContaining('term and commit must be whole numbers'),
      expect.stringContaining('without a number in in_reply_to'),
    ]);
    expect(run.eventsOf('crash')).toEqual([]);
  });

  it("a program's server crashes when its process ends, and keeps the end of a flood of standard error", () => {
    const run = programRun(
      mode,
      atStart((io) => {
        for (let i = 1; i <= 20_000; i++) io.log(`line ${i}`);
        throw new Error('the program exited');
      }),
    );
    run.play(0.1);
    expect(run.eventsOf('crash')).toMatchObject([{ node: 1, error: 'the program exited' }]);
    expect(run.cluster.inspect(1).stderr!.at(-1)!.text).toBe('line 20000');
    expect(JSON.stringify(run.cluster.run().journal).length).toBeLessThan(70_000);
  });

  it("a program's server has its process killed on a crash, and its folder emptied only when its disk is erased", () => {
    const { cluster, play, started } = programRun(mode, primaryCopy(), { nodes: 1 });
    for (const disk of ['kept', 'erased'] as const) {
      play(0.1);
      cluster.command({ type: 'crash', node: 1, point: 'now' });
      cluster.command({ type: 'restart', node: 1, disk });
    }
    play(0.1);
    expect(started.map(({ erase }) => erase)).toEqual([true, false, true]);
    expect(started.map(({ isKilled }) => isKilled)).toEqual([true, true, false]);
    cluster.close();
    expect(started[2]!.isKilled).toBe(true);
  });
});

describe('a wall-clock server', () => {
  it.each<[Command, string]>([
    [{ type: 'fault', node: 1, fault: 'clock', settings: {} }, 'needs a lock-step program'],
    [{ type: 'crash', node: 1, point: 'after-save' }, 'can only crash at once'],
    [{ type: 'restart', node: 1, disk: 'last-torn' }, 'only be kept or erased'],
    [{ type: 'add' }, 'none can be added'],
    [{ type: 'configure', config: { command: './other' } }, 'command cannot change'],
  ])('a wall-clock server refuses %j', (command, why) => {
    expect(() => programRun('wall-clock', primaryCopy()).cluster.command(command)).toThrow(why);
  });

  it('a wall-clock server sends what its process printed just before it ended', () => {
    const run = programRun(
      'wall-clock',
      atStart((io) => {
        io.send('n2', { type: 'bye' });
        throw new Error('gone');
      }),
      idle,
    );
    run.play(0.1);
    expect(run.started[1]!.lines[1]).toContain('bye');
    expect(run.eventsOf('crash')).toHaveLength(1);
  });

  it('a wall-clock server gets no request before init_ok, and fails without it', () => {
    const run = programRun(
      'wall-clock',
      atStart((io) => (io.reply = ignore)),
    );
    run.play(10.1);
    expect(run.started[0]!.lines).toHaveLength(1);
    expect(run.eventsOf('crash')).toMatchObject([{ node: 1, error: expect.stringContaining('did not answer init') }]);
    expect(run.cluster.warnings.find(({ node }) => node === 2)!.text).toContain('n2 has printed nothing');
  });
});

describe('a lock-step server', () => {
  const ticking =
    (after: number): MemoryProgram =>
    (io) => {
      const tick = (): void => io.send('synod', { type: 'set_timer', name: 'tick', after });
      tick();
      return tick;
    };

  it('a lock-step server gets timers and the time by its own clock', () => {
    const run = programRun('lock-step', ticking(100), { ...idle, nodes: 1 });
    run.play(0.1);
    run.cluster.command({ type: 'fault', node: 1, fault: 'clock', settings: { rate: 2 } });
    run.play(0.11);
    expect(run.started[0]!.lines.slice(1).map((line) => JSON.parse(line).now)).toEqual([100, 200, 300]);
    expect(run.eventsOf('timer').map(({ at }) => at)).toEqual([100_000, 150_000, 200_000]);
  });

  it('a lock-step server crashes if it keeps time from advancing', () => {
    const run = programRun('lock-step', ticking(0), { ...idle, nodes: 1 });
    run.play(1);
    expect(run.eventsOf('crash')[0]!.error).toContain('floods');
  });

  it.each([
    ['kept', `{"a":${BIG}}`],
    ['last-lost', '{}'],
  ] as const)(
    'a lock-step server crashes after a save, before its messages, and restarts with its disk %s',
    (disk, stored) => {
      const run = programRun(
        'lock-step',
        atStart((io) => {
          io.raw(`{"dest":"synod","body":{"type":"save","records":{"a":${BIG},"b":null}}}`);
          io.send('n2', {});
        }),
        idle,
      );
      run.cluster.command({ type: 'crash', node: 1, point: 'after-save' });
      run.play(0.1);
      expect(run.eventsOf('send')).toEqual([]);
      run.cluster.command({ type: 'restart', node: 1, disk });
      run.play(0.1);
      expect(run.started[3]!.lines[0]).toContain(`"stored":${stored}`);
    },
  );

  it.each([
    ['{"value":{"a":1,"b":2}}', '{"term":2,"value":{"b": 2, "a": 1}}', 0],
    [`{"value":${BIG}0}`, `{"value":${BIG}1}`, 1],
    ['{"value":1}', '{"value":"1"}', 1],
    ['{"op":1}', '{"op":2}', 1],
  ])('a lock-step server that commits %s, then %s, violates Agreement %i times', (first, second, count) => {
    const run = programRun(
      'lock-step',
      atStart((io) => {
        for (const entry of [first, second])
          io.raw(`{"dest":"synod","body":{"type":"report","commit":9000000000,"from":7,"log":[${entry}]}}`);
      }),
      idle,
    );
    run.play(0.1);
    expect(run.eventsOf('violation').map(({ check, slot }) => `${check} ${slot}`)).toEqual(
      Array(count).fill('Agreement 7'),
    );
  });
});

describe('the services', () => {
  function caller(service: string) {
    const services = createServices(1);
    return (body: object, node = 1, now = 0) =>
      JSON.parse(callService(services, { service, node, now }, JSON.stringify(body)));
  }

  it('the built-in services answer with Maelstrom’s types and codes', () => {
    const call = caller('lin-kv');
    const cas = { type: 'cas', key: ['k'], from: { a: 1, b: 2 }, to: { b: 2, a: 1 } };
    expect(call({ ...cas, msg_id: 4 })).toMatchObject({ type: 'error', code: 20, in_reply_to: 4 });
    expect(call({ ...cas, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
    expect(call({ ...cas, to: 5 })).toEqual({ type: 'cas_ok' });
    expect([cas, { type: 'txn' }, { type: 'write', key: 1 }].map((body) => call(body).code)).toEqual([22, 10, 12]);
    const stamp = caller('lin-tso');
    expect([1, 2].map((node) => stamp({ type: 'ts' }, node).ts)).toEqual([1, 2]);
  });

  it.each([
    ['seq-kv', true],
    ['lww-kv', false],
  ])('%s gives stale reads and converges; reads are monotonic: %s', (service, isMonotonic) => {
    const call = caller(service);
    const read = (node: number, now: number): number => call({ type: 'read', key: 1 }, node, now).value ?? 0;
    const written = Array.from({ length: 100 }, (_, i) => i + 1);
    const reads = written.map((value) => {
      call({ type: 'write', key: 1, value }, 1, value * 1000);
      return { own: read(1, value * 1000), other: read(2, value * 1000) };
    });
    expect(reads.map(({ other }) => other)).not.toEqual(written);
    expect(reads.every(({ own, other }, i) => own === i + 1 && other >= (reads[i - 1]?.other ?? 0))).toBe(isMonotonic);
    expect(read(3, 1e6)).toBe(100);
  });
});

it('splitting and canonicalizing JSON agree with JSON.parse', () => {
  const values = [[], {}, '', 'a\\', '",:]}', { 'a"b': [1, { c: null }], '': -1.5e-7 }, [[[]], true]];
  for (const space of [0, 2]) {
    const json = JSON.stringify(values, null, space);
    expect(partsOf(json).map((part) => JSON.parse(part))).toEqual(values);
    expect(JSON.parse(canonical(json))).toEqual(values);
  }
});
