import { latencyText } from '#util/format.ts';
import type { Measured } from './measured.ts';
import { latencyIn, P99_SAMPLES_MIN } from '#cluster/results/summary.ts';
import type { Estimate } from '#cluster/results/latencies.ts';
import { estimateText } from '#view/results/service-text.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { matchName } from '#util/spelling.ts';

export interface Figure {
  readonly value: number;
  /** The value is only a lower bound. */
  readonly open: boolean;
  /** The run never answered, and `value` only keeps its place after the other runs. */
  readonly unknown?: true;
}

export interface MeasureColumn {
  /** The column's name in files and on the command line. */
  readonly id: string;
  readonly title: string;
  readonly meaning: string;
  /** Unit of the values in files; empty for a count. */
  readonly unit: string;
  value(measured: Measured): number | null;
  /** Whether the value is only a lower bound. @default false */
  isOpen?(measured: Measured): boolean;
  /** The quantile of latency that the value estimates. It can fall as far as `Measured.least`. */
  readonly quantile?: 'median' | 'p99';
  text(value: number): string;
  /** Null if no value is better than another. */
  readonly best: 'lowest' | 'highest' | null;
  /** A run that was asked and never answered is worse than any other. */
  readonly needsAnswer?: true;
  /** A run's value is 1 or 0, and many seeds have one figure: the mean. */
  readonly isShare?: true;
  /** Names what a protocol would need for this measure; false if it has it. */
  lacks?(protocol: AnyProtocol): string | false;
}

export const hasCampaigns = (protocol: AnyProtocol): boolean => Boolean(faceOf(protocol).elections);

const lacksLeader = ({ leaders }: AnyProtocol) => !leaders && 'elected leader';

const count = (value: number): string => value.toLocaleString('en');

/** Rounds to three significant figures. */
const short = (value: number): string => String(Number(value.toPrecision(3)));

function bytesText(value: number): string {
  return value < 1000
    ? `${short(value)} B`
    : value < 1_000_000
      ? `${short(value / 1000)} kB`
      : `${short(value / 1_000_000)} MB`;
}

/** An abort costs messages too, but aborts alone give no figure, except in old shards. */
const perDecision = (value: number, { decisions, aborts = 0, asked }: Measured): number | null =>
  decisions + (asked === undefined ? aborts : 0) === 0 ? null : value / (decisions + aborts);

function latencyColumn(
  id: string,
  title: string,
  meaning: string,
  of: (measured: Measured) => Estimate | null,
  more: Pick<MeasureColumn, 'needsAnswer' | 'lacks' | 'quantile'> = {},
): MeasureColumn {
  return {
    ...more,
    id,
    title,
    meaning,
    unit: 'µs',
    value: (measured) => of(measured)?.us ?? null,
    isOpen: (measured) => of(measured)?.open === true,
    text: latencyText,
    best: 'lowest',
  };
}

/** A run that has met a known difference of its system has no figures. */
function whileImitated(column: MeasureColumn): MeasureColumn {
  return {
    ...column,
    value: (measured) => (measured.reality?.unimitated ? null : column.value(measured)),
    ...(column.isOpen && { isOpen: (measured) => !measured.reality?.unimitated && column.isOpen!(measured) }),
  };
}

