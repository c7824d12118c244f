/**
 * The Raft specification (Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, section 5;
 * Ongaro's thesis, chapter 3). A sent message may be handled late, twice or never. Crashes need no action, because all
 * state here is durable.
 *
 * A leader's log only grows during its term, so its last log (`sent`) represents all its append-entries, and a follower
 * may act on any part of it.
 *
 * - `Timeout(s)`: s enters the next term, votes for itself, and requests votes with the end of its log.
 * - `UpdateTerm(s, t)`: s learns of a later term.
 * - `Vote(s, c, t)`: s votes for c in t, if it has not voted in t and c's log is at least as up to date.
 * - `BecomeLeader(c, t)`: c has the votes of a quorum.
 * - `ClientRequest(t, v)`: the leader of t appends v to its log.
 * - `Append(s, t, i)`: s stores entry i of t's leader if it has the previous one, truncating at a conflict.
 *
 * An entry of term t, and all before it, are committed once a quorum has acknowledged it to the leader of t.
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
  roundOf,
  samePrefix,
  partsOfAction,
  type LogFields,
} from '../../log-family/spec/logs.ts';
import { copyLog, raftLayout, type RaftLayout, type RaftScope } from './layout.ts';
import { isCommitted, mayFollow, mayVoteFor, RAFTS_RULES, type LogEnd, type RaftRules } from './rules.ts';
import { renamingsOf } from './symmetry.ts';

const TIMEOUT = 0;
const UPDATE_TERM = 1;
const VOTE = 2;
const BECOME_LEADER = 3;
const CLIENT_REQUEST = 4;
const APPEND = 5;

/** @throws ScopeError */
export function raftSpec(scope: RaftScope, changed: Partial<RaftRules> = {}): Specification {
  const rules = { ...RAFTS_RULES, ...changed };
  const layout = raftLayout(scope);
  const { servers, terms, entries, values, quorums } = scope;
  const { term, log, vote, candidate, leader, sent, acknowledged, twice } = layout;

  const endOf = (state: PackedState, one: LogFields): LogEnd => {
    const index = lengthOf(state, one);
    return { index, term: index === 0 ? 0 : roundOf(scope, read(state, one[index - 1]!)) };
  };

  function timeout(state: PackedState, server: number, sink: Sink): void {
    const next = read(state, term[server]!) + 1;
    if (next > terms) return;
    copy(state, sink.next);
    write(sink.next, term[server]!, next);
    write(sink.next, vote[next - 1]![server]!, server + 1);
    const end = endOf(state, log[server]!);
    write(sink.next, candidate[next - 1]![server]!, 1 + end.term * (entries + 1) + end.index);
    sink.step(action(TIMEOUT, server), 1);
  }

  function hasCandidate(state: PackedState, at: number): boolean {
    return candidate[at - 1]!.some((field) => read(state, field) !== 0);
  }

  function updateTerm(state: PackedState, server: number, sink: Sink): void {
    for (let at = read(state, term[server]!) + 1; at <= terms; at++) {
      if (!hasCandidate(state, at)) continue;
      copy(state, sink.next);
      write(sink.next, term[server]!, at);
      sink.step(action(UPDATE_TERM, server, at), 1);
    }
  }

  function voteFor(state: PackedState, server: number, sink: Sink): void {
    const own = endOf(state, log[server]!);
    for (let at = Math.max(1, read(state, term[server]!)); at <= terms; at++) {
      const given = read(state, vote[at - 1]![server]!);
      if (given !== 0 && rules.votesOnce) continue;
      for (let other = 0; other < servers; other++) {
        const asked = read(state, candidate[at - 1]![other]!) - 1;
        if (asked < 0 || other === server || given === other + 1) continue;
        if (!mayVoteFor(rules, own, { term: Math.floor(asked / (entries + 1)), index: asked % (entries + 1) }))
          continue;
        copy(state, sink.next);
        write(sink.next, term[server]!, at);
        write(sink.next, vote[at - 1]![server]!, other + 1);
        sink.step(action(VOTE, server, at, other), 1);
      }
    }
  }

  function becomeLeader(state: PackedState, server: number, sink: Sink): void {
    const at = read(state, term[server]!);
    if (at === 0 || read(state, candidate[at - 1]![server]!) === 0) return;
    const before = read(state, leader[at - 1]!);
    if (before === server + 1) return;
    let voters = 0;
    for (let other = 0; other < servers; other++)
      if (read(state, vote[at - 1]![other]!) === server + 1) voters |= 1 << other;
    if (!quorums.phase1.some((quorum) => (quorum & voters) === quorum)) return;
    copy(state, sink.next);
    if (before !== 0) write(sink.next, twice, 1);
    write(sink.next, leader[at - 1]!, server + 1);
    copyLog(state, log[server]!, sink.next, sent[at - 1]!);
    write(sink.next, acknowledged[at - 1]![server]!, lengthOf(state, log[server]!));
    sink.step(action(BECOME_LEADER, server, at), 1);
  }

  function clientRequest(state: PackedState, at: number, sink: Sink): void {
    const server = read(state, leader[at - 1]!) - 1;
    if (server < 0 || read(state, term[server]!) !== at) return;
    const length = lengthOf(state, log[server]!);
    if (length === entries) return;
    for (let value = 0; value < values; value++) {
      const entry = (at - 1) * values + value + 1;
      copy(state, sink.next);
      write(sink.next, log[server]![length]!, entry);
      write(sink.next, sent[at - 1]![length]!, entry);
      write(sink.next, acknowledged[at - 1]![server]!, length + 1);
      sink.step(action(CLIENT_REQUEST, server, at, value), 1);
    }
  }

  function append(state: PackedState, server: number, at: number, sink: Sink): void {
    if (
      read(state, leader[at - 1]!) === server + 1 ||
      read(state, leader[at - 1]!) === 0 ||
      read(state, term[server]!) > at
    )
      return;
    const own = log[server]!;
    const length = lengthOf(state, own);
    for (let index = 0; index < entries; index++) {
      const entry = read(state, sent[at - 1]![index]!);
      if (entry === 0 || index > length) return;
      if (
        index > 0 &&
        !mayFollow(
          rules,
          roundOf(scope, read(state, own[index - 1]!)),
          roundOf(scope, read(state, sent[at - 1]![index - 1]!)),
        )
      )
        continue;
      copy(state, sink.next);
      const isThere = roundOf(scope, read(state, own[index]!)) === roundOf(scope, entry);
      if (!isThere || !rules.cutsAtConflicts) {
        write(sink.next, own[index]!, entry);
        for (let after = index + 1; after < entries; after++) write(sink.next, own[after]!, 0);
      }
      write(sink.next, term[server]!, at);
      const told = acknowledged[at - 1]![server]!;
      write(sink.next, told, Math.max(read(state, told), index + 1));
      if (sink.next.every((word, place) => word === state[place])) sink.stutter(1);
      else sink.step(action(APPEND, server, at, index), 1);
    }
  }

  function describe(taken: number): string {
    const [type, server, at, what] = partsOfAction(taken);
    const name = `s${server + 1}`;
    switch (type) {
      case TIMEOUT:
        return `Timeout(${name})`;
      case UPDATE_TERM:
        return `UpdateTerm(${name}, ${at})`;
      case VOTE:
        return `Vote(${name}, s${what + 1}, ${at})`;
      case BECOME_LEADER:
        return `BecomeLeader(${name}, ${at})`;
      case CLIENT_REQUEST:
        return `ClientRequest(${at}, v${what + 1})`;
      default:
        return `Append(${name}, ${at}, ${what + 1})`;
    }
  }

  const committed = committedIn(scope, layout, rules);
  return {
    name: 'raft',
    words: layout.words,
    initial: () => new Int32Array(layout.words),
    successors(state, sink) {
      for (let server = 0; server < servers; server++) {
        timeout(state, server, sink);
        updateTerm(state, server, sink);
        voteFor(state, server, sink);
        becomeLeader(state, server, sink);
        for (let at = 1; at <= terms; at++) append(state, server, at, sink);
      }
      for (let at = 1; at <= terms; at++) clientRequest(state, at, sink);
    },
    describe,
    inspect: (state) => inspect(scope, layout, committed(state), state),
    invariants: invariantsOf(scope, layout, committed),
    steps: [appendOnly(scope, layout)],
    renamings: renamingsOf(scope, layout),
  };
}

