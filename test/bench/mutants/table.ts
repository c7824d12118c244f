import { mutants, protocols } from '#protocols/kits.ts';
import { table } from '../../manual/table.ts';
import { HUNTS } from '../../support/protocols/mutant-hunt.ts';
import { median } from '../row.ts';
import { measureMutants, type MutantFigures } from './measure.ts';

const HEAD = [
  'Protocol',
  'Mutants',
  'Controls',
  'Caught from every seed',
  'Controls flagged',
  'Runs needed: median (most)',
  'Found by search',
];

/**
 * Measures mutants, and returns a table with one row per protocol.
 * @param before the current table, which supplies the rows of protocols that are not measured
 * @param names the protocols to measure; all if empty
 * @param tell called after each mutant
 */
export function mutantTables(
  before: string,
  names: readonly string[],
  tell: (name: string, done: number, all: number) => void,
): string {
  const unknown = names.find((name) => !protocols.some((protocol) => protocol.name === name));
  if (unknown !== undefined)
    throw new Error(
      `there is no protocol called ${unknown}; there are ${protocols.map(({ name }) => name).join(', ')}`,
    );
  const isAsked = (name: string): boolean => names.length === 0 || names.includes(name);
  const list = mutants.filter(({ protocol }) => isAsked(protocol));
  const all: MutantFigures[] = [];
  for (const figures of measureMutants(list)) {
    all.push(figures);
    tell(`${figures.mutant.protocol} ${figures.mutant.name}`, all.length, list.length);
  }
  const oldRows = before.split('\n').map((line) => line.slice(2, -2).split(' | '));
  const rows = protocols.flatMap(({ name, title }) => {
    const measured = all.filter(({ mutant }) => mutant.protocol === name);
    return measured.length > 0 ? [rowOf(title, measured)] : oldRows.filter(([first]) => first === title);
  });
  return `${table(HEAD, rows)}\n`;
}

function rowOf(title: string, measured: readonly MutantFigures[]): string[] {
  const broken = measured.filter(({ mutant }) => mutant.control !== true);
  const controls = measured.filter(({ mutant }) => mutant.control === true);
  return [
    title,
    broken.length,
    controls.length,
    broken.filter(({ seeds }) => seeds === HUNTS).length,
    controls.filter(({ seeds }) => seeds > 0).length,
    `${median(broken.map(({ runs }) => runs.median))} (${Math.max(...broken.map(({ runs }) => runs.most))})`,
    broken.filter(({ explored }) => explored !== null && explored.check !== null).length,
  ].map(String);
}
