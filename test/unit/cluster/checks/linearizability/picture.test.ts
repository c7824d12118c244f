import { describe, expect, it } from 'vitest';
import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { faultsOf, isFaultEvent, type FaultSpan } from '#cluster/checks/linearizability/faults.ts';
import { historyBefore, HistoryRecorder, historyOf } from '#cluster/checks/linearizability/history.ts';
import { drawPicture } from '#view/history/draw.ts';
import { barAt, layOut, placeOrder } from '#view/history/layout.ts';
import type { Shape } from '#view/picture/shapes.ts';
import { headHeight, NAMES, xOf, type PictureView } from '#view/history/view.ts';
import { historySvg } from '#view/history/history-svg.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { libraryText } from '#scenario/library.ts';
import { eventsOf } from '#test/support/events.ts';
import { historyFromNotation } from '#test/support/histories.ts';
import { runOf } from '#test/support/scenarios.ts';
import { simulatedHistory } from '#test/support/random/simulated-history.ts';
import { SLOW } from '#test/support/tiers.ts';

function eventsOfScenario(name: string) {
  const { header, until } = runOf(libraryText(name));
  const cluster = new InlineCluster(header);
  cluster.runUntil(until!);
  return eventsOf(cluster.scheduler.log);
}

const long = simulatedHistory(1, { operations: 4000, clients: 6, keys: 4, unanswered: 0.01, transactions: 0.1 });

describe('the bars of a client history', () => {
  it('history bars never overlap within a lane, and each lane has one client', () => {
    const { lanes, bars } = layOut(long);
    expect(bars).toHaveLength(long.calls.length);
    for (const { client, bars: own } of lanes) {
      expect(own.every(({ call }) => call.client === client)).toBe(true);
      for (const [i, bar] of own.entries()) if (i > 0) expect(bar.from).toBeGreaterThanOrEqual(own[i - 1]!.to);
    }
    expect(lanes.filter(({ first }) => first).map(({ client }) => client)).toEqual([
      ...new Set(lanes.map(({ client }) => client)),
    ]);
  });

  it('history bars are sorted by client number, with one lane per concurrent operation', () => {
    const { lanes } = layOut(
      historyFromNotation('c10 1-2 get x: nothing; c2 1-9 put x = 1: done; c2 2-3 get x: 1; c2 4-5 get x: 1'),
    );
    expect(lanes.map(({ client, bars }) => [client, bars.length])).toEqual([
      ['c2', 1],
      ['c2', 2],
      ['c10', 1],
    ]);
  });

  it("history bars of unanswered operations extend to the client's crash or the end of the run", () => {
    const crash: FaultSpan = { kind: 'down', node: 'c1', text: 'c1 is down', seq: 3, from: 300, to: 500 };
    const calls = historyFromNotation('c1 1- put x = 1; c2 2- put x = 2; c2 4-5 get x: 1').calls.map((call) => {
      return {
        ...call,
        at: { invoked: 100 * call.invoked, returned: call.result === null ? null : 100 * call.returned },
      };
    });
    const { bars, to } = layOut({ calls }, [crash], 900);
    expect(bars.map(({ from, to: end, open }) => [from, end, open])).toEqual([
      [100, 300, true],
      [200, 900, true],
      [400, 500, false],
    ]);
    expect(to).toBe(900);
  });

  it('a position within a bar gives that bar, and one in a gap gives none', () => {
    const { lanes } = layOut(historyFromNotation('c1 1-4 put x = 1: done; c1 6-9 get x: 1'));
    expect([0, 1, 3, 5, 6, 9, 10].map((place) => barAt(lanes[0]!, place, 0.5)?.index ?? null)).toEqual([
      null,
      0,
      0,
      null,
      1,
      1,
      null,
    ]);
  });
});

describe('placeOrder', () => {
  it('placeOrder puts linearization points inside their bars, in order', SLOW, () => {
    const verdict = checkHistory(long);
    if (verdict.type !== 'linearizable') throw new Error('it is linearizable');
    const picture = layOut(long);
    const { calls, places, positions } = placeOrder(picture, verdict.order);
    const misplaced = [...places].filter((place, i) => {
      const bar = picture.bars[calls[i]!]!;
      const isInBar = place >= bar.from && place <= (bar.open ? picture.to : bar.to);
      return !isInBar || (i > 0 && place < places[i - 1]!) || positions[calls[i]!] !== i;
    });
    expect(misplaced).toEqual([]);
  });

  it('placeOrder puts a stale local read before its bar, and leaves the write in its own', () => {
    const { calls } = historyFromNotation('c1 1-2 put x = 1: done; c2 5-6 get x: nothing', 'register');
    const [read, write] = placeOrder(layOut({ calls: [calls[0]!, { ...calls[1]!, isLocal: true }] }), [1, 0]).places;
    expect([read! <= write!, write! <= 2]).toEqual([true, true]);
  });

  it('placeOrder spaces points evenly when their bounds are equal', () => {
    const history = historyFromNotation('c1 0-10 put x = 1: done; c2 0-10 put x = 2: done; c3 0-10 get x: 2');
    expect(placeOrder(layOut(history), [0, 1, 2]).places).toEqual([2.5, 5, 7.5]);
  });
});

