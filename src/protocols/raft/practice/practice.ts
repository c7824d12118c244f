import type { PracticeKit } from '#protocols/kit/practice.ts';
import { canLogsArise } from './arise.ts';
import { whoCanBeElected } from './electable.ts';
import { misconceptions } from './misconceptions.ts';
import { whichEntriesAreSafe } from './safe.ts';

export const raftPractice: PracticeKit = {
  config: { electionMin: '5 min', electionMax: '10 min', preVote: false, checkQuorum: false, load: { sessions: 0 } },
  rules: 'Each box is an entry and shows its term. The members never change, and no disk is ever lost.',
  kinds: [whoCanBeElected, whichEntriesAreSafe, canLogsArise],
  misconceptions,
};
