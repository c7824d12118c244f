/** How a server of Multi-Paxos becomes leader, and stops leading. */
import type { RuleTable } from '../table.ts';

export const elections: RuleTable = {
  'src/protocols/multipaxos/machine/election.ts': [
    {
      rule: 'a candidate saves its ballot before it prepares',
      edit: ["out.push({ type: 'save', records: [roundRecord(round), ballotRecord(ballot)] });", ''],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a candidate saves its ballot before it prepares, and does not reuse it after a restart',
      ],
    },
    {
      rule: 'a candidate promises its own ballot',
      edit: ['state.highestRoundSeen = round; state.promised = ballot;', 'state.highestRoundSeen = round;'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a candidate promises its own ballot, before and after a restart',
      ],
    },
    {
      rule: "a candidate's own promise is saved",
      edit: ['[roundRecord(round), ballotRecord(ballot)]', '[roundRecord(round)]'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a candidate promises its own ballot, before and after a restart',
      ],
    },
    {
      rule: "a candidate's own votes count as reported",
      edit: ['recordVote(term, { slot, ballot: at, command });', ';'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'C2: a candidate’s own votes count as reported, and yield only to higher ones',
      ],
    },
    {
      rule: 'a promise counts only for its ballot',
      edit: ['term === null || !sameBallot(message.ballot, term.ballot)', 'term === null'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a promise counts only for its ballot, disk and slots, and not from %s',
      ],
    },
    {
      rule: "a promise counts only from the member's disk",
      edit: ['|| answer.diskId !== message.diskId)', ')'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a promise counts only for its ballot, disk and slots, and not from %s',
      ],
    },
    {
      rule: 'the parts of a promise count only in order',
      edit: ['answer.cursor !== message.from || answer.diskId', 'answer.diskId'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a promise counts only for its ballot, disk and slots, and not from %s',
      ],
    },
    {
      rule: 'a part of a promise is no promise',
      edit: ['if (cursor === 0 && above < slot', 'if (above < slot'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a candidate leads only with complete promises from a majority, including its own',
      ],
    },
    {
      rule: 'a promise does not cover truncated slots',
      edit: ['Math.max(answer.above, message.edge)', 'Math.max(answer.above, 0)'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a candidate queries truncated slots instead of proposing in them',
      ],
    },
    {
      rule: 'a promise does not cover the last truncated slot',
      edit: ['above < slot', 'above <= slot'],
      test: ['paper/paxos-made-moderately-complex.test.ts', 'a promise does not cover the last truncated slot'],
    },
    {
      rule: 'the highest reported vote wins over a later report',
      edit: ['before === undefined || compareBallots(item.ballot, before.ballot) > 0', 'before === undefined || true'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'C2: a leader adopts the highest-ballot vote reported for each slot',
      ],
    },
    {
      rule: 'the highest reported vote wins over an earlier report',
      edit: ['before === undefined || compareBallots(item.ballot, before.ballot) > 0', 'before === undefined || false'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'C2: a candidate’s own votes count as reported, and yield only to higher ones',
      ],
    },
    {
      rule: 'phase 1 needs a phase-1 quorum',
      edit: ['isQuorumOf(state, 1, config, present)', 'isQuorumOf(state, 2, config, present)'],
      test: ['paper/flexible-paxos.test.ts', 'Multi-Paxos waits for the quorum of each phase too'],
    },
    {
      rule: 'new members need their own phase 1',
      edit: ['covered.config === config && slot >= covered.from', 'slot >= covered.from'],
      test: [
        'paper/paxos-made-live.test.ts',
        'the leader collects promises from new members before it proposes in their slots',
      ],
    },
    {
      rule: 'a preempted leader steps down',
      edit: ['state.term.ballot, by }, out); stepDown(state, out);', 'state.term.ballot, by }, out);'],
      test: ['paper/paxos-made-moderately-complex.test.ts', 'a leader steps down when a higher ballot preempts it'],
    },
    {
      rule: 'a removed leader steps down',
      edit: ['if (!mayLead(state)) { note', 'if (false) { note'],
      test: ['paper/paxos-made-live.test.ts', 'a leader steps down when its own removal takes effect'],
    },
    {
      rule: 'a membership change ends the lease',
      edit: ['term.expiredLeaseRound = term.round;', ''],
      test: ['paper/paxos-made-live.test.ts', 'a membership change ends the lease'],
    },
  ],
  'src/protocols/multipaxos/machine/prevote.ts': [
    {
      rule: 'no election during a granted lease',
      edit: [
        'state.heardSinceTimer || (state.leaseHolder !== null && state.leaseHolder !== state.node)',
        'state.heardSinceTimer',
      ],
      test: [
        'paper/paxos-made-live.test.ts',
        'a server starts no election during a lease, however often it times out or is asked',
      ],
    },
  ],
  'src/protocols/multipaxos/machine/server.ts': [
    {
      rule: 'a restart restores the promise',
      edit: ['state.promised = fact.ballot;', 'void 0;'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A1: a promise is saved before it is sent, and survives a restart',
      ],
    },
    {
      rule: 'a restart restores the votes',
      edit: ['setPaged(state.votes, fact.slot, fact.vote);', ''],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'A3: a promise reports every vote from the requested slot on',
      ],
    },
    {
      rule: 'a restart waits out a lease',
      edit: ['state.leaseHolder = 0;', ''],
      test: [
        'paper/paxos-made-live.test.ts',
        'a restarted server waits out a lease that it may have granted before it promises',
      ],
    },
    {
      rule: 'no forced election during a granted lease',
      edit: ['else if (state.leaseHolder !== null && state.leaseHolder !== state.node)', 'else if (false)'],
      test: [
        'paper/paxos-made-live.test.ts',
        'a server starts no election during a lease, however often it times out or is asked',
      ],
    },
    {
      rule: 'heartbeats without a lease grant none',
      edit: ['term.expiredLeaseRound = term.round;', ''],
      test: ['paper/paxos-made-live.test.ts', 'heartbeats from before lease reads were configured grant no lease'],
    },
  ],
};
