/** The protocols that have practice questions. They are kept out of the kits so that threads do not load them. */
import type { PracticeKit } from '../kit/practice.ts';
import { multipaxosPractice } from './multipaxos/practice/practice.ts';
import { paxosPractice } from './paxos/practice/practice.ts';
import { raftPractice } from './raft/practice/practice.ts';

export const practiceKits: { readonly [protocol: string]: PracticeKit } = {
  paxos: paxosPractice,
  multipaxos: multipaxosPractice,
  raft: raftPractice,
};
