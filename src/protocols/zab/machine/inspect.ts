/** Formats a server's memory, disk and saved records for the inspector and the event log. */
import { nameOf, type Json, type Saved } from '#protocols/kit/protocol.ts';
import { describeMember, describeNewDisk } from '#protocols/log-service/command.ts';
import { loadDatabase } from '#protocols/log-service/database/database.ts';
import { databaseTree, logTree, storedLogTree, type Tree } from '../../log-family/machine/inspect.ts';
import { indexOf } from '../../log-family/machine/records.ts';
import { entryText } from './describe.ts';
import { activeConfig } from './members.ts';
import type { Config, Entry } from './messages.ts';
import { readRecord } from './records.ts';
import type { LeaderState, SavedSnapshot, ServerState } from './state.ts';
import { zxidText } from './zxid.ts';

/** Returns a server's memory as a tree. Durable fields have the same keys as in the disk's tree, for comparison. */
export function memoryOfServer(state: ServerState): Json {
  const { accepted, current, disk: born, mode, phase, leader, round, choice, receivedVotes, leading } = state;
  const { log, snapshot, sync, commit, last, compacted, pending, database } = state;
  const votes: Tree = {};
  for (const [node, one] of receivedVotes)
    votes[nameOf(node)] = `${nameOf(one.choice.leader)} (${one.mode}, election ${one.round})`;
  return {
    acceptedEpoch: accepted,
    currentEpoch: current,
    history: logTree(log, entryText),
    snapshot: snapshotTree(snapshot),
    members: membersText(activeConfig(state)),
    disk: born,
    mode,
    phase,
    leader: leader && nameOf(leader),
    election: round,
    vote: choice.leader === 0 ? null : nameOf(choice.leader),
    votes,
    received: sync && { keep: sync.keep, snapshot: sync.snapshot?.upTo ?? null, transactions: sync.entries.length },
    reign: leading && leaderTree(leading),
    committed: commit,
    last,
    edge: compacted,
    database: databaseTree(database),
    pending: pending.size,
  };
}

function leaderTree({ epoch, followers, epochAcks, round, confirmed, reads, change }: LeaderState): Json {
  const shown: Tree = {};
  for (const [node, { stage, match, sentCommit }] of followers)
    shown[nameOf(node)] = { stage, match, told: sentCommit };
  return {
    epoch,
    followers: shown,
    accepted: [...epochAcks.keys()].map(nameOf),
    round,
    confirmed,
    reads: reads.length,
    change: change && change.members.map(describeMember).join(' '),
  };
}

/**
 * Returns the contents of a server's disk as a tree.
 * @throws ProtocolError if a record is damaged or belongs to another protocol.
 */
export function disk(stored: readonly Saved[]): Json {
  let [accepted, current] = [0, 0];
  let born: number | null = null;
  let members: Config | null = null;
  let snapshot: SavedSnapshot | null = null;
  const found = new Map<number, Entry>();
  for (const record of stored) {
    const fact = readRecord(record);
    if (fact?.type === 'accepted') accepted = fact.epoch;
    else if (fact?.type === 'current') current = fact.epoch;
    else if (fact?.type === 'born') born = fact.disk;
    else if (fact?.type === 'members') members = fact.config;
    else if (fact?.type === 'snapshot') ({ snapshot } = fact);
    else if (fact?.type === 'entry') found.set(fact.index, fact.entry);
  }
  const history = storedLogTree(found, entryText);
  return {
    acceptedEpoch: accepted,
    currentEpoch: current,
    history,
    snapshot: snapshotTree(snapshot),
    members: members && membersText(members),
    disk: born,
  };
}

/** Formats a configuration, such as `n1 n2 n3, from transaction 4 on`. */
function membersText({ index, members }: Config): string {
  return members.map(describeMember).join(' ') + (index === 0 ? '' : `, from transaction ${index} on`);
}

function snapshotTree(snapshot: SavedSnapshot | null): Json {
  return (
    snapshot && {
      upTo: snapshot.upTo,
      zxid: zxidText(snapshot.zxid),
      database: databaseTree(loadDatabase(snapshot.database)),
    }
  );
}

/** Describes a disk record in words, such as `accepted epoch 3`. */
export function describeSaved(record: Saved): string {
  const fact = readRecord(record);
  if (fact === null) {
    const index = indexOf(record);
    return index > 0 ? `deleted transaction ${index}` : `deleted ${record.key}`;
  }
  switch (fact.type) {
    case 'born':
      return describeNewDisk(fact.member);
    case 'members':
      return `members ${membersText(fact.config)}`;
    case 'accepted':
      return `accepted epoch ${fact.epoch}`;
    case 'current':
      return `current epoch ${fact.epoch}, led by ${nameOf(fact.leader)}`;
    case 'entry':
      return `${entryText(fact.entry)} (transaction ${fact.index})`;
    case 'snapshot':
      return `the state after transaction ${fact.snapshot.upTo}`;
  }
}
