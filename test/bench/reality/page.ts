/** Writes into the manual how many predictions miss, and the cases in which they do. */
import { table } from '../../manual/table.ts';
import { isMiss, SYSTEMS, TITLES, type System } from './cases.ts';
import type { Series } from './real.ts';
import { FIGURES, figureText, type MeasuredCase } from '#cluster/checks/reality/table.ts';
import { systems } from '#protocols/systems.ts';

export type Measurements = Record<string, Partial<Record<System, Series>> & { readonly machine: string }>;
export type Predictions = Record<string, Partial<Record<System, number>>>;

const PART = /(?<=<!-- written by the reality bench -->\n)[\s\S]*?(?=<!-- end -->)/;

export const figure = figureText;

/** @throws Error if the page has no place for the table. */
export function withTable(page: string, measured: readonly MeasuredCase[], real: Measurements): string {
  if (!PART.test(page)) throw new Error('the page has no <!-- written by the reality bench --> … <!-- end -->');
  const names = [...new Set(measured.map(({ name }) => name))];
  const head = ['Case', 'Servers/clients/ms', 'Figure', ...SYSTEMS.flatMap((system) => [TITLES[system], 'Predicted'])];
  const misses = measured.filter((one) => isMiss(one.predicted, one.real));
  const count = `Of ${measured.length} predictions in ${names.length} cases, ${misses.length} miss. These are the cases with a miss:`;
  const rows = [...new Set(misses.map(({ name }) => name))].map((name) => {
    const own = measured.filter((one) => one.name === name);
    const { title, values, figure: kind } = own[0]!;
    const { unit } = FIGURES[kind];
    return [
      `\`${name}\`: ${title}`,
      [values.servers, values.clients ?? 0, values.latency! / 1000].join('/'),
      unit === '' ? kind : `${kind},${unit}`,
      ...SYSTEMS.flatMap((system) => cells(own.find((one) => one.system === system))),
    ];
  });
  const machines = [...new Set(names.map((name) => real[name]!.machine))].join(', and with ');
  const method = `Measured with ${machines}.`;
  const known = systems.flatMap(({ differences }) => Object.values(differences).map((text) => `- ${text}`)).join(';\n');
  return page.replace(
    PART,
    () => `\n${count}\n\n${table(head, rows)}\n\n${method}\n\nKnown differences:\n\n${known}.\n\n`,
  );
}

function cells(one: MeasuredCase | undefined): string[] {
  if (one === undefined) return ['', ''];
  const { real, predicted } = one;
  const [low, high] = one.range.map(figure);
  const error = Math.round(100 * (predicted / real - 1));
  const text =
    figure(predicted) +
    (error !== 0 && Number.isFinite(error) ? ` (${error > 0 ? '+' : '−'}${Math.abs(error)} %)` : '');
  return [
    figure(real) + (low === high ? '' : ` (${low}–${high})`),
    isMiss(predicted, real) ? `**${text}, a miss**` : text,
  ];
}
