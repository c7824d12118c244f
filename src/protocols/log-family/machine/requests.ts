/** Forwarding, queueing and answering the requests of clients and of the operator. */
import type { NodeId } from '#protocols/kit/actors.ts';
import { replyWith, type ReplyOutcome } from '#protocols/kit/reply.ts';
import type { ClientRequest, Redirect } from '#protocols/log-service/messages/client-messages.ts';
import { sessionKey } from '#protocols/log-service/database/sessions.ts';
import type { LogConfig } from './settings.ts';
import { send, type Effects, type LogState } from './state.ts';
import { whyRedirected } from '#protocols/log-service/sentences.ts';

/** Maximum number of times a request is forwarded toward the leader before the sender is told to retry. */
export const HOPS_MAX = 3;

/** Identifies a client operation across retries. */
export type OperationId = Pick<ClientRequest, 'client' | 'session' | 'sequence'>;

/** A read that waits for a quorum to confirm that this server is still the leader. */
export interface WaitingRead {
  readonly request: ClientRequest;
  /** The first heartbeat round sent after the read arrived. */
  readonly round: number;
}

/** Forwards a client's request to the leader, or redirects the client if forwarding is off or has failed. */
export function forwardTo(leader: NodeId, { followers }: LogConfig, request: ClientRequest, out: Effects): void {
  if (followers === 'refuse') redirect(request, leader, whyRedirected('other-leader', {}), out);
  else if (request.hops >= HOPS_MAX) redirect(request, leader, whyRedirected('hops', { hops: HOPS_MAX }), out);
  else send(leader, { ...request, hops: request.hops + 1 }, out);
}

/** Tells a client to retry at `leader`, or at any other server if `leader` is 0. */
export function redirect(
  { client, session, sequence }: ClientRequest,
  leader: NodeId,
  why: string,
  out: Effects,
): void {
  send(client, { type: 'redirect', session, sequence, leader, why } satisfies Redirect, out);
}

/** Records that a client awaits a reply. Returns false if the operation was already appended in this term or epoch. */
export function addPending({ pending }: LogState, request: OperationId, appendedIn: number): boolean {
  const { client, session, sequence } = request;
  const key = sessionKey(client, session);
  const known = pending.get(key);
  if (known?.sequence === sequence && known.appendedIn === appendedIn) return false;
  pending.set(key, { sequence, appendedIn });
  return true;
}

/** Queues a read for the next heartbeat round. A retry replaces the session's earlier read, as one reply is enough. */
export function queueRead(leader: { reads: readonly WaitingRead[]; round: number }, request: ClientRequest): void {
  const { client, session } = request;
  const others = leader.reads.filter((read) => read.request.client !== client || read.request.session !== session);
  leader.reads = [...others, { request, round: leader.round + 1 }];
}

/** Answers the operator's request with the given ID. */
export function reply(id: number, outcome: ReplyOutcome, text: string, out: Effects): void {
  out.push({ type: 'reply', id, reply: replyWith(outcome, text) });
}
