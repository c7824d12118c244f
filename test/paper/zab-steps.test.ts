/** Tests single steps of Junqueira, Reed and Serafini, *Zab* (2011), section 4. zab.test.ts has whole clusters. */
import { describe, expect, it } from 'vitest';
import type { Vote, ZabMessage } from '#protocols/zab/machine/messages.ts';
import type { ServerState } from '#protocols/zab/machine/state.ts';
import { zab } from '#protocols/zab/machine/zab.ts';
import { isAhead } from '#protocols/zab/machine/zxid.ts';
import { LoneNode, messagesIn, outline } from './lone-node.ts';

const EMPTY = { index: 0, epoch: 0, counter: 0 };
const entry = (epoch: number, counter: number) => ({ epoch, counter, leader: 3, command: { type: 'no-op' } }) as const;
const propose = (index: number) => ({ type: 'propose', index, entry: entry(1, index) }) as const;
const info = (accepted = 0, disk = 1) => ({ type: 'follower-info', round: 1, accepted, disk, joins: false }) as const;
const ackEpoch = (other: object = {}) =>
  ({ type: 'ack-epoch', epoch: 1, current: 0, last: EMPTY, counts: true, ...other }) as const;
const ack = (upTo: number, epoch = 1) => ({ type: 'ack', epoch, upTo }) as const;
const put = (session = 1) =>
  ({
    type: 'request',
    client: 16,
    session,
    sequence: 1,
    operation: { type: 'put', key: 'x', value: '1' },
    reads: null,
    hops: 0,
  }) as const;
const get = (reads: 'local' | 'quorum', lastSeen = 0) =>
  ({ ...put(), operation: { type: 'get', key: 'x' }, reads, lastSeen }) as const;

class Server extends LoneNode<
  ReturnType<typeof zab.init>,
  ZabMessage,
  ReturnType<typeof zab.config>,
  ReturnType<typeof zab.request>
> {
  constructor(node: number, count = 3) {
    super(zab, node, count);
  }

  get server(): ServerState {
    return this.state as ServerState;
  }

  /** Ends the election: the others all vote for `leader`. */
  elects(leader: number): this {
    const { node, round, configs, founders, choice } = this.server;
    for (const other of founders.filter((one) => one !== node)) {
      const mode: Vote['mode'] = leader === node ? 'looking' : other === leader ? 'leading' : 'following';
      this.receives(other, { type: 'vote', round, mode, choice: { ...choice, leader }, disk: 1, config: configs[0]! });
    }
    return this;
  }

  offered(epoch: number) {
    return this.receives(3, { type: 'new-epoch', round: this.server.round, epoch });
  }
}

/** Returns n1, which has the history of n3 in epoch 1. */
function follower(...entries: ReturnType<typeof entry>[]): Server {
  const n1 = new Server(1).elects(3);
  n1.offered(1);
  n1.receives(3, { type: 'diff', epoch: 1, entries });
  n1.receives(3, { type: 'new-leader', epoch: 1, base: entries.length });
  return n1;
}

/** Returns n1 as the established leader of epoch 1, which all others follow. */
function leader(count = 3): Server {
  const n1 = new Server(1, count).elects(1);
  for (const message of [info(), ackEpoch(), ack(0)])
    for (let node = 2; node <= count; node++) n1.receives(node, message);
  return n1;
}

