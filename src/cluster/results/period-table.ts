/** The account as a table of words, for *Results*, the terminal and reports, and as one of numbers for spreadsheets. */
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { csvOf } from '#util/csv.ts';
import { capital, latencyText, momentText } from '#util/format.ts';
import { pluralOf } from '#util/plural.ts';
import { estimateText, type Estimate } from './latencies.ts';
import { CAMPAIGNS_FIELD, periodsJson } from './period-json.ts';
import { quorumWords, SELF_NOMINATION } from './period-story.ts';
import type { IslandRow, Period } from './period.ts';

export interface PeriodColumn {
  readonly key: 'asked' | 'answered' | 'waiting' | 'failed' | 'median' | 'worst' | 'attempts';
  readonly title: string;
  readonly meaning: string;
  cell(row: IslandRow, period: Period): string;
}

export interface PeriodLine {
  readonly period: Period;
  readonly row: IslandRow;
  /** Whether it is the period's first line, which shows `from` and the act. */
  readonly isFirst: boolean;
  readonly from: string;
  readonly island: string;
  /** One for each column. */
  readonly cells: readonly string[];
  readonly note: string;
}

export interface PeriodTable {
  /** The columns of figures, which follow *From*, *What changed* and *Island*. */
  readonly columns: readonly PeriodColumn[];
  readonly lines: readonly PeriodLine[];
}

export function periodTable(periods: readonly Period[], protocol: AnyProtocol): PeriodTable {
  const columns = periodColumns(periods, protocol);
  const moments = momentTexts(periods);
  return { columns, lines: periods.flatMap((period, i) => periodLines(period, moments[i]!, columns, protocol)) };
}

export function periodLines(
  period: Period,
  from: string,
  columns: readonly PeriodColumn[],
  protocol: AnyProtocol,
): PeriodLine[] {
  return period.islands.map((row, index) => ({
    period,
    row,
    isFirst: index === 0,
    from,
    island: namesText(period.islands.length > 1 ? [...row.nodes, ...row.clients] : row.nodes),
    cells: columns.map((column) => column.cell(row, period)),
    note: noteOf(row, period, protocol),
  }));
}

export function periodColumns(periods: readonly Period[], protocol: AnyProtocol): PeriodColumn[] {
  const count = (key: 'asked' | 'answered' | 'waiting' | 'failed', meaning: string): PeriodColumn => ({
    key,
    title: capital(key),
    meaning,
    cell: (row) => String(row[key]),
  });
  const time = (key: 'median' | 'worst', title: string, which: string): PeriodColumn => ({
    key,
    title,
    meaning: `The ${which} time of this row’s ${protocol.leaders ? 'writes' : 'proposals'}, counting those that still wait. “Over” marks a lower bound.`,
    cell: ({ latency, asked, answered, rejected, refused }, { isByHand }) => {
      if (isByHand) return '–';
      // The short wait of the one request that has not failed yet would make the row look fast.
      if (rejected > 0 && answered === 0) return 'no commit';
      if (refused > asked / 2 && answered === 0) return 'no answer';
      return latency === null || (latency[key].open && latency[key].us === 0) ? '–' : estimateText(latency[key]);
    },
  });
  const hasFailures = periods.some(({ islands }) => islands.some(({ failed }) => failed > 0));
  const isTimed = periods.some(({ isByHand, from, to }) => !isByHand && to > from) || !periods.at(-1)?.isByHand;
  return [
    count('asked', 'Requests made on this island in this period. Retries do not count.'),
    count('answered', 'Those of them whose asker learned the outcome in this period.'),
    count('waiting', 'Those of them that still wait at the end of this period.'),
    ...(hasFailures ? [count('failed', 'Those of them that were refused, aborted, given up or lost in a crash.')] : []),
    ...(isTimed ? [time('median', 'Time to answer', 'median'), time('worst', 'Worst', 'longest')] : []),
    { key: 'attempts', ...attemptsColumn(protocol) },
  ];
}

function attemptsColumn(protocol: AnyProtocol): Omit<PeriodColumn, 'key'> {
  const { elections, words } = faceOf(protocol);
  if (!protocol.leaders) {
    if (!elections)
      return { title: 'Aborts', meaning: 'Transactions aborted here.', cell: ({ aborts }) => String(aborts) };
    const title = capital(pluralOf(words.rank));
    return {
      title,
      meaning: `${title} begun on this island in this period.`,
      cell: ({ campaigns }) => String(campaigns),
    };
  }
  if (!elections)
    return {
      title: 'Elections',
      meaning: 'How often a server reported that it had become the leader.',
      cell: ({ won }) => (won === 0 ? '–' : `${won} won`),
    };
  const remark = elections.hasSelfNomination
    ? `One election has several campaigns, since ${SELF_NOMINATION}.`
    : 'Pre-votes do not count.';
  return {
    title: 'Elections',
    meaning: `Campaigns begun on this island in this period, and elections won, whenever they began. ${remark}`,
    cell: ({ campaigns, won }) => (campaigns + won === 0 ? '0' : `${campaigns} (${won} won)`),
  };
}

