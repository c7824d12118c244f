// @module-tag slow
import { describe, expect, it } from 'vitest';
import { createSaves, savedBy } from '#cluster/disk/saves.ts';
import { executing } from '#features/fuzz/execute.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish } from '#cluster/inline/replay.ts';
import { breadth } from '#test/support/breadth.ts';
import { eventsOf } from '#test/support/events.ts';
import { ALL_SLOW, drawSharedSyncs, slowDisk, writersRun } from '#test/support/random/shared-syncs.ts';

const FAULTS = [
  ...ALL_SLOW,
  'at: 2.7 s, type: fault, node: n2, fault: freeze, settings: { duration: 300 ms }',
  'at: 3.1 s, type: crash, node: n2',
  'at: 3.2 s, type: restart, node: n2',
  slowDisk('n1', '0', '3.5 s'),
  'at: 4.3 s, type: crash, node: leader',
];

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

describe.each([
  ['raft', 'etcd'],
  ['zab', 'zookeeper'],
])('%s with shared syncs', (protocol, like) => {
  it.each(['basic', 'full'] as const)('stays safe and recovers under the %s plan', (plan) => {
    const failures = seeds(breadth(1, 40)).flatMap((seed) => {
      const { violation } = finish(executing(drawSharedSyncs(protocol, seed, plan)));
      return violation === null ? [] : `seed ${seed}: ${violation.check}: ${violation.text}`;
    });
    expect(failures).toEqual([]);
  });

  it('has the same events in single steps and across checkpoints, with crashes in mid-sync', () => {
    let mostLost = 0;
    const runs = [
      {
        ...writersRun(like, FAULTS, { writers: 12, pause: '300 ms', until: '5 s', config: 'snapshotEvery: 5' }),
        liveness: null,
      },
      ...seeds(breadth(0, 8)).map((seed) => drawSharedSyncs(protocol, seed)),
    ];
    for (const [seed, { header, liveness, until }] of runs.entries()) {
      const end = liveness?.at ?? until!;
      const whole = new InlineCluster(header, { observe: true });
      whole.runUntil(end);
      let stepped = new InlineCluster(header);
      for (let steps = 1; stepped.step(end); steps++)
        if (steps % 41 === 0) stepped = InlineCluster.resume(stepped.run(), stepped.checkpoint());
      expect(stepped.digest, `seed ${seed}`).toBe(whole.digest);
      const saves = createSaves();
      for (const event of eventsOf(whole.scheduler.log)) {
        if (event.type === 'crash') mostLost = Math.max(mostLost, saves.waiting.get(event.node)?.length ?? 0);
        savedBy(saves, event);
      }
    }
    expect(mostLost).toBeGreaterThan(1);
  });
});
