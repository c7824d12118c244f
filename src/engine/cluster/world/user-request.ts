/** Follows the latest value or write that a command asked for, so that its fate is known at every moment of the run. */
import { nameOf } from '../../../kit/protocol.ts';
import { protocolNamed } from '../../../protocols/kits.ts';
import { isUserSession } from '../../../service/operation.ts';
import type { RunEvent } from '../events/events.ts';
import type { ChosenWorld, UserRequest, World } from './world-types.ts';

export function trackUserRequest(world: World, event: Extract<RunEvent, { type: 'request' | 'invoke' | 'reply' }>) {
  const own = world.userRequest;
  if (event.type === 'request') {
    if (event.client !== 'you') return;
    const { node, request } = event;
    const body = JSON.parse(event.body);
    const wanted = body.type === 'propose' ? body.value : body.operation;
    if (wanted === undefined || wanted.type === 'get') return;
    const slot = body.slot ?? body[protocolNamed(world.protocol).slotName] ?? null;
    world.userRequest = { node, request, wanted, slot, prefix: null, reply: null, evicted: null };
  } else if (own?.node !== event.node || own.reply !== null) return;
  else if (event.type === 'reply') {
    if (event.request === own.request) world.userRequest = { ...own, reply: event.reply };
  } else if (own.prefix === null && isUserSession(event.session))
    world.userRequest = { ...own, prefix: `${nameOf(event.node)}.${event.session}#${event.sequence} ` };
}

/** Whether a slot is the one that a proposal asked for, or its value is the requested operation. */
export function concerns({ slot, prefix }: UserRequest, entry: Pick<ChosenWorld, 'slot' | 'value'>): boolean {
  return prefix === null ? entry.slot === slot : entry.value.startsWith(prefix);
}