function noteOf(row: IslandRow, { isByHand, violations }: Period, protocol: AnyProtocol): string {
  const { nodes, down, quorum, answered, rejected, lost, earlier, catchUps, blocked, latency, slowestRead } = row;
  const caughtUp = catchUps.filter(({ learned, own, left }) => left === 0 && learned > own);
  const slowest = isByHand
    ? ''
    : `${earlier.answered > 1 ? ', the slowest' : ''} after ${latencyText(earlier.longest ?? 0)}`;
  const within = isByHand ? '' : ` in ${latencyText(Math.max(0, ...caughtUp.map(({ us }) => us)))}`;
  return [
    violations.length > 0 && 'a check failed in this period',
    !quorum && (nodes.length === 0 ? 'no server' : quorumWords(protocol).none),
    down.length > 0 && `${nodeList(down)} down`,
    blocked.nodes.length > 0 && `${nodeList(blocked.nodes)} blocked`,
    rejected > 0 && answered > 0 && !isByHand && `times omit ${rejected} aborted`,
    row.won > row.campaigns && faceOf(protocol).elections && 'the winning campaign began earlier',
    lost > 0 && `${lost} lost to another value`,
    slowestRead > 2 * (latency?.worst.us ?? 0) && `a read took ${latencyText(slowestRead)}`,
    earlier.answered > 0 && `${earlier.answered} earlier answered${slowest}`,
    earlier.failed > 0 && `${earlier.failed} earlier failed`,
    earlier.waiting > 0 && `${earlier.waiting} earlier waiting`,
    caughtUp.length > 0 && `${nodeList(caughtUp.map(({ node }) => node))} caught up${within}`,
    ...row.behind.map(({ node, count }) => `${nodeList([node])} behind by ${count}`),
  ]
    .filter(Boolean)
    .join('; ');
}

/** Formats the periods' starts, such as `0:09`, with as few decimals as tell them apart. By hand, they are empty. */
export function momentTexts(periods: readonly Pick<Period, 'from' | 'isByHand'>[], decimalsMin = 0): string[] {
  const tellsApart = (unit: number): boolean =>
    periods.every(
      ({ from }, i) =>
        i === 0 || from === periods[i - 1]!.from || Math.floor(from / unit) > Math.floor(periods[i - 1]!.from / unit),
    );
  const decimals = tellsApart(1_000_000) ? 0 : tellsApart(100_000) ? 1 : 3;
  return periods.map(({ from, isByHand }) => (isByHand ? '' : momentText(from, Math.max(decimals, decimalsMin))));
}

export function periodsMarkdown(periods: readonly Period[], protocol: AnyProtocol): string {
  const { columns, lines } = periodTable(periods, protocol);
  return [
    ['From', 'What changed', 'Island', ...columns.map(({ title }) => title), 'Notes'],
    ['---', '---', '---', ...columns.map(() => '---:'), '---'],
    ...lines.map(({ isFirst, from, period, island, cells, note }) => [
      ...(isFirst ? [from, period.act] : ['', '']),
      island,
      ...cells,
      note,
    ]),
  ]
    .map((cells) => `| ${cells.map((cell) => cell.replace(/[\\|*_`<>[\]&~]/g, '\\$&')).join(' | ')} |\n`)
    .join('');
}

const SHEET_HEAD = [
  'from_s', 'to_s', 'act', 'nodes', 'down', 'clients', 'quorum', 'asked', 'answered', 'lost', 'waiting', 'failed',
  'median_s', 'median_is_bound', 'worst_s', 'worst_is_bound', CAMPAIGNS_FIELD, 'won', 'aborts', 'decisions',
  'earlier_answered', 'earlier_lost', 'earlier_failed', 'earlier_waiting', 'earlier_longest_s',
]; // prettier-ignore

/** Every row is complete and has plain numbers, so that a spreadsheet can sort and chart it. */
export function periodsCsv(periods: readonly Period[], protocol: AnyProtocol, separator = ','): string {
  const seconds = (us: number | null) => (us === null ? '' : us / 1_000_000);
  const time = (estimate?: Estimate) => (estimate ? [seconds(estimate.us), estimate.open] : ['', '']);
  const rows = periodsJson(periods, protocol).flatMap(({ from, to, act, islands }) =>
    islands.map(({ earlier, latency, ...row }) => [
      seconds(from), seconds(to), act, ...[row.nodes, row.down, row.clients].map(namesText), row.quorum,
      row.asked, row.answered, row.lost, row.waiting, row.failed, ...time(latency?.median), ...time(latency?.worst),
      row[CAMPAIGNS_FIELD] ?? '', row.won ?? '', row.aborts ?? '', row.decisions,
      earlier.answered, earlier.lost, earlier.failed, earlier.waiting, seconds(earlier.longest),
    ]),
  ); // prettier-ignore
  return csvOf([SHEET_HEAD, ...rows], separator);
}

/** Spreadsheets split pasted text at tabs. */
export function periodsTsv(periods: readonly Period[], protocol: AnyProtocol): string {
  return periodsCsv(periods, protocol, '\t');
}

function namesText(nodes: readonly NodeId[]): string {
  return nodes.map(nameOf).join(' ');
}
