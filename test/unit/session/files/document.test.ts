import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { Document } from '#session/files/document.ts';

/** A document that logs what happens to it. Its journal takes a turn of the event loop for each write. */
class Logged extends Document<null> {
  readonly log: string[] = [];
  protected readonly isJournalFailing = false;

  constructor() {
    super({ kind: 'run', title: '', file: null, edited: false, hasWork: false, onChange() {} });
  }

  contents = async () => null;
  serialize = async () => '';

  /** Never rejects. @param turns of the event loop that the change takes */
  async change(turns = 0): Promise<void> {
    const apply = async () => {
      for (let turn = 0; turn < turns; turn++) await setImmediate();
      this.log.push('applied');
    };
    this.log.push(
      await this.edit(apply).then(
        () => 'acknowledged',
        () => 'refused',
      ),
    );
  }

  protected async syncJournal(): Promise<void> {
    if (!this.isClosed) this.log.push(await setImmediate('journalled'));
  }

  protected async endJournal(): Promise<void> {
    this.log.push(await setImmediate('ended'));
  }
}

it('an edit is acknowledged only once it is journalled', async () => {
  const document = new Logged();
  await document.change();
  expect(document.log).toEqual(['applied', 'journalled', 'acknowledged']);
});

it('closing refuses new edits', async () => {
  const document = new Logged();
  await Promise.all([document.close(), document.change()]);
  expect(document.log).toEqual(['refused', 'ended']);
});

it('closing waits for a pending edit, which is acknowledged after the last write', async () => {
  const document = new Logged();
  await Promise.all([document.change(2), document.close()]);
  expect(document.log).toEqual(['applied', 'ended', 'acknowledged']);
});