/** The columns of CSV and JSON files. Append new ones, because programs may read columns by position. */
const fileColumns: readonly MeasureColumn[] = (
  [
    {
      id: 'decisions',
      title: 'Decisions',
      meaning:
        'Client values that were chosen. An aborted transaction does not count, nor does a retry that enters a log again.',
      unit: '',
      value: ({ decisions }) => decisions,
      text: count,
      best: 'highest',
    },
    {
      id: 'messages',
      title: 'Messages per decision',
      meaning:
        'All messages from one server to another, also heartbeats, elections and announcements, divided by the number of decisions and aborts.',
      unit: '',
      value: (measured) => perDecision(measured.messages, measured),
      text: short,
      needsAnswer: true,
      best: 'lowest',
    },
    {
      id: 'bytes',
      title: 'Bytes per decision',
      meaning: 'Bytes in these messages, divided by the number of decisions and aborts.',
      unit: 'bytes',
      value: (measured) => perDecision(measured.bytes, measured),
      text: bytesText,
      needsAnswer: true,
      best: 'lowest',
    },
    latencyColumn('median', 'Median wait', 'The median latency, under its earlier name.', ({ median }) => median, {
      quantile: 'median',
      needsAnswer: true,
    }),
    latencyColumn('p99', 'p99 wait', 'The p99 latency, however few writes there are.', ({ p99 }) => p99, {
      quantile: 'p99',
      needsAnswer: true,
    }),
    {
      id: 'leaderless',
      title: 'No leader',
      meaning: 'Time during which no leader could reach a quorum.',
      unit: 'µs',
      value: ({ leaderless }) => leaderless,
      lacks: lacksLeader,
      text: latencyText,
      best: 'lowest',
    },
    {
      id: 'elections',
      title: 'Elections',
      meaning: 'How often a server became leader.',
      unit: '',
      value: ({ elections }) => elections,
      lacks: lacksLeader,
      text: count,
      best: 'lowest',
    },
    {
      id: 'stale-reads',
      title: 'Stale reads refused',
      meaning:
        'Reads that a deposed leader did not answer, because it could no longer be sure that it had the latest value.',
      unit: '',
      value: ({ staleReads }) => staleReads,
      lacks: ({ clients }) => clients === 0 && 'reads',
      text: count,
      best: null,
    },
    {
      id: 'answered',
      title: 'Answered',
      meaning: 'Operations that got an answer, reads included.',
      unit: '',
      value: ({ service }) => service.answered,
      text: count,
      best: 'highest',
    },
    {
      id: 'unfinished',
      title: 'Unfinished',
      meaning: 'Operations that are waiting for an answer, or have failed: refused, given up or lost in a crash.',
      unit: '',
      value: ({ service }) => service.unfinished,
      text: count,
      best: null,
    },
    latencyColumn(
      'latency',
      'Median latency',
      'Half of the writes took at most this long. An unanswered write counts as longer than it has waited.',
      ({ service }) => latencyIn(service, 'median'),
      { quantile: 'median', needsAnswer: true },
    ),
    latencyColumn(
      'latency-p99',
      'p99 latency',
      `99 % of the writes took at most this long. It needs ${P99_SAMPLES_MIN} answered writes.`,
      ({ service }) => latencyIn(service, 'p99'),
      { quantile: 'p99', needsAnswer: true },
    ),
    latencyColumn(
      'outage',
      'Longest outage',
      'The longest time without service: requests waited, and none was answered. An abort is no answer, and the start-up does not count.',
      ({ service }) => service.outage,
    ),
    latencyColumn(
      'failover',
      'Failover',
      "The longest time from the loss of a leader until a newly elected one could reach a quorum. It does not depend on the clients' timeout.",
      ({ service }) => service.failover,
      { lacks: lacksLeader },
    ),
  ] satisfies MeasureColumn[]
).map(whileImitated);

export const needlessElections = whileImitated({
  id: 'needless-elections',
  title: 'Needless elections',
  meaning: 'Elections that replaced a leader which was only slow, or paused and resumed later.',
  unit: '',
  value: (measured) => measured.needlessElections ?? null,
  lacks: lacksLeader,
  text: count,
  best: 'lowest',
});

export const aborts = whileImitated({
  id: 'aborts',
  title: 'Aborts',
  meaning: 'Transactions that were aborted. They are not decisions or answers, have no latency, and end no outage.',
  unit: '',
  value: (measured) => measured.aborts ?? null,
  lacks: (protocol) => faceOf(protocol).outcome === undefined && 'aborts',
  text: count,
  best: null,
});

export const campaigns = whileImitated({
  id: 'ballots',
  title: 'Ballots per decision',
  meaning: 'How often a proposer began phase 1, or a server began a campaign, divided by the number of decisions.',
  unit: '',
  value: (measured) => (measured.campaigns == null ? null : perDecision(measured.campaigns, measured)),
  lacks: (protocol) => !hasCampaigns(protocol) && campaigns.id,
  text: short,
  needsAnswer: true,
  best: 'lowest',
});

