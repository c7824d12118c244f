import { expect, test } from 'vitest';
import { appended, BASIC, put, sent, Server, type Effects } from '#test/support/protocols/raft-server.ts';

/** The entries of each message to n2, as `first-last`. */
const ranges = (effects: Effects) =>
  sent(effects, 'append-entries')
    .filter(({ to }) => to === 2)
    .map(({ message: { prevIndex, entries } }) => `${prevIndex + 1}-${prevIndex + entries.length}`);

const writes = (leader: Server, count: number) =>
  ranges(Array.from({ length: count }, () => leader.clientAsks(put('x', '1'), leader.state.last)).flat());

const retries = (leader: Server) => ranges([...leader.fires('retry'), ...leader.fires('retry')]);

const mismatch = (prevIndex: number) => ({ type: 'mismatch', term: 1, diskId: 1, prevIndex, hint: 1 }) as const;

/** A leader whose first entry n2 has acknowledged. */
function leaderWith(config: object): Server {
  const leader = new Server(1, 3, { ...BASIC, ...config });
  leader.leads(2);
  leader.receives(2, appended(1, 1));
  return leader;
}

test('by default, new entries wait for the reply to the message in flight', () => {
  expect(writes(leaderWith({}), 3)).toEqual(['2-2']);
});

test('a leader does not pipeline before the logs are known to match', () => {
  const leader = new Server(1, 3, { ...BASIC, maxInflight: 3 });
  leader.leads(2);
  expect(writes(leader, 2)).toEqual([]);
  expect(ranges(leader.receives(2, appended(1, 1)))).toEqual(['2-3']);
});

test('the window bounds the messages in flight, and a reply frees and commits only what it covers', () => {
  const leader = leaderWith({ maxInflight: 3 });
  expect(writes(leader, 5)).toEqual(['2-2', '3-3', '4-4']);
  expect(ranges(leader.receives(2, appended(1, 2)))).toEqual(['5-6']);
  leader.receives(2, appended(1, 2));
  expect(writes(leader, 1)).toEqual([]);
  expect(leader.state.commit).toBe(2);
});

test('after a gap, the leader resends once, and pipelines again when that is accepted', () => {
  const leader = leaderWith({ maxInflight: 8 });
  writes(leader, 3);
  expect(ranges(leader.receives(2, mismatch(2)))).toEqual(['2-4']);
  expect(ranges(leader.receives(2, mismatch(3)))).toEqual([]);
  expect(writes(leader, 1)).toEqual([]);
  expect(ranges(leader.receives(2, appended(1, 4)))).toEqual(['5-5']);
  expect(ranges(leader.receives(2, mismatch(3)))).toEqual([]);
  expect(writes(leader, 2)).toEqual(['6-6', '7-7']);
});

test('a silent follower is resent one message per retry, even if its window is full', () => {
  const leader = leaderWith({ maxInflight: 3 });
  expect(retries(leader)).toEqual([]);
  writes(leader, 4);
  expect([retries(leader), retries(leader)]).toEqual([['4-5'], ['4-5']]);
});

test('lost messages are resent after the window has been reduced', () => {
  const leader = leaderWith({ maxInflight: 8 });
  writes(leader, 4);
  leader.asked({ type: 'configure', config: BASIC });
  expect(retries(leader)).toEqual(['2-5']);
  leader.receives(2, appended(1, 5));
  expect(writes(leader, 2)).toEqual(['6-6']);
});

test('no entries follow a snapshot until it is acknowledged', () => {
  const leader = leaderWith({ maxInflight: 2, snapshotEvery: 5, snapshotKeep: 0 });
  writes(leader, 4);
  leader.receives(3, appended(1, 5));
  expect(sent(leader.receives(2, appended(1, 3)), 'install-snapshot')).toHaveLength(1);
  expect(writes(leader, 2)).toEqual([]);
  expect(ranges(leader.receives(2, appended(1, 5)))).toEqual(['6-7']);
});
