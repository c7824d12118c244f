/**
 * Client requests. The leader appends them to the log; other servers forward them or redirect the client. A client
 * retries with the same sequence number, so an operation may be chosen in two slots, but the session table ensures that
 * it is applied only once.
 */
import { readKey, resultOf } from '#protocols/log-service/database/database.ts';
import type { ClientRequest } from '#protocols/log-service/messages/client-messages.ts';
import { answer, enqueue, forwardOrRedirect } from './queue.ts';
import { readAtLeader } from './reads.ts';
import type { Out, ServerState } from './state.ts';

export function onClientRequest(state: ServerState, request: ClientRequest, out: Out): void {
  const { client, session, sequence, operation } = request;
  if (operation.type === 'get' && (request.reads ?? state.config.reads) === 'local') {
    // A local read uses this server's own database, which may be stale.
    answer(client, session, sequence, { type: 'value', value: readKey(state.database, operation.key) }, out);
    return;
  }
  const done = resultOf(state.database, client, session, sequence);
  if (done !== null) answer(client, session, sequence, done, out);
  else if (state.mode === 'follower') forwardOrRedirect(state, request, out);
  else take(state, request, out);
}

/** Accepts a request at the leader, or queues it at a candidate. */
function take(state: ServerState, request: ClientRequest, out: Out): void {
  const { operation } = request;
  const mode = request.reads ?? state.config.reads;
  if (state.mode === 'leader' && operation.type === 'get' && mode !== 'log') {
    readAtLeader(state, state.term!, request, mode === 'lease', out);
    return;
  }
  enqueue(state, request, out);
}
