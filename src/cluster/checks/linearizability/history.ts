/**
 * A history: the operations that clients invoked and the answers they received. An operation takes effect at one moment
 * between its invocation and its response; without a response, at any later moment or never. (Herlihy and Wing,
 * *Linearizability: A Correctness Condition for Concurrent Objects*.)
 */
import type { RunEvent } from '#cluster/events/events.ts';
import type {
  ObservedOperation,
  ObservedResult,
  Operation,
  OperationResult,
} from '#protocols/log-service/operation.ts';
import { nameOf } from '#protocols/kit/protocol.ts';

export const modelNames = ['database', 'register', 'transactions'] as const;
export type ModelName = (typeof modelNames)[number];

export interface Call {
  /** Transactions belong to the client that began them. */
  readonly client: string;
  /** A client has at most one operation in progress per session. */
  readonly session: number;
  readonly operation: ObservedOperation;
  /** `null` if the outcome is unknown: the client crashed or gave up, or the history ended first. */
  readonly result: ObservedResult | null;
  /**
   * `invoked` and `returned` are integer positions from 0 in one total order (event numbers or times). A precedes B
   * only if `A.returned < B.invoked`.
   */
  readonly invoked: number;
  /** The position of the response, or `Infinity` if there was no response. */
  readonly returned: number;
  /** The virtual times of invocation and response, µs, used only for drawing; `null` if unknown. */
  readonly at: { readonly invoked: number; readonly returned: number | null } | null;
  /** The positions as written in the file, if they differ from `invoked` and `returned`. */
  readonly written?: { readonly invoked: string; readonly returned: string | null };
}

export interface ClientHistory {
  readonly model: ModelName;
  readonly calls: readonly Call[];
  /**
   * The log slot in which each operation was chosen; `Infinity` if unknown. Only a hint: the search tries this order
   * first.
   */
  readonly slots?: readonly number[];
}

export const CALLS_MAX = 100_000;

/**
 * Builds a run's history from its events. Recording stops at CALLS_MAX operations, which is sound because every prefix
 * of a linearizable history is linearizable.
 */
export class HistoryRecorder {
  #calls: Call[] = [];
  /** Each operation's name in the log: `c1.1003#4`. */
  #names: string[] = [];
  #slots = new Map<string, number>();
  #open = new Map<string, number>();
  /** The number of the event at which recording stopped. */
  #fullAt = Infinity;

  get full(): boolean {
    return this.#fullAt < Infinity;
  }

  fork(): HistoryRecorder {
    const copy = new HistoryRecorder();
    copy.#calls = [...this.#calls];
    copy.#names = [...this.#names];
    copy.#slots = new Map(this.#slots);
    copy.#open = new Map(this.#open);
    copy.#fullAt = this.#fullAt;
    return copy;
  }

  take(event: RunEvent): void {
    if (this.full) return;
    if (event.type === 'invoke') this.#invoke(event);
    else if (event.type === 'return') this.#return(event);
    else if (event.type === 'crash') this.#crash(nameOf(event.node));
    else if (event.type === 'chosen' && event.sort === 'command') this.chosen(event.slot, event.value);
  }

  chosen(slot: number, value: string): void {
    if (this.full) return;
    const name = value.slice(0, value.indexOf(' '));
    const known = this.#slots.get(name);
    if (known === undefined || slot < known) this.#slots.set(name, slot);
  }

  history(): ClientHistory {
    const slots = this.#names.map((name) => this.#slots.get(name) ?? Infinity);
    return { model: 'database', calls: [...this.#calls], slots };
  }

  /** Returns the operations invoked or answered at or after event `seq`, with their indices in the history. */
  since(seq: number): { readonly index: number; readonly call: Call }[] {
    return this.#calls.flatMap((call, index) => {
      return call.invoked >= seq || (call.result !== null && call.returned >= seq) ? [{ index, call }] : [];
    });
  }

  /** Discards everything from event `seq` on. */
  forget(seq: number): void {
    if (seq <= this.#fullAt) this.#fullAt = Infinity;
    const { calls } = historyBefore(this.history(), seq);
    for (const name of this.#names.splice(calls.length)) this.#slots.delete(name);
    this.#calls.length = 0;
    this.#open.clear();
    for (const [index, call] of calls.entries()) {
      this.#calls.push(call);
      if (call.result !== null) continue;
      // Mark the unanswered operation as pending again. This is harmless even if its client has crashed, because a
      // restarted client uses new sessions.
      this.#open.set(`${call.client} ${call.session}`, index);
      this.#slots.delete(this.#names[index]!);
    }
  }

  #invoke({ node, session, sequence, operation, seq, at }: RunEvent & { type: 'invoke' }): void {
    if (this.#calls.length === CALLS_MAX) {
      this.#fullAt = seq;
      return;
    }
    const client = nameOf(node);
    this.#open.set(`${client} ${session}`, this.#calls.length);
    this.#names.push(`${client}.${session}#${sequence}`);
    this.#calls.push({
      client,
      session,
      result: null,
      invoked: seq,
      returned: Infinity,
      operation: JSON.parse(operation) as Operation,
      at: { invoked: at, returned: null },
    });
  }

  #return({ node, session, result, seq, at }: RunEvent & { type: 'return' }): void {
    const name = `${nameOf(node)} ${session}`;
    const place = this.#open.get(name);
    if (place === undefined) return;
    this.#open.delete(name);
    // Copied field by field, because a spread is many times slower.
    const { client, invoked, operation, at: times } = this.#calls[place]!;
    const answer = JSON.parse(result) as OperationResult;
    this.#calls[place] = {
      client,
      session,
      result: answer,
      invoked,
      returned: seq,
      operation,
      at: { invoked: times!.invoked, returned: at },
    };
  }

  /** A crashed client's operations are never answered, and the client uses new sessions after a restart. */
  #crash(client: string): void {
    for (const [name, index] of this.#open) if (this.#calls[index]!.client === client) this.#open.delete(name);
  }
}

export function historyOf(events: Iterable<RunEvent>): ClientHistory {
  const recorder = new HistoryRecorder();
  for (const event of events) recorder.take(event);
  return recorder.history();
}

/** Returns the history as of the first `seq` events. Its positions must be event numbers. */
export function historyBefore({ calls, slots, ...rest }: ClientHistory, seq: number): ClientHistory {
  const count = calls.findIndex(({ invoked }) => invoked >= seq);
  const until = count < 0 ? calls.length : count;
  const before = calls.slice(0, until).map((call) => {
    if (call.returned < seq || call.result === null) return call;
    return { ...call, result: null, returned: Infinity, at: call.at && { invoked: call.at.invoked, returned: null } };
  });
  return { ...rest, calls: before, ...(slots && { slots: slots.slice(0, until) }) };
}
