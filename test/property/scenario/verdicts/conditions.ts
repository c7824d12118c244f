/**
 * The reference for conditions. For each form in the manual, it writes a sentence about a run and lists the moments at
 * which that sentence comes true. Sentences are about things that happened, or differ from one in a single word.
 */
import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { HistoryRecorder } from '#cluster/checks/linearizability/history.ts';
import { VIOLATIONS_MAX } from '#cluster/checks/monitor.ts';
import { createRecheck, violationKey } from '#cluster/checks/recheck.ts';
import { isDeepStrictEqual as equal } from 'node:util';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { checkNames } from '#protocols/proofs.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import type { History, Moment } from './history.ts';

/** Hits with the same `subject`, such as a node or a slot, count once. */
export type Hit = Moment & { readonly subject?: number };

export interface Question {
  readonly text: string;
  readonly hits: readonly Hit[];
  /** The number in the sentence, if it begins with one. */
  readonly count?: number;
  /** The steps that break a check again in a slot, which no event reports. Only a window that opens late counts one. */
  readonly repeats?: readonly Hit[];
  /** The first wrong reply, which counts at the end of the window if nothing else has decided. */
  readonly wrongReply?: Hit | undefined;
}

function repeatedViolations({ events, scene: { header, protocol } }: History) {
  const recheck = createRecheck(header, protocol, undefined, true)!;
  const reported = new Set<string>();
  return events.flatMap((event) => {
    // A run records only its first violations.
    const again = recheck
      .take(event)
      .filter((one) => reported.size >= VIOLATIONS_MAX || reported.has(violationKey(one)));
    if (event.type === 'violation') reported.add(violationKey(event));
    // It comes between its event and the next.
    return again.map(({ check }) => ({ check, seq: event.seq + 0.5, at: event.at }));
  });
}

function firstWrongReply(history: History): Hit | undefined {
  const recorder = new HistoryRecorder();
  return history.events.find((event) => {
    recorder.take(event);
    return event.type === 'return' && checkHistory(recorder.history()).type === 'violation';
  });
}

interface Fact extends Moment {
  readonly node?: NodeId;
  readonly to?: NodeId;
  readonly slot?: number;
  readonly value?: string;
  readonly rank?: Rank | undefined;
  readonly entry?: Rank | undefined;
}

/** Some words of a sentence, and the facts that fit them. */
type Part = readonly [text: string, fits: (fact: Fact) => boolean];

const words = (text: string): Part => [text, () => true];

/** Words a sentence about one of the facts. */
export class Wording {
  readonly #history: History;
  readonly #random: Random;
  readonly #facts: readonly Fact[];
  readonly #example: Fact | undefined;

