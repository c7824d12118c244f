/**
 * Tests the rules of Chandra, Griesemer, Redstone, *Paxos Made Live* (2007). Reads follow Ongaro, *Consensus: Bridging
 * Theory and Practice* (2014), section 6.4; membership follows Lamport, Malkhi, Zhou, *Reconfiguring a State Machine*
 * (2010).
 */
import { describe, expect, it } from 'vitest';
import {
  NO_OP,
  Server,
  accept,
  accepted,
  b,
  learned,
  promise,
  put,
  sent,
} from '../support/protocols/multipaxos-server.ts';

const prepare = (round: number, node: number, from = 1) => ({ type: 'prepare', ballot: b(round, node), from }) as const;
const alive = (round: number, diskId = 1) => ({ type: 'alive', ballot: b(1, 1), diskId, round }) as const;
const heartbeat = (round: number, lease = 0, upTo = 0) =>
  ({ type: 'heartbeat', ballot: b(1, 1), upTo, round, lease }) as const;
const get = { type: 'get', key: 'x' } as const;

describe('Section 4.2, Multi-Paxos and catch-up', () => {
  it('a lagging replica queries from its first missing slot and catches up', () => {
    const n2 = new Server(2, 3);
    const [question] = sent(n2.receives(1, heartbeat(1, 0, 3)), 'query');
    expect(question).toEqual({ to: 1, message: { type: 'query', from: 1 } });
    const items = [1, 2, 3].map((slot) => ({ slot, ballot: b(1, 1), command: put('x', `${slot}`, slot) }));
    n2.receives(1, { type: 'learned', items, more: false });
    expect(n2.replica()).toMatchObject({ applied: 3, database: { entries: [{ key: 'x', value: '3' }] } });
  });

  it('a server campaigns with a higher ballot after its election timeout', () => {
    const n2 = new Server(2, 3);
    n2.receives(1, heartbeat(1));
    expect(sent(n2.fires('election'), 'prepare')[0]!.message.ballot).toEqual(b(2, 2));
  });
});

describe('Section 5.1, disk corruption', () => {
  it('a replica that lost its disk neither promises nor votes', () => {
    const n3 = new Server(3, 3);
    n3.receives(1, accept(b(1, 1), 1, put('x', '1')));
    n3.restarts(true);
    expect(n3.replica().memberStatus).toBe('rebuilding');
    expect(sent(n3.receives(2, prepare(2, 2)), 'promise')).toEqual([]);
    expect(sent(n3.receives(2, accept(b(2, 2), 1, NO_OP)), 'accepted')).toEqual([]);
    expect(n3.fires('election')).toEqual([]);
  });

  it('a rebuilding replica keeps learning and asks to rejoin', () => {
    const n3 = new Server(3, 3);
    const effects = n3.restarts(true);
    expect(sent(effects, 'join').map(({ to, message }) => [to, message.diskId])).toEqual([
      [1, 2],
      [2, 2],
    ]);
    n3.receives(1, { type: 'learned', items: [{ slot: 1, ballot: b(1, 1), command: put('x', '1') }], more: false });
    expect(n3.replica().applied).toBe(1);
  });

  it('the leader readmits a replica with its new disk and ignores votes from the old disk', () => {
    const n1 = new Server(1, 3, { window: 1 });
    n1.leads([2]);
    const [change] = sent(n1.receives(3, { type: 'join', node: 3, diskId: 2, hops: 0 }), 'accept');
    expect(change!.message.command).toMatchObject({ members: [{ node: 1 }, { node: 2 }, { node: 3, diskId: 2 }] });
    n1.receives(2, accepted(b(1, 1), 1));
    n1.clientAsks({ type: 'begin' });
    expect(learned(n1.receives(3, accepted(b(1, 1), 2, 1)))).toEqual([]);
    expect(learned(n1.receives(3, accepted(b(1, 1), 2, 2)))).toHaveLength(1);
  });

  it('a rebuilt replica votes again from the slot in which its new membership takes effect', () => {
    const n3 = new Server(3, 3, { window: 2 });
    n3.restarts(true);
    const members = [1, 2, 3].map((node) => ({ node, diskId: node === 3 ? 2 : 1 }));
    const items = [{ slot: 1, ballot: b(1, 1), command: { type: 'members', members } as const }];
    n3.receives(1, { type: 'learned', items, more: false });
    expect(sent(n3.receives(1, accept(b(1, 1), 2, NO_OP)), 'accepted')).toEqual([]);
    const [vote] = sent(n3.receives(1, accept(b(1, 1), 3, NO_OP)), 'accepted');
    expect(vote!.message).toEqual(accepted(b(1, 1), 3, 2));
  });

  it('a replica with an intact disk stays a member across restarts', () => {
    const n3 = new Server(3, 3);
    for (let i = 0; i < 3; i++) n3.restarts();
    expect(n3.replica().memberStatus).toBe('member');
  });
});

