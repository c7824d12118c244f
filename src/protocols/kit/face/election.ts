/** Interprets a protocol's messages as elections, so that *Why?* can list the votes, the refusals and their reasons. */
import type { NodeId, NodeView } from '../protocol.ts';
import type { Rank } from '../votes/rank.ts';

/** `vote` is binding. `pre-vote` polls the voters first. In a `nomination`, all servers announce whom they prefer. */
export type ElectionStage = 'vote' | 'pre-vote' | 'nomination';

export interface Candidacy {
  readonly stage: ElectionStage;
  /** The term or epoch that the candidate seeks; `rank.node` is the candidate. */
  readonly rank: Rank;
  /** The slot that the election is for; 0 if it covers every slot. */
  readonly slot: number;
}

/** Why a voter refused. `unstated`: the messages fit several rules. */
export type RefusalRule = 'higher rank' | 'already voted' | 'newer log' | 'higher id' | 'has leader' | 'unstated';

export interface VoteRefusal {
  readonly rule: RefusalRule;
  /**
   * The higher term or epoch that the voter has seen, or the candidate that it prefers. `rival.node` is 0 if no node
   * is known.
   */
  readonly rival?: Rank;
}

export interface VoteContext<Message> {
  readonly candidacy: Candidacy;
  readonly request: Message;
  /** The end of the voter's log when it answered, if the run shows it. */
  lastEntry(): { readonly slot: number; readonly rank: Rank } | null;
}

/** A message that a candidate received, a timer of its own that fired, or a slot whose value it learned. */
export interface CandidateInput<Message = unknown> {
  readonly seq: number;
  readonly isByHand: boolean;
  readonly from?: NodeId;
  readonly message?: Message;
  readonly replies?: readonly Message[];
  readonly timer?: string;
  readonly learned?: number;
}

export interface ElectionReader<Message = unknown> {
  /** The message kinds that start or end a candidacy. */
  readonly kinds: readonly string[];
  /** The kinds of the request and of the grant that bind a voter. Needed if the face has `bids`. */
  readonly binding?: readonly [request: string, grant: string];
  /** Whether every server that looks for a leader begins as a candidate. */
  readonly hasSelfNomination?: true;
  request(message: Message, from: NodeId): Candidacy | null;
  /** Says what the sender of an election's broadcast waits for, as a verb phrase; `null` for any other message. */
  asking?(message: Message, from: NodeId): string | null;
  /**
   * Interprets a voter's message to the candidate as a grant or a refusal. Returns `null` if the message does not
   * answer the candidacy.
   */
  answer(message: Message, canvass: VoteContext<Message>): 'granted' | VoteRefusal | null;
  /**
   * Infers from a later message of the candidate whether it won or lost. A candidate that becomes leader always counts
   * as having won.
   */
  outcome?(message: Message, candidacy: Candidacy): 'won' | 'lost' | null;
  /** Finds the input at which a candidate stopped counting votes, which it need not have told anyone. */
  givesUpAt?(inputs: readonly CandidateInput<Message>[], candidacy: Candidacy): CandidateInput<Message> | undefined;
  isStillCandidate(view: NodeView, candidacy: Candidacy): boolean;
  words(candidacy: Candidacy): ElectionWords;
  /** Explains a refusal, in sentences that fit one voter or several. @param isRival the voter is itself the rival */
  refusal(refusal: VoteRefusal, candidacy: Candidacy, isRival: boolean): string;
}

export interface ElectionWords {
  /** The election's name in a sentence, such as `the election for term 3`. */
  readonly name: string;
  /** The verb phrase for the candidate's request, such as `asked for promises`. */
  readonly asked: string;
  /** The verb phrase for granting the request, such as `promised`. */
  readonly granted: string;
  /** The condition for winning, as a sentence. */
  readonly goal: string;
  /** A sentence that explains when a voter sends no answer. */
  readonly silence?: string;
}
