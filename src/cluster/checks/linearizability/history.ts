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
import { createPaged, deletePaged, forkPaged, getPaged, setPaged } from '#util/paged.ts';
import { ReadModes, type GuaranteedRun, type SystemGuarantee } from './guarantee.ts';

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
  /** A read that may be stale, as the history's `guarantee` allows (local-reads.ts). */
  readonly isLocal?: true;
  /** Set by `backdated`: the position at which a local read was really invoked. */
  readonly requested?: number;
}

export interface ClientHistory {
  readonly model: ModelName;
  readonly calls: readonly Call[];
  /**
   * The log slot in which each operation was chosen; `Infinity` if unknown. Only a hint: the search tries this order
   * first.
   */
  readonly slots?: readonly number[];
  /** What the history is checked against. @default linearizability */
  readonly guarantee?: SystemGuarantee;
}

interface RecordedCall {
  readonly call: Call;
  readonly sequence: number;
  /** The first slot in which it was chosen; `Infinity` if none. */
  readonly slot: number;
  /** A read that asked for a mode of its own, which no change of the settings affects. */
  readonly hasOwnMode: boolean;
}

/** Builds a run's history from its events. It keeps every operation, and its forks share them. */
export class HistoryRecorder {
  #records = createPaged<RecordedCall>();
  #count = 0;
  /** Whether any command was chosen. A user's program may report none. */
  #hasLog = false;
  /** The operation in progress, by client and session. */
  #open = new Map<string, number>();
  /** The operations whose first slot may still come, by their names in the log: `c1.1003#4`. */
  #unsettled = new Map<string, number>();
  #modes: ReadModes | null;
  /** `#modes` as it was before each change of the settings. */
  #earlierModes: readonly { readonly seq: number; readonly modes: ReadModes }[] = [];
  #allowsStale: boolean;

  /** @param run decides the guarantee. Without it, every read must be linearizable */
  constructor(run?: GuaranteedRun) {
    this.#modes = run === undefined ? null : ReadModes.of(run);
    this.#allowsStale = this.#modes?.isLocal ?? false;
  }

  fork(): HistoryRecorder {
    const copy = new HistoryRecorder();
    copy.#records = forkPaged(this.#records);
    copy.#count = this.#count;
    copy.#hasLog = this.#hasLog;
    copy.#open = new Map(this.#open);
    copy.#unsettled = new Map(this.#unsettled);
    copy.#modes = this.#modes?.fork() ?? null;
    copy.#earlierModes = this.#earlierModes;
    copy.#allowsStale = this.#allowsStale;
    return copy;
  }