/** Returns a function that computes, by term, how many entries of the leader's log are committed in that term. */
function committedIn(scope: RaftScope, { sent, acknowledged }: RaftLayout, rules: RaftRules) {
  const { servers, terms, entries, quorums } = scope;
  const lengths = new Int32Array(terms);
  return (state: PackedState): Int32Array => {
    for (let at = 1; at <= terms; at++) {
      lengths[at - 1] = 0;
      for (let index = entries - 1; index >= 0; index--) {
        const entry = read(state, sent[at - 1]![index]!);
        if (entry === 0) continue;
        let have = 0;
        for (let server = 0; server < servers; server++)
          if (read(state, acknowledged[at - 1]![server]!) > index) have |= 1 << server;
        if (!quorums.phase2.some((quorum) => (quorum & have) === quorum)) continue;
        if (!isCommitted(rules, roundOf(scope, entry), at)) break;
        lengths[at - 1] = index + 1;
        break;
      }
    }
    return lengths;
  };
}

function invariantsOf(
  scope: RaftScope,
  layout: RaftLayout,
  committed: (state: PackedState) => Int32Array,
): readonly Invariant[] {
  const { entries } = scope;
  const { log, sent, leader, twice } = layout;
  const logs = [...log, ...sent];
  return [
    {
      name: 'ElectionSafety',
      meaning: 'At most one leader is elected in a term.',
      holds: (state) => read(state, twice) === 0,
    },
    {
      name: 'LogMatching',
      meaning: 'Two logs with an entry of the same term at an index are the same up to there.',
      holds(state) {
        for (let one = 0; one < logs.length; one++) {
          for (let other = one + 1; other < logs.length; other++) {
            for (let index = entries - 1; index >= 0; index--) {
              const [a, b] = [
                roundOf(scope, read(state, logs[one]![index]!)),
                roundOf(scope, read(state, logs[other]![index]!)),
              ];
              if (a === 0 || a !== b) continue;
              if (!samePrefix(state, logs[one]!, logs[other]!, index + 1)) return false;
              break;
            }
          }
        }
        return true;
      },
    },
    {
      name: 'LeaderCompleteness',
      meaning: 'An entry committed in one term is in the log of every later leader.',
      holds: (state) => leadersComplete(state, leader, sent, committed(state)),
    },
    {
      name: 'StateMachineSafety',
      meaning: 'No two terms commit different entries at the same index.',
      holds: (state) => commitsAgree(state, sent, committed(state)),
    },
  ];
}

