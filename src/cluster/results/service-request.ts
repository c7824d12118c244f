import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Operation } from '#protocols/log-service/operation.ts';

/** A proposal or a client's operation, with all its retries. */
export interface ServiceRequest {
  /** The client or, in a protocol without clients, the server that was asked. */
  readonly node: NodeId;
  readonly at: number;
  readonly isRead: boolean;
  /** The proposed value, or the text of an operation that the user or the scenario sent. */
  readonly value?: string;
  /** Only for a proposal. */
  readonly slot?: number;
  /** Whether the user or the scenario made it, and not a built-in client. */
  readonly isOwn?: boolean;
  /** Set if a proposal's value was chosen in its slot before it was made. */
  readonly wasChosen?: true;
  /** Only for a program, whose clients never send an operation again. */
  readonly operation?: Operation;
}
