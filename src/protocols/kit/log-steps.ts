/** The steps in which stories about replicated logs are told, and what a protocol tells the engine to support them. */
import type { Json } from '#util/json.ts';
import type { NodeId } from './actors.ts';
import type { Rank } from './votes/rank.ts';

/** `A asks B for votes`, and `A is elected by B`, which is impossible unless A then leads. */
export interface CampaignStep {
  readonly type: 'ask-votes' | 'elect';
  readonly node: NodeId;
  /** @default all other servers */
  readonly to?: readonly NodeId[];
  readonly round?: number;
}

export interface ReplicateStep {
  readonly type: 'replicate';
  readonly node: NodeId;
  /** @default all other servers */
  readonly to?: readonly NodeId[];
  /** The last entry to copy; where slots are decided one by one, the only one. @default all */
  readonly index?: number;
}

/** `A is asked to put x = 1`. */
export interface OperateStep {
  readonly type: 'operate';
  readonly node: NodeId;
  /** An `Operation` of src/protocols/log-service/operation.ts. */
  readonly operation: { readonly type: string; readonly [field: string]: Json };
}

/** `A is asked to add D`, `remove B` or `transfer to C`. Adding starts the server if it does not exist. */
export interface MemberStep {
  readonly type: 'add' | 'remove' | 'transfer';
  readonly node: NodeId;
  readonly member: NodeId;
}

export type LogStep = CampaignStep | ReplicateStep | OperateStep | MemberStep;

export function isLogStep(step: { readonly type: string }): step is LogStep {
  return ['ask-votes', 'elect', 'replicate', 'operate', 'add', 'remove', 'transfer'].includes(step.type);
}

/** A `pre-candidate` asks whether it could win, without beginning a rank. */
export type ServerRole = 'leader' | 'candidate' | 'pre-candidate' | 'follower';

export interface LogCell {
  readonly slot: number;
  /** The rank in which the entry was made, or in which the server voted for it. */
  readonly rank: Rank;
  /** Its number within its rank, where entries have one: the second half of a zxid. */
  readonly counter?: number;
  /** The command, as `chosen` events give it. */
  readonly value: string;
  /** Whether the server knows it to be committed. */
  readonly isCommitted: boolean;
  /** False if the server has only learned the value, which is then not on its disk. */
  readonly isSaved: boolean;
  /** Set if a mutant has voted for it without saving the vote. */
  readonly isVoted?: true;
}

/** A server's column in the table of a step. A server that is down shows its disk. */
export interface ServerLog {
  readonly node: NodeId;
  readonly role: ServerRole | 'down' | 'removed' | 'joining' | 'rebuilding' | 'non-voting';
  /** Its term, or its promise. `node` is 0 where a rank names none. */
  readonly rank: Rank | null;
  /** The last slot that it has applied. */
  readonly commit: number;
  /** The last slot in its snapshot, or 0. */
  readonly snapshot: number;
  /** Its latest entries, at most about 128, ascending. */
  readonly entries: readonly LogCell[];
}

/** How a server has answered a candidate. */
export interface VoteCast {
  readonly candidate: NodeId;
  readonly voter: NodeId;
  readonly rank: Rank | null;
  readonly isPreVote: boolean;
  /** The rule by which it refused, as a clause; `null` if it agreed. */
  readonly refusal: string | null;
  /** The rule in a few words, for a narrow cell: `granted a lease`. */
  readonly gist?: string;
  /** The candidate for whom it votes instead, where votes pass among all. */
  readonly instead?: NodeId;
}

/** Words a refusal around its gist. */
export function refusing(subject: string, gist: string, rest = ''): Pick<VoteCast, 'refusal' | 'gist'> {
  return { refusal: `${subject} ${gist}${rest}`, gist };
}

/** Reads the request of an event. What only a step can ask for is not among the requests that a user may send. */
export function recordedRequest<Request>(protocol: { request(given: unknown): Request }, body: string): Request {
  const given = JSON.parse(body) as { readonly type?: unknown; readonly isStep?: unknown } | null;
  return given?.type === 'prompt' || given?.isStep === true ? (given as Request) : protocol.request(given);
}