function appendOnly({ terms, entries }: RaftScope, { sent, leader }: RaftLayout): StepProperty {
  let before: PackedState | null = null;
  return {
    name: 'LeaderAppendOnly',
    meaning: 'A leader only appends to its log in its term.',
    begin(from) {
      before = from;
    },
    holds(to) {
      for (let at = 0; at < terms; at++) {
        if (read(before!, leader[at]!) === 0) continue;
        for (let index = 0; index < entries; index++) {
          const entry = read(before!, sent[at]![index]!);
          if (entry !== 0 && read(to, sent[at]![index]!) !== entry) return false;
        }
      }
      return true;
    },
  };
}

function inspect(scope: RaftScope, layout: RaftLayout, committed: Int32Array, state: PackedState): Inspected {
  const { term, log, vote, candidate, leader, sent, acknowledged } = layout;
  const logText = (one: LogFields): string => formatLog(scope, state, one);
  return {
    term: term.map((field) => read(state, field)),
    log: log.map(logText),
    votes: formatTable(state, vote, (value, server, at) => `s${server + 1} for s${value} in ${at}`),
    candidates: formatTable(
      state,
      candidate,
      (value, server, at) =>
        `s${server + 1} in ${at}, log ends at ${(value - 1) % (scope.entries + 1)}/${Math.floor((value - 1) / (scope.entries + 1))}`,
    ),
    leaders: leader.flatMap((field, at) =>
      read(state, field) === 0 ? [] : [`s${read(state, field)} in ${at + 1}: ${logText(sent[at]!)}`],
    ),
    acknowledged: formatTable(state, acknowledged, (value, server, at) => `s${server + 1} in ${at}: ${value}`),
    committed: [...committed],
  };
}
