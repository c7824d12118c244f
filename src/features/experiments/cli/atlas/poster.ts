import {
  exampleOf,
  graphNamed,
  mainClass,
  rowNamed,
  type AtlasCell,
  type AtlasParameters,
} from '#features/experiments/atlas/atlas.ts';
import { outcomeClasses } from '#features/experiments/atlas/classes.ts';
import type { Graph } from '#features/experiments/atlas/graphs.ts';
import { textWidth, type Shape } from '#view/picture/shapes.ts';
import { lightInk, svgOf } from '#view/picture/svg.ts';
import { graphShapes } from '#features/experiments/atlas/graph-shapes.ts';
import { atlasSections, classInks, outcomesText, rarerClasses } from '#features/experiments/atlas/looks.ts';

/** Layout sizes are in pixels. */
const MARGIN = 20;
const LABELS = 240;
const CELL_WIDTH = 31;
const CELL_HEIGHT = 24;
const GRAPH = 34;
const HEAD = 40;
const GAP = 16;
const TITLE = 13;
/** The width of bold text relative to regular text. */
const BOLD = 1.1;
/** Columns per band; further graphs wrap to the next band. */
const COLUMNS = 31;
const WIDTH = 2 * MARGIN + LABELS + COLUMNS * CELL_WIDTH + GAP;

interface Group {
  readonly title: string;
  readonly graphs: readonly Graph[];
  readonly x: number;
  readonly y: number;
}

interface Anchor {
  readonly x: number;
  readonly y: number;
  readonly file: string;
  readonly text: string;
}

export function posterOf(
  question: AtlasParameters,
  cells: readonly AtlasCell[],
  title: string,
  graphs: readonly string[],
): string {
  const rows = question.rows.map(rowNamed);
  const groups = layOutGroups(graphs.map(graphNamed), HEAD + GRAPH + rows.length * CELL_HEIGHT + GAP);
  const shapes: Shape[] = [{ type: 'text', x: MARGIN, y: 28, text: title, ink: '--text', size: 20, bold: true }];
  const anchors: Anchor[] = [];
  for (const { title: heading, graphs: own, x, y } of groups) {
    shapes.push({ type: 'text', x, y: y + 12, text: heading, ink: '--text', size: TITLE, bold: true });
    for (const [column, graph] of own.entries()) {
      const left = x + column * CELL_WIDTH;
      shapes.push({
        type: 'text',
        x: left + CELL_WIDTH / 2,
        y: y + 31,
        text: graph.name,
        ink: '--text-3',
        size: 10,
        align: 'middle',
      });
      shapes.push(...graphShapes(graph, left + CELL_WIDTH / 2, y + HEAD + GRAPH / 2 - 2));
      for (const [line, row] of rows.entries()) {
        const top = y + HEAD + GRAPH + line * CELL_HEIGHT;
        const cell = cells.find((one) => one.row === row.name && one.graph === graph.name);
        if (cell === undefined) continue;
        shapes.push(...cellShapes(cell, left, top));
        const { file } = exampleOf(question, cell);
        anchors.push({ x: left, y: top, file, text: `${row.title}, graph ${graph.name}: ${outcomesText(cell)}` });
      }
    }
    if (x > MARGIN + LABELS) continue;
    for (const [line, row] of rows.entries()) {
      shapes.push({
        type: 'text',
        x: MARGIN,
        y: y + HEAD + GRAPH + (line + 0.5) * CELL_HEIGHT,
        text: row.title,
        ink: '--text',
        size: 12,
      });
    }
  }
  const bottom = Math.max(...groups.map(({ y }) => y)) + HEAD + GRAPH + rows.length * CELL_HEIGHT + GAP;
  shapes.push(...legend(bottom, question));
  const height = bottom + (outcomeClasses.length + 1) * 22 + MARGIN;
  const svg = svgOf(shapes, { width: WIDTH, height, title, ink: lightInk });
  return svg.replace('</svg>', () => `${anchors.map(anchorSvg).join('\n')}\n</svg>`);
}

/** Lays out groups left to right, wrapping as needed. @param high height of a group, including its rows */
function layOutGroups(graphs: readonly Graph[], high: number): Group[] {
  const groups: Group[] = [];
  let [x, y] = [MARGIN + LABELS, 50];
  for (const { capable, title } of atlasSections) {
    const own = graphs.filter((graph) => graph.capable === capable);
    const bands = Math.ceil(own.length / COLUMNS);
    for (let band = 0; band < bands; band++) {
      const part = own.slice(Math.ceil((own.length * band) / bands), Math.ceil((own.length * (band + 1)) / bands));
      const heading = band === 0 ? title : `${title}, continued`;
      const wide = Math.max(part.length * CELL_WIDTH, BOLD * textWidth(heading, TITLE));
      if (x > MARGIN + LABELS && x + wide > WIDTH) [x, y] = [MARGIN + LABELS, y + high];
      groups.push({ title: heading, graphs: part, x, y });
      x += wide + GAP;
    }
  }
  return groups;
}

function cellShapes(cell: AtlasCell, x: number, y: number): Shape[] {
  const main = mainClass(cell);
  const others = rarerClasses(cell)
    .map(({ letter }) => letter)
    .join('');
  const { fill, text: ink } = classInks[main.name];
  const middle = y + CELL_HEIGHT / 2 - 0.5;
  return [
    {
      type: 'rect',
      x: x + 1,
      y: y + 1,
      width: CELL_WIDTH - 2,
      height: CELL_HEIGHT - 2,
      radius: 3,
      fill,
      stroke: '--line-strong',
    },
    {
      type: 'text',
      x: x + (others === '' ? CELL_WIDTH / 2 : 10),
      y: middle,
      text: main.letter,
      ink,
      size: 13,
      bold: true,
      align: 'middle',
    },
    ...(others === ''
      ? []
      : [{ type: 'text', x: x + 16, y: middle + 4, text: others.toLowerCase(), ink, size: 9 } as const]),
  ];
}

function legend(top: number, { seeds }: AtlasParameters): Shape[] {
  const lines = outcomeClasses.flatMap(({ name, letter, title, meaning }, i): Shape[] => {
    const y = top + i * 22;
    return [
      {
        type: 'rect',
        x: MARGIN,
        y: y + 2,
        width: 22,
        height: 18,
        radius: 3,
        fill: classInks[name].fill,
        stroke: '--line-strong',
      },
      {
        type: 'text',
        x: MARGIN + 11,
        y: y + 11,
        text: letter,
        ink: classInks[name].text,
        size: 12,
        bold: true,
        align: 'middle',
      },
      { type: 'text', x: MARGIN + 32, y: y + 11, text: title, ink: '--text', size: 12, bold: true },
      { type: 'text', x: MARGIN + 160, y: y + 11, text: meaning, ink: '--text-2', size: 12 },
    ];
  });
  const note = `${seeds} runs a cell. A large letter is what most of them came to; small letters are what others did. The large dot is the server that leads when the network is cut.`;
  return [
    ...lines,
    { type: 'text', x: MARGIN, y: top + outcomeClasses.length * 22 + 11, text: note, ink: '--text-2', size: 12 },
  ];
}

function anchorSvg({ x, y, file, text }: Anchor): string {
  return `<a href="${file}"><rect x="${x}" y="${y}" width="${CELL_WIDTH}" height="${CELL_HEIGHT}" fill-opacity="0"><title>${text.replaceAll('&', '&amp;')}</title></rect></a>`;
}
