/**
 * Client requests. The leader appends them to its log; a follower forwards them or redirects the client. A client
 * retries with the same sequence number, so an operation can appear in the log twice, but the session table ensures
 * that it takes effect only once. (Paper, section 8; thesis, section 6.3.)
 */
import type { ClientRequest } from '#protocols/log-service/messages/client-messages.ts';
import { readKey, resultOf } from '#protocols/log-service/database/database.ts';
import { addPending, redirect } from '../../log-family/machine/requests.ts';
import { appendCommand } from './log.ts';
import { readAtLeader } from './reads.ts';
import { sendResult, forwardOrRedirect } from './replies.ts';
import type { Out, ServerState } from './state.ts';
import { whyRedirected } from '#protocols/log-service/sentences.ts';

export function onClientRequest(state: ServerState, request: ClientRequest, out: Out): void {
  const { client, session, sequence, operation } = request;
  const reads = request.reads ?? state.config.reads;
  if (operation.type === 'get' && reads === 'local') {
    // A local read uses this server's own state, which may be stale.
    sendResult(request, { type: 'value', value: readKey(state.database, operation.key) }, out);
    return;
  }
  const done = resultOf(state.database, client, session, sequence);
  const { leading } = state;
  if (done !== null) sendResult(request, done, out);
  else if (leading === null) forwardOrRedirect(state, request, out);
  else if (leading.transfer !== null) redirect(request, 0, whyRedirected('next-leader', {}), out);
  else if (operation.type === 'get' && reads !== 'log') readAtLeader(state, leading, request, reads === 'lease', out);
  else if (addPending(state, request, state.term)) {
    appendCommand(state, { type: 'operation', client, session, sequence, operation });
  }
}
