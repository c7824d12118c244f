import type { LogCell, ServerLog } from '#protocols/kit/log-steps.ts';
import { faceOf } from '#protocols/kits.ts';
import { sortOf } from '#protocols/log-service/command.ts';
import type { World } from '../world-types.ts';
import { cellAt } from './server-logs.ts';

const CLIENT = /^(c\d+): /;

/** Returns an entry's command. It names the client only if another command in that slot of `logs` reads the same. */
export function entryCommandText(
  { protocol }: Pick<World, 'protocol'>,
  { slot, value }: Pick<LogCell, 'slot' | 'value'>,
  logs: readonly ServerLog[] = [],
): string {
  const readable = (one: string): string => faceOf({ name: protocol }).readableValue?.(one) ?? one;
  const text = readable(value);
  if (sortOf(value) === 'members') return text;
  const bare = text.replace(CLIENT, '');
  const isTwin = (other: LogCell | undefined): boolean =>
    other !== undefined && other.value !== value && readable(other.value).replace(CLIENT, '') === bare;
  return logs.some((log) => isTwin(cellAt(log, slot))) ? text.replace(CLIENT, '$1’s ') : bare;
}