describe('Section 5.2, master leases', () => {
  /** Returns n1 as the leader of three servers, with a lease granted by n2. */
  function leaseholder() {
    const n1 = new Server(1, 3, { reads: 'lease' });
    n1.leads([2]);
    n1.receives(2, alive(1));
    return n1;
  }

  it('with a lease, the master answers reads from its own state at once', () => {
    expect(sent(leaseholder().clientAsks(get), 'response')).toHaveLength(1);
  });

  it('after its lease expires, the master answers reads only once a quorum has renewed it', () => {
    const n1 = leaseholder();
    n1.fires('lease/1');
    const effects = n1.clientAsks(get);
    expect(sent(effects, 'response')).toEqual([]);
    const { round } = sent(effects, 'heartbeat')[0]!.message;
    expect(sent(n1.receives(2, alive(round)), 'response')).toHaveLength(1);
  });

  it('the master shortens its own lease by the allowed clock drift', () => {
    const n1 = new Server(1, 3, { reads: 'lease', lease: 1_000_000, clockDrift: 0.25 });
    const effects = n1.leads([2]);
    expect(effects).toContainEqual({ type: 'setTimer', name: 'lease/1', after: 750_000 });
    expect(sent(effects, 'heartbeat')[0]!.message.lease).toBe(1_000_000);
  });

  it('a server that granted a lease neither promises to others nor campaigns until it expires', () => {
    const n2 = new Server(2, 3, { reads: 'lease' });
    n2.receives(1, heartbeat(1, 3_000_000));
    expect(sent(n2.receives(3, prepare(2, 3)), 'promise')).toEqual([]);
    expect(sent(n2.fires('election'), 'prepare')).toEqual([]);
    n2.fires('grant');
    expect(sent(n2.receives(3, prepare(2, 3)), 'promise')).toHaveLength(1);
  });

  it('a restarted server waits out a lease that it may have granted before it promises', () => {
    const n2 = new Server(2, 3, { reads: 'lease' });
    n2.restarts();
    expect(sent(n2.receives(3, prepare(2, 3)), 'promise')).toEqual([]);
    n2.fires('grant');
    expect(sent(n2.receives(3, prepare(2, 3)), 'promise')).toHaveLength(1);
  });

  it('a server grants a lease to one master at a time, for as long as it was asked', () => {
    const n2 = new Server(2, 3, { reads: 'lease' });
    expect(n2.receives(1, heartbeat(1, 3_000_000))).toContainEqual({
      type: 'setTimer',
      name: 'grant',
      after: 3_000_000,
    });
    expect(sent(n2.receives(3, { ...heartbeat(1, 3_000_000), ballot: b(2, 3) }), 'alive')).toEqual([]);
  });

  it('a server starts no election during a lease, however often it times out or is asked', () => {
    const n2 = new Server(2, 3, { reads: 'lease', preVote: false });
    n2.receives(1, heartbeat(1, 3_000_000));
    const effects = [...n2.fires('election'), ...n2.fires('election'), ...n2.asked({ type: 'campaign' })];
    expect(sent(effects, 'prepare')).toEqual([]);
  });

  it('despite its lease, a new master answers no read while earlier slots are open', () => {
    const n1 = new Server(1, 3, { reads: 'lease' });
    n1.receives(3, prepare(1, 3));
    n1.leads([2], [{ slot: 1, ballot: b(1, 2), command: put('x', 'told') }]);
    n1.receives(2, { ...alive(1), ballot: b(2, 1) });
    expect(sent(n1.clientAsks(get, 9), 'response')).toEqual([]);
  });

  it('a membership change ends the lease', () => {
    const n1 = new Server(1, 3, { reads: 'lease', window: 1 });
    n1.leads([2, 3]);
    n1.receives(2, alive(1));
    n1.asked({ type: 'change-members', add: [], remove: [2] });
    n1.receives(3, accepted(b(1, 1), 1));
    expect(sent(n1.clientAsks(get), 'response')).toEqual([]);
  });

  it('heartbeats from before lease reads were configured grant no lease', () => {
    const n1 = new Server(1, 3, { reads: 'quorum' });
    n1.leads([2]);
    n1.receives(2, alive(1));
    n1.asked({ type: 'configure', config: { ...n1.state.config, reads: 'lease' } });
    expect(sent(n1.clientAsks(get), 'response')).toEqual([]);
  });
});

