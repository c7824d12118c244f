/** The membership and the snapshots of Multi-Paxos. */
import type { RuleTable } from '../table.ts';

export const members: RuleTable = {
  'src/protocols/multipaxos/machine/members.ts': [
    {
      rule: 'a rebuilt replica votes only in its new slots',
      edit: ['return hasMember(configAt(state, slot), state.node, state.diskId);', 'return isAcceptor(state);'],
      test: [
        'paper/paxos-made-live.test.ts',
        'a rebuilt replica votes again from the slot in which its new membership takes effect',
      ],
    },
  ],
  'src/protocols/multipaxos/machine/reconfiguration.ts': [
    {
      rule: 'one change at a time',
      edit: ['if (term.change !== null) return', 'if (false) return'],
      test: ['paper/paxos-made-live.test.ts', 'the leader refuses a change until the one before has taken effect'],
    },
    {
      rule: 'no change before the previous one takes effect',
      edit: ['if (before.from > state.applied + 1)', 'if (false)'],
      test: ['paper/paxos-made-live.test.ts', 'the leader refuses a change until the one before has taken effect'],
    },
  ],
  'src/protocols/multipaxos/machine/snapshots.ts': [
    {
      rule: 'an old snapshot is ignored',
      edit: ['if (upTo <= state.applied) return;', 'if (upTo < state.applied) return;'],
      test: ['paper/paxos-made-live.test.ts', 'a replica ignores a snapshot that is not ahead of its applied state'],
    },
    {
      rule: 'a snapshot is saved with the truncation',
      edit: [
        'if (truncate) records.push(...truncateLog(state, upTo - state.config.snapshotKeep));',
        "if (truncate) out.push({ type: 'save', records: truncateLog(state, upTo) });",
      ],
      test: ['paper/paxos-made-live.test.ts', 'a snapshot and the log truncation are saved atomically'],
    },
    {
      rule: 'an installed snapshot is saved',
      edit: ['[snapshotRecord(snapshot), ...born,', '[...born,'],
      test: ['paper/paxos-made-live.test.ts', 'a replica that needs truncated slots receives the snapshot'],
    },
    {
      rule: 'truncation keeps undecided slots',
      edit: ['upTo - state.config.snapshotKeep', 'upTo - state.config.snapshotKeep + 1'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'an acceptor discards only chosen slots, and its promise reports the truncation point',
      ],
    },
  ],
};
