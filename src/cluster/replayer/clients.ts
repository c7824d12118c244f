import type { Incident } from '../checks/incident/incident.ts';
import { noServiceIn } from '../checks/incident/no-service.ts';
import { Trail } from '../checks/incident/trail.ts';
import { wrongReplyIn } from '../checks/incident/wrong-reply.ts';
import { countAnswers } from '../checks/linearizability/answered.ts';
import { explainHistorySteps } from '../checks/linearizability/blame.ts';
import type { LinearizabilityVerdict } from '../checks/linearizability/check.ts';
import { faultsOf, isFaultEvent, type FaultEvent } from '../checks/linearizability/faults.ts';
import type { GuaranteedRun } from '../checks/linearizability/guarantee.ts';
import { historyBefore, HistoryRecorder } from '../checks/linearizability/history.ts';
import type { Linearization } from '../checks/linearizability/linearization.ts';
import type { RunEvent } from '../events/events.ts';
import type { RunPlace } from '../setup/run.ts';
import { PROGRAM } from '#protocols/program/config.ts';
import { momentText, timeText } from '#util/format.ts';

/** Only the earliest fault events are kept. */
const FAULTS_MAX = 10_000;
/** The most operations in one reply. Receiving more would stall the window. */
export const PIECE_CALLS = 20_000;

export interface LinearizeQuery {
  /** Check the run's first `seq` events. */
  readonly seq: number;
  /** Also return the faults, and the operations changed since this `seq`; `null` for neither. */
  readonly since: number | null;
  /** The search's limit on states, raised by one for each operation. */
  readonly states: number;
}

export class ClientHistoryChecker {
  readonly #recorder: HistoryRecorder;
  #faults: FaultEvent[] = [];
  /** The known violation. It is reused, because extending a non-linearizable history cannot repair it. */
  #violation: { readonly seq: number; readonly verdict: LinearizabilityVerdict } | null = null;
  /** The last order that was found, for the further pieces of the same history. */
  #order: { readonly seq: number; readonly verdict: LinearizabilityVerdict } | null = null;
  readonly #trail: Trail | null;
  #wrongReply: Incident | null = null;

  constructor(run: GuaranteedRun) {
    this.#recorder = new HistoryRecorder(run);
    // Only a user's program gets incidents: built-in protocols have checks that explain more.
    this.#trail = run.protocol === PROGRAM ? new Trail((us) => momentText(us, 3)) : null;
  }

  take(event: RunEvent): void {
    this.#trail?.take(event);
    this.#recorder.take(event);
    if (isFaultEvent(event) && this.#faults.length < FAULTS_MAX) this.#faults.push(event);
  }

  forget(seq: number): void {
    this.#recorder.forget(seq);
    this.#order = null;
    this.#trail?.forget(seq);
    this.#faults = this.#faults.filter((event) => event.seq < seq);
    if (this.#violation !== null && this.#violation.seq > seq) this.#violation = this.#wrongReply = null;
  }

  /**
   * Checks the client history for linearizability, yielding periodically.
   * @param run the run's number
   * @param head the run's current end
   */
  *linearize(run: number, head: RunPlace, { seq, since, states }: LinearizeQuery): Generator<number, Linearization> {
    const now = historyBefore(this.#recorder.history(), head.seq);
    const history = historyBefore(now, seq);
    const due = since === null ? [] : this.#recorder.since(since).filter(({ call }) => call.invoked < head.seq);
    // Earlier operations that have returned since do not count, so that each piece makes progress.
    const next = due.filter(({ call }) => call.invoked >= since!)[PIECE_CALLS]?.call.invoked;
    const changed = next === undefined ? due : due.filter(({ call }) => call.invoked < next);
    const faults =
      since === null
        ? []
        : faultsOf(
            this.#faults.filter((event) => event.seq < head.seq),
            undefined,
            timeText,
          );
    const verdict = this.#known(seq) ?? (yield* this.#search(history, seq, states));
    const calls = changed.map(({ index }) => ({ index, call: now.calls[index]! }));
    const answered = countAnswers(history.calls);
    const trail = this.#trail;
    if (trail && verdict.type === 'violation') this.#wrongReply ??= wrongReplyIn(history.calls, verdict.failure, trail);
    const incident = this.#wrongReply ?? (trail ? noServiceIn(now.calls, trail, head) : null);
    return {
      run,
      seq,
      checked: answered.invoked,
      verdict,
      answered,
      head: next ?? head.seq,
      at: head.at,
      ...(next !== undefined && { hasMore: true }),
      calls,
      faults,
      ...(history.guarantee && { guarantee: history.guarantee }),
      ...(incident && { incident }),
    };
  }

  #known(seq: number): LinearizabilityVerdict | null {
    if (this.#order?.seq === seq) return this.#order.verdict;
    return this.#violation !== null && this.#violation.seq <= seq ? this.#violation.verdict : null;
  }

  *#search(
    history: ReturnType<typeof historyBefore>,
    seq: number,
    states: number,
  ): Generator<number, LinearizabilityVerdict> {
    const steps = explainHistorySteps(history, { statesMax: states + history.calls.length });
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done !== true) yield 0;
      else {
        if (step.value.type === 'violation') this.#violation = { seq, verdict: step.value };
        if (step.value.type === 'linearizable') this.#order = { seq, verdict: step.value };
        return step.value;
      }
    }
  }
}
