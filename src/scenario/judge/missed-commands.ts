/** Lists the commands that did not do their work. Expectations are written for the run that all commands make. */
import type { RunEvent } from '#cluster/events/events.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { UnrunCommands } from '../waiting.ts';

export interface MissedState {
  /** The unanswered requests that commands made. */
  readonly asked: ReadonlySet<number>;
  readonly refused: ReadonlySet<string>;
}

export class MissedCommands {
  readonly #asked: Set<number>;
  readonly #refused: Set<string>;

  constructor(from?: MissedState) {
    this.#asked = new Set(from?.asked);
    this.#refused = new Set(from?.refused);
  }

  take(event: RunEvent): void {
    if (event.type === 'request' && event.client === 'you') this.#asked.add(event.request);
    if (event.type !== 'reply' || !this.#asked.delete(event.request)) return;
    // A reply with data is the result of an operation that did run, and a retry is the protocol at work.
    const { outcome, text, data } = event.reply;
    if (outcome === 'refused' && data === undefined)
      this.#refused.add(`${nameOf(event.node)} refused a request: ${namedText(text)}`);
  }

  /** Returns a clause for each. @param unrun absent if the run did not reach its end */
  list(unrun: UnrunCommands | undefined): string[] {
    if (unrun === undefined) return [];
    return [...unrun.skipped, ...unrun.conditional, ...unrun.timed, ...unrun.crashes, ...this.#refused];
  }

  save(): MissedState {
    return { asked: new Set(this.#asked), refused: new Set(this.#refused) };
  }
}
