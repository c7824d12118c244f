/**
 * The ZAB specification (Junqueira, Reed and Serafini, *Zab: High-performance broadcast for primary-backup systems*,
 * section 4). A sent message may be handled late or never. Crashes need no action, because all state here is durable.
 * Elections are omitted: any server may try to lead.
 *
 * - `Accept(s, l, e)`: s accepts epoch e from l, and reports its history. l accepts its own epoch first.
 * - `BeginEpoch(l, e)`: a quorum with no member ahead of l has accepted e, so l's history becomes the epoch's.
 * - `TakeHistory(s, e, n)`: s adopts the first n transactions of e's leader. n covers at least the initial history and,
 * since connections are ordered, all that s has acknowledged in e.
 * - `Propose(e, v)`: the leader of e appends v, once a quorum has adopted its history.
 * - `Log(s, e)`: s appends its leader's next transaction.
 *
 * A transaction is committed once a quorum has acknowledged it to the leader of an epoch.
 */
import { copy, read, write } from '#protocols/kit/spec/layout.ts';
import type {
  Inspected,
  Invariant,
  Sink,
  Specification,
  PackedState,
  StepProperty,
} from '#protocols/kit/spec/specification.ts';
import {
  action,
  commitsAgree,
  formatLog,
  formatTable,
  leadersComplete,
  lengthOf,
  ACTION_BASE,
  roundOf,
  partsOfAction,
  type LogFields,
} from '../../log-family/spec/logs.ts';
import { copyHistory, packRecency, zabLayout, type ZabLayout, type ZabScope } from './layout.ts';
import { ZABS_RULES, type ZabRules } from './rules.ts';

/** In place of a history's length: the follower takes only the epoch. */
const EPOCH_ONLY = ACTION_BASE - 1;

const ACCEPT = 0;
const BEGIN_EPOCH = 1;
const TAKE_HISTORY = 2;
const PROPOSE = 3;
const LOG = 4;

