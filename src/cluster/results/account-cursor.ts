import type { RunHeader, RunPlace } from '../setup/run.ts';
import { Account } from './account.ts';
import type { Period } from './period.ts';
import type { ServiceLog } from './service-log.ts';

/** Gives the account at any place of a growing log. Moving forward reads only the new records. */
export class AccountCursor {
  readonly #header: RunHeader;
  readonly #log: ServiceLog;
  #account: Account;
  #read = 0;

  constructor(header: RunHeader, log: ServiceLog) {
    this.#header = header;
    this.#log = log;
    this.#account = new Account(header);
  }

  periods({ seq, at }: RunPlace, skip = 0): Period[] {
    const count = this.#log.countBefore(seq);
    if (count < this.#read) [this.#account, this.#read] = [new Account(this.#header), 0];
    for (const record of this.#log.since(this.#read, count)) this.#account.add(record);
    this.#read = count;
    return this.#account.periods(at, skip);
  }
}
