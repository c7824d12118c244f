import type { Shape } from '#view/picture/shapes.ts';
import type { Colour } from './tokens.ts';
import { visibleText } from '#util/printable.ts';

const TAU = 2 * Math.PI;
const paths = new Map<string, Path2D>();

function pathOf(text: string): Path2D {
  let path = paths.get(text);
  if (path === undefined) paths.set(text, (path = new Path2D(text)));
  return path;
}

export function paintShapes(context: CanvasRenderingContext2D, shapes: readonly Shape[], colour: Colour): void {
  const font = colour('--font-sans');
  context.textBaseline = 'middle';
  context.lineJoin = 'round';
  context.save();
  for (const shape of shapes) {
    if (shape.type === 'clip') {
      context.restore();
      context.save();
      context.beginPath();
      context.rect(shape.x, shape.y, shape.width, shape.height);
      context.clip();
      continue;
    }
    context.globalAlpha = shape.opacity ?? 1;
    const dash = 'dash' in shape ? shape.dash : undefined;
    if (dash !== undefined) context.setLineDash([dash, dash]);
    paint(context, shape, colour, font);
    if (dash !== undefined) context.setLineDash([]);
  }
  context.restore();
}

function paint(
  context: CanvasRenderingContext2D,
  shape: Exclude<Shape, { type: 'clip' }>,
  colour: Colour,
  font: string,
): void {
  switch (shape.type) {
    case 'text':
      context.font = `${shape.bold === true ? '600 ' : ''}${shape.size}px ${font}`;
      context.textAlign = shape.align === 'middle' ? 'center' : (shape.align ?? 'start');
      context.fillStyle = colour(shape.ink);
      context.fillText(visibleText(shape.text), shape.x, shape.y);
      return;
    case 'line':
      context.beginPath();
      for (const [x, y] of shape.points) context.lineTo(x, y);
      context.strokeStyle = colour(shape.stroke);
      context.lineWidth = shape.width;
      context.stroke();
      return;
    case 'path': {
      const path = pathOf(shape.path);
      context.save();
      context.translate(shape.x, shape.y);
      if (shape.turn !== undefined) context.rotate(shape.turn);
      if (shape.fill !== undefined) {
        context.fillStyle = colour(shape.fill);
        context.fill(path);
      }
      if (shape.stroke !== undefined) {
        context.strokeStyle = colour(shape.stroke);
        context.lineWidth = shape.strokeWidth ?? 1;
        context.stroke(path);
      }
      context.restore();
      return;
    }
    case 'dot':
      context.beginPath();
      context.arc(shape.x, shape.y, shape.radius, 0, TAU);
      break;
    case 'rect':
      // There can be thousands of bars, and fillRect is much faster than a path.
      if (shape.radius === undefined && shape.stroke === undefined && shape.fill !== undefined) {
        context.fillStyle = colour(shape.fill);
        return context.fillRect(shape.x, shape.y, shape.width, shape.height);
      }
      context.beginPath();
      context.roundRect(shape.x, shape.y, shape.width, shape.height, shape.radius ?? 0);
  }
  if (shape.fill !== undefined) {
    context.fillStyle = colour(shape.fill);
    context.fill();
  }
  if (shape.stroke === undefined) return;
  context.strokeStyle = colour(shape.stroke);
  context.lineWidth = 'strokeWidth' in shape ? (shape.strokeWidth ?? 1) : 1;
  context.stroke();
}