describe('Ongaro, section 6.4, reads without the log', () => {
  it('a leader answers a read once a quorum confirms its leadership in a later heartbeat round', () => {
    const n1 = new Server(1, 3, { reads: 'quorum' });
    n1.leads([2]);
    n1.receives(2, alive(1));
    const { round } = sent(n1.clientAsks(get), 'heartbeat')[0]!.message;
    // A reply to a heartbeat sent before the read proves nothing.
    expect(sent(n1.receives(3, alive(1)), 'response')).toEqual([]);
    expect(sent(n1.receives(3, alive(round)), 'response')).toHaveLength(1);
    expect(n1.replica().highest).toBe(0);
  });

  it('a new leader answers reads only after it finishes the slots that earlier ballots left open', () => {
    const n1 = new Server(1, 3, { reads: 'quorum' });
    n1.receives(3, prepare(2, 3));
    const items = [{ slot: 1, ballot: b(1, 2), command: put('x', 'told') }];
    n1.leads([2], items);
    n1.clientAsks(get, 9);
    const rounds = [1, 2].flatMap((round) => n1.receives(2, { ...alive(round), ballot: b(3, 1) }));
    expect(sent(rounds, 'response')).toEqual([]);
    const [answer] = sent(n1.receives(2, accepted(b(3, 1), 1)), 'response');
    expect(answer!.message.result).toEqual({ type: 'value', value: 'told' });
  });

  it('a heartbeat round confirms only the reads that arrived before it', () => {
    const n1 = new Server(1, 3, { reads: 'quorum' });
    n1.leads([2]);
    n1.receives(2, alive(1));
    const request = (session: number) =>
      ({ type: 'request', client: 16, session, sequence: 1, operation: get, reads: null, hops: 0 }) as const;
    expect(sent(n1.receives(16, request(1)), 'heartbeat')).toHaveLength(2);
    expect(sent(n1.receives(16, request(2)), 'heartbeat')).toEqual([]);
    // The second read arrived during a round, so it needs the next one.
    const effects = n1.receives(2, alive(2));
    expect(sent(effects, 'response').map(({ message }) => message.session)).toEqual([1]);
    expect(sent(effects, 'heartbeat')).toHaveLength(2);
    expect(sent(n1.receives(2, alive(3)), 'response').map(({ message }) => message.session)).toEqual([2]);
  });

  it('a deposed leader answers no read and steps down when refused', () => {
    const n1 = new Server(1, 3, { reads: 'quorum' });
    n1.leads([2]);
    n1.clientAsks(get);
    const effects = n1.receives(3, { type: 'refuse', ballot: b(1, 1), promised: b(2, 3) });
    expect(sent(effects, 'response')).toEqual([]);
    expect(effects).toContainEqual({ type: 'lead', rank: b(1, 1), on: false });
  });

  it('a server refuses the heartbeat of an earlier ballot than it has promised', () => {
    const n2 = new Server(2, 3);
    n2.receives(3, prepare(2, 3));
    const effects = n2.receives(1, heartbeat(1));
    expect([sent(effects, 'alive').length, sent(effects, 'refuse').length]).toEqual([0, 1]);
  });

  it('a heartbeat reply confirms no read from another ballot or another disk', () => {
    const n1 = new Server(1, 3, { reads: 'quorum' });
    n1.receives(3, prepare(1, 3));
    n1.leads([2]);
    n1.clientAsks(get);
    const reply = { ...alive(2), ballot: b(2, 1) };
    n1.receives(2, { ...reply, round: 1 });
    const answers = [{ ballot: b(1, 1) }, { diskId: 2 }, {}].map((other) => n1.receives(2, { ...reply, ...other }));
    expect(answers.map((effects) => sent(effects, 'response').length)).toEqual([0, 0, 1]);
  });
});

