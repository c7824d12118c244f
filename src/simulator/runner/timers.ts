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

export class Timers {
  private readonly timers = new Map<string, Timer>();
  private count = 0;
  private earliest: Timer | null = null;

  constructor(data?: TimersData) {
    if (data === undefined) return;
    for (const timer of data.timers) this.timers.set(timer.name, timer);
    this.count = data.set;
  }

  save(): TimersData {
    return { timers: [...this.timers.values()], set: this.count };
  }

  /** Replaces any timer with the same name. */
  set(name: string, due: number): void {
    this.timers.set(name, { name, due, order: this.count++ });
    this.earliest = null;
  }

  delete(name: string): boolean {
    this.earliest = null;
    return this.timers.delete(name);
  }

  next(): Timer | null {
    if (this.earliest === null) {
      for (const timer of this.timers.values()) {
        const best = this.earliest;
        if (best === null || timer.due < best.due || (timer.due === best.due && timer.order < best.order)) {
          this.earliest = timer;
        }
      }
    }
    return this.earliest;
  }
}
