import { describe, expect, it } from 'vitest';
import { Played } from '#test/support/trace.ts';

const last = (played: Played) => played.world.steps.at(-1)!;
const logs = (played: Played) =>
  last(played).servers.map(({ entries }) => entries.map(({ rank }) => rank.round).join(''));
const roles = (played: Played) => last(played).servers.map(({ role, rank }) => `${role} ${rank?.round ?? 0}`);

describe('figure 8 of the Raft paper', () => {
  const given = Object.fromEntries([1, 2, 3, 4, 5].map((node) => [`n${node}`, { log: [1] }]));

  function upToC(fields = {}) {
    const played = Played.byHand({ protocol: 'raft', nodes: 5, given, ...fields });
    played.type('n1 is elected in term 2 by n2, n3', 'n1 replicates to n2');
    expect(logs(played)).toEqual(['12', '12', '1', '1', '1']);
    played.type('n1 crashes', 'n5 is elected by n3, n4');
    expect(logs(played)).toEqual(['12', '12', '1', '1', '13']);
    played.type('n5 crashes', 'n1 restarts', 'n1 is elected by n2, n3', 'n1 replicates 2 to n2, n3');
    expect(logs(played)).toEqual(['124', '12', '12', '1', '13']);
    return played;
  }

  it.each([true, false])('has the paper’s logs, and says what is overwritten (preVote %s)', (preVote) => {
    const played = upToC({ config: { preVote } });
    expect(last(played).outcome).toContain('Entry 2 of term 2 is on a majority, and is not committed: a leader counts');
    expect(
      played.type('n1 crashes', 'n5 restarts', 'n5 is elected by n2, n4', 'n5 replicates to n2, n3, n4'),
    ).toContain('n2 and n3 replace entry 2 of term 2 with that of term 3.');
  });

  it('lets a leader that counts older terms commit in (c)', () => {
    expect(last(upToC({ mutant: 'older-terms-committed' })).servers[0].commit).toBe(2);
  });

  it('gives each voter’s reason once the entry of term 4 is committed', () => {
    const played = upToC();
    expect(played.type('n1 replicates to n2, n3', 'n1 crashes', 'n5 restarts', 'n5 is elected by n1, n2, n4')).toMatch(
      /^n5 is not elected\. n1 is down\. .*n2 refuses, because its log is more up to date: it ends with entry 3 of term 4/,
    );
    expect(last(played).impossible).toBe(true);
  });
});

describe.each(['raft', 'multipaxos', 'zab'])('in %s', (protocol) => {
  it('a cut-off leader is asked by a client on its side, and only the new leader answers', () => {
    const played = Played.byHand({ protocol });
    played.type('n3 is elected by all', 'n3 is asked to put x = 1', 'n3 replicates to all', 'n3 is cut off');
    expect(played.type('n3 is asked to begin')).toMatch(/^c1 goes to the side of n3.* no answer yet\.$/);
    expect(played.type('n2 is elected by n1', 'n2 is asked to begin', 'n2 replicates to n1')).toContain(
      'n2 answers c2’s begin: #1.',
    );
    expect(roles(played)).toEqual(['follower 2', 'leader 2', 'leader 1']);
    expect(played.type('heal', 'n2 replicates to n3')).toContain('n3 replaces');
  });

  it('a transaction stays with its client, and an answer arrives in a talk', () => {
    const played = Played.byHand({ protocol });
    played.type('n3 is elected by all', 'n3 is asked to get x', 'n3 is asked to begin', 'all talk');
    expect(played.type('n3 is asked to commit 1', 'all talk')).toContain('answers c2’s commit #1: done.');
  });

  it('an election reaches the rank that it names, and refuses one that has passed', () => {
    const played = Played.byHand({ protocol });
    played.type('n3 is elected in term 3 by n1');
    expect(roles(played)[2]).toBe('leader 3');
    expect(() => played.type('n1 is elected in term 2 by n2')).toThrow('2 has passed');
    expect(() => played.type('n1 replicates to n2')).toThrow('n1 does not lead');
    expect(() => played.type('n3 replicates 9 to n2')).toThrow(/n3 has no \w+ 9/);
  });

  it('a snapshot is told after the commit that causes it, and reaches a server that was down', () => {
    const played = Played.byHand({ protocol, config: { snapshotEvery: 2, snapshotKeep: 0 } });
    played.type('n3 is elected by all', 'n1 crashes', 'n3 writes x = 1', 'n3 writes x = 2');
    expect(played.type('n3 replicates to n2')).toMatch(/n3 (commits|learns that slots 1 and 2).* n3 took a snapshot/);
    if (protocol !== 'zab') played.type('drop all');
    expect(played.type('n1 restarts', 'n3 replicates to n1')).toMatch(/n1 \w+ a snapshot in place/);
  });

  it('a commit says how to deliver the answer to "proposes"', () => {
    const played = Played.byHand({ protocol });
    const outcome = played.type('n3 is elected by all', 'n3 proposes red', 'n3 replicates to all');
    expect(played.type(/answer waits for "(.*)"/.exec(outcome)![1])).toContain('put x = red: done');
    expect(played.type('n3 writes x = 1', 'all talk')).not.toContain('waits');
  });

  it('adding a server starts it, and the answer comes with the commit', () => {
    const played = Played.byHand({ protocol });
    expect(played.type('n3 is elected by all', 'n3 is asked to add n4', 'n3 replicates to all')).toContain(
      'n3 answers: members n1 n2 n3 n4',
    );
  });
});

