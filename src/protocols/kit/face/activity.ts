/** An activity is the short form of a step: a verb and its arguments. Equal activities of several nodes share a line. */
import type { NodeId } from '../protocol.ts';
import type { Rank } from '../votes/rank.ts';

/** A word that agrees with the number of nodes that did the activity. */
export interface Agreeing {
  readonly one: string;
  readonly many: string;
}

/** A value, as its protocol stores it. `rank` is the term of a log's entry, or `null` for a decision without one. */
export interface ValueWord {
  readonly value: string;
  readonly slot: number;
  readonly rank?: Rank | null;
}

/** Words are joined by spaces, except before punctuation. A string is shown as it is. */
export type Word = string | Agreeing | ValueWord | { readonly node: NodeId };

export interface Activity {
  readonly words: readonly Word[];
  /** What the line is listed under: a slot that is decided on its own, or else the term of a log. */
  readonly slot?: number;
  readonly rank?: Rank;
  /** The activity begins a try of its node. A later try in the same slot takes its place. */
  readonly tries?: 'first' | 'again';
  /** Shorter words for a try that has folded earlier ones, to leave room for their number. */
  readonly retried?: readonly Word[];
  /** @default the role that took the step */
  readonly role?: string;
  /** The node's tries are over, although the log of all nodes may not list this activity. */
  readonly endsTries?: true;
  /** The node whose try the activity answers or continues. It folds with that try. */
  readonly tryOf?: NodeId;
  /** A try that was refused is part of a duel, whose first tries stay in sight. */
  readonly isSetback?: true;
  /** The request of phase 2 that the activity makes. An earlier vote may have forced its value. */
  readonly asks?: ValueWord & { readonly rank: Rank };
  /** Only the node's own log lists it. */
  readonly isMinor?: true;
}

/** @param many a regular verb, as it follows several nodes: `promise` */
export function verb(many: string): Agreeing {
  return { one: `${many}s`, many };
}

export const IS: Agreeing = { one: 'is', many: 'are' };

/** @param action a regular verb, as it follows several nodes */
export function activity(
  action: string | Agreeing,
  words: readonly Word[] = [],
  more: Omit<Activity, 'words'> = {},
): Activity {
  return { words: [typeof action === 'string' ? verb(action) : action, ...words], ...more };
}

/** A node's own note, in the words of its table. */
export function noted(text: string, more: Omit<Activity, 'words'> = {}): Activity {
  return { words: [text], ...more };
}
