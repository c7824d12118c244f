import type { Shape } from '#view/picture/shapes.ts';
import { hasLink, type Graph } from './graphs.ts';

/** Sizes are in pixels. */
const RADIUS = 11;
const ARROW = 'M-3,-3L2.5,0L-3,3Z';

export function graphShapes(graph: Graph, x: number, y: number): Shape[] {
  const places = Array.from({ length: graph.servers }, (_, i) => {
    const angle = (2 * Math.PI * i) / graph.servers - Math.PI / 2;
    return [x + RADIUS * Math.cos(angle), y + RADIUS * Math.sin(angle)] as const;
  });
  const links = graph.links.flatMap(([from, to]): Shape[] => {
    const [a, b] = [places[from]!, places[to]!];
    const both = hasLink(graph, to, from);
    if (both && from > to) return [];
    const line: Shape = { type: 'line', points: [a, b], stroke: '--text-2', width: 1.2 };
    if (both) return [line];
    const turn = Math.atan2(b[1] - a[1], b[0] - a[0]);
    return [
      line,
      {
        type: 'path',
        path: ARROW,
        x: a[0] + 0.6 * (b[0] - a[0]),
        y: a[1] + 0.6 * (b[1] - a[1]),
        turn,
        fill: '--text-2',
      },
    ];
  });
  const dots = places.map(([cx, cy], i): Shape => ({
    type: 'dot',
    x: cx,
    y: cy,
    radius: i === 0 ? 4 : 2.5,
    fill: i === 0 ? '--accent' : '--text-2',
  }));
  return [...links, ...dots];
}