describe('a client history picture', () => {
  const view = (width: number, scale: number, from: number): PictureView => ({
    from,
    scale,
    width,
    height: 400,
    scroll: 0,
    laneHeight: 26,
  });
  const drawn = (given: PictureView): Shape[] => {
    return drawPicture({
      picture: layOut(long),
      view: given,
      order: null,
      failure: null,
      moment: null,
      pointed: null,
      placeText: String,
    });
  };

  it('a client history picture has a shape count bounded by the viewport, not by the history', () => {
    const { to, lanes } = layOut(long);
    expect(drawn(view(800, 0.6, to / 2)).length).toBeLessThan(2500);
    expect(drawn(view(800, 748 / to, 0)).length).toBeLessThan(3 * 800 * lanes.length);
    expect(drawn(view(800, 20, to / 2)).length).toBeLessThan(400);
  });

  it('a client history picture draws the linearization line behind the operation labels', () => {
    const history = historyFromNotation('c1 1-4 put x = 1: done; c2 6-9 get x: 1');
    const picture = layOut(history);
    const shapes = drawPicture({
      picture,
      view: view(NAMES + 1000, 100, 0),
      order: placeOrder(picture, [0, 1]),
      failure: null,
      moment: null,
      pointed: null,
      placeText: String,
    });
    const line = shapes.findIndex((shape) => shape.type === 'line' && shape.stroke === '--past');
    expect(line).toBeGreaterThan(0);
    expect(line).toBeLessThan(shapes.findIndex((shape) => shape.type === 'text' && shape.text === 'put x = 1 → done'));
  });

  it('a client history picture labels the visible operations only', () => {
    const shapes = drawPicture({
      picture: layOut(historyFromNotation('c1 1-4 put x = 1: done; c2 6-9 get x: 1; c2 20- get x')),
      view: view(NAMES + 1000, 100, 0),
      order: null,
      failure: null,
      moment: null,
      pointed: null,
      placeText: String,
    });
    const texts = shapes.flatMap((shape) => (shape.type === 'text' ? [shape.text] : []));
    expect(texts).toEqual(expect.arrayContaining(['put x = 1 → done', 'get x → 1', 'c1', 'c2']));
    expect(texts).not.toContain('get x → ?');
  });

  it("a client history picture shows the offending operation, the order before it and the run's faults", () => {
    const events = eventsOfScenario('stale-read');
    const history = historyOf(events);
    const svg = historySvg(
      history,
      faultsOf(events.filter(isFaultEvent)),
      checkHistory(history),
      (us) => `${us / 1e6} s`,
    );
    expect(svg).toContain('Not linearizable: no order explains every answer');
    expect(svg).toContain('>✕ get x → old<');
    expect(svg).toContain('>n1 n2 c1 | n3 n4 n5 c2<');
    expect(svg).toMatch(/>1<[^]*>2</);
    expect(svg).not.toContain('NaN');
    expect(svg).not.toContain('"none"/><text');
  });

  it('a client history picture escapes markup in its SVG text', () => {
    const history = historyFromNotation('c1 1-2 put x = "<&\\u0001\\"": done');
    const svg = historySvg(history, [], checkHistory(history), String);
    expect(svg).not.toMatch(/<&/);
    expect(svg).toContain('&lt;&amp;');
  });

  it('a client history picture shows only part of a long history, and says so', SLOW, () => {
    const svg = historySvg(long, [], checkHistory(long), String);
    expect(svg.includes(`400 operations of ${long.calls.length}`)).toBe(true);
    expect(svg.length).toBeLessThan(1_000_000);
  });

  it('a client history picture reserves margins for its header and client names', () => {
    const picture = layOut(historyFromNotation('c1 1-4 put x = 1: done'));
    expect(headHeight(picture)).toBe(20);
    expect(xOf(view(800, 2, 3), 3)).toBe(NAMES);
  });
});

describe('faultsOf', () => {
  it('faultsOf returns the start and end of partitions and crashes', () => {
    const spans = faultsOf(eventsOfScenario('stale-read').filter(isFaultEvent));
    expect(spans).toMatchObject([{ kind: 'partition', node: null, from: 6_000_000, to: 30_000_000 }]);
    const down = faultsOf(eventsOfScenario('crash-and-restart').filter(isFaultEvent)).filter(
      ({ kind }) => kind === 'down',
    );
    expect(down.length).toBeGreaterThan(0);
    for (const { node, from, to, text } of down) {
      expect(text).toBe(`${node} is down`);
      expect(to ?? Infinity).toBeGreaterThan(from);
    }
  });
});

describe('the client history of a run', () => {
  const events = eventsOfScenario('client-retry');

  it("a run's client history can be cut off at any earlier event", () => {
    const all = historyOf(events);
    for (let seq = 0; seq <= events.length; seq += Math.ceil(events.length / 40)) {
      expect(historyBefore(all, seq).calls).toEqual(historyOf(events.slice(0, seq)).calls);
    }
  });

  it("a run's client history is unchanged after the recorder rewinds and takes the same events again", () => {
    for (let seq = 0; seq <= events.length; seq += Math.ceil(events.length / 15)) {
      const recorder = new HistoryRecorder();
      for (const event of events) recorder.take(event);
      recorder.forget(seq);
      for (const event of events.slice(seq)) recorder.take(event);
      expect(recorder.history()).toEqual(historyOf(events));
    }
  });

  it("a run's client history records a distinct slot for most operations", () => {
    const { calls, slots } = historyOf(eventsOfScenario('transaction-ids'));
    const known = slots!.filter((slot) => slot < Infinity);
    expect(known.length).toBeGreaterThan(0.5 * calls.length);
    expect(new Set(known).size).toBe(known.length);
  });
});
