/** The atlas as a job: a piece is a cell, or the run that one opens, and whichever thread plays it finds the same. */
import type { RunFile } from '../cluster/run-file/run-file.ts';
import { graphNamed, rowNamed, type Cell, type Example, type Place, type Question } from './atlas.ts';
import { classes } from './classes.ts';
import { exampleRun } from './example.ts';
import { play, type StartCluster } from './trial.ts';

/** The runs of one cell. */
export interface AtlasPiece extends Place, Pick<Question, 'seed' | 'seeds' | 'engine'> {
  readonly type: 'atlas';
}

export type AtlasNews =
  /** So many runs of a cell are over. */
  { readonly type: 'progress'; readonly runs: number } | { readonly type: 'cell'; readonly cell: Cell };

export function* atlasJob(
  { row, graph, seed: first, seeds, engine }: AtlasPiece,
  start: StartCluster,
): Generator<AtlasNews, readonly Cell[]> {
  const after: number[] = [];
  let outcomes = '';
  for (let seed = first; seed < first + seeds; seed++) {
    const tried = play({ row: rowNamed(row), graph: graphNamed(graph), seed, engine }, start);
    outcomes += classes.find(({ name }) => name === tried.class)!.letter;
    if (tried.after !== null) after.push(tried.after);
    yield { type: 'progress', runs: outcomes.length };
  }
  after.sort((a, b) => a - b);
  return [
    { row, graph, outcomes, after: rounded(after[Math.floor(after.length / 2)]), slowest: rounded(after.at(-1)) },
  ];
}

/** Gives out cells, and gathers them. */
export class AtlasPlan {
  private readonly cells: Cell[] = [];
  private readonly rest: AtlasPiece[];

  /** @param places the cells that are still missing */
  constructor({ seed, seeds, engine }: Question, places: readonly Place[]) {
    this.rest = places.map((place) => ({ type: 'atlas', ...place, seed, seeds, engine }));
  }

  next(): AtlasPiece | null {
    return this.rest.shift() ?? null;
  }

  take(): AtlasNews[] {
    return [];
  }

  end(_piece: AtlasPiece, cells: readonly Cell[]): AtlasNews[] {
    this.cells.push(...cells);
    return cells.map((cell) => ({ type: 'cell', cell }));
  }

  result(): readonly Cell[] {
    return this.cells;
  }
}

/** The run that a cell opens. */
export interface ExamplePiece {
  readonly type: 'atlas-example';
  readonly example: Example;
  /** Version of the program that writes it. */
  readonly app: string;
}

export interface PlayedExample {
  readonly type: 'example';
  /** From the poster. */
  readonly file: string;
  readonly run: RunFile;
}

export function* exampleJob({ example, app }: ExamplePiece, start: StartCluster): Generator<PlayedExample, null> {
  yield { type: 'example', file: example.file, run: exampleRun(example, app, start) };
  return null;
}

/** Gives out examples, and tells of each run; it keeps none. */
export class ExamplePlan {
  private readonly rest: ExamplePiece[];

  constructor(examples: readonly Example[], app: string) {
    this.rest = examples.map((example) => ({ type: 'atlas-example', example, app }));
  }

  next(): ExamplePiece | null {
    return this.rest.shift() ?? null;
  }

  take(_piece: ExamplePiece, played: PlayedExample): readonly PlayedExample[] {
    return [played];
  }

  end(): readonly PlayedExample[] {
    return [];
  }

  result(): null {
    return null;
  }
}

function rounded(timeouts: number | undefined): number | null {
  return timeouts === undefined ? null : Number(timeouts.toFixed(1));
}
