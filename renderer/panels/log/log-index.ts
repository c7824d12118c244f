/**
 * An incremental index of the log rows that pass the filter. It scans in time slices, newest first, so that neither a
 * filter change nor a burst of events blocks rendering. Each row is tested once per filter.
 */
import type { LogRow } from '#view/text/log.ts';
import { partitionPoint } from '#util/bisect.ts';
import type { RetainedList } from '../../run/retained-list.ts';
import { passesLogFilter, type LogFilter, type TextTest } from './log-filter.ts';

/** The number of rows scanned between clock checks. */
const CHUNK = 256;

export class LogIndex {
  private readonly rows: RetainedList<LogRow>;
  private readonly sentenceOf: (row: LogRow) => string;
  private filter: LogFilter;
  private test: TextTest | null;
  /** The number of an event that bypasses the filter, or `null`. */
  private readonly always: number | null;
  /** Matching positions that existed when the filter was set, newest first. */
  private readonly older: number[] = [];
  /** Matching positions added since, oldest first. Entries before `newerFrom` are obsolete. */
  private readonly newer: number[] = [];
  private newerFrom = 0;
  private forwardCursor: number;
  /** Positions before this one still await the backward scan. */
  private backwardCursor: number;

  constructor(
    rows: RetainedList<LogRow>,
    sentenceOf: (row: LogRow) => string,
    filter: LogFilter,
    test: TextTest | null,
    always: number | null = null,
  ) {
    this.always = always;
    this.rows = rows;
    this.sentenceOf = sentenceOf;
    this.filter = filter;
    this.test = test;
    this.forwardCursor = this.backwardCursor = rows.end;
  }

  get length(): number {
    return this.older.length + this.newer.length - this.newerFrom;
  }

  get pending(): boolean {
    return this.forwardCursor < this.rows.end || this.backwardCursor > this.rows.start;
  }

  /** Returns the ring buffer position of match number `index`, counting from the oldest. */
  at(index: number): number | undefined {
    if (index < 0) return undefined;
    const { older, newer } = this;
    return index < older.length ? older[older.length - 1 - index] : newer[this.newerFrom + index - older.length];
  }

  countBefore(seq: number): number {
    // An evicted row is older than every cached row.
    return partitionPoint(0, this.length, (index) => (this.rows.at(this.at(index)!)?.event.seq ?? -1) < seq);
  }

  setFilter(filter: LogFilter, test: TextTest | null): void {
    this.filter = filter;
    this.test = test;
    this.older.length = this.newer.length = this.newerFrom = 0;
    this.forwardCursor = this.backwardCursor = this.rows.end;
  }

  /**
   * Scans for about `budget` ms, new rows first, and at least one chunk in each direction.
   * @param wall returns the wall time, ms
   * @returns how many matches were evicted from the start of the list, and how many were prepended
   */
  advance(budget: number, wall: () => number): { readonly dropped: number; readonly prepended: number } {
    const until = wall() + budget;
    const dropped = this.drop();
    const found = this.older.length;
    this.forwardCursor = Math.max(this.forwardCursor, this.rows.start);
    do {
      for (let i = 0; i < CHUNK && this.forwardCursor < this.rows.end; i++, this.forwardCursor++) {
        if (this.matches(this.forwardCursor)) this.newer.push(this.forwardCursor);
      }
    } while (this.forwardCursor < this.rows.end && wall() < until);
    do {
      for (let i = 0; i < CHUNK && this.backwardCursor > this.rows.start; i++) {
        this.backwardCursor--;
        if (this.matches(this.backwardCursor)) this.older.push(this.backwardCursor);
      }
    } while (this.backwardCursor > this.rows.start && wall() < until);
    return { dropped, prepended: this.older.length - found };
  }

  private matches(position: number): boolean {
    const row = this.rows.at(position)!;
    if (row.event.seq === this.always) return true;
    return passesLogFilter(this.filter, row) && (this.test === null || this.test(this.sentenceOf(row)));
  }

  private drop(): number {
    const { start } = this.rows;
    const before = this.length;
    while (this.older.length > 0 && this.older.at(-1)! < start) this.older.pop();
    while (this.newerFrom < this.newer.length && this.newer[this.newerFrom]! < start) this.newerFrom++;
    if (this.newerFrom > this.rows.capacity) {
      this.newer.splice(0, this.newerFrom);
      this.newerFrom = 0;
    }
    this.backwardCursor = Math.max(this.backwardCursor, start);
    return before - this.length;
  }
}
