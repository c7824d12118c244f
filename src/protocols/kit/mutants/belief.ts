/** What a node holds in memory that a rule depends on. A mutant's memory can differ from its disk and its messages. */
import type { NodeId } from '../actors.ts';
import { entryIn, type Standing } from '../standing.ts';
import type { Rank } from '../votes/rank.ts';

/** The `standing` entry in which a mutant reports the beliefs that a step's table shows. */
export const BELIEFS_ENTRY = 'beliefs';

export type Belief =
  /** `slot` is 0 if the promise covers every slot. */
  | { readonly type: 'promise'; readonly slot: number; readonly rank: Rank }
  /** Its own vote (in a log, an entry that it has not saved), or the reported vote whose value it is going to propose. */
  | { readonly type: 'vote' | 'adopted'; readonly slot: number; readonly rank: Rank; readonly value: string }
  /** A node's support that it has counted for a rank. */
  | { readonly type: 'promises' | 'votes'; readonly rank: Rank; readonly node: NodeId }
  | { readonly type: 'candidate' | 'follows'; readonly node: NodeId }
  | { readonly type: 'match'; readonly node: NodeId; readonly slot: number }
  | { readonly type: 'commit' | 'last'; readonly slot: number }
  /** The highest round that it has used, and the last round of heartbeats that a quorum has answered. */
  | { readonly type: 'used' | 'confirmed'; readonly round: number }
  | { readonly type: 'members'; readonly nodes: readonly NodeId[] }
  | { readonly type: 'sessions' | 'voter' };

export const isInTable = ({ type }: Belief): boolean => type === 'promise' || type === 'vote' || type === 'commit';

/** Returns the beliefs of one type that a mutant has reported; `undefined` for a correct node, or one that is down. */
export function beliefsIn<Type extends 'promise' | 'vote' | 'commit'>(standing: Standing, type: Type) {
  const beliefs = entryIn<readonly Belief[]>(standing, BELIEFS_ENTRY);
  return beliefs?.filter((one): one is Belief & { readonly type: Type } => one.type === type);
}
