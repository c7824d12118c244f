import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { programExactness } from '#cluster/setup/program.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { protocolOf } from '#protocols/kits.ts';
import type { ProgramMode } from '#protocols/program/config.ts';
import {
  memoryPrograms,
  primaryCopy,
  programRun,
  proxyTo,
  type MemoryProgram,
} from '#test/support/programs/memory-programs.ts';
import { breadth } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';

const END = 100_000;
const faults: readonly Command[] = [
  { type: 'network', settings: { loss: { probability: 0.1 }, duplication: { probability: 0.3 } } },
  { type: 'crash', node: 2, point: 'now' },
  { type: 'restart', node: 2, disk: 'kept' },
  // The faults below need lock-step; a wall-clock run refuses them.
  { type: 'fault', node: 1, fault: 'slow-disk', settings: { sync: 4000 } },
  { type: 'fault', node: 2, fault: 'clock', settings: { rate: 1.5 } },
  { type: 'fault', node: 3, fault: 'freeze', settings: { duration: 10_000 } },
  { type: 'crash', node: 1, point: 'after-step' },
  { type: 'restart', node: 1, disk: 'last-lost' },
];

function faultyRun(mode: ProgramMode, program: MemoryProgram) {
  const script = faults.map((command, i) => ({ at: (i + 1) * 11_000, command }));
  const run = programRun(mode, program, {
    script,
    twice: true,
    config: { clientTimeout: 1000, load: { pause: 5000 } },
  });
  run.play(END / 1e6);
  return run;
}

const endOf = ({ scheduler }: InlineCluster) => ({ at: scheduler.now, seq: scheduler.log.seq });

function replayerOf(cluster: InlineCluster): Replayer {
  const replayer = new Replayer({ protocolOf });
  const loaded = finish(replayer.load(JSON.parse(JSON.stringify(cluster.run())), endOf(cluster), 1, null));
  expect(loaded).toMatchObject({ divergence: null, digest: cluster.digest });
  return replayer;
}

describe.each([
  ['a primary', primaryCopy()],
  ['a proxy', proxyTo('seq-kv')],
])('the run of %s', (_, program) => {
  it.each(['wall-clock', 'lock-step'] as const)(
    'a run replays without the %s program, from checkpoints too',
    (mode) => {
      const { cluster } = faultyRun(mode, program);
      const replayer = replayerOf(cluster);
      const run = cluster.run();
      expect(programExactness(run).state).toBe(mode === 'lock-step' ? 'exact' : 'recorded');
      for (let seq = 0; seq <= replayer.seq; seq += 19) {
        const copy = InlineCluster.resume(run, structuredClone(replayer.checkpointAt(seq).checkpoint));
        expect(finish(replayTo(copy, run.journal, endOf(cluster)))).toBeNull();
        expect([copy.digest, copy.inspect(1)]).toEqual([cluster.digest, cluster.inspect(1)]);
      }
    },
  );

  it('a run forks after any step, on fresh processes', SLOW, () => {
    const { cluster, header } = faultyRun('lock-step', program);
    expect(cluster.scheduler.refused.filter(({ command }) => command.type === 'fault')).toEqual([]);
    const replayer = replayerOf(cluster);
    for (let seq = 0; seq < replayer.seq; seq += breadth(13, 1)) {
      const { end } = replayer.checkpointAt(seq);
      seq = end.seq;
      // This replay also consumes the journaled answer for the step after its end.
      const past = new InlineCluster(header);
      finish(replayTo(past, cluster.run().journal, end));
      const checkpoint = past.checkpoint();
      const fork = () =>
        InlineCluster.resume(past.run(), checkpoint, { programs: memoryPrograms('lock-step', program) });
      const [same, other] = [fork(), fork()];
      same.runUntil(END);
      expect(same.digest).toBe(cluster.digest);
      expect(JSON.stringify(same.run())).toBe(JSON.stringify(cluster.run()));
      other.command({ type: 'configure', config: { load: { pause: 1000 } } });
      other.runUntil(other.now + 10_000);
      expect(programExactness(other.run()).state).toBe('exact');
      replayerOf(other);
    }
  });
});

describe('a lock-step program', () => {
  function unrepeatable(): MemoryProgram {
    let calls = 0;
    return (io) => (message) =>
      io.reply(message, { type: 'error', padding: 'x'.repeat(2000), text: `call ${++calls}` });
  }
  const difference = { state: 'differs', node: 1, line: 2, first: expect.stringContaining('call 1"') };

  it('if a lock-step program answers differently in two runs, the first differing line is reported', () => {
    const { cluster, play } = programRun('lock-step', unrepeatable(), { nodes: 1, twice: true });
    play(1);
    expect(programExactness(cluster.run())).toMatchObject({
      ...difference,
      second: expect.stringContaining('call 2"'),
    });
    replayerOf(cluster);
  });

  it('a lock-step program that answers differently after a fork is not exact', () => {
    const program = unrepeatable();
    const { cluster, play } = programRun('lock-step', program, { nodes: 1 });
    play(1);
    const programs = memoryPrograms('lock-step', program);
    const fork = InlineCluster.resume(cluster.run(), cluster.checkpoint(), { programs });
    expect(programs.started).toEqual([]);
    fork.runUntil(2e6);
    expect(programExactness(fork.run())).toMatchObject(difference);
  });

  it('a lock-step program diverges in a replay that lacks an answer', () => {
    const { cluster, header } = faultyRun('lock-step', primaryCopy());
    const journal = cluster.run().journal.slice(1);
    expect(finish(replayTo(new InlineCluster(header), journal, endOf(cluster)))).toContain('diverged');
  });
});
