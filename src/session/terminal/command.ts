import { readFileSync } from 'node:fs';
import { EXIT_INTERRUPTED } from '../launch/exit-codes.ts';
import { onOutputEnd } from './output.ts';

/**
 * One Ctrl+C can arrive twice: from the terminal, and forwarded by a parent such as npx. Signals within this interval
 * count as one.
 */
const DUPLICATE_SIGNAL_MS = 500;

/** How long a run of a correct protocol, without a scenario, continues unseen after its output has closed. */
export const UNSEEN_MS = 5000;

/** Removes the signal handlers of the previous command, where one process runs several. */
let removeHandlers = (): void => {};

/**
 * Returns a signal that the first Ctrl+C aborts, so the command can save and summarise. A second Ctrl+C exits.
 * @param unseenMs how long after standard output has closed the signal aborts too; Infinity for never
 */
export function interruptSignal(unseenMs = 0): AbortSignal {
  const controller = new AbortController();
  let first = -Infinity;
  const stop = (): void => {
    const now = performance.now();
    if (!controller.signal.aborted) first = now;
    else if (now - first >= DUPLICATE_SIGNAL_MS) process.exit(EXIT_INTERRUPTED);
    controller.abort();
  };
  // SIGHUP means that the terminal was closed.
  const signals = ['SIGINT', 'SIGTERM', ...(isHangupIgnored() ? [] : ['SIGHUP'])];
  for (const signal of signals) process.on(signal, stop);
  removeHandlers();
  removeHandlers = () => signals.forEach((signal) => process.off(signal, stop));
  const abort = (): void => controller.abort();
  if (unseenMs < Infinity) onOutputEnd(unseenMs === 0 ? abort : () => setTimeout(abort, unseenMs).unref());
  return controller.signal;
}

/** Whether the parent process set SIGHUP to be ignored, as `nohup` does. */
function isHangupIgnored(): boolean {
  try {
    const ignored = /^SigIgn:\s*([0-9a-f]+)$/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';
    return (BigInt(`0x${ignored}`) & 1n) === 1n;
  } catch {
    return false;
  }
}
