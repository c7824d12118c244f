/** A server's disk records: its promise, highest round, votes, snapshot and disk ID. */
import type { Ballot } from '../../paxos-family/ballot.ts';
import { damagedRecord } from '#protocols/kit/protocol.ts';
import type { Json, Saved } from '#protocols/kit/protocol.ts';
import {
  commandJson,
  count,
  fieldsOf,
  listOf,
  membersJson,
  readCommand,
  readMembers,
} from '#protocols/log-service/command-json.ts';
import type { MemberConfig } from './messages.ts';
import type { SavedSnapshot, Vote } from './state.ts';

const BORN = 'born';
const BALLOT = 'ballot';
const ROUND = 'round';
const SNAPSHOT = 'snapshot';
/** Key prefix of vote records; the slot number follows. */
export const LOG = 'log.';

/** Builds the record of the disk's ID, and of whether the server has been a member with this disk. */
export function bornRecord(diskId: number, member: boolean): Saved {
  // Released runs store the ID under the key `epoch`.
  return { key: BORN, value: { epoch: diskId, member } };
}

/** Builds the record of the highest promised ballot, which covers all slots. */
export function ballotRecord(promised: Ballot): Saved {
  return { key: BALLOT, value: [promised.round, promised.node] };
}

/** Returns the ballot that a record promises, or `null` for any other kind of record. */
export function promiseOf({ key, value }: Saved): Ballot | null {
  if (key !== BALLOT) return null;
  const [round, node] = value as readonly [number, number];
  return { round, node };
}

/** Builds the record of the highest round that this server has campaigned in. */
export function roundRecord(round: number): Saved {
  return { key: ROUND, value: round };
}

/** Builds the record of a slot's vote. A `null` vote deletes the record. */
export function logRecord(slot: number, vote: Vote | null): Saved {
  if (vote === null) return { key: LOG + slot, value: null };
  return {
    key: LOG + slot,
    value: { ballot: [vote.ballot.round, vote.ballot.node], command: commandJson(vote.command) },
  };
}

export function snapshotRecord({ upTo, ballot, configs, database }: SavedSnapshot): Saved {
  const written = configs.map(({ from, members }) => [from, membersJson(members)]);
  return { key: SNAPSHOT, value: { upTo, ballot: [ballot.round, ballot.node], configs: written, database } };
}

/** A parsed disk record. */
export type StoredFact =
  | { readonly type: 'born'; readonly diskId: number; readonly member: boolean }
  | { readonly type: 'ballot'; readonly ballot: Ballot }
  | { readonly type: 'round'; readonly round: number }
  | { readonly type: 'vote'; readonly slot: number; readonly vote: Vote }
  | { readonly type: 'snapshot'; readonly snapshot: SavedSnapshot };

/**
 * Parses a disk record; `null` for a deletion.
 * @throws ProtocolError if the record is not a valid Multi-Paxos record
 */
export function readRecord(record: Saved): StoredFact | null {
  const { key, value } = record;
  if (value === null) return null;
  switch (key) {
    case BORN: {
      const { epoch: diskId, member } = fieldsOf(key, value);
      return { type: 'born', diskId: count(key, diskId), member: member === true };
    }
    case BALLOT:
      return { type: 'ballot', ballot: readBallot(key, value) };
    case ROUND:
      return { type: 'round', round: count(key, value) };
    case SNAPSHOT: {
      const { upTo, ballot, configs, database } = fieldsOf(key, value);
      const read = listOf(key, configs).map((config): MemberConfig => {
        const [from, members] = listOf(key, config);
        return { from: count(key, from), members: readMembers(key, members) };
      });
      if (read.length === 0) throw damagedRecord(key);
      const snapshot = {
        upTo: count(key, upTo),
        ballot: readBallot(key, ballot),
        configs: read,
        database: database ?? null,
      };
      return { type: 'snapshot', snapshot };
    }
  }
  if (!key.startsWith(LOG)) throw damagedRecord(key);
  const { ballot, command } = fieldsOf(key, value);
  const vote = { ballot: readBallot(key, ballot), command: readCommand(key, command) };
  return { type: 'vote', slot: count(key, Number(key.slice(LOG.length))), vote };
}

/** The slot of a vote's record; 0 for another record. */
export function slotOfRecord({ key }: Saved): number {
  return key.startsWith(LOG) ? Number(key.slice(LOG.length)) : 0;
}

function readBallot(key: string, json: Json | undefined): Ballot {
  const [round, node] = listOf(key, json);
  return { round: count(key, round), node: count(key, node) };
}
