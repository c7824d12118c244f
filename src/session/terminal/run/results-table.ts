/** Lays out the table of periods for a terminal. */
import { estimateText } from '#cluster/results/latencies.ts';
import { momentTexts, periodColumns, periodLines, type PeriodLine } from '#cluster/results/period-table.ts';
import type { Period } from '#cluster/results/period.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { columnsOf } from '#util/graphemes.ts';
import { COLUMNS_MAX, padEnd, wrap } from './wrap.ts';

/** With more periods, those between the first and the last few are summed up in a line. */
const PERIODS_MAX = 12;
const ENDS_KEPT = 4;
const GAP = '  ';

/** @param withActs false below the story, which has named them */
export function resultsLines(periods: readonly Period[], protocol: AnyProtocol, withActs = true): string[] {
  const columns = periodColumns(periods, protocol);
  const moments = momentTexts(periods);
  const isShown = (index: number): boolean =>
    periods.length <= PERIODS_MAX || index < ENDS_KEPT || index >= periods.length - ENDS_KEPT;
  const lines = periods.flatMap((period, index) =>
    isShown(index) ? periodLines(period, moments[index]!, columns, protocol) : [],
  );
  const folded = periods.filter((_, index) => !isShown(index));
  const widthOf = (title: string, text: (line: PeriodLine) => string): number =>
    Math.max(title.length, ...lines.map((line) => columnsOf(text(line))));
  const widths = columns.map(({ title }, index) => widthOf(title, ({ cells }) => cells[index]!));
  const figures = (cells: readonly string[]): string =>
    cells.map((cell, index) => GAP + cell.padStart(widths[index]!)).join('');
  const titles = figures(columns.map(({ title }) => title));
  const indent = widthOf('From', ({ from }) => from) + GAP.length;
  const left = Math.min(indent + widthOf('Island', islandOf), COLUMNS_MAX - titles.length);
  const blank = ' '.repeat(indent);

  function linesOf(line: PeriodLine): string[] {
    const { isFirst, from, period, cells, note } = line;
    const hasHeading = withActs && isFirst && period.kind !== 'start';
    const start = (isFirst && !hasHeading ? from : '').padEnd(indent) + islandOf(line);
    const fits = columnsOf(start) <= left;
    const row = padEnd(fits ? start : '', left) + figures(cells);
    const noted = (row + GAP + note).trimEnd();
    return [
      ...(isFirst && folded.length > 0 && period === periods.at(-ENDS_KEPT)
        ? wrap('…'.padEnd(indent) + foldText(folded), indent)
        : []),
      ...(hasHeading ? wrap(`${from.padEnd(indent)}${period.act}:`, indent) : []),
      ...(fits ? [] : wrap(start, indent)),
      ...(columnsOf(noted) <= COLUMNS_MAX ? [noted] : [row, ...wrap(`${blank}${GAP}(${note})`, indent + 3)]),
    ];
  }

  return [padEnd(`${'From'.padEnd(indent)}Island`, left) + titles, ...lines.flatMap(linesOf)];
}

function islandOf({ period, island }: PeriodLine): string {
  return period.islands.length === 1 ? 'all' : island;
}

function foldText(periods: readonly Period[]): string {
  const rows = periods.flatMap(({ islands }) => islands);
  const sums = (['asked', 'answered', 'waiting', 'failed'] as const).map(
    (key) => `${rows.reduce((sum, row) => sum + row[key], 0)} ${key}`,
  );
  const [worst] = rows.flatMap(({ latency }) => latency?.worst ?? []).sort((a, b) => b.us - a.us);
  if (worst !== undefined) sums.push(`worst ${estimateText(worst)}`);
  return `${periods.length} more periods: ${sums.join(', ')}; --json has them all`;
}
