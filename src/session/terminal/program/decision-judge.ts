/** The verdict on a program without clients, which serves by deciding values. */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { plural } from '#util/plural.ts';
import { lacking } from './lacking.ts';

/** How long a proposal may wait without a fault. A classroom's timers take seconds, and a duel takes several. */
const ANSWER_US = 60_000_000;

export class DecisionJudge {
  /** The proposals that wait at a running server, by request. */
  readonly #open = new Map<number, { readonly node: NodeId; readonly at: number }>();
  readonly #decided = new Set<number>();
  #asked = 0;
  #answered = 0;
  #isByHand = false;
  /** When the network last lost or held a packet, µs. */
  #disturbedAt = 0;

  get hasDecided(): boolean {
    return this.#decided.size > 0;
  }

  take(event: RunEvent): void {
    if (event.type === 'chosen' || event.type === 'decided') this.#decided.add(event.slot);
    else if (event.type === 'lost' || event.type === 'held' || event.type === 'waiting') this.#disturbedAt = event.at;
    else if (event.type === 'byHand') this.#isByHand = event.on;
    else if (event.type === 'request' && JSON.parse(event.body).type === 'propose') {
      this.#asked++;
      this.#open.set(event.request, event);
    } else if (event.type === 'reply' && this.#open.delete(event.request) && event.reply.ok) this.#answered++;
    else if (event.type === 'crash')
      for (const [request, { node }] of this.#open) if (node === event.node) this.#open.delete(request);
  }

  /** @param healedAt when the last fault ended, µs; Infinity if one lasts */
  verdictAt(end: number, healedAt: number) {
    const failed = (why: string) => lacking(why, 'requireService');
    const counts = this.#asked === 0 ? '' : `; ${this.#answered} of ${plural(this.#asked, 'proposal')} answered`;
    const passed = { state: 'passed', text: `${plural(this.#decided.size, 'instance')} decided${counts}.` } as const;
    // By hand, the steps say what arrives, so the program owes no answer.
    if (this.#isByHand) return passed;
    if (!this.hasDecided) return failed(`no server learned a value${counts}`);
    const late = [...this.#open.values()].find(
      ({ at }) => end - Math.max(at, healedAt, this.#disturbedAt) >= ANSWER_US,
    );
    if (late !== undefined) {
      const wait = `${ANSWER_US / 1e6} s without a fault`;
      return failed(
        `${nameOf(late.node)} did not answer the proposal of ${secondsText(late.at)} within ${wait}${counts}`,
      );
    }
    return this.#asked > 0 && this.#answered === 0
      ? failed(`a value was learned, but no proposal was answered`)
      : passed;
  }
}
