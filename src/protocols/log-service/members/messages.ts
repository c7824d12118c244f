import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ReplyOutcome } from '#protocols/kit/reply.ts';

/** A server without a vote asks to become a member with this disk ID. */
export interface Join {
  readonly type: 'join';
  readonly node: NodeId;
  readonly diskId: number;
  readonly hops: number;
}

export interface ChangeRequest {
  readonly type: 'change';
  /** The server that received the request. `id` is the request's ID there. */
  readonly server: NodeId;
  readonly id: number;
  readonly add: readonly NodeId[];
  readonly remove: readonly NodeId[];
  readonly hops: number;
}

export interface EffectiveMembers {
  readonly slot: number;
  readonly members: readonly NodeId[];
}

export interface ChangeAnswer {
  readonly type: 'answer';
  readonly id: number;
  readonly ok: boolean;
  readonly outcome: ReplyOutcome;
  readonly text: string;
  /** The resulting members, and the slot from which they vote. Absent before engine 4. */
  readonly holds?: EffectiveMembers;
}

export type MemberMessage = Join | ChangeRequest | ChangeAnswer;
