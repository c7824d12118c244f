/** The verdict of `synod run --require-recovery`, which tells whether a `Recovery` finding still occurs. */
import { secondsText } from '../check/incident/incident.ts';
import { isSuccess } from '../check/incident/no-service.ts';
import type { Call } from '../check/linearizability/history.ts';
import type { EventType, RunEvent } from '../engine/cluster/events/events.ts';
import type { ProgramRules } from '../explore/judge/rules.ts';
import { nameOf, type NodeId } from '../kit/protocol.ts';

const CHANGES: readonly EventType[] = [
  'start',
  'crash',
  'partition',
  'cut',
  'mend',
  'link',
  'network',
  'hold',
  'fault',
  'configure',
];

export class RecoveryJudge {
  /** The time of the last change of the faults (µs), and the first index that was not committed by then. */
  #change = { at: 0, slot: 1 };
  #highest = 0;
  /** When each server first committed that index or a later one, µs. */
  readonly #caughtUp = new Map<NodeId, number>();

  take(event: RunEvent): void {
    if (CHANGES.includes(event.type)) {
      this.#change = { at: event.at, slot: this.#highest + 1 };
      this.#caughtUp.clear();
    } else if (event.type === 'decided') {
      this.#highest = Math.max(this.#highest, event.slot);
      if (event.slot >= this.#change.slot && !this.#caughtUp.has(event.node)) this.#caughtUp.set(event.node, event.at);
    }
  }

  /** Returns why the run has not passed, or null. */
  failure(calls: readonly Call[], nodes: readonly NodeId[], { agreement }: ProgramRules): string | null {
    const { at, slot } = this.#change;
    const since = `the last change of the faults, at ${secondsText(at)}`;
    if (!calls.some((call) => call.at!.invoked >= at && call.operation.type !== 'get' && isSuccess(call)))
      return `no write succeeded after ${since}`;
    const late = agreement && nodes.find((node) => (this.#caughtUp.get(node) ?? Infinity) > at + agreement.withinUs);
    return late ? `${nameOf(late)} did not reach index ${slot} within ${agreement.withinUs / 1e6} s of ${since}` : null;
  }
}
