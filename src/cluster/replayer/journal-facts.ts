/** Journal data for timeline updates. Each entry is read once, since a program's output makes journals very long. */
import { differenceOf } from '../setup/program.ts';
import type { Run } from '../setup/run.ts';
import { conditionalCommandSeqs } from '../script/scripted.ts';
import type { Exactness } from '../replay/timeline.ts';

export class JournalFacts {
  conditioned: readonly number[] = [];
  /** The first input to which a lock-step program gave two different answers. */
  difference: Exactness['difference'];
  private read = 0;

  /** Reads the entries that were added since the last call. */
  update({ header, journal }: Run): this {
    const added = journal.slice(this.read);
    this.read = journal.length;
    this.conditioned = [...this.conditioned, ...conditionalCommandSeqs(added, header.script)];
    for (const { seq, command } of added) {
      const found = differenceOf(command);
      if (found !== null) this.difference ??= { seq, ...found };
    }
    return this;
  }
}