/** @throws ScopeError */
export function zabSpec(scope: ZabScope, changed: Partial<ZabRules> = {}): Specification {
  const rules = { ...ZABS_RULES, ...changed };
  const layout = zabLayout(scope);
  const { servers, epochs, entries, values, quorums } = scope;
  const { accepted, current, history, vote, recency, leader, sent, base, acknowledged, twice } = layout;

  function packedRecencyOf(state: PackedState, server: number): number {
    const length = lengthOf(state, history[server]!);
    const epoch = length === 0 ? 0 : roundOf(scope, read(state, history[server]![length - 1]!));
    return packRecency(scope, { current: read(state, current[server]!), epoch, length });
  }

  function hasQuorum(sets: readonly number[], test: (server: number) => boolean): boolean {
    let those = 0;
    for (let server = 0; server < servers; server++) if (test(server)) those |= 1 << server;
    return sets.some((quorum) => (quorum & those) === quorum);
  }

  function accept(state: PackedState, server: number, sink: Sink): void {
    const before = read(state, accepted[server]!);
    for (let epoch = rules.acceptsOnce ? before + 1 : Math.max(1, before); epoch <= epochs; epoch++) {
      for (let other = 0; other < servers; other++) {
        if (other !== server && read(state, vote[epoch - 1]![other]!) !== other + 1) continue;
        if (read(state, vote[epoch - 1]![server]!) === other + 1) continue;
        copy(state, sink.next);
        write(sink.next, accepted[server]!, epoch);
        write(sink.next, vote[epoch - 1]![server]!, other + 1);
        write(sink.next, recency[epoch - 1]![server]!, packedRecencyOf(state, server));
        sink.step(action(ACCEPT, server, epoch, other), 1);
      }
    }
  }

  function beginEpoch(state: PackedState, server: number, sink: Sink): void {
    const epoch = read(state, accepted[server]!);
    if (epoch === 0 || read(state, vote[epoch - 1]![server]!) !== server + 1 || read(state, current[server]!) === epoch)
      return;
    const before = read(state, leader[epoch - 1]!);
    const own = packedRecencyOf(state, server);
    const follows = (other: number): boolean =>
      read(state, vote[epoch - 1]![other]!) === server + 1 &&
      (!rules.comparesHistories || read(state, recency[epoch - 1]![other]!) <= own);
    if (before === server + 1 || !hasQuorum(quorums.phase1, follows)) return;
    const length = lengthOf(state, history[server]!);
    copy(state, sink.next);
    if (before !== 0) write(sink.next, twice, 1);
    write(sink.next, leader[epoch - 1]!, server + 1);
    write(sink.next, current[server]!, epoch);
    write(sink.next, base[epoch - 1]!, length);
    copyHistory(state, history[server]!, sink.next, sent[epoch - 1]!);
    write(sink.next, acknowledged[epoch - 1]![server]!, length + 1);
    sink.step(action(BEGIN_EPOCH, server, epoch), 1);
  }

  function takeHistory(state: PackedState, server: number, sink: Sink): void {
    const epoch = read(state, accepted[server]!);
    if (epoch === 0) return;
    const who = read(state, leader[epoch - 1]!);
    if (who === 0 || who === server + 1) return;
    if (!rules.historyWithEpoch && read(state, current[server]!) < epoch) {
      copy(state, sink.next);
      write(sink.next, current[server]!, epoch);
      sink.step(action(TAKE_HISTORY, server, epoch, EPOCH_ONLY), 1);
    }
    const there = lengthOf(state, sent[epoch - 1]!);
    const least = rules.keepsOrder ? Math.max(0, read(state, acknowledged[epoch - 1]![server]!) - 1) : 0;
    for (let length = Math.max(least, read(state, base[epoch - 1]!)); length <= there; length++) {
      copy(state, sink.next);
      copyHistory(state, sent[epoch - 1]!, sink.next, history[server]!, length, !rules.truncates);
      write(sink.next, current[server]!, epoch);
      const told = acknowledged[epoch - 1]![server]!;
      write(sink.next, told, Math.max(read(state, told), length + 1));
      if (sink.next.every((word, place) => word === state[place])) sink.stutter(1);
      else sink.step(action(TAKE_HISTORY, server, epoch, length), 1);
    }
  }

  function propose(state: PackedState, epoch: number, sink: Sink): void {
    const server = read(state, leader[epoch - 1]!) - 1;
    if (server < 0 || read(state, accepted[server]!) !== epoch || read(state, current[server]!) !== epoch) return;
    if (
      rules.waitsForQuorum &&
      !hasQuorum(quorums.phase2, (other) => read(state, acknowledged[epoch - 1]![other]!) > 0)
    )
      return;
    const length = lengthOf(state, history[server]!);
    if (length === entries) return;
    for (let value = 0; value < values; value++) {
      const entry = (epoch - 1) * values + value + 1;
      copy(state, sink.next);
      write(sink.next, history[server]![length]!, entry);
      write(sink.next, sent[epoch - 1]![length]!, entry);
      write(sink.next, acknowledged[epoch - 1]![server]!, length + 2);
      sink.step(action(PROPOSE, server, epoch, value), 1);
    }
  }

  function log(state: PackedState, server: number, sink: Sink): void {
    const epoch = read(state, accepted[server]!);
    if (epoch === 0 || read(state, current[server]!) !== epoch || read(state, leader[epoch - 1]!) === server + 1)
      return;
    if (read(state, acknowledged[epoch - 1]![server]!) === 0) return;
    const length = lengthOf(state, history[server]!);
    const entry = length === entries ? 0 : read(state, sent[epoch - 1]![length]!);
    if (entry === 0) return;
    copy(state, sink.next);
    write(sink.next, history[server]![length]!, entry);
    write(sink.next, acknowledged[epoch - 1]![server]!, length + 2);
    sink.step(action(LOG, server, epoch), 1);
  }

  function describe(taken: number): string {
    const [type, server, epoch, what] = partsOfAction(taken);
    const name = `s${server + 1}`;
    switch (type) {
      case ACCEPT:
        return `Accept(${name}, s${what + 1}, ${epoch})`;
      case BEGIN_EPOCH:
        return `BeginEpoch(${name}, ${epoch})`;
      case TAKE_HISTORY:
        return what === EPOCH_ONLY ? `TakeEpoch(${name}, ${epoch})` : `TakeHistory(${name}, ${epoch}, ${what})`;
      case PROPOSE:
        return `Propose(${epoch}, v${what + 1})`;
      default:
        return `Log(${name}, ${epoch})`;
    }
  }

  const committed = committedIn(scope, layout);
  return {
    name: 'zab',
    words: layout.words,
    initial: () => new Int32Array(layout.words),
    successors(state, sink) {
      for (let server = 0; server < servers; server++) {
        accept(state, server, sink);
        beginEpoch(state, server, sink);
        takeHistory(state, server, sink);
        log(state, server, sink);
      }
      for (let epoch = 1; epoch <= epochs; epoch++) propose(state, epoch, sink);
    },
    describe,
    inspect: (state) => inspect(scope, layout, committed(state), state),
    invariants: invariantsOf(scope, layout, committed),
    steps: [neverShrinks(scope, layout, committed)],
  };
}

