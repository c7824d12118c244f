import { nameOf } from '#protocols/kit/actors.ts';
import { readable } from '#protocols/kit/face/face.ts';
import type { LogCell, ServerLog } from '#protocols/kit/log-steps.ts';
import { faceOf } from '#protocols/kits.ts';
import { operationIn, textOfOperation } from '#protocols/log-service/command.ts';
import { commandIn } from '#protocols/log-service/read-command.ts';
import type { World } from '../world-types.ts';
import { cellAt } from './server-logs.ts';

/** Returns an entry's command. It names the client only if another command in that slot of `logs` reads the same. */
export function entryCommandText(
  { protocol }: Pick<World, 'protocol'>,
  { slot, value }: Pick<LogCell, 'slot' | 'value'>,
  logs: readonly ServerLog[] = [],
): string {
  const face = faceOf({ name: protocol });
  const command = commandIn(face, value);
  if (command?.type !== 'operation') return readable(face, value);
  const bare = textOfOperation(command.operation);
  const isTwin = (other: LogCell | undefined): boolean =>
    other !== undefined && other.value !== value && operationIn(other.value)?.text === bare;
  return logs.some((log) => isTwin(cellAt(log, slot))) ? `${nameOf(command.client)}’s ${bare}` : bare;
}
