/**
 * Declares each figure of a row once: its field in JSON, its columns in CSV, and its column in the table. Append new
 * ones, because programs may read CSV by position. src/entry/library/types.ts documents the fields.
 */
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { capital, latencyText } from '#util/format.ts';
import { pluralOf } from '#util/plural.ts';
import { causeBrief } from './cause-text.ts';
import { estimateText } from './service-text.ts';
import { SELF_NOMINATION } from './story/words.ts';
import type { IslandRow, Period } from '#cluster/results/period.ts';

export interface PeriodCell {
  readonly text: string;
  readonly tone?: 'muted' | 'warn';
  /** The length of its bar, in µs. */
  readonly bar?: number;
}

export interface PeriodColumn {
  /** Columns stand in ascending order. In a comparison, those of one place are one column. */
  readonly place: number;
  readonly title: string;
  readonly meaning: string;
  /** The µs that fill a cell's bar. */
  readonly fullBar?: number;
  /** Whether it holds words, which follow the figures and may wrap. */
  readonly isWords?: true;
  cell(row: IslandRow, period: Period): PeriodCell;
}

/** All that a table shows, which decides the columns that it needs. */
interface Shown {
  readonly protocol: AnyProtocol;
  readonly rows: readonly IslandRow[];
  /** False if every step was taken By hand. */
  readonly isTimed: boolean;
}

export interface RowField<Json> {
  json(row: IslandRow, protocol: AnyProtocol, period: Period): Json;
  /** Its columns, by name. `null` and `undefined` leave the field empty. */
  readonly csv?: { readonly [name: string]: (json: Json) => string | number | boolean | null | undefined };
  column?(shown: Shown): PeriodColumn | false;
}

/** The field has this name in every protocol. */
const CAMPAIGNS_FIELD = 'ballots';
/** A full bar stands for at least this many times the best time to answer, so that a healthy run has short bars. */
const FULL_BAR_MIN = 10;
export const NO_FIGURE: PeriodCell = { text: '–', tone: 'muted' };

const field = <Json>(json: RowField<Json>['json'], rest: Omit<RowField<Json>, 'json'> = {}): RowField<Json> => ({
  json,
  ...rest,
});
const asIs = <Value>(value: Value): Value => value;
const seconds = (us?: number | null): number | null => (us == null ? null : us / 1_000_000);
const countCell = (count: number): PeriodCell => ({ text: String(count), ...(count === 0 && { tone: 'muted' }) });

export const namesText = (nodes: readonly NodeId[]): string => nodes.map(nameOf).join(' ');

/** Returns the row's longest wait in µs, or `null` if it has no request. */
export const longestWait = ({ longest }: IslandRow): number | null => longest && longest.to - longest.from;

/** JSON and CSV keep the period's own requests apart from earlier ones. The table has both, as they were felt. */
function requests(key: 'answered' | 'waiting' | 'failed', place: number, meaning: string): RowField<number> {
  const countOf = (row: IslandRow): number => row[key] + row.earlier[key];
  return field((row) => row[key], {
    csv: { [key]: asIs },
    column: ({ rows }) =>
      (key !== 'failed' || rows.some(countOf)) && {
        place,
        title: capital(key),
        meaning,
        cell: (row) => countCell(countOf(row)),
      },
  });
}

