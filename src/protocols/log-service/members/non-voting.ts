/** Permanent non-voting members, which replicate the log but are in no configuration. */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { ChangeReply } from './change-replies.ts';
import type { ChangeRequest } from './messages.ts';

interface Server {
  readonly node: NodeId;
  readonly nonVoting: readonly NodeId[];
}

export function isNonVoting(state: Server, node = state.node): boolean {
  return state.nonVoting.includes(node);
}

/** Refuses a change that would add a non-voting member as a voter; otherwise returns `null`. */
export function promotionRefusal(state: Server, { add }: ChangeRequest): ChangeReply | null {
  const node = add.find((one) => isNonVoting(state, one));
  return node === undefined
    ? null
    : { outcome: 'refused', text: `${nameOf(node)} is a non-voting member for the whole run` };
}
