/** Replies to clients with results or redirects. */
import type { ClientRequest } from '#protocols/log-service/messages/client-messages.ts';
import type { OperationResult } from '#protocols/log-service/operation.ts';
import { forwardTo, redirect, type OperationId } from '../../log-family/machine/requests.ts';
import { send } from '../../log-family/machine/state.ts';
import { isVoter, latestConfig } from './members.ts';
import type { Out, ServerState } from './state.ts';
import { whyRedirected } from '#protocols/log-service/sentences.ts';

/** Forwards a client's request to the leader, or redirects the client to another server. */
export function forwardOrRedirect(state: ServerState, request: ClientRequest, out: Out): void {
  const { leader, config } = state;
  if (leader === null || leader === state.node) {
    // A non-member is unlikely to learn who leads, so redirect the client to a member.
    const member = isVoter(state) ? undefined : latestConfig(state).members.find(({ node }) => node !== state.node);
    redirect(request, member?.node ?? 0, whyRedirected(member ? 'not-member' : 'not-leader', {}), out);
  } else forwardTo(leader, config, request, out);
}

export function sendResult({ client, session, sequence }: OperationId, result: OperationResult, out: Out): void {
  send(client, { type: 'response', session, sequence, result }, out);
}
