/** Builds a client's request for the exhaustive search: one put, as its first operation. */
import type { SearchRequest } from '#protocols/kit/proofs/model.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ClientRequest } from '../messages/client-messages.ts';
import { textOf } from '../command.ts';
import { USER_SESSION_FIRST, SESSIONS_PER_INCARNATION } from '../operation.ts';

export function requestOf(client: NodeId, value: string): SearchRequest {
  const operation = { type: 'put', key: 'x', value } as const;
  const by = { client, userRequest: { type: 'operate', operation }, timer: `ask again ${USER_SESSION_FIRST}` };
  const session = SESSIONS_PER_INCARNATION + USER_SESSION_FIRST;
  const request: ClientRequest = { type: 'request', client, session, sequence: 1, operation, reads: null, hops: 0 };
  return { value: textOf({ type: 'operation', client, session, sequence: 1, operation }), request, by };
}
