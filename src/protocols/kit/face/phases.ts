/** Reads a protocol's messages as the two phases of a ballot, so that the *Ballots* table can show a column for each. */
import type { Rank } from '../votes/rank.ts';

export interface SlotValue {
  readonly slot: number;
  readonly value: string;
}

export interface ReportedVote extends SlotValue {
  readonly rank: Rank;
}

/** The request of phase 1 or 2. If phase 1 is shared, its `slot` is the first of all those that it covers. */
export type PhaseRequest =
  | { readonly type: 'request'; readonly phase: 1; readonly rank: Rank; readonly slot: number }
  | { readonly type: 'request'; readonly phase: 2; readonly rank: Rank; readonly slot: number; readonly value: string };

export interface PhasePromise {
  readonly type: 'promise';
  readonly rank: Rank;
  readonly slot: number;
  readonly votes: readonly ReportedVote[];
  /** The `slot` of the promise's next page; 0 on the last. */
  readonly next: number;
  /** The promise says nothing about the slots up to this one. */
  readonly edge: number;
}

export type PhaseMessage =
  | PhaseRequest
  | PhasePromise
  /** `cast` is absent if the message does not repeat the value. */
  | { readonly type: 'vote'; readonly rank: Rank; readonly cast?: SlotValue }
  | { readonly type: 'refusal'; readonly rank: Rank; readonly rival?: Rank | undefined };

/** A label of a user's program. `own`: the node dealt with itself. `saved`: it dates from before a crash. */
export type LabelledPhase = PhaseMessage & { readonly slot: number; readonly how: 'sent' | 'own' | 'saved' };

export interface PhaseReader<Message = unknown> {
  /** The names of the requests of phase 1 and phase 2. */
  readonly requests: readonly [first: string, second: string];
  /** Whether one phase 1 covers all slots. Its leader then promises and votes without a message to itself. */
  readonly isShared: boolean;
  /** If phase 1 is shared, the timer that a server cancels when it gives up its ballot. */
  readonly termTimer?: string;
  /** Reads a message of the families `phase1`, `phase2` and `refuse`; `null` if it belongs to neither phase. */
  read(message: Message): PhaseMessage | null;
  /** Present for a user's program. A message can have several labels, and a label needs no message. */
  readonly labels?: {
    inMessage(message: Message): readonly LabelledPhase[];
    inEvent(event: { readonly label: string }): LabelledPhase | null;
  };
  /** Returns the value that a request asks a node to propose, if any. By hand, it names the node's round too. */
  wanted?(
    request: unknown,
  ): { readonly slot: number; readonly value: string; readonly round?: number | undefined } | null;
}

/** Returns the promises in a message. That of a user's program can travel with a vote. */
export function promisesIn(phases: PhaseReader | undefined, message: unknown): PhasePromise[] {
  const all: readonly (PhaseMessage | null | undefined)[] = phases?.labels?.inMessage(message) ?? [
    phases?.read(message),
  ];
  return all.flatMap((one) => (one?.type === 'promise' ? one : []));
}

/** Returns the one value that a message asks a vote for, votes for or reports; otherwise `null`. */
export function carriedBy(phases: PhaseReader | undefined, message: unknown): SlotValue | null {
  const read = phases?.read(message);
  if (read?.type === 'request' && read.phase === 2) return read;
  return (
    (read?.type === 'promise' && read.votes.length === 1 ? read.votes[0] : read?.type === 'vote' ? read.cast : null) ??
    null
  );
}
