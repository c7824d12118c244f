/** Multi-Paxos's acceptors, its leaders in phase 2, and its learners. */
import type { RuleTable } from '../table.ts';

export const agreement: RuleTable = {
  'src/protocols/multipaxos/machine/acceptor.ts': [
    {
      rule: 'no promise for a lower ballot',
      edit: [
        'if (order < 0) { refuse(state, from, ballot, out); return;',
        'if (false) { refuse(state, from, ballot, out); return;',
      ],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A1: the ballot of an acceptor only rises, and it is one ballot for all slots',
      ],
    },
    {
      rule: 'a promise binds the acceptor',
      edit: ['state.promised = ballot; state.leader = null;', 'state.leader = null;'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A1: the ballot of an acceptor only rises, and it is one ballot for all slots',
      ],
    },
    {
      rule: 'a promise is saved',
      edit: ["out.push({ type: 'save', records: [ballotRecord(ballot)] });", ''],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A1: a promise is saved before it is sent, and survives a restart',
      ],
    },
    {
      rule: 'a promise reports the vote in its first slot',
      edit: ['pagedEntries(state.votes, from)', 'pagedEntries(state.votes, from + 1)'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A3: a promise reports every vote from the requested slot on',
      ],
    },
    {
      rule: 'a split promise skips no slot',
      edit: ['next = slot;', 'next = slot + 1;'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a long promise is split into parts that together report every vote',
      ],
    },
    {
      rule: 'a promise reports the truncation point',
      edit: ['items, next, edge, upTo', 'items, next, edge: 0, upTo'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'an acceptor discards only chosen slots, and its promise reports the truncation point',
      ],
    },
    {
      rule: 'no vote below the promise',
      edit: ['else if (order < 0)', 'else if (false)'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A2: an acceptor refuses a ballot below its promise, and saves a vote before sending it',
      ],
    },
    {
      rule: 'a vote is saved',
      edit: ["out.push({ type: 'save', records });", ''],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A2: an acceptor refuses a ballot below its promise, and saves a vote before sending it',
      ],
    },
    {
      rule: 'a vote raises the promise',
      edit: ['state.promised = ballot; records.unshift', 'records.unshift'],
      test: ['paper/paxos-made-moderately-complex.test.ts', 'A2: a vote is also a promise, before and after a restart'],
    },
    {
      rule: 'a vote raises the promise on disk',
      edit: ['records.unshift(ballotRecord(ballot));', ''],
      test: ['paper/paxos-made-moderately-complex.test.ts', 'A2: a vote is also a promise, before and after a restart'],
    },
    {
      rule: 'a later vote replaces an earlier one',
      edit: ['before !== undefined && sameBallot(before.ballot, ballot)', 'before !== undefined'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A3: a vote in a higher ballot replaces the earlier vote of its slot',
      ],
    },
    {
      rule: 'no vote in a truncated slot',
      edit: ['if (slot <= state.compactedUpTo || mayPredateDisk', 'if (mayPredateDisk'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'an acceptor does not vote in a truncated slot, but sends its snapshot',
      ],
    },
    {
      rule: 'no vote in a slot of the lost disk',
      edit: ['slot <= state.compactedUpTo || mayPredateDisk(state, slot)', 'slot <= state.compactedUpTo'],
      test: [
        'unit/protocols/multipaxos/machine/server.test.ts',
        'a server that rejoined with an erased disk votes in new slots, but not in those of its old disk',
      ],
    },
    {
      rule: 'no promise after a lost disk',
      edit: ['isPastMember(state, from, first) || !isAcceptor(state)', 'isPastMember(state, from, first)'],
      test: ['paper/paxos-made-live.test.ts', 'a replica that lost its disk neither promises nor votes'],
    },
    {
      rule: 'no vote after a lost disk',
      edit: ['if (!mayVote(state, slot))', 'if (false)'],
      test: ['paper/paxos-made-live.test.ts', 'a replica that lost its disk neither promises nor votes'],
    },
    {
      rule: 'no promise to others during a lease',
      edit: ['if (state.leaseHolder !== null && state.leaseHolder !== from)', 'if (false)'],
      test: [
        'paper/paxos-made-live.test.ts',
        'a server that granted a lease neither promises to others nor campaigns until it expires',
      ],
    },
    {
      rule: 'one lease at a time',
      edit: ['if (state.leaseHolder !== null && state.leaseHolder !== to) return false;', ''],
      test: [
        'paper/paxos-made-live.test.ts',
        'a server grants a lease to one master at a time, for as long as it was asked',
      ],
    },
    {
      rule: 'a grantor waits for the whole lease',
      edit: ['name: GRANT, after: lease', 'name: GRANT, after: lease / 2'],
      test: [
        'paper/paxos-made-live.test.ts',
        'a server grants a lease to one master at a time, for as long as it was asked',
      ],
    },
    {
      rule: 'a heartbeat below the promise is not acknowledged',
      edit: ['if (compareBallots(ballot, state.promised) < 0)', 'if (false)'],
      test: [
        'paper/paxos-made-live.test.ts',
        'a server refuses the heartbeat of an earlier ballot than it has promised',
      ],
    },
  ],
  'src/protocols/multipaxos/machine/leader.ts': [
    {
      rule: 'a leader proposes the reported commands',
      edit: ['if (reported !== undefined) return reported.command;', ''],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a new leader re-proposes reported votes and fills gaps with no-ops before it proposes client commands',
      ],
    },
    {
      rule: 'a leader fills gaps with no-ops',
      edit: ['if (slot < term.reportedUpTo)', 'if (false)'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a new leader re-proposes reported votes and fills gaps with no-ops before it proposes client commands',
      ],
    },
    {
      rule: 'a leader stays within the window',
      edit: ['slot > state.applied + state.config.window', 'slot > state.applied + state.config.window + 1'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'R5: a leader proposes at most one window beyond the applied slots',
      ],
    },
    {
      rule: 'a leader saves its own vote',
      edit: ["out.push({ type: 'save', records });", ''],
      test: ['paper/paxos-made-moderately-complex.test.ts', 'a leader saves its own vote before it counts it'],
    },
    {
      rule: 'a vote counts only for its round',
      edit: ['message.ballot.round !== term.ballot.round || message', 'message'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a command is decided by a majority of distinct voters in one ballot',
      ],
    },
    {
      rule: "a vote counts only from the member's disk",
      edit: ['if (!hasMember(configAt(state, message.slot), from, message.diskId)) return;', ''],
      test: [
        'paper/paxos-made-live.test.ts',
        'the leader readmits a replica with its new disk and ignores votes from the old disk',
      ],
    },
    {
      rule: 'a decision needs a phase-2 quorum',
      edit: ['isQuorumOf(state, 2, config, voters)', 'isQuorumOf(state, 1, config, voters)'],
      test: ['paper/flexible-paxos.test.ts', 'Multi-Paxos waits for the quorum of each phase too'],
    },
    {
      rule: 'the members of its slot decide a command',
      edit: [
        'voters.push(from); const config = configAt(state, slot);',
        'voters.push(from); const config = latestConfig(state);',
      ],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        "R5: a removed member's votes count until one window after the change",
      ],
    },
  ],
  'src/protocols/multipaxos/machine/learner.ts': [
    {
      rule: 'a decide confirms only votes of its ballot',
      edit: ['vote === undefined || !sameBallot(vote.ballot, ballot)', 'vote === undefined'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'on a decide message, a server learns its own vote only if the ballots match',
      ],
    },
    {
      rule: 'a decide confirms no later slot',
      edit: ['slot <= upTo;', 'slot <= upTo + 1;'],
      test: ['paper/paxos-made-moderately-complex.test.ts', 'a decide message covers no later slot than it names'],
    },
    {
      rule: 'a change takes effect one window later',
      edit: ['slot + state.config.window', 'slot + state.config.window - 1'],
      test: ['paper/paxos-made-live.test.ts', 'a change chosen in slot s takes effect in slot s + α'],
    },
    {
      rule: 'a change is saved before it takes effect',
      edit: ['if (due || changed)', 'if (due)'],
      test: ['paper/paxos-made-live.test.ts', 'a replica knows the new members after a restart'],
    },
  ],
};