export const ROW_FIELDS = {
  nodes: field(({ nodes }) => nodes, { csv: { nodes: namesText } }),
  down: field(({ down }) => down, { csv: { down: namesText } }),
  clients: field(({ clients }) => clients, { csv: { clients: namesText } }),
  quorum: field(({ quorum }) => quorum, { csv: { quorum: asIs } }),
  asked: field(({ asked }) => asked, { csv: { asked: asIs } }),
  answered: requests('answered', 2, 'Answers in this period, whenever the requests were made.'),
  lost: field(({ lost }) => lost, { csv: { lost: asIs } }),
  waiting: requests('waiting', 3, 'All requests that wait at the end of this period.'),
  failed: requests('failed', 4, 'Requests that were refused, aborted, given up or lost in a crash in this period.'),
  latency: field((row, _, { isByHand }) => (isByHand ? null : row.latency), {
    csv: {
      median_s: (latency) => seconds(latency?.median.us),
      median_is_bound: (latency) => latency?.median.open,
      worst_s: (latency) => seconds(latency?.worst.us),
      worst_is_bound: (latency) => latency?.worst.open,
    },
    column: ({ protocol, isTimed }) =>
      isTimed && {
        place: 5,
        title: 'Time to answer',
        meaning: `The median time of the ${protocol.leaders ? 'writes' : 'proposals'} made in this period, counting those that still wait. “Over” marks a lower bound.`,
        cell({ latency, asked, answered, rejected, refused }, { isByHand }) {
          if (isByHand) return NO_FIGURE;
          // The short wait of the one request that has not failed yet would make the row look fast.
          if (rejected > 0 && answered === 0) return { text: 'only aborts', tone: 'warn' };
          if (refused > asked / 2 && answered === 0) return { text: 'no answer', tone: 'warn' };
          const median = latency?.median;
          return !median || (median.open && median.us === 0) ? NO_FIGURE : { text: estimateText(median) };
        },
      },
  }),
  [CAMPAIGNS_FIELD]: field((row, protocol) => (faceOf(protocol).elections ? row.campaigns : null), {
    csv: { [CAMPAIGNS_FIELD]: asIs },
    column({ protocol }) {
      const { elections, words } = faceOf(protocol);
      if (protocol.leaders || !elections) return false;
      const title = capital(pluralOf(words.rank));
      const meaning = `${title} begun on this island in this period.`;
      return { place: 7, title, meaning, cell: ({ campaigns }) => countCell(campaigns) };
    },
  }),
  won: field((row, protocol) => (protocol.leaders ? row.won : null), {
    csv: { won: asIs },
    column({ protocol }) {
      if (!protocol.leaders) return false;
      const { elections } = faceOf(protocol);
      const head = { place: 8, title: 'Elections' };
      if (!elections)
        return {
          ...head,
          meaning: 'How often a server reported that it had become the leader.',
          cell: ({ won }) => (won === 0 ? NO_FIGURE : { text: `${won} won` }),
        };
      const remark = elections.hasSelfNomination
        ? `One election has several campaigns, since ${SELF_NOMINATION}.`
        : 'Pre-votes do not count.';
      return {
        ...head,
        meaning: `Campaigns begun on this island in this period, and elections won, whenever they began. ${remark}`,
        cell: ({ campaigns, won }) =>
          campaigns + won === 0 ? countCell(0) : { text: campaigns === 0 ? `${won} won` : `${campaigns} (${won} won)` },
      };
    },
  }),
  aborts: field((row, protocol) => (faceOf(protocol).outcome ? row.aborts : null), {
    csv: { aborts: asIs },
    column: ({ protocol }) =>
      faceOf(protocol).outcome !== undefined && {
        place: 9,
        title: 'Aborts',
        meaning: 'Transactions aborted here.',
        cell: ({ aborts }) => countCell(aborts),
      },
  }),
  decisions: field(({ chosen }) => chosen.count, {
    csv: { decisions: asIs },
    column: ({ protocol }) => ({
      place: 1,
      // An abort is decided too, but has its own column.
      title: faceOf(protocol).outcome ? 'Committed' : capital(faceOf(protocol).words.chosen),
      meaning: 'Clients’ values that were decided on this island in this period, whether or not anybody knew it yet.',
      cell: ({ chosen }) => countCell(chosen.count),
    }),
  }),
  earlier: field(({ earlier }) => earlier, {
    csv: {
      earlier_answered: ({ answered }) => answered,
      earlier_lost: ({ lost }) => lost,
      earlier_failed: ({ failed }) => failed,
      earlier_waiting: ({ waiting }) => waiting,
      earlier_longest_s: ({ longest }) => seconds(longest),
    },
  }),
  catchUps: field(({ catchUps }) => catchUps.map(({ node, learned, left, us }) => ({ node, learned, left, us }))),
  behind: field(({ behind }) => behind),
  discarded: field(({ discards }) => discards.map(({ node, count }) => ({ node, count }))),
  blocked: field(({ blocked }) => blocked.nodes),
  longestWait: field((row, _, { isByHand }) => (isByHand ? null : longestWait(row)), {
    csv: { longest_wait_s: seconds },
    column: ({ rows, isTimed }) =>
      isTimed && {
        place: 6,
        title: 'Longest wait',
        meaning: 'The most time that one request, of any age and kind, spent waiting within this period.',
        fullBar: fullBarOf(rows),
        cell(row, { isByHand }) {
          const us = longestWait(row);
          return isByHand || !us
            ? NO_FIGURE
            : { text: latencyText(us), bar: us, ...(row.hasStalled && { tone: 'warn' }) };
        },
      },
  }),
  cause: field(({ cause }) => cause, {
    csv: { cause: (cause) => cause?.kind },
    column: ({ protocol, rows }) =>
      rows.some(({ cause }) => cause) && {
        place: 10,
        title: 'Why',
        meaning: 'What held for most of the longest wait, if that was a stall; otherwise why the island cannot decide.',
        isWords: true,
        cell: ({ cause, longest }) => ({
          text: cause === null ? '' : causeBrief(cause, protocol),
          tone: longest === null ? 'muted' : 'warn',
        }),
      },
  }),
};

function fullBarOf(rows: readonly IslandRow[]): number {
  let [longest, best] = [1, Infinity];
  for (const row of rows) {
    longest = Math.max(longest, longestWait(row) ?? 0);
    if (row.latency?.median.open === false) best = Math.min(best, row.latency.median.us || Infinity);
  }
  return best === Infinity ? longest : Math.max(longest, FULL_BAR_MIN * best);
}
