/**
 * Describes how to search the possible outcomes of one slot from a moment of a run (explore/search/outlook.ts). The
 * search skips steps that only announce a decision.
 */
import type { SearchRequest, SearchModel } from './model.ts';
import type { NodeId, Saved } from '../protocol.ts';

interface OutlookScope {
  readonly nodes: readonly NodeId[];
  readonly slot: number;
  readonly states: readonly unknown[];
  /** The highest round that the model checker may try: one above the highest that the run has used. */
  readonly rounds: number;
  /** The only server that may start a new round; `null` allows every server. */
  readonly candidate: NodeId | null;
  /** The requests that may be submitted: first for the slot itself, then for each earlier slot. */
  readonly asks: readonly SearchRequest[];
  /** Values to exclude: the search looks for a different outcome, so it skips votes for these. */
  readonly besides: readonly string[];
}

export interface Outlook {
  /** The highest round that a server has used. */
  round(state: unknown): number;
  /**
   * The timers to fire so that a group of servers decides the slot (explore/trials.ts): first `group` at each server,
   * then `favourite` at the intended winner.
   */
  timeouts(slot: number): { readonly group: readonly string[]; readonly favourite: readonly string[] };
  /** A request that forces an election, for protocols in which PreVote would stop a lone candidate. @default none */
  readonly campaign?: { readonly type: string };
  model(scope: OutlookScope): Pick<SearchModel, 'words' | 'asks' | 'within' | 'fires' | 'inert' | 'agreement'>;
  /**
   * Returns the slot's decision if the record contains it, else `null`.
   * @default decisions are found by counting votes
   */
  decided?(record: Saved, slot: number): string | null;
}