  constructor(history: History, random: Random, facts: readonly Fact[]) {
    [this.#history, this.#random, this.#facts] = [history, random, facts];
    // The latest facts are those that follow faults.
    this.#example = this.#pick(nextFloat(random) < 0.3 ? facts.slice(-3) : facts);
  }

  ask(...parts: (Part | string)[]): Question {
    const all = parts.map((part) => (typeof part === 'string' ? words(part) : part));
    const text = all.flatMap(([part]) => part || []).join(' ');
    return { text, hits: this.#facts.filter((fact) => all.every(([, fits]) => fits(fact))) };
  }

  count(...parts: (Part | string)[]): Question {
    const { text, hits } = this.ask(...parts);
    const distinct = new Set(hits.map((hit: Hit, i) => hit.subject ?? -i - 1)).size;
    const count = Math.max(1, nextItem(this.#random, [1, 2, distinct - 1, distinct, distinct, distinct + 1]));
    return { text: `${count} ${text}`, hits, count };
  }

  maybe(part: Part): Part {
    return nextFloat(this.#random) < 0.5 ? part : words('');
  }

  node(before = '', field: 'node' | 'to' = 'node', isAllowed = (node: NodeId) => !isClient(node)): Part {
    const known = this.#take(field);
    const { actors, header } = this.#history.scene.cluster.scheduler;
    const node =
      known !== undefined && isAllowed(known)
        ? known
        : nextItem(this.#random, [...header.nodes, ...actors].filter(isAllowed));
    return [`${before}${nameOf(node)}`, (fact) => fact[field] === node];
  }

  server(): Part {
    return nextFloat(this.#random) < 0.6 ? this.node() : ['a node', ({ node }) => !isClient(node!)];
  }

  slot(before: string): Part {
    const slot = this.#take('slot') ?? nextInteger(this.#random, 1, 3);
    return [`${before} ${slot}`, (fact) => fact.slot === slot];
  }

  /** An operation is also written as it was typed: without its session, and with any spacing. */
  value(): Part {
    const value = this.#take('value') ?? 'other';
    const operation = (text = ''): string => text.replace(/^c\d+\.\d+#\d+ /, '');
    if (value.includes('"')) return ['other', () => false];
    if (operation(value) === value || nextFloat(this.#random) < 0.3)
      return [`"${value}"`, (fact) => fact.value === value];
    const typed = nextItem(this.#random, [operation(value), operation(value).replace(' = ', '=').replace('→', '->')]);
    return [`"${typed}"`, (fact) => operation(fact.value) === operation(value)];
  }

  rank(before: string, field: 'rank' | 'entry' = 'rank'): Part {
    const word = this.#history.scene.face.words.rank;
    const { round, node } = this.#take(field) ?? { round: nextInteger(this.#random, 1, 3), node: 1 };
    if (word !== 'ballot' || nextFloat(this.#random) < 0.3)
      return [`${before}${word} ${round}`, (fact) => fact[field]?.round === round];
    return [`${before}${word} ${round}.${node}`, (fact) => equal({ ...fact[field] }, { round, node })];
  }

  #take<Field extends keyof Fact>(field: Field): Fact[Field] | undefined {
    const chance = nextFloat(this.#random);
    return chance < 0.8 ? this.#example?.[field] : chance < 0.95 ? this.#pick(this.#facts)?.[field] : undefined;
  }

  #pick(facts: readonly Fact[]): Fact | undefined {
    return facts.length === 0 ? undefined : nextItem(this.#random, facts);
  }
}

/** Returns `null` for a form that the protocol does not have. */
type Reference = (history: History, random: Random) => Question | null;

const about =
  (
    facts: (history: History) => readonly Fact[] | null,
    write: (say: Wording, history: History) => Question,
  ): Reference =>
  (history, random) => {
    const found = facts(history);
    return found && write(new Wording(history, random, found), history);
  };

const bySlot = (facts: readonly Fact[]) => facts.map((fact) => ({ ...fact, subject: fact.slot }));
const hasRanks = ({ scene }: History): boolean => scene.face.words.rank !== '';
const isLog = ({ scene }: History): boolean => scene.protocol.votes?.log !== undefined;
const choices = (history: History) => bySlot(history.choices);
const quorums = (history: History) => (hasRanks(history) ? bySlot(history.quorums) : null);

/** The saved records in which `read` finds something that the record before did not have. */
function pledges(history: History, read: (record: History['writes'][number]['record']) => object | null) {
  if (!hasRanks(history)) return null;
  return history.writes.flatMap(({ seq, at, node, record, before }) => {
    const now = record.value === null ? null : read(record);
    return now === null || (before !== undefined && equal(now, read(before)))
      ? []
      : { seq, at, node, subject: node, ...now };
  });
}

const promises = (history: History) =>
  pledges(history, (record) => {
    const rank = history.scene.protocol.votes!.promiseOf!(record);
    return rank && rank.round > 0 ? { rank } : null;
  });

function accepts(history: History) {
  const { votes } = history.scene.protocol;
  return pledges(history, (record) => {
    const slot = votes!.slotOf(record);
    const vote = slot === 0 ? null : votes!.voteOf(record);
    // Paxos saves its last vote again with each promise. Elsewhere, saving an entry accepts it.
    const again = votes!.promiseOf!(record) === null && { save: Symbol() };
    return vote && { slot, rank: vote.rank, value: votes!.valueOf(vote.command), ...again };
  });
}

function electionVotes(history: History) {
  const { votes } = history.scene.protocol;
  if (votes?.candidateOf === undefined) return null;
  return pledges(history, (record) => {
    const rank = votes.promiseOf!(record);
    const to = rank && votes.candidateOf!(record);
    return to === null ? null : { rank, to };
  });
}

const newLeaders = (history: History) => history.leads().filter(({ node }, i, all) => node !== all[i - 1]?.node);
const hasLeaders = ({ scene: { protocol } }: History): boolean =>
  protocol.leaders || protocol.messages.some(({ family }) => family === 'phase2');

function messages(history: History, type: 'send' | 'deliver' | 'lost') {
  return history.of(type).flatMap(({ seq, at, packet }) => {
    const sent = history.scene.ledger.packets.get(packet);
    return sent === undefined ? [] : { seq, at, node: sent.node, to: sent.to, kind: sent.kind };
  });
}

function answers(history: History) {
  if (history.scene.header.clients === 0) return null;
  return history.of('return').map(({ seq, at, node, result }) => {
    const { type, transaction, value, swapped, why } = JSON.parse(result) as Record<string, string | null>;
    const texts: Record<string, string> = {
      begun: `#${transaction}`,
      done: 'done',
      value: value ?? 'nothing',
      swapped: swapped ? 'swapped' : `not swapped: it was ${value ?? 'nothing'}`,
      refused: `refused: ${why}`,
    };
    return { seq, at, node, value: texts[type!]! };
  });
}

const client = (say: Wording, random: Random): Part =>
  nextFloat(random) < 0.7 ? say.node('', 'node', isClient) : words('a client');

const membership = (field: 'joining' | 'leaving') => (history: History) =>
  history.scene.protocol.membership
    ? history.changes().flatMap((change) => change[field].map((node) => ({ seq: change.seq, at: change.at, node })))
    : null;

export const references: Readonly<Record<string, Reference>> = {
  chosen: about(choices, (say) => say.ask('chosen')),
  'VALUE chosen [in instance N]': about(choices, (say) =>
    say.ask(say.value(), 'chosen', say.maybe(say.slot('in slot'))),
  ),
  'instance N chosen': about(choices, (say) => say.ask(say.slot('instance'), 'chosen')),
  'instance N chooses VALUE': about(choices, (say) => say.ask(say.slot('instance'), 'chooses', say.value())),
  'N instances chosen': about(choices, (say) => say.count('instances chosen')),
  'VALUE chosen in RANK': (history, random) =>
    about(quorums, (say) =>
      nextFloat(random) < 0.7
        ? say.ask(say.maybe(say.value()), 'chosen', say.rank('in '))
        : say.count('slots chosen', say.rank('in ')),
    )(history, random),
  'entry N of RANK committed': about(quorums, (say) => say.ask(say.slot('slot'), say.rank('of ', 'entry'), 'chosen')),
  'two values chosen': (history) => {
    // A broken acceptor's vote counts for Agreement once it is announced, even if no disk has it.
    const announced = history
      .of('violation')
      .filter(
        ({ check, slot, seq }) =>
          check === 'Agreement' && !history.conflicts.some((one) => one.slot === slot && one.seq < seq),
      );
    return { text: 'two values', hits: [...history.conflicts, ...announced].sort((a, b) => a.seq - b.seq) };
  },
  'CHECK violated': (history, random) => {
    const all = history.of('violation');
    const name = nextItem(
      random,
      all.length > 0 ? all.map(({ check }) => check) : checkNames(history.scene.header.protocol),
    );
    const repeats = all.length === 0 ? [] : repeatedViolations(history).filter(({ check }) => check === name);
    return { text: `${name} violated`, hits: all.filter(({ check }) => check === name), repeats };
  },
  'a check violated': (history) => ({
    text: 'a check violated',
    hits: history.of('violation'),
    repeats: history.of('violation').length === 0 ? [] : repeatedViolations(history),
    wrongReply: firstWrongReply(history),
  }),
  'n1 learns [VALUE] [in instance N]': about(
    ({ learnings }) => learnings,
    (say) => say.ask(say.server(), 'learns', say.maybe(say.value()), say.maybe(say.slot('in slot'))),
  ),
  'n1 leads': about(
    (history) => (hasLeaders(history) ? newLeaders(history) : null),
    (say) => say.ask(say.node(), 'leads'),
  ),
  'a node leads': (history) => (hasLeaders(history) ? { text: 'a node leads', hits: newLeaders(history) } : null),
  'n1 leads in RANK': about(
    (history) => (hasRanks(history) ? history.leads() : null),
    (say) => say.ask(say.server(), 'leads', say.rank('in ')),
  ),
  'leader changes': (history) =>
    hasLeaders(history) ? { text: 'leader changes', hits: newLeaders(history).slice(1) } : null,
  'n1 promises [RANK]': about(promises, (say) => say.ask(say.server(), 'promises', say.maybe(say.rank('')))),
  'n1 enters RANK': about(promises, (say) => say.ask(say.server(), 'enters', say.rank(''))),
  'n1 votes [for n2] [in RANK]': (history, random) =>
    isLog(history)
      ? about(electionVotes, (say) =>
          say.ask(say.server(), 'votes', say.maybe(say.node('for ', 'to')), say.maybe(say.rank('in '))),
        )(history, random)
      : about(accepts, (say) => say.ask(say.server(), 'votes', say.maybe(say.rank('in '))))(history, random),
  'n1 accepts [VALUE] [in instance N] [in RANK]': about(accepts, (say, history) =>
    say.ask(
      say.server(),
      'accepts',
      say.maybe(say.value()),
      say.maybe(say.slot('in slot')),
      isLog(history) ? '' : say.maybe(say.rank('in ')),
    ),
  ),
  'n1 accepts entry N [of RANK]': about(accepts, (say) =>
    say.ask(say.server(), 'accepts', say.slot('slot'), say.maybe(say.rank('of '))),
  ),
  'N nodes accept, promise, enter or vote …': (history, random) =>
    nextItem(random, [
      about(accepts, (say) => say.count('nodes accept', say.maybe(say.value()))),
      about(promises, (say) => say.count('nodes promise', say.maybe(say.rank('')))),
      about(promises, (say) => say.count('nodes enter', say.rank(''))),
      about(electionVotes, (say) => say.count('nodes vote', say.node('for ', 'to'))),
    ])(history, random),
  'n1 crashes': about(
    (history) => history.of('crash'),
    (say) => say.ask(say.server(), 'crashes'),
  ),
  'n1 restarts': about(
    (history) => history.restarts(),
    (say) => say.ask(say.server(), 'restarts'),
  ),
  'n1 saves': about(
    (history) => history.of('save').filter(({ records }) => records.length > 0),
    (say) => say.ask(say.server(), 'saves'),
  ),
  'n1 refused': about(
    (history) => {
      const kinds = history.scene.protocol.messages.flatMap(({ family }, kind) => (family === 'refuse' ? kind : []));
      const refusals = messages(history, 'deliver').filter(({ kind }) => kinds.includes(kind));
      return kinds.length === 0 ? null : refusals.map((one) => ({ ...one, node: one.to }));
    },
    (say) => say.ask(say.server(), 'refused'),
  ),
  'n1 applies slot N': about(
    (history) =>
      history.scene.protocol.clients === 0
        ? null
        : history
            .of('apply')
            .flatMap(({ seq, at, node, from, to }) =>
              Array.from({ length: to - from + 1 }, (_, i) => ({ seq, at, node, slot: from + i })),
            ),
    (say) => say.ask(say.server(), 'applies', say.slot('slot')),
  ),
  'c1 answered [RESULT]': (history, random) =>
    about(answers, (say) => say.ask(client(say, random), 'answered', say.maybe(say.value())))(history, random),
  'N answers to c1 [RESULT]': (history, random) =>
    about(answers, (say) => say.count('answers to', client(say, random), say.maybe(say.value())))(history, random),
  'n1 joins': about(membership('joining'), (say) => say.ask(say.node(), 'joins')),
  'n1 leaves': about(membership('leaving'), (say) => say.ask(say.node(), 'leaves')),
  partitioned: (history) => ({ text: 'partitioned', hits: history.turns(false) }),
  healed: (history) => ({ text: 'healed', hits: history.turns(true) }),
  'N MESSAGES [sent, delivered or lost] [from n1] [to n2]': (history, random) => {
    const [type, verb] = nextItem(random, [
      ['send', 'sent'],
      ['deliver', 'delivered'],
      ['deliver', ''],
      ['lost', 'lost'],
    ] as const);
    const all = messages(history, type);
    const kind = all.length === 0 ? 0 : nextItem(random, all).kind;
    const say = new Wording(
      history,
      random,
      all.filter((one) => one.kind === kind),
    );
    const ends = [say.node('from ', 'node', () => true), say.node('to ', 'to', () => true)].map((end) =>
      say.maybe(end),
    );
    return say.count(history.scene.protocol.messages[kind]!.name, verb, ...ends);
  },
};