describe('Phase 1, discovery', () => {
  it('histories are ranked by their current epoch, then by the epoch and the counter of their last zxid', () => {
    const history = (current: number, epoch: number, counter: number) => ({ current, last: { epoch, counter } });
    const ranked = [history(2, 1, 8), history(2, 1, 9), history(2, 2, 1), history(3, 1, 1)];
    expect(ranked.slice(1).map((one, at) => [isAhead(one, ranked[at]!), isAhead(ranked[at]!, one)])).toEqual(
      Array(3).fill([true, false]),
    );
  });

  it('a leader proposes an epoch above all that a quorum reports, and none before', () => {
    const n1 = new Server(1, 5).elects(1);
    expect(messagesIn(n1.receives(2, info(7)))).toEqual([]);
    expect(messagesIn(n1.receives(3, info(4)))).toMatchObject([{ epoch: 8 }, { epoch: 8 }]);
  });

  it('a leader saves its epoch before it proposes it, and never proposes it again', () => {
    const n1 = new Server(1).elects(1);
    expect(outline(n1.receives(2, info()))).toEqual(['save', 'new-epoch']);
    n1.restarts();
    expect(messagesIn(n1.elects(1).receives(2, info()))).toMatchObject([{ type: 'new-epoch', epoch: 2 }]);
  });

  it('a follower saves the epoch that it accepts before it says so, and knows it after a restart', () => {
    const n1 = new Server(1).elects(3);
    expect(outline(n1.offered(5))).toEqual(['save', 'ack-epoch']);
    n1.restarts();
    expect(n1.server.accepted).toBe(5);
  });

  it('a follower refuses an epoch below the one that it has accepted', () => {
    const n1 = new Server(1).elects(3);
    n1.offered(5);
    expect(outline(n1.offered(4))).not.toContain('ack-epoch');
  });

  it('a follower that accepts an epoch a second time says that this does not count', () => {
    const n1 = new Server(1).elects(3);
    expect(messagesIn([...n1.offered(5), ...n1.offered(5)])).toMatchObject([{ counts: true }, { counts: false }]);
  });

  it('a follower reports its last logged transaction, delivered or not', () => {
    expect(messagesIn(follower(entry(1, 1)).offered(2))).toMatchObject([
      { current: 1, last: { index: 1, epoch: 1, counter: 1 } },
    ]);
  });

  it('a follower hears only its leader, and only from the epoch of its current attempt on', () => {
    const n1 = new Server(1).elects(3);
    const { round } = n1.server;
    expect(n1.receives(2, { type: 'new-epoch', round, epoch: 1 })).toEqual([]);
    expect(n1.receives(3, { type: 'new-epoch', round: round - 1, epoch: 1 })).toEqual([]);
    expect(n1.receives(3, propose(1))).toEqual([]);
    expect(outline(n1.offered(1))).toContain('ack-epoch');
  });

  it('a leader gives up if a follower’s history is ahead of its own', () => {
    const n1 = new Server(1).elects(1);
    n1.receives(2, info(1));
    n1.receives(2, ackEpoch({ epoch: 2, current: 1 }));
    expect(n1.server.mode).toBe('looking');
  });
});

describe('Phase 2, synchronization', () => {
  it('a leader sends its history only after a quorum has accepted its epoch for the first time', () => {
    const n1 = new Server(1, 7).elects(1);
    for (const node of [2, 3, 4, 5, 6]) n1.receives(node, info());
    const answers = [{}, {}, { counts: false }, { epoch: 2 }, {}].map((other, at) =>
      n1.receives(2 + at, ackEpoch(other)),
    );
    expect(answers.map((effects) => outline(effects).includes('new-leader'))).toEqual([
      false,
      false,
      false,
      false,
      true,
    ]);
  });

  it('a leader saves its current epoch before it sends its history', () => {
    const n1 = new Server(1).elects(1);
    n1.receives(2, info());
    expect(outline(n1.receives(2, ackEpoch()))).toEqual(['save', 'new-leader']);
    n1.restarts();
    expect(n1.server.current).toBe(1);
  });

  it('a follower saves the history and its epoch in one write, before it acknowledges them', () => {
    const n1 = new Server(1).elects(3);
    n1.offered(2);
    expect(n1.receives(3, { type: 'diff', epoch: 2, entries: [entry(1, 1)] })).toEqual([]);
    expect(outline(n1.receives(3, { type: 'new-leader', epoch: 2, base: 1 }))).toEqual(['save', 'ack']);
    n1.restarts();
    expect(n1.server).toMatchObject({ current: 2, last: 1 });
  });

  it('a truncation survives a restart', () => {
    const n1 = follower(entry(1, 1));
    n1.offered(2);
    n1.receives(3, { type: 'trunc', epoch: 2, to: EMPTY });
    n1.receives(3, { type: 'new-leader', epoch: 2, base: 0 });
    n1.restarts();
    expect(n1.server.last).toBe(0);
  });

  it('a leader takes no request before a quorum has acknowledged its history', () => {
    const n1 = new Server(1).elects(1);
    for (const message of [info(), ackEpoch()]) n1.receives(2, message);
    expect(outline(n1.receives(16, put()))).toEqual(['redirect']);
    n1.receives(2, ack(0));
    expect(outline(n1.receives(16, put()))).toContain('propose');
  });
});