describe('Section 5.4, group membership; Reconfiguring a State Machine, method Rα', () => {
  it('a change chosen in slot s takes effect in slot s + α', () => {
    const n1 = new Server(1, 3, { window: 4 });
    n1.leads([2]);
    n1.asked({ type: 'change-members', add: [4], remove: [] });
    const effects = n1.receives(2, accepted(b(1, 1), 1));
    expect(effects).toContainEqual({ type: 'members', slot: 5, members: [1, 2, 3, 4] });
  });

  it('the leader fills the slots before a change takes effect with no-ops', () => {
    const n1 = new Server(1, 3, { window: 4 });
    n1.leads([2]);
    n1.asked({ type: 'change-members', add: [4], remove: [] });
    const filled = sent(n1.receives(2, accepted(b(1, 1), 1)), 'accept').filter(({ to }) => to === 2);
    expect(filled.map(({ message }) => [message.slot, message.command.type])).toEqual([
      [2, 'no-op'],
      [3, 'no-op'],
      [4, 'no-op'],
    ]);
  });

  it('the leader collects promises from new members before it proposes in their slots', () => {
    const n1 = new Server(1, 1, { window: 1 });
    n1.asked({ type: 'campaign' });
    const effects = n1.asked({ type: 'change-members', add: [2, 3], remove: [] });
    expect(sent(effects, 'prepare').map(({ to }) => to)).toEqual([2, 3]);
    expect(sent(n1.clientAsks({ type: 'begin' }), 'accept')).toEqual([]);
    expect(sent(n1.receives(2, promise(b(1, 1), 2)), 'accept').map(({ to }) => to)).toEqual([2, 3]);
  });

  it('a leader steps down when its own removal takes effect', () => {
    const n1 = new Server(1, 3, { window: 1 });
    n1.leads([2]);
    n1.asked({ type: 'change-members', add: [], remove: [1] });
    const effects = n1.receives(2, accepted(b(1, 1), 1));
    expect(effects).toContainEqual({ type: 'lead', rank: b(1, 1), on: false });
    expect(n1.replica().memberStatus).toBe('removed');
    expect(n1.fires('election')).toEqual([]);
  });

  it('the leader refuses a change until the one before has taken effect', () => {
    const n1 = new Server(1, 3, { window: 2 });
    const refusal = expect.objectContaining({ type: 'reply', reply: expect.objectContaining({ outcome: 'retry' }) });
    n1.leads([2]);
    n1.asked({ type: 'change-members', add: [], remove: [3] });
    expect(n1.asked({ type: 'change-members', add: [4], remove: [] })).toContainEqual(refusal);
    n1.receives(2, accepted(b(1, 1), 1));
    expect(n1.asked({ type: 'change-members', add: [4], remove: [] })).toContainEqual(refusal);
  });

  it('a replica knows the new members after a restart', () => {
    const n2 = new Server(2, 3, { window: 1 });
    const members = [1, 3].map((node) => ({ node, diskId: 1 }));
    n2.receives(1, accept(b(1, 1), 1, { type: 'members', members }, 1));
    n2.restarts();
    expect(n2.replica().memberStatus).toBe('removed');
  });
});

describe('Section 5.5, snapshots', () => {
  const config = { snapshotEvery: 2, snapshotKeep: 0 };

  function withSnapshot() {
    const n2 = new Server(2, 3, config);
    for (const slot of [1, 2]) n2.receives(1, accept(b(1, 1), slot, put('x', `${slot}`, slot)));
    return { n2, effects: n2.receives(1, { type: 'decide', ballot: b(1, 1), upTo: 2 }) };
  }

  it('a snapshot and the log truncation are saved atomically', () => {
    const { effects } = withSnapshot();
    const keys = effects.flatMap((effect) => (effect.type === 'save' ? [effect.records.map(({ key }) => key)] : []));
    expect(keys).toEqual([['snapshot', 'log.1', 'log.2']]);
  });

  it('a replica restarts from its snapshot, including client sessions', () => {
    const { n2 } = withSnapshot();
    n2.restarts();
    expect(n2.replica()).toMatchObject({ applied: 2, snapshot: 2, database: { entries: [{ value: '2' }] } });
    expect(sent(n2.clientAsks({ type: 'put', key: 'x', value: '2' }, 2), 'response')).toHaveLength(1);
  });

  it('a replica that needs truncated slots receives the snapshot', () => {
    const { n2 } = withSnapshot();
    const [given] = sent(n2.receives(3, { type: 'query', from: 1 }), 'snapshot');
    const n3 = new Server(3, 3, config);
    const effects = n3.receives(2, given!.message);
    expect(effects).toContainEqual({ type: 'apply', from: 1, to: 2, by: 'snapshot' });
    expect(n3.replica().database).toEqual(n2.replica().database);
    n3.restarts();
    expect(n3.replica().applied).toBe(2);
  });

  it('a replica ignores a snapshot that is not ahead of its applied state', () => {
    const { n2 } = withSnapshot();
    const [given] = sent(n2.receives(3, { type: 'query', from: 1 }), 'snapshot');
    const n3 = new Server(3, 3, config);
    n3.receives(2, given!.message);
    expect(n3.receives(2, given!.message)).toEqual([]);
  });
});
