/** The account as data: for `--json` and the library, and for spreadsheets. */
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { csvOf } from '#util/csv.ts';
import { ROW_FIELDS, type RowField } from './period-fields.ts';
import type { IslandRow, Period } from '#cluster/results/period.ts';

type RowJson = { readonly [name in keyof typeof ROW_FIELDS]: ReturnType<(typeof ROW_FIELDS)[name]['json']> };

/** The columns of version 1.3 keep their places, so the period's title follows them. */
const TITLE_COLUMN = 25;

const fields = Object.entries(ROW_FIELDS) as [string, RowField<unknown>][];

export function periodsJson(periods: readonly Period[], protocol: AnyProtocol) {
  const rowJson = (row: IslandRow, period: Period) =>
    Object.fromEntries(fields.map(([name, field]) => [name, field.json(row, protocol, period)])) as RowJson;
  return periods.map((period) => {
    const { from, to, seq, act, title, difference, islands } = period;
    return {
      from,
      to,
      seq,
      act,
      title,
      ...(difference && { difference }),
      islands: islands.map((row) => rowJson(row, period)),
    };
  });
}

/** Every row is complete and has plain numbers, so that a spreadsheet can sort and chart it. */
export function periodsCsv(periods: readonly Period[], protocol: AnyProtocol, separator = ','): string {
  const head = ['from_s', 'to_s', 'act', ...fields.flatMap(([, { csv = {} }]) => Object.keys(csv))];
  const rows = periods.flatMap((period) =>
    period.islands.map((row) => {
      const figures = fields.flatMap(([, field]) =>
        Object.values(field.csv ?? {}).map((of) => of(field.json(row, protocol, period)) ?? ''),
      );
      const { from, to, act, title } = period;
      return [from / 1_000_000, to / 1_000_000, act, ...figures].toSpliced(TITLE_COLUMN, 0, title);
    }),
  );
  return csvOf([head.toSpliced(TITLE_COLUMN, 0, 'title'), ...rows], separator);
}
