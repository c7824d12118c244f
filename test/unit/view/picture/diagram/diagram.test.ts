import { describe, expect, it } from 'vitest';
import { SLOW } from '#test/support/tiers.ts';
import { drawDiagram, flightsIn } from '#view/picture/diagram/draw.ts';
import type { DiagramDrawing } from '#view/picture/diagram/drawn.ts';
import { causesOf, coneOf } from '#view/picture/diagram/causes.ts';
import { DiagramLog } from '#view/picture/diagram/trace.ts';
import { arrowOf, distanceToSegment, type DiagramView } from '#view/picture/diagram/view.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { traced } from '#test/support/traced.ts';

const SECOND = 1_000_000;
const run = traced({
  seed: 1,
  until: 9 * SECOND,
  commands: [
    [100_000, { type: 'propose', node: 1, value: 'red', slot: 1 }],
    [
      2 * SECOND,
      {
        type: 'partition',
        groups: [
          [1, 2, 3],
          [4, 5],
        ],
      },
    ],
    [3 * SECOND, { type: 'crash', node: 2, point: 'now' }],
    [5 * SECOND, { type: 'restart', node: 2, disk: 'kept' }],
  ],
});
const view: DiagramView = {
  from: 0,
  scale: 1000 / (9 * SECOND),
  width: 1046,
  height: 400,
  scroll: 0,
  laneHeight: 70,
  lanes: [1, 2, 3, 4, 5],
};

function drawn(more: Partial<DiagramDrawing> = {}): DiagramDrawing {
  return {
    ...{
      trace: run.trace,
      world: run.world,
      view,
      messages: run.protocol.messages,
      hidden: new Set(),
      chosen: [...run.world.chosen.values()],
      chosenWord: 'chosen',
      lit: null,
      numbers: [],
    },
    ...{
      node: null,
      now: 9 * SECOND,
      moment: null,
      pointed: null,
      overview: null,
      ...more,
    },
  };
}

const texts = (shapes: ReturnType<typeof drawDiagram>) =>
  shapes.flatMap((shape) => (shape.type === 'text' ? [shape.text] : []));

describe('a trace', () => {
  it('the diagram names each request of a phase, with its ballot', () => {
    const zoomed = drawDiagram(drawn({ view: { ...view, scale: 3 * view.scale } }));
    expect(texts(zoomed)).toEqual(expect.arrayContaining(['prepare 1.1', 'accept 1.1 red']));
  });

  it('a trace records every packet and its fate', () => {
    const { sent, delivered, lost } = run.world.counters;
    const of = (fate: string) => run.trace.flights.filter((flight) => flight.fate === fate).length;
    expect(run.trace.flights).toHaveLength(sent);
    expect(of('arrived')).toBe(delivered);
    expect(of('lost')).toBe(Object.values(lost).reduce((sum, count) => sum + count));
    expect(of('flying')).toBe(run.world.packets.size);
  });

  it('a trace counts a vote once, however often its record is saved', () => {
    const votes = run.trace.signs.filter(({ type, slot }) => type === 'voted' && slot === 1);
    expect(new Set(votes.map(({ node, rank }) => `${node} ${rank!.round}.${rank!.node}`)).size).toBe(votes.length);
    expect(votes.map(({ seq }) => seq)).toContain(run.world.chosen.get(1)!.seq);
  });

  it('a trace follows a vote back through accept and promises to prepare', () => {
    const vote = run.trace.signs.find(({ seq }) => seq === run.world.chosen.get(1)!.seq)!;
    const levels = coneOf(vote.step!, 'causes', 9);
    const kinds = levels.map((flights) => [...new Set(flights.map(({ kind }) => run.protocol.messages[kind]!.name))]);
    expect(kinds.slice(0, 3)).toEqual([['accept'], ['promise'], ['prepare']]);
    expect(levels[1]).toHaveLength(3);
    expect(causesOf(levels[2]![0]!.sentBy!)).toEqual([]);
    const first = levels.at(-1)![0]!.sentBy!;
    expect(coneOf(first, 'effects', 9).flat()).toContain(vote.step!.took);
  });

  it('a trace does not count a deleted record as a vote', () => {
    const log = protocolNamed('multipaxos');
    const trace = new DiagramLog(log, faceOf(log));
    const key = traced({ protocol: 'multipaxos', nodes: 3, seed: 1, until: 9 * SECOND, commands: [] })
      .cluster.stored(1)
      .find((record) => log.votes!.slotOf(record) > 0)!.key;
    trace.take({ type: 'save', node: 1, records: [{ key, value: null }], seq: 0, at: 1 }, null);
    expect(trace.signs.map(({ type }) => type)).toEqual(['saved']);
  });

  it("a trace marks a packet's fate as unknown when events are missing", () => {
    const { protocol } = run;
    const trace = new DiagramLog(protocol, faceOf(protocolNamed('paxos')));
    const send = {
      type: 'send',
      node: 1,
      packet: 1,
      to: 2,
      due: 9,
      kind: 0,
      body: new Uint8Array([1, 1, 1, 1]),
    } as const;
    trace.take({ ...send, seq: 0, at: 1 }, null);
    trace.take({ type: 'hold', on: true, seq: 7, at: 5 }, null);
    expect(trace.flights[0]!.fate).toBe('unknown');
  });
});

