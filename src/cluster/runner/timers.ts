import { MinQueue } from '../network/queue.ts';

export interface Timer {
  readonly name: string;
  /** Virtual time, µs. */
  readonly due: number;
  /** Breaks ties: simultaneous timers fire in the order set. */
  readonly order: number;
}

export interface TimersData {
  readonly timers: readonly Timer[];
  readonly set: number;
}

export interface TimerChange {
  readonly name: string;
  readonly isSet: boolean;
}

/** The queue is cleaned once it has this many entries beyond twice the timers. */
const STALE_MAX = 16;

const firesFirst = (a: Timer, b: Timer): boolean => a.due < b.due || (a.due === b.due && a.order < b.order);

export class Timers {
  private readonly timers = new Map<string, Timer>();
  /** Also holds timers that were cancelled or set again, until they come up. */
  private readonly queue = new MinQueue(firesFirst);
  private count = 0;
  private changes: TimerChange[] | null = null;

  constructor(data?: TimersData) {
    if (data === undefined) return;
    for (const timer of data.timers) this.add(timer);
    this.count = data.set;
  }

  save(): TimersData {
    return { timers: [...this.timers.values()], set: this.count };
  }

  /** Replaces any timer with the same name. */
  set(name: string, due: number): void {
    if (this.changes !== null && !this.timers.has(name)) this.changes.push({ name, isSet: true });
    this.add({ name, due, order: this.count++ });
  }

  delete(name: string): boolean {
    const wasSet = this.timers.delete(name);
    if (wasSet) this.changes?.push({ name, isSet: false });
    return wasSet;
  }

  next(): Timer | null {
    const { queue } = this;
    while (queue.size > 0 && this.isStale(queue.peek()!)) queue.pop();
    return queue.peek() ?? null;
  }

  /** Records which names come and go, until `takeChanges`. @param isFromNone whether the current timers count as new */
  recordChanges(isFromNone: boolean): void {
    this.changes = isFromNone ? [...this.timers.keys()].map((name) => ({ name, isSet: true })) : [];
  }

  takeChanges(): readonly TimerChange[] {
    const changes = this.changes ?? [];
    this.changes = null;
    return changes;
  }

  private add(timer: Timer): void {
    this.timers.set(timer.name, timer);
    this.queue.push(timer);
    if (this.queue.size > 2 * this.timers.size + STALE_MAX) this.queue.extract((one) => this.isStale(one));
  }

  private isStale(timer: Timer): boolean {
    return this.timers.get(timer.name) !== timer;
  }
}
