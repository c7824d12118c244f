import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Operation, OperationResult, ReadMode } from '../operation.ts';

export interface ClientRequest {
  readonly type: 'request';
  readonly client: NodeId;
  /** A session sends its next operation only after the previous one is answered. */
  readonly session: number;
  /** Counts the session's operations from 1. A retry keeps its number. */
  readonly sequence: number;
  readonly operation: Operation;
  /** The read mode of a get; `null` for `config.reads`. */
  readonly reads: ReadMode | null;
  readonly hops: number;
  /** The highest `applied` that the client has received; absent if none. */
  readonly lastSeen?: number;
}

export interface ClientResponse {
  readonly type: 'response';
  readonly session: number;
  readonly sequence: number;
  readonly result: OperationResult;
  /** The server's last applied index, in protocols whose local reads never go back in time. */
  readonly applied?: number;
}

export interface Redirect {
  readonly type: 'redirect';
  readonly session: number;
  readonly sequence: number;
  /** The server to ask; 0 if no leader is known. */
  readonly leader: NodeId;
  readonly why: string;
}

export type ClientMessage = ClientRequest | ClientResponse | Redirect;