export const decided = whileImitated({
  id: 'decided',
  title: 'Runs that decided',
  meaning: 'The share of runs in which a client value was chosen.',
  unit: 'share',
  value: ({ decisions, asked }) => (asked === undefined ? null : Number(decisions > 0)),
  // One failure in 10,000 seeds must not round to 100 %.
  text: (share) => `${Number((100 * share).toPrecision(share > 0.99 ? 4 : 3))} %`,
  isShare: true,
  best: 'highest',
});

export function countsAborts(all: readonly Pick<TitledMeasurement, 'measured'>[]): boolean {
  return all.some(({ measured }) => measured.aborts !== undefined);
}

/** Returns the columns of a table, with those that only some protocols have beside the decisions. */
export function tableColumns(
  all: readonly Pick<TitledMeasurement, 'measured'>[],
  group: readonly MeasureColumn[] = columns,
): MeasureColumn[] {
  // Where every cluster has a leader, the elections say more.
  const showsCampaigns = all.some(({ measured }) => measured.elections === null && measured.campaigns != null);
  const added = [...(countsAborts(all) ? [aborts] : []), ...(showsCampaigns ? [campaigns] : [])];
  return group.flatMap((column) => (column.id === 'decisions' ? [column, ...added] : column));
}

/** Returns the columns of a file, in the order in which they were released. */
export function savedColumns(hasAborts: boolean): readonly MeasureColumn[] {
  return [...fileColumns, ...(hasAborts ? [aborts] : []), campaigns, decided];
}

export const columnGroups: readonly (readonly MeasureColumn[])[] = [
  ['decisions', 'answered', 'unfinished', 'latency', 'latency-p99', 'outage'],
  ['failover', 'leaderless', 'elections', 'messages', 'bytes', 'stale-reads'],
].map((ids) => ids.map((id) => columnNamed(id)!));

export const columns = columnGroups.flat();

/** What a sweep can measure. */
export const sweepColumns: readonly MeasureColumn[] = [...columns, needlessElections, aborts, campaigns, decided];

/** Returns the ID of the measure that `given` is another name of, such as its title. */
export function measureAlias(given: string): string | undefined {
  if (matchName(given, ['rounds', 'rounds-per-decision']) !== undefined) return campaigns.id;
  return sweepColumns.find(({ title }) => matchName(given, [title]) !== undefined)?.id;
}

export interface TitledMeasurement {
  readonly title: string;
  readonly measured: Measured;
}

/** Formats a figure: `1.2 s`, `over 5.4 s` for a lower bound, which only a time can be, or `no answer`. */
export function figureText(column: MeasureColumn, { value, open, unknown }: Figure): string {
  if (unknown) return 'no answer';
  return open ? estimateText({ us: value, open }) : column.text(value);
}

export function figureOf(column: MeasureColumn, measured: Measured): Figure | null {
  const value = column.value(measured);
  return value === null ? null : { value, open: column.isOpen?.(measured) === true };
}

export function cellText(column: MeasureColumn, measured: Measured): string {
  const figure = figureOf(column, measured);
  return figure === null ? '–' : figureText(column, figure);
}

/** Sorts best first, then the lower bounds, and missing values last. Without a column, keeps the order. */
export function sorted<T extends TitledMeasurement>(
  all: readonly T[],
  column: MeasureColumn | null,
  reversed = false,
): T[] {
  return sortedBy(all, column, ({ measured }) => figureOf(column!, measured), reversed);
}

export function sortedBy<T>(
  all: readonly T[],
  column: MeasureColumn | null,
  figureFor: (one: T) => Figure | null,
  reversed = false,
): T[] {
  if (column === null) return [...all];
  const sign = (column.best === 'highest' ? -1 : 1) * (reversed ? -1 : 1);
  return [...all].sort((a, b) => {
    const [one, other] = [figureFor(a), figureFor(b)];
    if (one === null || other === null) return Number(one === null) - Number(other === null);
    return sign * (Number(one.open) - Number(other.open) || one.value - other.value);
  });
}

export function columnNamed(id: string): MeasureColumn | undefined {
  return [...savedColumns(true), needlessElections].find((column) => column.id === id);
}