/** Returns a function that computes, by epoch, how many transactions of the leader's history are committed. */
function committedIn({ servers, epochs, quorums }: ZabScope, { acknowledged }: ZabLayout) {
  const lengths = new Int32Array(epochs);
  return (state: PackedState): Int32Array => {
    for (let at = 0; at < epochs; at++) {
      lengths[at] = 0;
      for (const quorum of quorums.phase2) {
        let least = Infinity;
        for (let server = 0; server < servers; server++)
          if ((quorum & (1 << server)) !== 0) least = Math.min(least, read(state, acknowledged[at]![server]!));
        lengths[at] = Math.max(lengths[at]!, least - 1);
      }
    }
    return lengths;
  };
}

function invariantsOf(
  scope: ZabScope,
  { history, sent, leader, twice }: ZabLayout,
  committed: (state: PackedState) => Int32Array,
): readonly Invariant[] {
  const { entries } = scope;
  return [
    {
      name: 'OneLeaderPerEpoch',
      meaning: 'An epoch has one leader at most.',
      holds: (state) => read(state, twice) === 0,
    },
    {
      name: 'PrimaryOrder',
      meaning: 'In every history, the transactions of an earlier epoch come before those of a later one.',
      holds: (state) =>
        history.every((own) => {
          for (let index = 1; index < entries && read(state, own[index]!) !== 0; index++) {
            if (roundOf(scope, read(state, own[index]!)) < roundOf(scope, read(state, own[index - 1]!))) return false;
          }
          return true;
        }),
    },
    {
      name: 'PrimaryIntegrity',
      meaning: 'A transaction committed in one epoch is in the history of every later leader.',
      holds: (state) => leadersComplete(state, leader, sent, committed(state)),
    },
    {
      name: 'Agreement',
      meaning: 'No two epochs commit different transactions at the same index.',
      holds: (state) => commitsAgree(state, sent, committed(state)),
    },
  ];
}

function neverShrinks(
  { epochs }: ZabScope,
  { sent }: ZabLayout,
  committed: (state: PackedState) => Int32Array,
): StepProperty {
  let before: PackedState | null = null;
  let lengths = new Int32Array(epochs);
  return {
    name: 'CommittedHistory',
    meaning: 'A committed transaction is never removed or replaced.',
    begin(from) {
      before = from;
      lengths = committed(from).slice();
    },
    holds(to) {
      const now = committed(to);
      return lengths.every((length, at) => {
        if (now[at]! < length) return false;
        for (let index = 0; index < length; index++)
          if (read(before!, sent[at]![index]!) !== read(to, sent[at]![index]!)) return false;
        return true;
      });
    },
  };
}

function inspect(scope: ZabScope, layout: ZabLayout, committed: Int32Array, state: PackedState): Inspected {
  const { accepted, current, history, vote, recency, leader, sent, base, acknowledged } = layout;
  const text = (one: LogFields): string => formatLog(scope, state, one);
  return {
    accepted: accepted.map((field) => read(state, field)),
    current: current.map((field) => read(state, field)),
    history: history.map(text),
    votes: formatTable(
      state,
      vote,
      (value, server, epoch) =>
        `s${server + 1} for s${value} in ${epoch}, with ${read(state, recency[epoch - 1]![server]!)}`,
    ),
    leaders: leader.flatMap((field, at) =>
      read(state, field) === 0
        ? []
        : [`s${read(state, field)} in ${at + 1}, from ${read(state, base[at]!)}: ${text(sent[at]!)}`],
    ),
    acknowledged: formatTable(
      state,
      acknowledged,
      (value, server, epoch) => `s${server + 1} in ${epoch}: ${value - 1}`,
    ),
    committed: [...committed],
  };
}
