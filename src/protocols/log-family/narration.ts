import type { RoleState } from '#kit/face/narrator.ts';
import type { ReplicaView } from '#kit/protocol.ts';
import type { SlotNouns } from '#service/narration.ts';

/** The line of state for a server's log. A server that is down has forgotten what is decided. */
export function logState({ highest, applied }: ReplicaView, up: boolean, [one]: SlotNouns, decided: string): RoleState {
  if (highest === 0) return { role: 'log', text: 'empty' };
  const known = applied === 0 ? `nothing ${decided} that it knows of` : `${decided} up to ${applied}`;
  return { role: 'log', text: `ends with ${one} ${highest}${up ? `; ${known}` : ''}` };
}