  take(event: RunEvent): void {
    if (event.type === 'invoke') this.#invoke(event);
    else if (event.type === 'return') this.#return(event);
    else if (event.type === 'crash') this.#crash(nameOf(event.node));
    else if (event.type === 'chosen' && event.sort === 'command') this.chosen(event.slot, event.value);
    if (this.#modes !== null) this.#followModes(this.#modes, event);
  }

  chosen(slot: number, value: string): void {
    this.#hasLog = true;
    const name = value.slice(0, value.indexOf(' '));
    const index = this.#unsettled.get(name);
    if (index === undefined) return;
    const { call, sequence, slot: known, hasOwnMode } = this.#at(index);
    if (slot < known) setPaged(this.#records, index, { call, sequence, slot, hasOwnMode });
    if (call.result !== null) this.#unsettled.delete(name);
  }

  history(): ClientHistory {
    const [calls, slots]: [Call[], number[]] = [[], []];
    let allowsStale = this.#allowsStale;
    for (let index = 0; index < this.#count; index++) {
      const { call, slot } = this.#at(index);
      calls.push(call);
      slots.push(slot);
      allowsStale ||= call.isLocal === true;
    }
    return { model: 'database', calls, slots, ...(allowsStale && { guarantee: this.#modes!.guarantee }) };
  }

  /** Returns the operations invoked or answered at or after event `seq`, with their indices in the history. */
  since(seq: number): { readonly index: number; readonly call: Call }[] {
    const changed = [];
    for (let index = 0; index < this.#count; index++) {
      const { call } = this.#at(index);
      if (call.invoked >= seq || (call.result !== null && call.returned >= seq)) changed.push({ index, call });
    }
    return changed;
  }

  /** Discards everything from event `seq` on, which must not lie within a step. */
  forget(seq: number): void {
    while (this.#count > 0 && this.#at(this.#count - 1).call.invoked >= seq) deletePaged(this.#records, --this.#count);
    this.#modes = this.#earlierModes.find((change) => change.seq >= seq)?.modes.fork() ?? this.#modes;
    this.#earlierModes = this.#earlierModes.filter((change) => change.seq < seq);
    this.#open.clear();
    this.#unsettled.clear();
    for (let index = 0; index < this.#count; index++) {
      const record = this.#at(index);
      const { call } = record;
      if (call.returned < seq) continue;
      // Mark the unanswered operation as pending again. This is harmless even if its client has crashed, because a
      // restarted client uses new sessions. It keeps its slot, which may have been chosen before `seq` and is only a hint.
      setPaged(this.#records, index, { ...record, call: unanswered(call) });
      this.#open.set(`${call.client} ${call.session}`, index);
      this.#unsettled.set(logName(record), index);
    }
  }

  #at(index: number): RecordedCall {
    return getPaged(this.#records, index)!;
  }

  #invoke({ node, session, sequence, operation: text, seq, at }: RunEvent & { type: 'invoke' }): void {
    const client = nameOf(node);
    const operation = JSON.parse(text) as Operation;
    const call = {
      client,
      session,
      result: null,
      invoked: seq,
      returned: Infinity,
      operation,
      at: { invoked: at, returned: null },
    };
    const asked = this.#modes?.askedBy(node) ?? null;
    const isLocal = operation.type === 'get' && (asked === null ? this.#modes?.isLocal : asked === 'local');
    const record = { call: isLocal ? asLocal(call) : call, sequence, slot: Infinity, hasOwnMode: asked !== null };
    this.#open.set(`${client} ${session}`, this.#count);
    this.#unsettled.set(logName(record), this.#count);
    setPaged(this.#records, this.#count++, record);
  }

  #return({ node, session, result, seq, at }: RunEvent & { type: 'return' }): void {
    const name = `${nameOf(node)} ${session}`;
    const index = this.#open.get(name);
    if (index === undefined) return;
    this.#open.delete(name);
    const record = this.#at(index);
    const { sequence, slot, hasOwnMode } = record;
    // Copied field by field, because a spread is many times slower.
    const { client, invoked, operation, at: times, isLocal } = record.call;
    const call = {
      client,
      session,
      result: JSON.parse(result) as OperationResult,
      invoked,
      returned: seq,
      operation,
      at: { invoked: times!.invoked, returned: at },
    };
    setPaged(this.#records, index, { call: isLocal ? asLocal(call) : call, sequence, slot, hasOwnMode });
    // A server answers once it knows all earlier slots. One that answers a write too early may still log it.
    if (slot < Infinity || operation.type === 'get' || !this.#hasLog) this.#unsettled.delete(logName(record));
  }

  /** A crashed client's operations are never answered, and the client uses new sessions after a restart. */
  #crash(client: string): void {
    for (const [name, index] of this.#open) if (this.#at(index).call.client === client) this.#open.delete(name);
  }

  #followModes(modes: ReadModes, event: RunEvent): void {
    if (event.type === 'configure')
      this.#earlierModes = [...this.#earlierModes, { seq: event.seq, modes: modes.fork() }];
    modes.take(event);
    if (event.type !== 'configure' || !modes.isLocal) return;
    // A server may now answer the reads in progress from its own state.
    for (const index of this.#open.values()) {
      const record = this.#at(index);
      if (record.call.operation.type === 'get' && !record.hasOwnMode)
        setPaged(this.#records, index, { ...record, call: asLocal(record.call) });
    }
  }
}

function asLocal({ client, session, result, invoked, returned, operation, at }: Call): Call {
  return { client, session, result, invoked, returned, operation, at, isLocal: true };
}

function logName({ call, sequence }: RecordedCall): string {
  return `${call.client}.${call.session}#${sequence}`;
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
  const before = calls.slice(0, until).map((call) => (call.returned < seq ? call : unanswered(call)));
  return { ...rest, calls: before, ...(slots && { slots: slots.slice(0, until) }) };
}

function unanswered(call: Call): Call {
  if (call.result === null) return call;
  return { ...call, result: null, returned: Infinity, at: call.at && { invoked: call.at.invoked, returned: null } };
}

/** Returns the history without its weaker guarantee, so that it is checked for linearizability. */
export function withoutGuarantee({ guarantee, ...history }: ClientHistory): ClientHistory {
  if (guarantee === undefined) return history;
  return { ...history, calls: history.calls.map(({ isLocal: _, ...call }) => call) };
}
