/** Judges whether a store serves: its clients after the last fault, or without clients by having a leader. */
import { incidentLines, secondsText } from '#cluster/checks/incident/incident.ts';
import { noServiceIn, SILENCE_US, unservedIn } from '#cluster/checks/incident/no-service.ts';
import type { Trail } from '#cluster/checks/incident/trail.ts';
import type { Call } from '#cluster/checks/linearizability/history.ts';
import type { EventPlace, RunEvent } from '#cluster/events/events.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { lacking } from './lacking.ts';

/** Returns null if the clients were served. */
export function lackOfService(calls: readonly Call[], trail: Trail, end: EventPlace) {
  const healedAt = trail.healedAt(end.seq);
  const healed = calls.filter(({ at }) => at!.invoked >= healedAt);
  const incident = noServiceIn(calls, trail, end) ?? unservedIn(healed, trail);
  if (incident === null) return null;
  const why = `the history is linearizable, but the program does not serve (${incident.headline})`;
  return { ...lacking(why, 'requireService'), explanation: incidentLines(incident) };
}

/** A cluster without clients serves if it has a single leader. */
export class ElectionJudge {
  readonly #leaders = new Set<NodeId>();
  /** When the cluster last stopped having a single leader, µs. */
  #lostAt: number | null = null;

  take(event: RunEvent): void {
    if (event.type !== 'lead' && event.type !== 'crash') return;
    if (this.#leaders.size === 1) this.#lostAt = event.at;
    if (event.type === 'lead' && event.on) this.#leaders.add(event.node);
    else this.#leaders.delete(event.node);
  }

  verdictAt(end: number) {
    const lostAt = this.#lostAt;
    const who = `${[...this.#leaders].map(nameOf).join(' and ') || 'no server'} reported leading at the end`;
    if (this.#leaders.size === 1) return { state: 'passed', text: `There are no clients; only ${who}.` } as const;
    // The run may end during an election.
    if (lostAt !== null && end - lostAt < SILENCE_US)
      return {
        state: 'passed',
        text: `There are no clients; one server led until ${secondsText(lostAt)}.`,
      } as const;
    return lacking(`there are no clients, and ${who}`, 'requireService');
  }
}
