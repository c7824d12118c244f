/** Tells a period in a few sentences, for *Story* and the terminal. A sentence about nodes stays within one island. */
import { breachSentences } from '../world/violations.ts';
import { hidesVotes, slotWord } from '#protocols/kit/face/face.ts';
import { listText, nodeList } from '#protocols/kit/face/listing.ts';
import { isClient, nameOf, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { capital, latencyText } from '#util/format.ts';
import { shortened } from '#util/graphemes.ts';
import { sameJson } from '#util/json.ts';
import { oneLine } from '#util/one-line.ts';
import { plural } from '#util/plural.ts';
import type { IslandRow, Period, Sample, ToldValue } from './period.ts';

/** Up to this many values are named. Of more, only the user's are. */
const NAMED_MAX = 4;
/** Of a program's many lost values, this many are named in any case. */
const EXAMPLES_NAMED = 2;
const STALL_FACTOR = 3;
/** A request that has waited this long is no longer just under way, µs. */
const LONG_WAIT_US = 10_000_000;
const VALUE_LETTERS_MAX = 32;

export const SELF_NOMINATION = 'every server that looks for a leader nominates itself';

/** @param isCurrent whether the period still lasts, so that what waits is told in the present tense */
export function periodStory(period: Period, protocol: AnyProtocol, isCurrent = false): string[] {
  const { islands, dropped, violations } = period;
  const isStuck = islands.length > 1 && islands.every(({ quorum }) => !quorum);
  const had = isCurrent ? 'has' : 'had';
  return [
    isStuck ? `No island ${had} ${quorumWords(protocol).one}.` : '',
    ...islands.flatMap((row) => new IslandStory(row, period, protocol, isCurrent).sentences(isStuck)),
    dropped > 0 ? `${plural(dropped, 'message')} ${was(dropped)} dropped by hand.` : '',
    ...breachSentences(protocol, violations),
  ].filter((sentence) => sentence !== '');
}

/** Like `periodStory`, but sums up a split into three or more islands in which nothing was decided. */
export function briefStory(period: Period, protocol: AnyProtocol): string[] {
  const { islands, violations } = period;
  const story = periodStory(period, protocol);
  const isIdle = ({ quorum, chosen, won, aborts, answered, own, blocked }: IslandRow): boolean =>
    !quorum && chosen.count + won + aborts + answered + own.count + blocked.nodes.length === 0;
  if (islands.length < 3 || violations.length > 0 || !islands.every(isIdle)) return story;
  const sum = (count: (row: IslandRow) => number): number => islands.reduce((all, row) => all + count(row), 0);
  const [tried, waiting] = [sum((row) => row.campaigns), sum((row) => row.waiting + row.earlier.waiting)];
  const [noun, outcome] = protocol.leaders
    ? ['campaign', 'elected nobody']
    : [faceOf(protocol).words.rank, 'chose nothing'];
  return [
    story[0]!,
    ...(tried > 0 ? [`${plural(tried, noun)} ${outcome}.`] : []),
    ...(waiting > 0 ? [`${plural(waiting, 'request')} ${was(waiting)} still waiting.`] : []),
  ];
}

/** What an island needs in order to decide. A program's quorums are unknown, and a transaction needs every server. */
export function quorumWords(protocol: AnyProtocol): { readonly one: string; readonly none: string } {
  if (faceOf(protocol).isOpaque) return { one: 'a majority', none: 'no majority' };
  return protocol.votes == null
    ? { one: 'every server', none: 'no coordinator that reaches every server' }
    : { one: 'a quorum', none: 'no quorum' };
}

/** `n1 and n2 learned 4 values in 4.3 s.` Servers that fared alike share a sentence. */
export function catchUpSentences(
  row: IslandRow,
  protocol: AnyProtocol,
  { isByHand = false, isCurrent = false } = {},
): string[] {
  const face = faceOf(protocol);
  const noun = protocol.leaders ? slotWord(face, protocol) : decisionNoun(protocol);
  const told = row.catchUps.filter(({ node, learned }) => learned > 0 || (row.quorum && !row.down.includes(node)));
  return told.flatMap((first) => {
    const { learned, own, left } = first;
    const alike = told.filter((one) => one.learned === learned && one.left === left && (left > 0 || one.own === own));
    if (alike[0] !== first) return [];
    const who = nodeList(alike.map(({ node }) => node));
    const time = isByHand ? '' : ` in ${latencyText(Math.max(...alike.map(({ us }) => us)))}`;
    const source = `from ${alike.length === 1 ? 'its' : 'their'} own ${face.words.rank}`;
    if (left === 0 && own === learned) return `${who} learned ${plural(own, noun)} ${source}.`;
    const more = own === 0 ? '' : `, and learned ${own} ${source}`;
    if (left === 0) return `${who} caught up on ${plural(learned - own, noun)}${time}${more}.`;
    const have = !isCurrent ? 'had' : alike.length === 1 ? 'has' : 'have';
    return `${who} still ${have} ${learned === 0 ? '' : `${left} of `}${plural(learned + left, `missed ${decisionNoun(protocol)}`)} to learn.`;
  });
}

/** A server may hold an entry without knowing that it is committed, so what it lacks is the decision. */
function decisionNoun(protocol: AnyProtocol): string {
  const { words, outcome } = faceOf(protocol);
  if (!protocol.leaders) return outcome ? 'outcome' : 'value';
  return words.chosen === 'committed' ? 'commit' : 'decision';
}

/** `n1 and n2 overwrote 1 uncommitted entry, which held “put x = 3”.` Servers that fared alike share a sentence. */
export function discardSentences({ discards }: IslandRow, protocol: AnyProtocol): string[] {
  const face = faceOf(protocol);
  return discards.flatMap((first) => {
    const alike = discards.filter((one) => sameJson({ ...one, node: 0 }, { ...first, node: 0 }));
    if (alike[0] !== first) return [];
    const { count, wasChosen, operations } = first;
    const noun = `${wasChosen ? '' : `un${face.words.chosen} `}${face.entries ? slotWord(face, protocol) : 'value'}`;
    const isNamed = operations.count <= NAMED_MAX || operations.some.some(({ isOwn }) => isOwn);
    const held = operations.count > 0 && isNamed ? `, which held ${valuesText(operations, 'command', quoted)}` : '';
    const who = nodeList(alike.map(({ node }) => node));
    if (face.entries) return `${who} ${face.entries.replacedVerb} ${plural(count, noun)}${held}.`;
    // An acceptor that only learns of the winner keeps its vote on its disk, so it is not told to have dropped it.
    return `At ${who}, ${plural(count, noun)}${held && `${held},`} ${was(count)} superseded.`;
  });
}

/** `“put 1 = 7” was given up without a majority, and no client has read its value.` */
export function givenUpSentences({ givenUp }: IslandRow, isCurrent: boolean): string[] {
  return (['unread', 'read'] as const).flatMap((fate) => {
    const { count } = givenUp[fate];
    if (count === 0) return [];
    const writes = valuesText(givenUp[fate], 'write', quoted, EXAMPLES_NAMED);
    const reader = `${fate === 'read' ? 'but a' : 'and no'} client ${isCurrent ? 'has ' : ''}read`;
    return `${writes} ${was(count)} given up without a majority, ${reader} ${count === 1 ? 'its value' : 'their values'}.`;
  });
}

/** `Saffron and umber lost to pebble.` Empty if no value lost. */
export function loserSentence({ losers }: IslandRow): string {
  if (losers.count === 0) return '';
  const named = losers.count > losers.some.length ? losers.some.filter(({ isOwn }) => isOwn) : losers.some;
  if (named.length === 0) return `${losers.count} values lost to others.`;
  const clauses = [...new Set(named.map(({ winner }) => winner))].map((winner) => {
    const values = named.filter((one) => one.winner === winner).map(({ value }) => valueText(value));
    return `${listText(values)} lost to ${valueText(winner)}`;
  });
  if (named.length < losers.count) clauses.push(`${losers.count - named.length} more lost too`);
  return `${capital(clauses.join('; '))}.`;
}

class IslandStory {
  readonly #row: IslandRow;
  readonly #period: Period;
  readonly #protocol: AnyProtocol;
  readonly #isCurrent: boolean;
  readonly #isSplit: boolean;
  /** The island's running servers, as a subject. */
  readonly #who: string;

  constructor(row: IslandRow, period: Period, protocol: AnyProtocol, isCurrent: boolean) {
    this.#row = row;
    this.#period = period;
    this.#protocol = protocol;
    this.#isCurrent = isCurrent;
    this.#isSplit = period.islands.length > 1;
    this.#who = nodeList(row.nodes.filter((node) => !row.down.includes(node)));
  }

  /** @param isStuck whether the story has said that no island has a quorum */
  sentences(isStuck: boolean): string[] {
    const row = this.#row;
    const attempts = this.#protocol.leaders ? this.#elections() : [this.#retries()];
    const isExplained = isStuck || (!this.#protocol.leaders && this.#lacksPromises());
    return [
      row.nodes.length > 0 && (row.quorum || isExplained) ? '' : this.#lack(),
      ...(this.#protocol.leaders ? attempts : []),
      ...discardSentences(row, this.#protocol),
      ...catchUpSentences(row, this.#protocol, { isByHand: this.#period.isByHand, isCurrent: this.#isCurrent }),
      ...givenUpSentences(row, this.#isCurrent),
      ...this.#blocked(),
      this.#decisions(),
      this.#repeats(),
      this.#behind(),
      this.#earlier(),
      loserSentence(row),
      ...(this.#protocol.leaders ? [] : attempts),
      ...this.#own(),
      this.#stall(),
      ...this.#failures(),
      this.#waiting(),
    ];
  }

  #lack(): string {
    const { nodes, down, clients } = this.#row;
    if (nodes.length === 0) return `${nodeList(clients)} ${this.#isCurrent ? 'can' : 'could'} reach no server.`;
    if (this.#who === '') return this.#isSplit ? '' : `Every server ${this.#isCurrent ? 'is' : 'was'} down.`;
    const have = !this.#isCurrent ? 'had' : !this.#isSplit || nodes.length - down.length === 1 ? 'has' : 'have';
    return `${this.#isSplit ? this.#who : 'The cluster'} ${have} ${quorumWords(this.#protocol).none}.`;
  }

  #decisions(): string {
    const { chosen, aborts, answered, quorum } = this.#row;
    const { words, outcome } = faceOf(this.#protocol);
    const where = this.#isSplit ? ` on the side of ${nodeList(this.#row.nodes)}` : '';
    // A program need not report its log, but its clients' answers are known.
    if (hidesVotes(faceOf(this.#protocol)))
      return answered === 0 ? '' : `${plural(answered, 'request')} ${was(answered)} answered${where}.`;
    const aborted = aborts === 0 ? '' : `${plural(aborts, 'transaction')} ${was(aborts)} aborted`;
    if (chosen.count === 0) return aborted && `${aborted}${where}.`;
    const what = valuesText(chosen, outcome ? 'transaction' : this.#protocol.leaders ? 'command' : 'value');
    const verb = outcome ? 'committed' : words.chosen;
    if (this.#isSplit && quorum && aborts === 0) return `${this.#who} ${verb === 'chosen' ? 'chose' : verb} ${what}.`;
    const late = quorum || this.#period.violations.length > 0 ? '' : ', with the help of earlier votes';
    return `${capital(what)} ${was(chosen.count)} ${verb}${where}${late}${aborted && `, and ${aborted}`}.`;
  }

  #repeats(): string {
    const { repeats } = this.#row;
    if (repeats === null) return '';
    const noun = slotWord(faceOf(this.#protocol), this.#protocol);
    return repeats.count === 1
      ? `${capital(noun)} ${repeats.slot} repeats the request in ${noun} ${repeats.first}, and has no effect.`
      : `${plural(repeats.count, noun)} repeat earlier requests, and have no effect.`;
  }

  #behind(): string {
    const { behind } = this.#row;
    if (behind.length === 0) return '';
    const most = Math.max(...behind.map(({ count }) => count));
    const upTo = behind.some(({ count }) => count < most) ? 'up to ' : '';
    const verb = this.#isCurrent ? (behind.length === 1 ? 'is' : 'are') : 'ended';
    return `${nodeList(behind.map(({ node }) => node))} ${verb} ${upTo}${plural(most, decisionNoun(this.#protocol))} behind.`;
  }

  #blocked(): string[] {
    const { unblocked, blocked } = this.#row;
    return [unblocked, blocked].flatMap((one) => {
      const { nodes, transactions, least, most } = one;
      if (nodes.length === 0) return [];
      const be = one === blocked && this.#isCurrent ? (nodes.length === 1 ? 'is' : 'are') : was(nodes.length);
      // The timeout sets them apart from a participant that waited almost as long.
      const [state, span] = one === blocked ? [`${be} still blocked`, 'after'] : [`timed out and ${be} blocked`, 'for'];
      const upTo = latencyText(least) === latencyText(most) ? '' : 'up to ';
      const time = this.#period.isByHand || most === 0 ? '' : ` ${span} ${upTo}${latencyText(most)}`;
      return `${nodeList(nodes)} ${state}${time}, waiting for the outcome of ${valuesText(transactions, 'transaction')}.`;
    });
  }

  #lacksPromises(): boolean {
    const { promises, campaigns, quorum } = this.#row;
    return promises !== null && promises.most < promises.needed && campaigns > (quorum ? 1 : 0);
  }

  /** Whether all ballots were for the values that still wait, so that one sentence can tell both. */
  #retriesNameWaiting(): boolean {
    const { answered, failed, earlier, pending, candidates } = this.#row;
    const hasEnded = answered + failed + earlier.answered + earlier.failed > 0;
    return this.#lacksPromises() && !hasEnded && pending.count === candidates.length && !this.#period.isByHand;
  }

  #retries(): string {
    const { campaigns, candidates, promises, asked, earlier } = this.#row;
    const tried = `${nodeList(candidates)} tried ${plural(campaigns, faceOf(this.#protocol).words.rank)}`;
    if (!this.#lacksPromises())
      return campaigns > asked + (earlier.waiting > 0 ? 0 : earlier.answered) ? `${tried}.` : '';
    const most = promises!.most === 0 ? 'none' : `at most ${promises!.most}`;
    const values = this.#retriesNameWaiting() ? ` for ${valuesText(this.#row.pending, 'value')}` : '';
    return `${tried}${values}, and had ${most} of the ${plural(promises!.needed, 'promise')} needed.`;
  }

  #elections(): string[] {
    const { incumbents, won, winners, lastElected, campaigns, candidates, preVotes, quorum } = this.#row;
    const standing = incumbents.flatMap(({ node, us }) => (us === null ? node : []));
    const told = incumbents.map(({ node, us }) => {
      if (us !== null) return won > 1 ? '' : `${nameOf(node)} stepped down${this.#after(us)}.`;
      if (quorum && won === 0) {
        if (standing.length === 1) return `${nameOf(node)} kept the lead.`;
        // One of them may be right, so none is told as deposed.
        return node === standing[0] ? `${nodeList(standing)} each claim${this.#isCurrent ? '' : 'ed'} the lead.` : '';
      }
      return `${nameOf(node)} still ${this.#isCurrent ? 'believes that it leads' : 'believed that it led'}.`;
    });
    // Beside a leader, a campaign may be over.
    const yet = this.#isCurrent && incumbents.every(({ us }) => us !== null) ? ' so far' : '';
    const isElectedFirst = incumbents.every(({ us }) => (us ?? Infinity) > (lastElected?.us ?? 0));
    if (won === 1)
      told[isElectedFirst ? 'unshift' : 'push'](
        `${nameOf(lastElected!.node)} was elected${this.#after(lastElected!.us)}.`,
      );
    else if (winners.length === 1) told.push(`${nodeList(winners)} was elected ${won} times.`);
    else if (won > 1) {
      // Where a rule is broken, they may have led side by side.
      const did = this.#period.violations.length > 0 ? 'won' : 'took the lead from each other in';
      told.push(`${nodeList(winners)} ${did} ${won} elections; ${nameOf(lastElected!.node)} won the last.`);
    } else if (campaigns > 0)
      told.push(`${nodeList(candidates)} began ${plural(campaigns, 'campaign')}, without a win${yet}.`);
    else if (preVotes > 0)
      told.push(
        `${plural(preVotes, 'pre-vote')}${this.#isSplit ? ` on the side of ${this.#who}` : ''} led to no election${yet}.`,
      );
    if (won > 0 && campaigns > won && faceOf(this.#protocol).elections?.hasSelfNomination)
      told.push(`${campaigns} campaigns began, since ${SELF_NOMINATION}.`);
    return told;
  }

  #earlier(): string {
    const { earlier, lateWinners, clients, latency, own } = this.#row;
    if (earlier.answered === 0 || this.#period.isByHand) return '';
    if (clients.length > 0) {
      // Under load, some request is under way at every act.
      const isLate =
        latency?.median.open === false ? earlier.longest! > 2 * latency.median.us : this.#period.kind === 'repair';
      if (!isLate || own.some.some(({ fate, us }) => fate === 'answered' && us === earlier.longest)) return '';
      const time = `${earlier.answered > 1 ? ', the slowest' : ''}${this.#after(earlier.longest!)}`;
      return `${plural(earlier.answered, 'earlier request')} ${was(earlier.answered)} answered${time}.`;
    }
    const won = faceOf(this.#protocol).outcome ? 'committed' : 'won';
    if (lateWinners.count > NAMED_MAX) return `${lateWinners.count} waiting values ${won}.`;
    const clauses = lateWinners.some.map(({ value, us }) => `${valueText(value)} ${won}${this.#after(us)}`);
    return clauses.length === 0 ? '' : `${capital(clauses.join('; '))}.`;
  }

  #own(): string[] {
    const { count, some } = this.#row.own;
    const told = some.map(({ node, value, fate, us }) => {
      if (fate === 'lost in a crash') return `The request for ${valueText(value)} failed when ${nameOf(node)} crashed.`;
      const end = fate === 'waiting' ? this.#waits(1) : `was ${fate}${fate === 'answered' ? this.#after(us) : ''}`;
      return `${isClient(node) ? `${nameOf(node)}’s ${valueText(value)}` : capital(valueText(value))} ${end}.`;
    });
    return count > some.length
      ? told.concat(
          `${plural(count - some.length, 'more request')} ${count - some.length === 1 ? 'is' : 'are'} not listed.`,
        )
      : told;
  }

  /** Aborts are told with the decisions. */
  #failures(): string[] {
    return Object.entries(this.#row.failures)
      .filter(([fate]) => fate !== 'aborted')
      .map(([fate, count]) => `${plural(count, 'request')}${this.#askedWhere()} ${was(count)} ${fate}.`);
  }

  /** A stall within a period, as during a freeze, hardly moves the median. */
  #stall(): string {
    const { latency, slowestRead } = this.#row;
    if (latency === null || latency.worst.open || this.#period.kind !== 'fault' || this.#period.isByHand) return '';
    const slowest = Math.max(latency.worst.us, slowestRead);
    return slowest > STALL_FACTOR * latency.median.us
      ? `One request${this.#askedWhere()} had to wait for ${latencyText(slowest)}.`
      : '';
  }

  #waiting(): string {
    const { waiting, earlier, pending, quorum, latency, own } = this.#row;
    const told = own.some.filter(({ fate }) => fate === 'waiting').length;
    const count = waiting + earlier.waiting - told;
    if (this.#retriesNameWaiting()) return '';
    // A request that is merely under way is no news.
    const isSlowest = latency?.worst.open === true && (!this.#isCurrent || latency.worst.us >= LONG_WAIT_US);
    const isOverdue = !quorum || earlier.waiting > 0 || isSlowest;
    if (count === 0) return '';
    if (!isOverdue && !pending.some.some(({ isOwn }) => isOwn)) return '';
    const isChosen = pending.some.some(({ value }) => this.#row.chosen.some.some((one) => one.value === value));
    const what =
      pending.count > 0 ? capital(valuesText(pending, 'value')) : plural(count, told > 0 ? 'other request' : 'request');
    return `${what}${pending.count > 0 && pending.count <= NAMED_MAX ? '' : this.#askedWhere()} ${this.#waits(count)}${isChosen ? ' for an answer' : ''}.`;
  }

  #askedWhere(): string {
    const { clients, nodes } = this.#row;
    if (!this.#isSplit) return '';
    return clients.length === 1
      ? ` of ${nodeList(clients)}`
      : ` on the side of ${nodeList(nodes.length > 0 ? nodes : clients)}`;
  }

  #waits(count: number): string {
    return `${this.#isCurrent ? (count === 1 ? 'is' : 'are') : was(count)} still waiting`;
  }

  #after(us: number): string {
    return this.#period.isByHand ? '' : us === 0 ? ' at once' : ` after ${latencyText(us)}`;
  }
}

/** `red and blue`, `9 values`, or `red and 8 other values`. @param examples how many to name if none is the user's */
function valuesText({ count, some }: Sample<ToldValue>, noun: string, textOf = valueText, examples = 0): string {
  const own = some.filter(({ isOwn }) => isOwn);
  const named = count === some.length && count <= NAMED_MAX ? some : own.length > 0 ? own : some.slice(0, examples);
  const rest = count > named.length ? [plural(count - named.length, named.length > 0 ? `other ${noun}` : noun)] : [];
  return listText([...named.map(({ value }) => textOf(value)), ...rest]);
}

/** Only a plain word goes without quotes, so that a value cannot be read as a node or a number. */
function valueText(value: string): string {
  return /^[a-z]{2,16}$/.test(value) ? value : quoted(value);
}

function quoted(value: string): string {
  return `“${shortened(oneLine(value), VALUE_LETTERS_MAX)}”`;
}

function was(count: number): string {
  return count === 1 ? 'was' : 'were';
}
