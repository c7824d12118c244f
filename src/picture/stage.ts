/** The cluster at a moment, as a picture: islands, nodes with what they hold, packets on their way. */
import type { Played } from './handout/data.ts';
import { textWidth, type Shape } from './shapes.ts';

const NODE = 54;
const ISLAND = 220;

function inkOf(owner: number): string {
  return owner > 0 ? `--node-${owner}` : '--text-3';
}

/** @param size of the picture, px: it is a square */
export function drawStage(run: Played, at: number, size: number): Shape[] {
  const scale = size / 100;
  const placeOf = (node: number) => {
    const { x, y } = run.nodes.find((one) => one.node === node)!;
    return { x: x * scale, y: y * scale };
  };
  const shapes: Shape[] = [];
  const groups = run.islands.findLast((one) => one.at <= at)?.groups ?? [];
  const unit = size / 1000;
  for (const group of groups) {
    const places = group.filter((node) => run.nodes.some((one) => one.node === node)).map(placeOf);
    const [first] = places;
    if (first === undefined) continue;
    // Round at its corners, and whole within.
    shapes.push({
      type: 'path',
      path: `M${places.map(({ x, y }) => `${x} ${y}`).join('L')}Z`,
      x: 0,
      y: 0,
      fill: '--island',
    });
    for (const [i, { x, y }] of places.entries()) {
      const next = places[i + 1] ?? first;
      shapes.push({
        type: 'line',
        points: [
          [x, y],
          [next.x, next.y],
        ],
        stroke: '--island',
        width: ISLAND * unit,
      });
    }
    shapes.push(
      ...places.map(({ x, y }): Shape => ({ type: 'dot', x, y, radius: (ISLAND / 2) * unit, fill: '--island' })),
    );
    for (const [i, a] of places.entries())
      for (const b of places.slice(i + 1))
        shapes.push({
          type: 'line',
          points: [
            [a.x, a.y],
            [b.x, b.y],
          ],
          stroke: '--island-line',
          width: 2.5 * unit,
        });
  }
  for (const [from, to, sent, until, share, kind, owner] of run.packets) {
    if (sent > at || at >= until) continue;
    const [a, b, look] = [placeOf(from), placeOf(to), run.kinds[kind]!];
    const gone = ((at - sent) / Math.max(1, until - sent)) * Math.abs(share);
    const [x, y] = [a.x + (b.x - a.x) * gone, a.y + (b.y - a.y) * gone];
    const ink = inkOf(owner);
    shapes.push({
      type: 'path',
      path: scaled(look.path, scale),
      x,
      y,
      fill: look.hollow ? '--island' : ink,
      stroke: ink,
      strokeWidth: 4.5 * unit,
    });
    if (look.letter !== '')
      shapes.push({
        type: 'text',
        x,
        y: y + look.drop * scale,
        text: look.letter,
        ink: look.hollow ? ink : '--on-node',
        size: 25 * unit,
        bold: true,
        align: 'middle',
      });
  }
  const decision = run.chosen.findLast((one) => one.at <= at);
  for (const { node, name } of run.nodes) {
    const { x, y } = placeOf(node);
    const isDown = run.downs.some(([who, from, until]) => who === node && from <= at && at < until);
    const badge = run.badges.findLast((one) => one.node === node && one.at <= at);
    const opacity = isDown ? 0.35 : 1;
    if (decision?.nodes.includes(node) === true)
      shapes.push(
        { type: 'dot', x, y, radius: (NODE + 11) * unit, fill: '--chosen', opacity },
        { type: 'dot', x, y, radius: (NODE + 5) * unit, fill: '--island', opacity },
      );
    shapes.push(
      { type: 'dot', x, y, radius: NODE * unit, fill: inkOf(node), opacity },
      { type: 'text', x, y, text: name, ink: '--on-node', size: 32 * unit, bold: true, align: 'middle', opacity },
    );
    const text = isDown ? 'down' : badge === undefined ? '' : `${badge.knows ? '✓ ' : ''}${badge.text}`;
    if (text !== '')
      shapes.push({
        type: 'text',
        x,
        y: y + 86 * unit,
        text,
        ink: badge?.knows === true ? '--chosen-text' : '--text',
        size: 27 * unit,
        bold: true,
        align: 'middle',
      });
  }
  if (decision !== undefined) {
    const text = 40 * unit;
    shapes.push({
      type: 'text',
      x: size / 2,
      y: 30 * unit + text / 2,
      text: decision.text,
      ink: '--chosen-text',
      size: Math.min(text, (0.95 * size * text) / textWidth(decision.text, text)),
      bold: true,
      align: 'middle',
    });
  }
  return shapes;
}

/** The same path, larger. It has letters and numbers only, and no number that is a flag but in arcs. */
function scaled(path: string, scale: number): string {
  return path.replace(
    /A([\d.]+) ([\d.]+) 0 1 1 (-?[\d.]+) (-?[\d.]+)|-?\d+(?:\.\d+)?/g,
    (found, a?: string, b?: string, x?: string, y?: string) => {
      const by = (text: string): number => Math.round(Number(text) * scale * 100) / 100;
      return a === undefined ? String(by(found)) : `A${by(a)} ${by(b!)} 0 1 1 ${by(x!)} ${by(y!)}`;
    },
  );
}
