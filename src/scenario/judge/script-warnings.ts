/** Collects the parts of a scenario, other than its expectations, that had no effect on a run. */
import type { RunEvent } from '#cluster/events/events.ts';
import { afterEvent, placeText, type StepHistory } from '#cluster/world/place.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { timeText } from '#util/format.ts';
import type { UnrunCommands } from '../waiting.ts';
import { MissedCommands } from './missed-commands.ts';

const GOAL_NOT_JUDGED = 'The goal of this challenge was not judged. To grade a saved run, use synod grade';

const REFUSALS_MAX = 20;

export class ScriptWarnings {
  readonly #header: RunHeader;
  /** The unanswered requests that commands made. */
  readonly #asked = new Set<number>();
  readonly #refusals: string[] = [];
  readonly #missed: MissedCommands;

  /** @param from continues with a copy of this */
  constructor(header: RunHeader, from?: ScriptWarnings) {
    this.#header = header;
    this.#missed = new MissedCommands(from && from.#missed.save());
    if (from === undefined) return;
    for (const request of from.#asked) this.#asked.add(request);
    this.#refusals.push(...from.#refusals);
  }

  take(event: RunEvent, record: StepHistory): void {
    this.#missed.take(event);
    if (event.type === 'request' && event.client === 'you') this.#asked.add(event.request);
    if (event.type !== 'reply' || !this.#asked.delete(event.request)) return;
    const { outcome, text } = event.reply;
    if (outcome !== 'refused' && outcome !== 'retry') return;
    const warning = `A request to ${nameOf(event.node)} had no effect, at ${placeText(record, afterEvent(event), timeText)}: ${namedText(text)}`;
    if (this.#refusals.length < REFUSALS_MAX) this.#refusals.push(warning);
  }

  /** Returns a clause for each command that did not do its work. */
  missed(unrun: UnrunCommands | undefined): string[] {
    return this.#missed.list(unrun);
  }

  /** Leaves out the conditional commands, for which a summary has lines of their own. */
  list(unrun: UnrunCommands | undefined): string[] {
    return [
      ...(unrun === undefined ? [] : [...unrun.timed, ...unrun.crashes, ...this.#refusals]),
      ...(this.#header.challenge === undefined ? [] : [GOAL_NOT_JUDGED]),
    ];
  }
}
