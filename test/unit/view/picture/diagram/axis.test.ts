import { describe, expect, it } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { arrowOf, timesIn, type DiagramView } from '#view/picture/diagram/view.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { replayed, traced } from '#test/support/traced.ts';

/** Delivers the oldest packet `count` times, while time stands still. */
function delivered(count: number) {
  const header = createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1, client: { enabled: false } });
  const cluster = new InlineCluster(header, { observe: true });
  const settle = (): void => {
    while (cluster.step(cluster.now + 1));
  };
  settle();
  cluster.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
  for (let i = 0; settle(), i < count; i++) {
    const packet = Math.min(...cluster.scheduler.router.save().traffic.moving.map((one) => one.packet));
    cluster.command({ type: 'packet', packet, action: 'deliver' });
  }
  return replayed(header, cluster).trace;
}

const frame = { from: 0, scale: 1e-4, width: 1000, height: 200, scroll: 0, laneHeight: 50, lanes: [1, 2, 3] };

describe('the axis of a diagram', () => {
  it('packets delivered at one instant are arrows that end in the order of delivery', () => {
    const trace = delivered(12);
    const view: DiagramView = { ...frame, axis: trace.axis };
    const arrived = trace.flights.filter(({ fate, from, to }) => fate === 'arrived' && from !== to);
    expect([trace.until, arrived.length]).toEqual([0, 12]);
    const arrows = arrived.toSorted((a, b) => a.endSeq! - b.endSeq!).map((flight) => arrowOf(view, flight, 0)!);
    arrows.forEach(([start, end], i) => {
      expect(end.x - start.x).toBeGreaterThan(10);
      expect(end.x - (arrows[i - 1]?.[1].x ?? 0)).toBeGreaterThan(10);
    });
    expect(timesIn({ ...view, width: arrows[3]![1].x })).toEqual([0, 0]);
  });

  it('a place leads back to its time, before, within and after the gaps', () => {
    const { axis } = delivered(5);
    for (const at of [0, 1, 700_000])
      for (const seq of [-1, 30, Infinity]) expect(axis.timeAt(axis.placeOf(at, seq))).toBeCloseTo(at);
  });

  it('a run in which time passes has no gaps', () => {
    const { trace } = traced({ until: 5_000_000, commands: [[0, { type: 'propose', node: 1, value: 'red' }]] });
    expect(trace.flights.length).toBeGreaterThan(30);
    expect(trace.axis.gaps).toEqual([]);
  });
});
