/** The atlas as a job. Each deterministic piece is one cell or one example run. */
import type { RunFile } from '#cluster/run-file/run-file.ts';
import { ListPlan } from '#util/list-plan.ts';
import {
  graphNamed,
  rowNamed,
  type AtlasCell,
  type AtlasExample,
  type CellKey,
  type AtlasParameters,
} from './atlas.ts';
import { outcomeClasses } from './classes.ts';
import { playTrial, type StartCluster } from './trial.ts';

export interface AtlasPiece extends CellKey, Pick<AtlasParameters, 'seed' | 'seeds' | 'engine'> {
  readonly type: 'atlas';
}

export function* atlasJob(
  { row, graph, seed: first, seeds, engine }: AtlasPiece,
  start: StartCluster,
): Generator<{ readonly type: 'progress'; readonly runs: number }, AtlasCell> {
  const after: number[] = [];
  let outcomes = '';
  for (let seed = first; seed < first + seeds; seed++) {
    const tried = playTrial({ row: rowNamed(row), graph: graphNamed(graph), seed, engine }, start);
    outcomes += outcomeClasses.find(({ name }) => name === tried.class)!.letter;
    if (tried.after !== null) after.push(tried.after);
    yield { type: 'progress', runs: outcomes.length };
  }
  after.sort((a, b) => a - b);
  return { row, graph, outcomes, after: rounded(after[Math.floor(after.length / 2)]), slowest: rounded(after.at(-1)) };
}

export function atlasPlan(
  { seed, seeds, engine }: AtlasParameters,
  places: readonly CellKey[],
): ListPlan<AtlasPiece, AtlasCell> {
  return new ListPlan({ from: 0, to: places.length }, (i) => ({ type: 'atlas', ...places[i]!, seed, seeds, engine }));
}

export interface ExamplePiece {
  readonly type: 'atlas-example';
  readonly example: AtlasExample;
  readonly app: string;
}

export function examplePlan(examples: readonly AtlasExample[], app: string): ListPlan<ExamplePiece, RunFile> {
  return new ListPlan({ from: 0, to: examples.length }, (i) => ({ type: 'atlas-example', example: examples[i]!, app }));
}

function rounded(timeouts: number | undefined): number | null {
  return timeouts === undefined ? null : Number(timeouts.toFixed(1));
}
