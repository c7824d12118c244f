/** Describes commands, slots and client messages in the steps of any replicated log. */
import { listText } from '#protocols/kit/face/listing.ts';
import { describeCommand, textOfOperation, type LogCommand } from '../command.ts';
import type { ClientMessage } from '../messages/client-messages.ts';
import { describeResult } from '../operation.ts';

/** Names ascending slots: `entry 2`, `entries 2 and 3`, `entries 2 to 5 and 7`. */
export function slotsText(
  [one, many]: readonly [string, string],
  slots: readonly number[],
  idOf: (slot: number) => string = String,
): string {
  const runs: number[][] = [];
  for (const slot of slots)
    if (runs.at(-1)?.at(-1) === slot - 1) runs.at(-1)!.push(slot);
    else runs.push([slot]);
  const parts = runs.flatMap((run) => (run.length > 2 ? `${idOf(run[0]!)} to ${idOf(run.at(-1)!)}` : run.map(idOf)));
  return `${slots.length === 1 ? one : many} ${listText(parts)}`;
}

export function logCommandText(command: LogCommand): string {
  return command.type === 'operation' ? textOfOperation(command.operation) : describeCommand(command);
}

/** Returns what a message between a client and a server says; `undefined` for any other. */
export function clientGist(any: { readonly type: string }): string | undefined {
  const message = any as ClientMessage;
  if (message.type === 'request') return textOfOperation(message.operation);
  if (message.type === 'response') return describeResult(message.result);
  return message.type === 'redirect' ? message.why : undefined;
}

/**
 * Says what the timer of a leader's lease has ended; `undefined` for any other timer.
 * @param prefix such a timer's name, without the number of its heartbeat
 */
export function leaseEndText(prefix: string, fired: string, timers: readonly string[]): string | undefined {
  if (!fired.startsWith(prefix)) return undefined;
  const roundOf = (timer: string): number => (timer.startsWith(prefix) ? Number(timer.slice(prefix.length)) : 0);
  const latest = Math.max(...timers.map(roundOf));
  const rest = latest > roundOf(fired) ? `, but a later one can run until it fires ${prefix}${latest}` : '';
  return `ends any lease from heartbeat ${roundOf(fired)}${rest}`;
}
