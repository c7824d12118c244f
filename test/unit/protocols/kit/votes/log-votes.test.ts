import { expect, it } from 'vitest';
import {
  acceptedInLog,
  countLogVotes,
  createLogVotes,
  forkLogVotes,
  type LogVotes,
} from '#protocols/kit/votes/log-votes.ts';
import type { NodeId, Saved, VoteReader } from '#protocols/kit/protocol.ts';
import { diskRecord, currentRecord, entryRecord } from '#protocols/zab/machine/records.ts';
import { votes } from '#protocols/zab/machine/stored-votes.ts';
import { NO_OP, type Member } from '#protocols/log-service/command.ts';

const log = (index: number, epoch: number, by: number): Saved =>
  entryRecord(index, { epoch, counter: index, leader: epoch, command: NO_OP }, by);
const count = (facts: LogVotes, node: NodeId, ...records: readonly Saved[]): string[] =>
  countLogVotes(facts, votes as VoteReader<unknown>, { type: 'majority' }, node, records).map(
    ({ slot, rank, quorum }) => `${slot} in ${rank.round} by ${quorum.join()}`,
  );

it("copies of an older entry choose nothing until a quorum adopts the leader's history", () => {
  const facts = createLogVotes([1, 2, 3]);
  expect(count(facts, 1, log(1, 1, 1), log(2, 1, 1))).toEqual([]);
  const before = forkLogVotes(facts);
  // n1 leads in epoch 2 with two entries that only it has.
  expect(count(facts, 1, currentRecord(2, 1, 2, true))).toEqual([]);
  expect(count(facts, 2, log(1, 1, 2), log(2, 1, 2))).toEqual([]);
  expect(count(facts, 2, currentRecord(2, 1, 2, true))).toEqual(['1 in 2 by 1,2', '2 in 2 by 1,2']);
  expect(count(facts, 3, log(1, 1, 2), log(2, 1, 2), currentRecord(2, 1, 2, true))).toEqual([]);
  // In a copy of the earlier state, two servers instead get the entries from the leader that created them.
  expect(count(before, 2, log(1, 1, 1), log(2, 1, 1))).toEqual(['1 in 1 by 1,2', '2 in 1 by 1,2']);
});

it('an adopted history counts only up to its length when the epoch began', () => {
  const facts = createLogVotes([1, 2, 3]);
  count(facts, 1, log(1, 1, 1), currentRecord(2, 1, 1, true));
  count(facts, 1, log(2, 2, 2));
  expect(count(facts, 2, log(1, 1, 2), currentRecord(2, 1, 1, true))).toEqual(['1 in 2 by 1,2']);
  expect(count(facts, 2, log(2, 2, 2))).toEqual(['2 in 2 by 1,2']);
});

const members = (...nodes: readonly NodeId[]): Member[] => nodes.map((node) => ({ node, diskId: 1 }));

it('a membership change, and later entries until it commits, need a quorum of both groups', () => {
  const facts = createLogVotes([1, 2, 3]);
  const change = entryRecord(
    1,
    { epoch: 1, counter: 1, leader: 1, command: { type: 'members', members: members(3, 4, 5), old: members(1, 2, 3) } },
    1,
  );
  expect(count(facts, 1, change, log(2, 1, 1))).toEqual([]);
  expect(count(facts, 4, change, log(2, 1, 1))).toEqual([]);
  // The new members alone have a quorum, but the old ones do not.
  expect(count(facts, 5, change, log(2, 1, 1))).toEqual([]);
  expect(count(facts, 2, change)).toEqual(['1 in 1 by 1,2,4,5', '2 in 1 by 4,5']);
  expect(count(facts, 4, log(3, 1, 1))).toEqual([]);
  expect(count(facts, 5, log(3, 1, 1))).toEqual(['3 in 1 by 4,5']);
});

it('the copies of a non-voting server do not count', () => {
  const facts = createLogVotes([1, 2, 3]);
  expect(count(facts, 1, log(1, 1, 1))).toEqual([]);
  expect(count(facts, 2, log(1, 1, 0), currentRecord(1, 1, 1, false))).toEqual([]);
  expect(count(facts, 3, log(1, 1, 1))).toEqual(['1 in 1 by 1,3']);
});

it('a server with a new disk does not count as the member it was before, but its earlier votes still count', () => {
  const facts = createLogVotes([1, 2, 3]);
  count(facts, 1, log(1, 1, 1));
  count(facts, 1, diskRecord(2, false));
  expect(count(facts, 2, log(1, 1, 1), log(2, 1, 1))).toEqual(['1 in 1 by 1,2']);
  expect(count(facts, 1, log(1, 1, 1), log(2, 1, 1))).toEqual([]);
  expect(count(facts, 3, log(1, 1, 1), log(2, 1, 1))).toEqual(['2 in 1 by 2,3']);
});

it('the same command in another epoch is a different entry', () => {
  const facts = createLogVotes([1, 2, 3]);
  count(facts, 1, log(1, 1, 1));
  for (const node of [2, 3]) count(facts, node, log(1, 2, 2));
  expect(acceptedInLog(facts, votes as VoteReader<unknown>, 1, 'no-op')).toBe((1 << 2) | (1 << 3));
});
