/** The stricter verdict of `synod run --require-service`, which tells whether a finding of `synod test` still occurs. */
import { incidentLines, secondsText } from '#cluster/checks/incident/incident.ts';
import { noServiceIn, SILENCE_US, unservedIn } from '#cluster/checks/incident/no-service.ts';
import type { Trail } from '#cluster/checks/incident/trail.ts';
import type { Call } from '#cluster/checks/linearizability/history.ts';
import type { EventPlace, RunEvent } from '#cluster/events/events.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';

/** Returns null if the clients were served. */
export function lackOfService(calls: readonly Call[], trail: Trail, end: EventPlace) {
  const healedAt = trail.healedAt(end.seq);
  const healed = calls.filter(({ at }) => at!.invoked >= healedAt);
  const incident = noServiceIn(calls, trail, end) ?? unservedIn(healed, trail);
  const text = 'Not passed: the history is linearizable, but the program does not serve.';
  return incident && ({ verdict: 'unanswered', text, explanation: incidentLines(incident) } as const);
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
    if (this.#leaders.size === 1) return { verdict: 'passed', text: `There are no clients; only ${who}.` } as const;
    // The run may end during an election.
    if (lostAt !== null && end - lostAt < SILENCE_US)
      return {
        verdict: 'passed',
        text: `There are no clients; one server led until ${secondsText(lostAt)}.`,
      } as const;
    return { verdict: 'unanswered', text: `Not passed: ${who}.` } as const;
  }
}