describe.each(['raft', 'multipaxos'])('a candidate of %s', (protocol) => {
  it('begins no rank without a majority of pre-votes, and goes on with those that it has', () => {
    const played = Played.byHand({ protocol, nodes: 5 });
    expect(played.type('n1 asks n2 for votes')).toMatch(/so no \w+ began\. With "preVote: false"/);
    played.type('drop all', 'n1 asks n3 for votes');
    expect(roles(played)).toEqual(['leader 1', 'follower 1', 'follower 1', 'follower 0', 'follower 0']);
  });

  it('can get the vote of the leader, and a deposed leader can stand again', () => {
    const played = Played.byHand({ protocol });
    played.type(
      'n1 is elected by all',
      'all talk',
      'n2 is elected by n1',
      'n3 is elected by n1',
      'n2 is elected by n1',
    );
    expect(roles(played)).toEqual(['follower 4', 'leader 4', 'leader 3']);
  });

  it('reads under a lease, once elected, until the timer that the step names', () => {
    const played = Played.byHand({ protocol, config: { reads: 'lease' } });
    const outcome = played.type('n1 is elected by all', 'all talk', 'all talk', 'n1 fires lease/1');
    expect(played.type('n1 reads x')).toContain('n1 answers');
    expect(played.type(`n1 ${/fires lease.\d+/.exec(outcome)![0]}`)).not.toContain('later');
    expect(played.type('n1 reads x')).toContain('no answer yet');
  });

  it('is bound by leases', () => {
    const played = Played.byHand({ protocol, config: { reads: 'lease' } });
    expect(played.type('n1 is elected by n2', 'n1 replicates to all', 'n1, n2 talk', 'n3 asks n2 for votes')).toContain(
      'it has granted a lease',
    );
    expect(() => played.type('n2 is elected by n3')).toThrow('n2 has granted a lease');
  });
});

it('votes can split in a term that is named, and a candidate with an old log does not try again', () => {
  const played = Played.byHand({ protocol: 'raft', nodes: 4, config: { preVote: false } });
  expect(played.type('n1 asks n2 for votes', 'n4 asks n3, n2 for votes in term 1')).toContain(
    'it has voted for n1 in term 1',
  );
  played.type(
    'n1 is elected by n3',
    'n1 replicates to n2, n3',
    'n4 crashes',
    'n4 restarts',
    'n4 asks n2, n3 for votes',
  );
  expect(roles(played)).toEqual(['leader 2', 'follower 2', 'follower 2', 'candidate 2']);
});

it('a talk says that the vote of an erased server is not that of a member', () => {
  const played = Played.byHand({ protocol: 'raft' });
  played.type('n2 crashes', 'n2 restarts with an erased disk', 'drop all', 'n3 is elected by n1');
  expect(played.type('all talk')).toContain('n2 votes for n3 in term 1. n2 is not a voting member.');
});

it('Multi-Paxos copies one slot alone, and the next leader fills the gap', () => {
  const played = Played.byHand({ protocol: 'multipaxos' });
  played.type('n1 is elected by n2', 'n1 is asked to put x = 1', 'n1 is asked to put x = 2', 'n1 replicates 2 to n2');
  expect(played.type('n1 crashes', 'n3 is elected by n2')).toContain(
    'n3 proposes no-op in slot 1 and put x = 2 in slot 2',
  );
});

it('ZAB elects the best of those who take part, and says why', () => {
  const played = Played.byHand({ protocol: 'zab', names: ['A', 'B', 'C'] });
  expect(played.type('B is elected by A, C')).toContain(
    'B is not elected. A and C vote for C: between equal histories',
  );
  played.type('C is asked to put x = 1', 'C replicates to A', 'C crashes');
  expect(played.type('B asks A for votes')).toContain('the last zxid of A is (1, 1), and that of B (0, 0)');
});

it('a talk does not tell of late refusals of a campaign that is won', () => {
  const played = Played.byHand({ protocol: 'raft', nodes: 5 });
  expect(played.type('n1 is elected by n2, n3', 'n1 replicates to all', 'all talk')).not.toContain('refuse');
});

it.each(['raft', 'multipaxos', 'zab'])('in %s, a voter that crashes at its save has not refused', (protocol) => {
  const played = Played.byHand({ protocol });
  const outcome = played.type('n1 will crash before its next save', 'n3 asks n1 for votes');
  expect(outcome).not.toMatch(/refuses|is down/);
  expect(outcome.includes('n1 crashes before it saves.')).toBe(!played.world.nodes.get(1).up);
});

it('of two entries that wrongly share a term, the one that is committed takes effect', () => {
  const config = { preVote: false, checkQuorum: false };
  const played = Played.byHand({ protocol: 'raft', mutant: 'leader-adopts-later-term', clients: 3, config });
  played.type('n1 is elected by n2, n3', 'all talk', 'n2 is elected by n3', 'n1 is asked to put x = 1');
  played.type('n1 replicates to n3', 'n1 is asked to put y = 1', 'n2 is asked to put x = 2');
  const outcome = played.type('n2 replicates to n3');
  expect(outcome).toContain('put x = 2: done');
  expect(outcome).not.toContain('had not taken effect');
});
