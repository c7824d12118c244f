/** Appends to the history (ZAB's transaction log), truncates it and writes it to disk. */
import type { Saved } from '#protocols/kit/protocol.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import { getPaged, setPaged } from '#util/paged.ts';
import { dropSuffix } from '../../log-family/machine/log.ts';
import { lastPerKey } from '../../log-family/machine/records.ts';
import { activeConfig, isVoter, recordAdmission } from './members.ts';
import type { Choice, Entry, Position, Zxid } from './messages.ts';
import { entryRecord } from './records.ts';
import type { Out, ServerState } from './state.ts';

/** Returns the zxid at an index, which must be in the log or be the last compacted index. */
export function zxidAt({ log, compacted, compactedZxid }: ServerState, index: number): Zxid {
  if (index === compacted) return compactedZxid;
  const { epoch, counter } = getPaged(log, index)!;
  return { epoch, counter };
}

export function positionAt(state: ServerState, index: number): Position {
  return { index, ...zxidAt(state, index) };
}

/** Returns the values by which elections rank this server: its current epoch and its last zxid. */
export function credentialsOf(state: ServerState): Omit<Choice, 'leader'> {
  return { current: state.current, last: zxidAt(state, state.last) };
}

/** Appends a transaction to the history in memory, without saving it. */
export function append(state: ServerState, entry: Entry): void {
  state.last++;
  setPaged(state.log, state.last, entry);
  const { command } = entry;
  const { last: index, configs } = state;
  if (command.type === 'members' && index > activeConfig(state).index)
    state.configs = [...configs, { index, members: command.members }];
}

/** Appends a command to the leader's history, with the next zxid of the epoch. */
export function appendCommand(state: ServerState, epoch: number, command: LogCommand): void {
  const last = zxidAt(state, state.last);
  append(state, { epoch, counter: last.epoch === epoch ? last.counter + 1 : 1, leader: state.node, command });
}

/** Removes the uncompacted transactions from index `from` on. Returns the records that delete them from disk. */
export function truncate(state: ServerState, from: number): Saved[] {
  const index = Math.max(from, state.compacted + 1);
  const records = dropSuffix(state, index);
  state.configs = state.configs.filter((config, at) => at === 0 || config.index <= state.last);
  return records;
}

/**
 * Writes the new transactions to disk in one batch, between the records `before` and `after`. Messages sent later in
 * the same step wait for this write.
 * @param by the epoch in which this server received the transactions
 */
export function save(
  state: ServerState,
  by: number,
  out: Out,
  before: readonly Saved[] = [],
  after: readonly Saved[] = [],
): void {
  const records = [...before];
  const counts = isVoter(state);
  for (let at = state.saved + 1; at <= state.last; at++)
    records.push(entryRecord(at, getPaged(state.log, at)!, counts ? by : 0));
  records.push(...after);
  records.push(...recordAdmission(state));
  state.saved = state.last;
  if (records.length > 0) out.push({ type: 'save', records: lastPerKey(records) });
}
