/** The verdict of `synod run --require-recovery`, which tells whether a `Recovery` finding still occurs. */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import { isWritten } from '#cluster/checks/incident/no-service.ts';
import type { Call } from '#cluster/checks/linearizability/history.ts';
import type { EventType, RunEvent } from '#cluster/events/events.ts';
import { FIRST_PROBE_US, type ProgramRules } from '#protocols/program/rules.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';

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
  /** The highest committed index, when it was first committed (µs), and by which servers since. */
  #highest = { slot: 0, at: 0, nodes: new Set<NodeId>() };
  #now = 0;
  /** When each server first committed that index or a later one, µs. */
  readonly #caughtUp = new Map<NodeId, number>();

  take(event: RunEvent): void {
    this.#now = event.at;
    if (CHANGES.includes(event.type)) {
      this.#change = { at: event.at, slot: this.#highest.slot + 1 };
      this.#caughtUp.clear();
    } else if (event.type === 'decided') {
      if (event.slot > this.#highest.slot) this.#highest = { slot: event.slot, at: event.at, nodes: new Set() };
      if (event.slot === this.#highest.slot) this.#highest.nodes.add(event.node);
      if (event.slot >= this.#change.slot && !this.#caughtUp.has(event.node)) this.#caughtUp.set(event.node, event.at);
    }
  }

  /** Returns why the run has not passed, or null. */
  failure(calls: readonly Call[], nodes: readonly NodeId[], { agreement }: ProgramRules): string | null {
    const { at, slot } = this.#change;
    const since = `the last change of the faults, at ${secondsText(at)}`;
    if (!calls.some((call) => call.at!.invoked >= at && isWritten(call))) return `no write succeeded after ${since}`;
    if (agreement === undefined) return null;
    const [{ withinUs }, last] = [agreement, this.#highest];
    const late = nodes.find((node) => (this.#caughtUp.get(node) ?? Infinity) > at + FIRST_PROBE_US + withinUs);
    if (late) return `${nameOf(late)} did not reach index ${slot} within ${withinUs / 1e6} s of ${since}`;
    const idle = this.#now > last.at + withinUs && nodes.find((node) => !last.nodes.has(node));
    return idle ? `${nameOf(idle)} did not reach the last index, ${last.slot}, within ${withinUs / 1e6} s` : null;
  }
}
