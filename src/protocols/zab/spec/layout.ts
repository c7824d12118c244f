/** Packs a state of the ZAB specification. Epochs count from 1, servers and transactions from 0. */
import { BitLayout, read, times, write, type BitField } from '#protocols/kit/spec/layout.ts';
import { ScopeError, type Quorums, type PackedState } from '#protocols/kit/spec/specification.ts';
import type { LogFields } from '../../log-family/spec/logs.ts';
import type { HistoryRecency } from './rules.ts';

export interface ZabScope {
  readonly servers: number;
  readonly values: number;
  readonly epochs: number;
  readonly entries: number;
  readonly quorums: Quorums;
}

export interface ZabLayout {
  readonly words: number;
  /** By server: the accepted epoch, the current epoch and the history. */
  readonly accepted: readonly BitField[];
  readonly current: readonly BitField[];
  readonly history: readonly LogFields[];
  /**
   * By epoch and server: the candidate whose epoch it accepted, counted from 1, and its `packRecency` at the time.
   */
  readonly vote: readonly (readonly BitField[])[];
  readonly recency: readonly (readonly BitField[])[];
  /** By epoch: the leader, counted from 1, its history, and the length of the initial history. */
  readonly leader: readonly BitField[];
  readonly sent: readonly LogFields[];
  readonly base: readonly BitField[];
  /** By epoch and server: the acknowledged length plus one; 0 until the server adopts the leader's history. */
  readonly acknowledged: readonly (readonly BitField[])[];
  /** Set once a second leader has begun some epoch. */
  readonly twice: BitField;
}

const SERVERS_MAX = 7;
const ENTRIES_MAX = 6;
const EPOCHS_MAX = 7;

/** @throws ScopeError if the scope is invalid or too large */
export function zabLayout(scope: ZabScope): ZabLayout {
  const { servers, values, epochs, entries } = scope;
  if (servers < 1 || servers > SERVERS_MAX) throw new ScopeError(`there can be 1 to ${SERVERS_MAX} servers`);
  if (epochs < 1 || epochs > EPOCHS_MAX) throw new ScopeError(`there can be 1 to ${EPOCHS_MAX} epochs`);
  if (entries < 1 || entries > ENTRIES_MAX) throw new ScopeError(`a history can have 1 to ${ENTRIES_MAX} transactions`);
  if (values < 1) throw new ScopeError('there must be a value');
  const layout = new BitLayout();
  const historyOf = (): LogFields => times(entries, () => layout.upTo(epochs * values));
  const byEpoch = (most: number): readonly (readonly BitField[])[] =>
    times(epochs, () => times(servers, () => layout.upTo(most)));
  const byServer = (most: number): readonly BitField[] => times(servers, () => layout.upTo(most));
  const sent = times(epochs, historyOf);
  const history = times(servers, historyOf);
  const recency = byEpoch(packRecency(scope, { current: epochs, epoch: epochs, length: entries }));
  const acknowledged = byEpoch(entries + 1);
  const vote = byEpoch(servers);
  const [accepted, current] = [byServer(epochs), byServer(epochs)];
  const [leader, base] = [times(epochs, () => layout.upTo(servers)), times(epochs, () => layout.upTo(entries))];
  const twice = layout.bits(1);
  return { words: layout.words, accepted, current, history, vote, recency, leader, sent, base, acknowledged, twice };
}

/** Packs a `HistoryRecency` into a number that is higher for a more recent history. */
export function packRecency({ epochs, entries }: ZabScope, { current, epoch, length }: HistoryRecency): number {
  return (current * (epochs + 1) + epoch) * (entries + 1) + length;
}

export function copyHistory(
  from: PackedState,
  history: LogFields,
  to: PackedState,
  into: LogFields,
  length = history.length,
  keepsRest = false,
): void {
  for (let index = 0; index < history.length; index++) {
    if (index < length) write(to, into[index]!, read(from, history[index]!));
    else if (!keepsRest) write(to, into[index]!, 0);
  }
}
