/** Single-decree Paxos, with majorities and with flexible quorums. */
import type { RuleTable } from './table.ts';

export const paxos: RuleTable = {
  'src/protocols/paxos/machine/acceptor.ts': [
    {
      rule: 'no promise for a lower ballot',
      edit: ['if (order <= 0) return false;', 'if (order === 0) return false;'],
      test: ['paper/paxos-made-simple.test.ts', 'phase 1b: an acceptor may ignore a lower or repeated prepare'],
    },
    {
      rule: 'no second promise for one ballot',
      edit: ['if (order <= 0) return false;', 'if (order < 0) return false;'],
      test: ['paper/paxos-made-simple.test.ts', 'phase 1b: an acceptor may ignore a lower or repeated prepare'],
    },
    {
      rule: 'a promise binds the acceptor',
      edit: ['setPaged(state.acceptor, instance, promising);', ''],
      test: ['paper/paxos-made-simple.test.ts', 'an acceptor that has promised accepts no lower proposal'],
    },
    {
      rule: 'a promise is saved',
      edit: ["out.push({ type: 'save', records: [slotRecord(instance, promising)] });", ''],
      test: ['paper/paxos-made-simple.test.ts', 'an acceptor records its response before it sends it'],
    },
    {
      rule: 'a promise is saved before it is sent',
      edit: ["out.push({ type: 'send', to: from,", "out.unshift({ type: 'send', to: from,"],
      test: ['paper/paxos-made-simple.test.ts', 'an acceptor records its response before it sends it'],
    },
    {
      rule: 'a promise keeps the earlier vote',
      edit: ['{ promised: ballot, acceptedBallot, acceptedValue }', '{ ...NO_SLOT, promised: ballot }'],
      test: ['paper/paxos-made-simple.test.ts', "an acceptor's promise and vote survive a restart"],
    },
    {
      rule: 'a promise reports the latest vote',
      edit: [
        "type: 'promise', instance, ballot, acceptedBallot",
        "type: 'promise', instance, ballot, acceptedBallot: NO_BALLOT",
      ],
      test: [
        'paper/paxos-made-simple.test.ts',
        'phase 1b: an acceptor answers a higher prepare with a promise and its highest-numbered vote',
      ],
    },
    {
      rule: 'no vote below the promise',
      edit: ['if (compareBallots(ballot, slot.promised) < 0)', 'if (false)'],
      test: [
        'paper/paxos-made-simple.test.ts',
        'P1a: an acceptor accepts a proposal unless it has promised a higher number',
      ],
    },
    {
      rule: 'a promise binds within its round too',
      edit: ['if (compareBallots(ballot, slot.promised) < 0)', 'if (ballot.round < slot.promised.round)'],
      test: [
        'paper/paxos-made-simple.test.ts',
        'P1a: an acceptor accepts a proposal unless it has promised a higher number',
      ],
    },
    {
      rule: 'a vote raises the promise',
      edit: ['const voting = { promised: ballot,', 'const voting = { promised: slot.promised,'],
      test: [
        'paper/paxos-made-simple.test.ts',
        'a vote is also a promise: after it, an acceptor accepts no lower proposal',
      ],
    },
    {
      rule: 'a vote is saved before it is sent',
      edit: ["out.push({ type: 'send', to: learner,", "out.unshift({ type: 'send', to: learner,"],
      test: ['paper/paxos-made-simple.test.ts', 'an acceptor records its response before it sends it'],
    },
    {
      rule: 'the save of a vote holds that vote',
      edit: ['slotRecord(instance, voting)', 'slotRecord(instance, slot)'],
      test: ['paper/paxos-made-simple.test.ts', 'a vote alone survives a restart'],
    },
  ],
  'src/protocols/paxos/machine/proposer.ts': [
    {
      rule: 'a round is saved before it is used',
      edit: ["out.push({ type: 'save', records: [roundRecord(round)] });", ''],
      test: [
        'paper/paxos-made-simple.test.ts',
        'a proposer saves its number before using it, and does not reuse it after a restart',
      ],
    },
    {
      rule: 'ballots of different proposers differ',
      edit: ['{ round, node: state.node }', '{ round, node: 1 }'],
      test: ['paper/paxos-made-simple.test.ts', 'different proposers use different proposal numbers'],
    },
    {
      rule: 'promises do not carry over to the next ballot',
      edit: ['proposal.promises = [];', ''],
      test: [
        'paper/paxos-made-simple.test.ts',
        'phase 2a: promises for an abandoned proposal do not count for the next',
      ],
    },
    {
      rule: 'a promise counts only for its ballot',
      edit: ['if (!sameBallot(message.ballot, proposal.ballot)) return false;', ''],
      test: ['paper/paxos-made-simple.test.ts', 'phase 2a: promises for another proposal number do not count'],
    },
    {
      rule: "an acceptor's promise counts once",
      edit: [
        'if (proposal.promises.includes(from)) return false; proposal.promises.push(from);',
        'proposal.promises.push(proposal.promises.length + 1);',
      ],
      test: [
        'paper/paxos-made-simple.test.ts',
        'phase 2a: a proposer sends accepts only after promises from a majority',
      ],
    },
    {
      rule: 'the highest reported vote wins over a later report',
      edit: [
        'if (compareBallots(message.acceptedBallot, proposal.reportedBallot) > 0)',
        'if (isBallot(message.acceptedBallot))',
      ],
      test: [
        'paper/paxos-made-simple.test.ts',
        'P2c: a proposer adopts the value of the highest-numbered proposal that a majority reports',
      ],
    },
    {
      rule: 'the highest reported vote wins over an earlier report',
      edit: [
        'if (compareBallots(message.acceptedBallot, proposal.reportedBallot) > 0)',
        'if (!isBallot(proposal.reportedBallot))',
      ],
      test: [
        'paper/paxos-made-simple.test.ts',
        'P2c: a proposer adopts the value of the highest-numbered proposal that a majority reports',
      ],
    },
    {
      rule: 'reported votes of one round are ordered by proposer',
      edit: [
        'if (compareBallots(message.acceptedBallot, proposal.reportedBallot) > 0)',
        'if (message.acceptedBallot.round > proposal.reportedBallot.round)',
      ],
      test: [
        'paper/paxos-made-simple.test.ts',
        'P2c: of two reported proposals of one round, a proposer adopts that of the higher node',
      ],
    },
    {
      rule: 'a proposer adopts a reported value',
      edit: ['const value = bound ? proposal.reportedValue : proposal.wanted;', 'const value = proposal.wanted;'],
      test: [
        'paper/paxos-made-simple.test.ts',
        'P2, P2a, P2b: once a value is chosen, every higher proposal has that value',
      ],
    },
    {
      rule: 'a late promise changes no value',
      edit: ["proposal.phase = 'accept';", ''],
      test: [
        'paper/paxos-made-simple.test.ts',
        'phase 2a: a promise that arrives after the accepts have left changes nothing',
      ],
    },
    {
      rule: 'phase 1 needs a phase-1 quorum',
      edit: ['isQuorum(state.config.quorum, 1,', 'isQuorum(state.config.quorum, 2,'],
      test: ['paper/flexible-paxos.test.ts', 'each phase waits for its own quorum'],
    },
  ],
  'src/protocols/paxos/machine/learner.ts': [
    {
      rule: 'a learner needs a quorum',
      edit: ['voters === null || !isQuorum(state.config.quorum, 2, state.acceptors, voters)', 'voters === null'],
      test: ['paper/paxos-made-simple.test.ts', 'a learner learns nothing without a quorum of votes'],
    },
    {
      rule: 'a learner needs a phase-2 quorum',
      edit: ['isQuorum(state.config.quorum, 2,', 'isQuorum(state.config.quorum, 1,'],
      test: ['paper/flexible-paxos.test.ts', 'each phase waits for its own quorum'],
    },
    {
      rule: 'votes of different ballots do not add up',
      edit: ['sameBallot(tally.ballot, ballot)', 'tally.value === value'],
      test: [
        'paper/paxos-made-simple.test.ts',
        'a majority of votes for one value in different proposals does not choose it',
      ],
    },
  ],
  'src/protocols/paxos/machine/paxos.ts': [
    {
      rule: 'a restart restores the round',
      edit: ['state.proposer.round = fact.round;', ''],
      test: [
        'paper/paxos-made-simple.test.ts',
        'a proposer saves its number before using it, and does not reuse it after a restart',
      ],
    },
    {
      rule: 'a restart restores promises and votes',
      edit: ['setPaged(state.acceptor, fact.instance, fact.slot);', ''],
      test: ['paper/paxos-made-simple.test.ts', "an acceptor's promise and vote survive a restart"],
    },
  ],
  'src/protocols/kit/votes/rank.ts': [
    {
      rule: 'ballots are totally ordered',
      edit: ['a.round - b.round || a.node - b.node', 'a.round - b.round'],
      test: [
        'paper/paxos-made-simple.test.ts',
        'an acceptor may accept several proposals, and proposal numbers are totally ordered',
      ],
    },
  ],
  'src/protocols/kit/votes/quorum.ts': [
    {
      rule: 'half is no majority',
      edit: ['Math.floor(voters / 2) + 1', 'Math.ceil(voters / 2)'],
      test: [
        'paper/flexible-paxos.test.ts',
        'with an even number of acceptors, a majority in phase 1 allows half of them in phase 2',
      ],
    },
    {
      rule: 'quorum sizes must exceed the number of acceptors',
      edit: ['system.phase1 + system.phase2 > voters.length', 'system.phase1 + system.phase2 >= voters.length'],
      test: ['paper/flexible-paxos.test.ts', 'quorum sizes are safe exactly when |Q1| + |Q2| > N'],
    },
    {
      rule: "a grid's phase 1 needs a row",
      edit: ['hasLine(system, phase, voters, present)', 'hasLine(system, 2, voters, present)'],
      test: ['paper/flexible-paxos.test.ts', 'phase 1 needs promises from a full row'],
    },
    {
      rule: "a grid's phase 2 needs a column",
      edit: ['hasLine(system, phase, voters, present)', 'hasLine(system, 1, voters, present)'],
      test: ['paper/flexible-paxos.test.ts', 'phase 2 needs votes from a full column'],
    },
    {
      rule: 'a listed quorum needs all its acceptors',
      edit: ['set.every((node) => isIn(node, present)', 'set.some((node) => isIn(node, present)'],
      test: ['unit/protocols/kit/votes/quorum.test.ts', 'listed sets and their supersets are quorums'],
    },
    {
      rule: 'a weighted quorum counts weights',
      edit: ['weight += weights[node] ?? 1', 'weight += 1'],
      test: ['unit/protocols/kit/votes/quorum.test.ts', 'weights add up; an acceptor without one weighs 1'],
    },
    {
      rule: 'a membership change must keep quorums intersecting',
      edit: ['!isSafe(system, before)) || isSafe(system, voters)', '!isSafe(system, before)) || true'],
      test: [
        'unit/protocols/kit/votes/quorum.test.ts',
        'a membership change is not allowed if quorums no longer exist or intersect',
      ],
    },
  ],
};