describe('the diagram', () => {
  it('the diagram labels chosen values, partitions and crashes', () => {
    const written = texts(drawDiagram(drawn()));
    expect(written).toEqual(
      expect.arrayContaining(['red is chosen', 'wants red', 'n4 and n5 are cut off', 'down', 'n1', '0:04.0']),
    );
  });

  it('the diagram draws a lost packet as far as it got', () => {
    const lost = run.trace.flights.find(({ fate, cause }) => fate === 'lost' && cause === 'cut')!;
    const [start, end] = arrowOf(view, lost, 9 * SECOND)!;
    const whole = Math.abs(lost.to - lost.from) * view.laneHeight;
    expect(Math.abs(end.y - start.y)).toBeCloseTo(whole * lost.gone);
    expect(distanceToSegment(end, [start, end])).toBe(0);
  });

  it('the diagram omits hidden message kinds', () => {
    const all = flightsIn(drawn());
    const hidden = new Set([all[0]!.kind]);
    expect(flightsIn(drawn({ hidden }))).toEqual(all.filter(({ kind }) => !hidden.has(kind)));
  });

  it('the diagram has a bounded number of shapes, however many packets are visible', SLOW, () => {
    const many = traced({ protocol: 'multipaxos', nodes: 5, seed: 1, until: 300 * SECOND, commands: [] });
    const wide = { ...view, scale: 1000 / (300 * SECOND) };
    const given = drawn({
      trace: many.trace,
      world: many.world,
      view: wide,
      messages: many.protocol.messages,
      now: 300 * SECOND,
      chosen: [],
    });
    expect(flightsIn(given).length).toBeGreaterThan(2500);
    expect(drawDiagram(given).length).toBeLessThan(2500);
    // A highlighted packet is drawn even beyond the shape limit.
    const flight = flightsIn(given).find(({ fate }) => fate === 'arrived')!;
    const points = arrowOf(wide, flight, given.now)!.map(({ x, y }) => [x, y]);
    expect(drawDiagram({ ...given, lit: { flights: new Set([flight]), steps: new Set() } })).toContainEqual(
      expect.objectContaining({ points }),
    );
  });
});

it('the diagram draws arrows behind labels', () => {
  const shapes = drawDiagram(drawn());
  const at = shapes.findIndex((shape) => shape.type === 'text' && shape.text === 'red is chosen');
  expect(shapes[at - 1]).toMatchObject({ type: 'rect', fill: '--surface' });
  expect(shapes.findLastIndex(({ type }) => type === 'line')).toBeLessThan(at);
});
