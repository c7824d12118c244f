/** A ZAB server's disk records: accepted and current epoch, history, snapshot, configuration and disk ID. */
import { damagedRecord, type Json, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import {
  commandJson,
  count,
  fieldsOf,
  listOf,
  membersJson,
  readCommand,
  readMembers,
} from '#protocols/log-service/command-json.ts';
import { DISK_ID, indexOf, LOG, SNAPSHOT } from '../../log-family/machine/records.ts';
import type { Config, Entry } from './messages.ts';
import type { SavedSnapshot } from './state.ts';

const MEMBERS = 'members';
export const ACCEPTED = 'accepted';
const CURRENT = 'current';

/** Returns the record that holds the disk's ID and whether the server has been a member with this disk. */
export function diskRecord(disk: number, member: boolean): Saved {
  return { key: DISK_ID, value: { disk, member } };
}

/** Returns the disk record for the latest committed configuration. */
export function membersRecord(config: Config): Saved {
  return { key: MEMBERS, value: configJson(config) };
}

export function acceptedRecord(epoch: number): Saved {
  return { key: ACCEPTED, value: { epoch } };
}

/**
 * Returns the record stating that this server has adopted an epoch's initial history.
 * @param base the last index of that history
 * @param counts whether this server is a voter, whose copy counts toward a quorum
 */
export function currentRecord(epoch: number, leader: NodeId, base: number, counts: boolean): Saved {
  return { key: CURRENT, value: { epoch, leader, base, counts } };
}

/**
 * Returns the disk record for a transaction.
 * @param by the epoch in which this server received the transaction; 0 if the server is not a voter
 */
export function entryRecord(index: number, entry: Entry, by: number): Saved {
  const { epoch, counter, leader, command } = entry;
  return { key: LOG + index, value: { epoch, counter, leader, by, command: commandJson(command) } };
}

export function snapshotRecord({ upTo, zxid: { epoch, counter }, config, database }: SavedSnapshot): Saved {
  return { key: SNAPSHOT, value: { upTo, epoch, counter, config: configJson(config), database } };
}

function configJson({ index, members }: Config): Json {
  return [index, membersJson(members)];
}

function readConfig(key: string, json: Json | undefined): Config {
  const [index, members] = listOf(key, json);
  return { index: count(key, index), members: readMembers(key, members) };
}

/** The parsed content of a disk record. */
export type StoredFact =
  | { readonly type: 'born'; readonly disk: number; readonly member: boolean }
  | { readonly type: 'members'; readonly config: Config }
  | { readonly type: 'accepted'; readonly epoch: number }
  | { readonly type: 'current'; readonly epoch: number; readonly leader: NodeId; readonly base: number }
  | { readonly type: 'entry'; readonly index: number; readonly entry: Entry; readonly by: number }
  | { readonly type: 'snapshot'; readonly snapshot: SavedSnapshot };

/**
 * Parses a disk record. Returns `null` for a deletion.
 * @throws ProtocolError if the record is damaged or belongs to another protocol.
 */
export function readRecord({ key, value }: Saved): StoredFact | null {
  if (value === null) return null;
  if (key === MEMBERS) return { type: 'members', config: readConfig(key, value) };
  const fields = fieldsOf(key, value);
  const number = (field: string): number => count(key, fields[field]);
  switch (key) {
    case DISK_ID:
      return { type: 'born', disk: number('disk'), member: fields.member === true };
    case ACCEPTED:
      return { type: 'accepted', epoch: number('epoch') };
    case CURRENT:
      return { type: 'current', epoch: number('epoch'), leader: number('leader'), base: number('base') };
    case SNAPSHOT: {
      const zxid = { epoch: number('epoch'), counter: number('counter') };
      return {
        type: 'snapshot',
        snapshot: {
          upTo: number('upTo'),
          zxid,
          config: readConfig(key, fields.config),
          database: fields.database ?? null,
        },
      };
    }
  }
  const index = indexOf({ key, value });
  if (index === 0) throw damagedRecord(key);
  const entry = {
    epoch: number('epoch'),
    counter: number('counter'),
    leader: number('leader'),
    command: readCommand(key, fields.command),
  };
  return { type: 'entry', index, entry, by: number('by') };
}

/** Reads a voter's current-epoch record without validating it. Returns `null` for any other record. */
export function historyIn({
  key,
  value,
}: Saved): { readonly epoch: number; readonly leader: NodeId; readonly base: number } | null {
  if (key !== CURRENT) return null;
  const history = value as {
    readonly epoch: number;
    readonly leader: NodeId;
    readonly base: number;
    readonly counts: boolean;
  };
  return history.counts ? history : null;
}

/** Returns the disk ID that a record holds, or 0 for any other kind of record. */
export function diskIdOf({ key, value }: Saved): number {
  return key === DISK_ID && value !== null ? (value as { readonly disk: number }).disk : 0;
}
