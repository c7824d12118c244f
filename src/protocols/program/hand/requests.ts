/** `is asked to`, for a program that is a store. */
import { isClient } from '#protocols/kit/protocol.ts';
import type { RequestRules } from '#protocols/kit/trace.ts';
import { checkKvOperation } from '../lin-kv.ts';
import { companionsOf } from '../names.ts';
import { PROGRAM } from '../config.ts';

export const storeRequests: RequestRules = {
  key: '1',
  check: (operation) => checkKvOperation(operation, 'operation'),
  clientsFor({ actors, isUp, isFrozen }, server) {
    const all = new Set([...companionsOf(PROGRAM, actors, [server]), ...actors.filter(isClient)]);
    return [...all].filter((client) => isUp(client) && !isFrozen(client));
  },
};
