import { expect, test } from 'vitest';
import { readEvents } from '#cluster/events/packed-events.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { ClusterGroup } from '#features/experiments/compare/run/cluster-group.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocols } from '#protocols/kits.ts';

test.each(protocols)(
  '$name: a compared cluster has the same current and past events as the same run played alone',
  (protocol) => {
    const script = [{ at: 9_000_000, command: { type: 'restart', node: 2, disk: 'kept' } }] as const;
    const header = createHeader(protocol, { nodes: 3, seed: 5, script });
    const [alone, all] = [new InlineCluster(header), ClusterGroup.begin([{ title: 'A', header, expected: null }])];
    const start = alone.scheduler.log.mark();
    for (let second = 1; second <= 15; second++) {
      for (const one of [alone, all]) one.runUntil(second * 1_000_000);
      if (second !== 6) continue;
      alone.command({ type: 'crash', node: 2, point: 'now' });
      all.command(0, { type: 'crash', node: 2, point: 'now' });
    }
    const events = [...readEvents(alone.scheduler.log.since(start)!)];
    for (const at of [0, 7_300_000, 9_000_000, 15_000_000])
      expect([...readEvents(all.at(at).latestEvents(0, 40).events)]).toEqual(
        events.filter((one) => one.at < at).slice(-40),
      );
    for (const { seq, at } of events.filter((_, i) => i % 17 === 0)) expect(all.timeOf(0, seq)).toBe(at);
  },
);
