/**
 * The sentences about a program that runs and their files store, and the only place that reads them. Released files have
 * these words, so the patterns must not change.
 */
import { nameOf, type NodeId } from '../kit/protocol.ts';

const TITLE = /^(\w+) violated[,:].* seed \d+$/;
const LAGGARD = /^n\d+ (?:never caught up|did not catch up in \d+ s): \D+(\d+),/;
/** Up to 1.3, a finding's file held the table of ballots even where the window draws its own. */
const BALLOT_TABLE = /^ *The ballots of .*:\n[^]*?^ *P: promised.*\n?(?: *#\d+ is .*\n?)*/m;
/** A lab prints this line (labrpc/course.go) for a failure that Raft itself would allow. */
const COURSE_RULE = "This is a rule of the course's tester, not of Raft.";

export function stuckText(node: NodeId, commit: number, highest: number): string {
  return `${nameOf(node)} never caught up: its commit index stayed at ${commit}, while the others reached ${highest}.`;
}

export function lateText(node: NodeId, us: number, applied: number, wanted: number): string {
  return `${nameOf(node)} did not catch up in ${Math.floor(us / 1e6)} s: it had applied up to index ${applied}, and needed index ${wanted}.`;
}

export type StoredSentence =
  /** The title of a finding's run. */
  | { readonly kind: 'finding'; readonly check: string }
  /** `missing` is the first index that the server lacks. */
  | { readonly kind: 'laggard'; readonly missing: number }
  | { readonly kind: 'table'; readonly rest: string }
  | { readonly kind: 'course-rule' }
  /** `servers` are the IDs that it mentions, such as `n1`. */
  | { readonly kind: 'other'; readonly servers: readonly string[] };

/** @param text the title or description of a run, the error of a crash, or the text of a violation */
export function readStored(text: string): StoredSentence {
  const [check, index] = [TITLE, LAGGARD].map((pattern) => pattern.exec(text)?.[1]);
  if (check !== undefined) return { kind: 'finding', check };
  if (index !== undefined) return { kind: 'laggard', missing: Number(index) + 1 };
  if (BALLOT_TABLE.test(text)) return { kind: 'table', rest: text.replace(BALLOT_TABLE, '') };
  if (text.includes(COURSE_RULE)) return { kind: 'course-rule' };
  return { kind: 'other', servers: text.match(/\bn\d+\b/g) ?? [] };
}
