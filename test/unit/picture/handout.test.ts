import { describe, expect, it } from 'vitest';
import { animationOf } from '../../../src/picture/handout/animation.ts';
import { playedOf, type Played } from '../../../src/picture/handout/data.ts';
import { pageOf } from '../../../src/picture/handout/page.ts';
import { drawStage } from '../../../src/picture/stage.ts';
import { svgOf } from '../../../src/picture/svg.ts';
import { traced } from '../../support/traced.ts';

const SECOND = 1_000_000;
const TITLE = '</script><b onload=alert(1)>';
const { trace, world, protocol } = traced({
  seed: 1,
  until: 7 * SECOND,
  commands: [
    [100_000, { type: 'propose', node: 1, value: '<i>red</i>', slot: 1 }],
    [
      4 * SECOND,
      {
        type: 'partition',
        groups: [
          [1, 2, 3],
          [4, 5],
        ],
      },
    ],
    [5 * SECOND, { type: 'crash', node: 2, point: 'now' }],
  ],
});
const run: Played = playedOf({
  ...{ title: TITLE, protocol, chosenWord: 'chosen', actors: [1, 2, 3, 4, 5], trace, chosen: world.chosen.values() },
  lines: [{ at: SECOND, text: TITLE }],
  notes: [{ at: SECOND, seq: 0, text: TITLE, answers: ['a', 'b'] }],
  from: 0,
});

describe('a handout', () => {
  it('has what was typed as text, never as markup', () => {
    const page = pageOf([{ name: TITLE, run }]);
    expect(page).not.toContain('<b onload');
    expect(page).not.toContain('<i>');
    const data = /<script type="application\/json" id="data">(.*)<\/script>/.exec(page)![1]!;
    expect(JSON.parse(data)).toEqual([{ name: TITLE, run }]);
  });

  it('needs nothing from elsewhere', () => {
    const page = pageOf([{ name: 'One', run }]);
    expect(page).toContain("default-src 'none'");
    expect(page.replaceAll('http://www.w3.org/2000/svg', '')).not.toMatch(/https?:|@import|url\(/);
  });

  it('knows where everybody stands, and every packet but what nobody decides by', () => {
    expect(run.nodes.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    expect(run.downs).toEqual([[2, 5 * SECOND, expect.any(Number)]]);
    expect(run.packets).toHaveLength(trace.flights.filter(({ from, to }) => from !== to).length);
    expect(run.cut).toBe(false);
  });

  it('ends soon after the last thing that matters', () => {
    const { trace: long, world: end } = traced({
      seed: 1,
      until: 90 * SECOND,
      commands: [[100_000, { type: 'propose', node: 1, value: 'red', slot: 1 }]],
    });
    const { until, chosen } = playedOf({
      title: '',
      protocol,
      chosenWord: 'chosen',
      actors: [1, 2, 3, 4, 5],
      trace: long,
      chosen: end.chosen.values(),
      lines: [],
      notes: [],
      from: 0,
    });
    expect(until).toBeGreaterThan(chosen[0]!.at);
    expect(until).toBeLessThan(20 * SECOND);
  });

  it('has the line around an island never cross itself, with a client too', () => {
    const { nodes, islands } = playedOf({
      title: '',
      protocol,
      chosenWord: 'chosen',
      actors: [1, 2, 3, 1001],
      trace,
      chosen: [],
      lines: [],
      notes: [],
      from: 0,
    });
    const places = islands[0]!.groups[0]!.map((node) => nodes.find((one) => one.node === node)!);
    expect(places).toHaveLength(4);
    // Around a convex outline, one always turns to the same side.
    const turns = places.map((a, i) => {
      const [b, c] = [places[(i + 1) % 4]!, places[(i + 2) % 4]!];
      return Math.sign((b.x - a.x) * (c.y - b.y) - (b.y - a.y) * (c.x - b.x));
    });
    expect(new Set(turns).size).toBe(1);
  });
});

describe('the cluster in motion', () => {
  it('moves every packet for as long as it was under way', () => {
    const picture = animationOf(run);
    expect(picture.match(/<animateTransform/g)).toHaveLength(run.packets.length);
    expect(picture).not.toContain('<i>');
  });

  it('begins where it is told, with what was known by then, and packets as far as they had come', () => {
    const from = 600_000;
    const late = playedOf({
      title: '',
      protocol,
      chosenWord: 'chosen',
      actors: [1, 2, 3, 4, 5],
      trace,
      chosen: world.chosen.values(),
      lines: [],
      notes: run.notes,
      from,
    });
    const under = run.packets.filter(([, , sent, until]) => sent < from && until >= from).length;
    const after = run.packets.filter(([, , sent]) => sent >= from).length;
    expect(late.packets).toHaveLength(under + after);
    const picture = animationOf(late);
    expect(picture).not.toMatch(/begin="t\.begin\+-/);
    expect(picture.match(/begin="t\.begin\+0s"/g)!.length).toBeGreaterThanOrEqual(under);
    expect(picture).toContain(`dur="${Math.round((late.until - from) / 1000) / 1000 + 1}s"`);
  });
});

describe('a picture of the stage', () => {
  it('shows the moment: who is down, what is held, and what is on its way', () => {
    const shapes = drawStage(run, 6 * SECOND, 1000);
    const texts = shapes.flatMap((shape) => (shape.type === 'text' ? [shape.text] : []));
    expect(texts).toEqual(expect.arrayContaining(['n1', 'down', '✓ <i>red</i>', '<i>red</i> is chosen']));
    const packets = (at: number): number =>
      drawStage(run, at, 1000).filter((shape) => shape.type === 'path' && shape.strokeWidth !== undefined).length;
    expect(packets(600_000)).toBe(run.packets.filter(([, , sent, until]) => sent <= 600_000 && until > 600_000).length);
    expect(svgOf(shapes, { width: 1000, height: 1000, title: 'Stage', ink: () => '#000' })).not.toContain('<i>');
  });
});
