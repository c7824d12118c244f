/**
 * The scheduler's interface to the live checks (checks/monitor.ts). The monitor receives every event and reports
 * violations after each step, which become events too. It depends only on events, so a replay finds the same violations
 * at the same positions.
 */
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { RunHeader } from '../setup/run.ts';

export interface Monitor {
  /** Receives the next encoded event, `bytes[from … to)`. Called once for every event, in order. */
  take(bytes: Uint8Array, from: number, to: number): void;
  /** Adds a violation that the host found in a program's journalled output. */
  report(violation: Violation): void;
  /** Returns the violations found since the last call. Each kind is reported once per slot. */
  found(): readonly Violation[];
  /** Returns an independent snapshot of the monitor's state as plain data. Must be cheap even in long runs. */
  save(): unknown;
}

/**
 * Creates a run's monitor, or returns `null` if there is nothing to check.
 * @param saved the result of `Monitor.save` when resuming; undefined for a new run
 */
export type MonitorFactory = (header: RunHeader, protocol: AnyProtocol, saved: unknown) => Monitor | null;

export interface FoundViolation extends Violation {
  readonly seq: number;
  /** Virtual time of the violation, µs. */
  readonly at: number;
}
