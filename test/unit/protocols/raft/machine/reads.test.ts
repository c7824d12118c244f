import { describe, expect, it } from 'vitest';
import { raft } from '#protocols/raft/machine/raft.ts';
import {
  BASIC,
  Server,
  alive,
  append,
  appended,
  entry,
  heartbeat,
  requestVote,
  sent,
  type Effects,
} from '#test/support/protocols/raft-server.ts';

const get = { type: 'get', key: 'x' } as const;
const answered = (effects: Effects): number => sent(effects, 'response').length;

function leader(config: object): Server {
  const n1 = new Server(1, 3, config);
  n1.leads(2);
  n1.receives(2, appended(1, 1));
  return n1;
}

describe('a read', () => {
  it('a read through the log is answered once its entry is committed', () => {
    const n1 = leader({ reads: 'log' });
    expect(answered(n1.clientAsks(get))).toBe(0);
    expect(answered(n1.receives(2, appended(1, 2)))).toBe(1);
  });

  it('a read from local state is answered immediately by any server', () => {
    const n2 = new Server(2, 3, { reads: 'local' });
    expect(answered(n2.clientAsks(get))).toBe(1);
  });

  it("a read uses the client's read mode over the configured one", () => {
    const n1 = leader({ reads: 'log' });
    expect(sent(n1.clientAsks(get, 1, 'quorum'), 'heartbeat')).toHaveLength(2);
    // No lease has been granted.
    n1.receives(2, alive(1, 1));
    expect(answered(n1.clientAsks(get, 2, 'lease'))).toBe(0);
    expect(n1.terms).toEqual([1]);
  });

  it('a read that a client repeats is answered once', () => {
    const n1 = leader({ reads: 'quorum' });
    n1.clientAsks(get);
    n1.clientAsks(get);
    expect(answered([...n1.receives(2, alive(1, 1)), ...n1.receives(2, alive(1, 2))])).toBe(1);
  });

  it('a read is not confirmed by an old heartbeat reply or by a server with a replaced disk', () => {
    const n1 = leader({ reads: 'quorum' });
    n1.fires('heartbeat');
    n1.receives(2, alive(1, 1));
    n1.clientAsks(get);
    expect(answered(n1.receives(3, alive(1, 1)))).toBe(0);
    expect(answered(n1.receives(3, alive(1, 2, 2)))).toBe(0);
    expect(answered(n1.receives(3, alive(1, 2)))).toBe(1);
  });

  it('a read is redirected if its leader is deposed', () => {
    const n1 = leader({ reads: 'quorum' });
    n1.clientAsks(get);
    const effects = n1.receives(2, { type: 'refuse', term: 2, why: 'term' });
    expect(answered(effects)).toBe(0);
    expect(sent(effects, 'redirect')).toHaveLength(1);
  });

  it('a read is answered immediately in a single-server cluster', () => {
    for (const reads of ['quorum', 'lease']) {
      const n1 = new Server(1, 1, { reads });
      n1.leads();
      expect(answered(n1.clientAsks(get)), reads).toBe(1);
    }
  });
});

describe('a lease', () => {
  const config = { ...BASIC, reads: 'lease' };

  it('a server that granted a lease refuses to vote for the requested time, even without CheckQuorum', () => {
    const n2 = new Server(2, 3, config);
    expect(n2.receives(1, heartbeat(1, 1, 0, 5_000_000))).toContainEqual({
      type: 'setTimer',
      name: 'contact',
      after: 5_000_000,
    });
    expect(sent(n2.receives(3, requestVote(2)), 'refuse')).toMatchObject([{ message: { why: 'leader', term: 1 } }]);
    expect(n2.asked({ type: 'campaign' })).toMatchObject([{ type: 'reply', reply: { outcome: 'retry' } }]);
    n2.fires('contact');
    expect(sent(n2.asked({ type: 'campaign' }), 'request-vote')).toHaveLength(2);
  });

  it('a restarted server refuses to vote at first, because it may have granted a lease', () => {
    const n2 = new Server(2, 3, config);
    expect(n2.restarts()).toContainEqual({ type: 'setTimer', name: 'contact', after: n2.state.config.electionMin });
    expect(sent(n2.receives(3, requestVote(2)), 'vote')).toEqual([]);
    n2.fires('contact');
    expect(sent(n2.receives(3, requestVote(2)), 'vote')).toHaveLength(1);
  });

  it('a lease lasts until the timer of the latest heartbeat round that a majority has answered', () => {
    const n1 = leader(config);
    for (const round of [1, 2]) {
      n1.fires('heartbeat');
      n1.receives(2, alive(1, round));
    }
    n1.fires('lease/1');
    expect(answered(n1.clientAsks(get))).toBe(1);
    n1.fires('lease/2');
    expect(answered(n1.clientAsks(get, 2))).toBe(0);
  });

  it('a lease is not granted by heartbeats sent before lease reads were configured', () => {
    const n1 = leader({ ...config, reads: 'quorum' });
    n1.fires('heartbeat');
    n1.receives(2, alive(1, 1));
    n1.asked({ type: 'configure', config: raft.config(config, [1, 2, 3]) });
    expect(answered(n1.clientAsks(get))).toBe(0);
    expect(answered(n1.receives(2, alive(1, 2)))).toBe(1);
    expect(answered(n1.clientAsks(get, 2))).toBe(1);
  });

  it('a lease is valid only while its grantors are a majority of the members', () => {
    const n1 = leader(config);
    n1.fires('heartbeat');
    n1.receives(2, alive(1, 1));
    expect(answered(n1.clientAsks(get))).toBe(1);
    n1.asked({ type: 'change-members', add: [], remove: [2] });
    expect(answered(n1.clientAsks(get, 2))).toBe(0);
    expect(answered(n1.receives(3, alive(1, 2)))).toBe(1);
  });

  it("a lease is not used before an entry of the leader's term is committed", () => {
    const n1 = new Server(1, 3, config);
    n1.receives(3, append(1, 0, 0, [entry(1)]));
    n1.fires('contact');
    n1.leads(2);
    n1.fires('heartbeat');
    n1.receives(2, alive(2, 1));
    expect(answered(n1.clientAsks(get))).toBe(0);
  });
});