describe('Phase 3, broadcast', () => {
  it('zxids count from 1 within an epoch', () => {
    const n1 = leader(2);
    const proposals = [1, 2].flatMap((session) => messagesIn(n1.receives(16, put(session))));
    expect(proposals).toMatchObject([1, 2].map((counter) => ({ entry: { epoch: 1, counter } })));
  });

  it('a leader saves its own copy of a transaction before it counts it', () => {
    expect(outline(leader(1).receives(16, put()))).toEqual(['save', 'chosen', 'response']);
  });

  it('a follower saves a proposal before it acknowledges it', () => {
    expect(outline(follower().receives(3, propose(1)))).toEqual(['save', 'ack']);
  });

  it('a commit needs a majority of acknowledgements of the leader’s epoch', () => {
    const n1 = leader(5);
    n1.receives(16, put());
    const answers = [n1.receives(2, ack(1)), n1.receives(3, ack(1, 2)), n1.receives(3, ack(1))];
    expect(answers.map((effects) => outline(effects).includes('chosen'))).toEqual([false, false, true]);
  });

  it('a server that lost its disk counts in no quorum', () => {
    const n1 = leader();
    for (const message of [info(0, 2), ackEpoch(), ack(0)]) n1.receives(2, message);
    n1.receives(16, put());
    expect(outline(n1.receives(2, ack(1)))).not.toContain('chosen');
  });

  it('a follower delivers only as far as the leader has committed', () => {
    const n1 = follower(entry(1, 1), entry(1, 2), entry(1, 3));
    n1.receives(3, { type: 'up-to-date', epoch: 1, upTo: 1 });
    expect(n1.server.commit).toBe(1);
    n1.receives(3, { type: 'commit', epoch: 1, upTo: 2 });
    expect(n1.server.commit).toBe(2);
  });

  it('a gap in the proposals, or a broken connection, sends a follower back to the election', () => {
    const [skipped, cut] = [follower(), follower()];
    skipped.receives(3, propose(2));
    cut.takes({ type: 'broken', peer: 3 });
    expect([skipped.server, cut.server]).toMatchObject(Array(2).fill({ mode: 'looking', last: 0 }));
  });
});

describe('Reads', () => {
  it('a pong of another epoch confirms no read', () => {
    const n1 = leader();
    n1.receives(16, get('quorum'));
    expect([2, 1].map((epoch) => outline(n1.receives(2, { type: 'pong', epoch, round: 1 })))).toEqual([
      [],
      ['response'],
    ]);
  });

  it('a local read is refused without an established leader, and behind what the client has seen', () => {
    const n1 = follower(entry(1, 1));
    expect(outline(n1.receives(16, get('local')))).toEqual(['redirect']);
    n1.receives(3, { type: 'up-to-date', epoch: 1, upTo: 1 });
    expect([2, 1].flatMap((lastSeen) => outline(n1.receives(16, get('local', lastSeen))))).toEqual([
      'redirect',
      'response',
    ]);
  });
});

describe('Shraer et al., reconfiguration', () => {
  /** Returns n1, which has proposed to remove n4 and n5 of five. */
  function shrinking(): Server {
    const n1 = leader(5);
    n1.asked({ type: 'change-members', add: [], remove: [4, 5] });
    return n1;
  }

  it.each([
    ['new', [4, 5], 2],
    ['old', [2], 4],
  ])('a change commits only with a majority of the %s members too', (_, early, last) => {
    const n1 = shrinking();
    for (const node of early) n1.receives(node, ack(1));
    expect(n1.server.commit).toBe(0);
    n1.receives(last, ack(1));
    expect(n1.server.commit).toBe(1);
  });

  it('a read during a change needs the pongs of both majorities', () => {
    const n1 = shrinking();
    n1.receives(16, get('quorum'));
    const answers = [4, 5, 2].map((node) => outline(n1.receives(node, { type: 'pong', epoch: 1, round: 1 })));
    expect(answers).toEqual([[], [], ['response']]);
  });
});
