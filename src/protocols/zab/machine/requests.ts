/**
 * Client requests. An established leader proposes them; a follower forwards them or redirects the client. A client
 * retries with the same sequence number, and the session table ensures that the operation takes effect only once.
 */
import type { ClientRequest } from '#protocols/log-service/messages/client-messages.ts';
import { resultOf } from '#protocols/log-service/database/database.ts';
import { addPending } from '../../log-family/machine/requests.ts';
import { appendCommand } from './history.ts';
import { readAtLeader, readLocally } from './reads.ts';
import { sendResult, forwardOrRedirect } from './replies.ts';
import type { Out, ServerState } from './state.ts';

export function onClientRequest(state: ServerState, request: ClientRequest, out: Out): void {
  const { client, session, sequence, operation } = request;
  const reads = request.reads ?? state.config.reads;
  if (operation.type === 'get' && reads === 'local') return readLocally(state, request, out);
  const done = resultOf(state.database, client, session, sequence);
  const { leading, phase } = state;
  if (done !== null) sendResult(state, request, done, out);
  else if (leading === null || phase !== 'broadcast') forwardOrRedirect(state, request, out);
  else if (operation.type === 'get' && reads !== 'log') readAtLeader(state, leading, request, out);
  else if (addPending(state, request, leading.epoch)) {
    appendCommand(state, leading.epoch, { type: 'operation', client, session, sequence, operation });
  }
}
