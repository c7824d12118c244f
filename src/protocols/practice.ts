/** The protocols that have practice questions. They are kept out of the kits so that threads do not load them. */
import type { PracticeKit } from './kit/practice.ts';
import { multipaxosPractice } from './multipaxos/practice/practice.ts';
import { paxosPractice } from './paxos/practice/practice.ts';
import { raftPractice } from './raft/practice/practice.ts';

export const practiceKits: { readonly [protocol: string]: PracticeKit } = {
  paxos: paxosPractice,
  multipaxos: multipaxosPractice,
  raft: raftPractice,
};

/** The names of the misconceptions that a protocol's questions know; none if it has no questions. */
export function misconceptionsOf(protocol: string): string[] {
  const kinds = Object.hasOwn(practiceKits, protocol) ? practiceKits[protocol]!.kinds : [];
  return [...new Set(kinds.flatMap((kind) => kind.misconceptions))];
}
