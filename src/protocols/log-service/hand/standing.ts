/** What the nodes of a replicated log report By hand, and the prompts with which a step drives a server. */
import type { ServerRole } from '#protocols/kit/log-steps.ts';
import { nameOf, type MemberStatus, type NodeId } from '#protocols/kit/protocol.ts';
import type { HandView } from '#protocols/kit/trace.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { entryIn } from '#protocols/kit/standing.ts';

export const SERVER_ENTRY = 'server';
export const CLIENT_ENTRY = 'client';

/** Events store it, so a released field must keep its form. */
export interface ServerStanding {
  readonly role: ServerRole;
  readonly status: MemberStatus;
  /** Its term, or its promise. */
  readonly rank: Rank;
  readonly leader: NodeId | null;
  readonly mayLead: boolean;
  /** Whether it still expects to hear from a leader, and so turns candidates down. */
  readonly trusts: boolean;
  /** Whether a lease that it has granted to another server is running. */
  readonly isLeased: boolean;
  /** The groups of members that each need a quorum. */
  readonly members: readonly (readonly NodeId[])[];
  /** The last slot of its log. */
  readonly last: number;
  /** The round of its open campaign or of its leadership; otherwise, that of its next campaign. */
  readonly round: number;
  /** The votes or pre-votes that its open campaign has, with its own. */
  readonly votes: readonly NodeId[];
  /** The servers that steps have included in its latest campaign. */
  readonly asked: readonly NodeId[];
}

export interface ClientStanding {
  /** The number of its unanswered operations. */
  readonly open: number;
  /** The sessions of those that `is asked to` has begun. Their answers arrive by themselves. */
  readonly sessions: readonly number[];
  /** The IDs of the transactions that it has begun By hand. */
  readonly transactions: readonly number[];
}

/** What a timer would make a server do in time, and a step makes it do now. Only the engine sends these. */
export type Prompt = { readonly type: 'prompt' } & (
  | { readonly action: 'distrust' }
  | { readonly action: 'include'; readonly asked: readonly NodeId[] }
  | { readonly action: 'campaign'; readonly round?: number | undefined }
  | { readonly action: 'ask-again'; readonly to: NodeId }
  | {
      readonly action: 'send-again';
      readonly to: NodeId;
      readonly slots: readonly number[];
      readonly canVote?: boolean;
    }
);

export function describePrompt(prompt: Prompt): string {
  switch (prompt.action) {
    case 'distrust':
      return 'stop trusting its leader';
    case 'include':
      return `seek the votes of ${prompt.asked.map(nameOf).join(', ') || 'nobody'}`;
    case 'campaign':
      return 'stand for election';
    case 'ask-again':
      return `ask ${nameOf(prompt.to)} for its vote again`;
    case 'send-again':
      return `send ${nameOf(prompt.to)} what it lacks`;
  }
}

/** Returns `undefined` while the server is down, and in a run of engine 8 or earlier. */
export function serverIn<Own extends ServerStanding>(view: Pick<HandView, 'standing'>, node: NodeId): Own | undefined {
  return entryIn<Own>(view.standing(node), SERVER_ENTRY);
}

export function clientIn(view: HandView, node: NodeId): ClientStanding | undefined {
  return entryIn<ClientStanding>(view.standing(node), CLIENT_ENTRY);
}
