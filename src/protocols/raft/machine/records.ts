/** A Raft server's disk records: term and vote, log entries, snapshot and disk ID. (Paper, figure 2.) */
import { damagedRecord, type Json, type Saved } from '#protocols/kit/protocol.ts';
import {
  commandJson,
  count,
  fieldsOf,
  listOf,
  membersJson,
  readCommand,
  readMembers,
} from '#protocols/log-service/command-json.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { DISK_ID, indexOf, LOG, SNAPSHOT } from '../../log-family/machine/records.ts';
import type { Config, Entry } from './messages.ts';
import type { SavedSnapshot } from './state.ts';

export const TERM = 'term';

/** Returns the record that holds the disk's ID and whether the server has been a member with this disk. */
export function diskRecord(diskId: number, member: boolean): Saved {
  // Released runs store the ID under the key `epoch`.
  return { key: DISK_ID, value: { epoch: diskId, member } };
}

/** Term and vote share one record: if only one survived a crash, the server could vote twice in a term. */
export function termRecord(term: number, vote: Member | null): Saved {
  return { key: TERM, value: { term, vote: vote && [vote.node, vote.diskId] } };
}

/**
 * Returns the disk record for a log entry.
 * @param by the server's term when it saved the entry, which is later than the entry's if a later leader sent it
 */
export function entryRecord(index: number, entry: Entry, by: number): Saved {
  const { term, leader, command } = entry;
  return { key: LOG + index, value: { term, leader, by, command: commandJson(command) } };
}

export function snapshotRecord({ upTo, term, config, database }: SavedSnapshot): Saved {
  const { index, members, old } = config;
  return {
    key: SNAPSHOT,
    value: { upTo, term, config: [index, membersJson(members), old && membersJson(old)], database },
  };
}

/** The parsed content of a disk record. */
export type StoredFact =
  | { readonly type: 'born'; readonly diskId: number; readonly member: boolean }
  | { readonly type: 'term'; readonly term: number; readonly vote: Member | null }
  | { readonly type: 'entry'; readonly index: number; readonly entry: Entry; readonly by: number }
  | { readonly type: 'snapshot'; readonly snapshot: SavedSnapshot };

/**
 * Parses a disk record. Returns `null` for a deletion.
 * @throws ProtocolError if the record is damaged or belongs to another protocol.
 */
export function readRecord({ key, value }: Saved): StoredFact | null {
  if (value === null) return null;
  const fields = fieldsOf(key, value);
  switch (key) {
    case DISK_ID:
      return { type: 'born', diskId: count(key, fields.epoch), member: fields.member === true };
    case TERM: {
      const vote = fields.vote === null ? null : listOf(key, fields.vote);
      return {
        type: 'term',
        term: count(key, fields.term),
        vote: vote && { node: count(key, vote[0]), diskId: count(key, vote[1]) },
      };
    }
    case SNAPSHOT: {
      const { upTo, term, config, database } = fields;
      return {
        type: 'snapshot',
        snapshot: {
          upTo: count(key, upTo),
          term: count(key, term),
          config: readConfig(key, config),
          database: database ?? null,
        },
      };
    }
  }
  const index = indexOf({ key, value });
  if (index === 0) throw damagedRecord(key);
  const entry = {
    term: count(key, fields.term),
    leader: count(key, fields.leader),
    command: readCommand(key, fields.command),
  };
  return { type: 'entry', index, entry, by: count(key, fields.by) };
}

function readConfig(key: string, json: Json | undefined): Config {
  const [index, members, old] = listOf(key, json);
  return {
    index: count(key, index),
    members: readMembers(key, members),
    old: old === null ? null : readMembers(key, old),
  };
}

/** Returns the disk ID that a record holds, or 0 for any other kind of record. */
export function diskIdOf({ key, value }: Saved): number {
  return key === DISK_ID && value !== null ? (value as { readonly epoch: number }).epoch : 0;
}
