/** Guesses from their names what a program's timers do. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ProgramView } from './said.ts';

/** Prefixes of the timers that most likely begin a new ballot, and then of any. */
export const RETRY_TIMERS = ['retry', 'propos', 'prepare', 'ballot', 'round', 'timeout', 'backoff', ''];

/** Returns a node's timers, the likeliest to begin a ballot first. A number in a name is usually its instance. */
export function timersFor(view: ProgramView, node: NodeId, slot: number): string[] {
  const place = (name: string): number =>
    RETRY_TIMERS.findIndex((prefix) => name.startsWith(prefix)) +
    (Number(/\d+/.exec(name)?.[0] ?? slot) === slot ? 0 : RETRY_TIMERS.length);
  return view
    .timers(node)
    .toSorted()
    .sort((a, b) => place(a) - place(b));
}
