/**
 * An independent evaluator of lesson and challenge conditions. It shares no code with the product's parser or judge,
 * and throws on an unknown sentence.
 */
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { nameOf, type AnyProtocol } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { describeResult } from '#protocols/log-service/operation.ts';
import { promiseOn } from './elections.ts';
import { holdersIn, isSameVote, Ledger, nodesOf, type EventOf } from './ledger.ts';

/** A word captured from a condition. `undefined` means that the word was omitted, and matches anything. */
type CapturedWord = string | undefined;

const fits = (word: CapturedWord, real: string | number): boolean => word === undefined || word === String(real);
const isNode = (word: CapturedWord, node: number): boolean => word?.startsWith('a ') || fits(word, nameOf(node));
const isRank = (word: CapturedWord, { round, node }: Rank): boolean => fits(word, round) || word === `${round}.${node}`;
/** Matches a value against a word. The word `commit` also matches the outcome `commit red`. */
const isValue = (word: CapturedWord, value: string): boolean =>
  fits(word?.replaceAll('"', ''), value) || value.startsWith(`${word} `);

const NODE = String.raw`([nc]\d|a node|a client)`;
const VALUE = String.raw`("[^"]+"|[\w-]+)`;
const RANK = String.raw`(?:ballot|term|epoch) ([\d.]+)`;
const IN_SLOT = String.raw`(?: in (?:instance|transaction|slot) (\d+))?`;

export class ReferenceEvaluator {
  readonly #ledger: Ledger;
  readonly #protocol: AnyProtocol;
  readonly #from: number;
  readonly #startUs: number;
  /** The most copies that an entry had before one of them was overwritten. */
  #overwritten = 0;

  /**
   * @param from the first event that can satisfy a condition; earlier events only build up state
   * @param startUs the time from which `within` and `before` count
   */
  constructor(header: RunHeader, events: readonly RunEvent[], from = 0, startUs = 0) {
    this.#protocol = protocolNamed(header.protocol);
    this.#ledger = new Ledger(header, this.#protocol.membership);
    this.#from = from;
    this.#startUs = startUs;
    const copies = () => [...this.#ledger.servers.values()].flatMap(({ log }) => [...log.values()]);
    for (const event of events) {
      const before = event.type === 'save' ? copies() : [];
      this.#ledger.take(event);
      for (const entry of before)
        if (!copies().some((one) => one.node === entry.node && isSameVote(one, entry)))
          this.#overwritten = Math.max(this.#overwritten, before.filter((one) => isSameVote(one, entry)).length);
    }
  }

  holds(text: string): boolean {
    if (text.startsWith('never ')) return !this.holds(text.slice('never '.length));
    if (text.includes('nothing')) return !this.holds(text.replace(/^nothing | nothing/, ''));
    const [what, after] = text.split(' after ');
    const since = after === undefined ? this.#from : this.#moments(after).find((seq) => seq >= this.#from);
    if (since === undefined) return false;
    const [, condition = what!, length, unit] = /^(.+) (?:within|before) ([\d.]+) (m?s)$/.exec(what!) ?? [];
    const timeOf = (seq: number) => this.#ledger.events.find((event) => event.seq === seq)!.at;
    const lengthUs = length === undefined ? Infinity : Math.round(Number(length) * (unit === 's' ? 1e6 : 1e3));
    const deadline = (after === undefined ? this.#startUs : timeOf(since)) + lengthUs;
    return this.#moments(condition).some((seq) => seq >= since && timeOf(seq) <= deadline);
  }

  /** Returns the numbers of the events at which a condition is true. */
  #moments(text: string): number[] {
    for (const [form, find] of this.#forms()) {
      const match = new RegExp(`^${form}$`).exec(text);
      if (match !== null) return find(...match.slice(1)).map(({ seq }) => seq);
    }
    throw new Error(`the reference cannot read "${text}": add its form`);
  }

  #forms(): [string, (...words: CapturedWord[]) => readonly { seq: number }[]][] {
    const { events, servers } = this.#ledger;
    const votes = this.#ledger.votes.filter(({ seq }) => seq >= this.#from);
    const atEnd = (isTrue: boolean) => (isTrue ? events.slice(-1) : []);
    const chosen = this.#chosen();
    const learned = (node?: CapturedWord) => [...this.#all('chosen', node), ...this.#all('decided', node)];
    const leads = this.#all('lead').filter(({ on }) => on);
    const saves = this.#all('save').map((save) => ({
      ...save,
      disk: Object.fromEntries(save.records.map(({ key, value }) => [key, value])),
    }));
    return [
      [
        'two values(?: chosen| committed)?',
        // Learning a different value is as harmful as a second quorum.
        () =>
          [...chosen, ...learned()].filter((a) =>
            chosen.some((b) => b.seq <= a.seq && b.slot === a.slot && b.value !== a.value),
          ),
      ],
      [
        `(?:${VALUE} )?chosen${IN_SLOT}(?: in ${RANK})?`,
        (value, slot, rank) =>
          chosen.filter(
            (one) =>
              isValue(value, one.value) &&
              fits(slot, one.slot) &&
              (rank === undefined ? one.isNew : isRank(rank, one.rank!)),
          ),
      ],
      [`slot (\\d+) chosen`, (slot) => chosen.filter((one) => one.isNew && fits(slot, one.slot))],
      [
        `entry (\\d+)(?: of ${RANK})? committed(?: in ${RANK})?`,
        (slot, created, committed) =>
          this.#ledger.decided.filter(
            ({ entry, by }) => fits(slot, entry.slot) && isRank(created, entry.rank) && isRank(committed, by.rank),
          ),
      ],
      [
        `${NODE} learns(?: ${VALUE})?${IN_SLOT}`,
        (node, value, slot) => learned(node).filter((one) => isValue(value, one.value) && fits(slot, one.slot)),
      ],
      [
        `(everyone|.* and n\\d) learns?(?: ${VALUE})?${IN_SLOT}`,
        (who, value, slot) => {
          const nodes = nodesOf(who === 'everyone' ? this.#ledger.responsiveServers() : holdersIn(who!));
          const asked = chosen.filter((one) => fits(slot, one.slot));
          const isKnown = (one: (typeof asked)[number]) =>
            nodes.every((node) => servers.get(node)!.learned.get(one.slot) === one.value);
          return atEnd(asked.length > 0 && asked.every((one) => isValue(value, one.value) && isKnown(one)));
        },
      ],
      [
        `${NODE} accepts ${VALUE}`,
        (node, value) => votes.filter((one) => isNode(node, one.node) && isValue(value, one.value)),
      ],
      [
        `${NODE} accepts entry (\\d+)(?: of ${RANK})?`,
        (node, slot, rank) =>
          votes.filter((one) => isNode(node, one.node) && fits(slot, one.slot) && isRank(rank, one.rank)),
      ],
      [
        `(\\d) nodes accept ${VALUE}${IN_SLOT}`,
        (count, value, slot) =>
          atEnd(
            nodesOf(votes.filter((one) => isValue(value, one.value) && fits(slot, one.slot))).length >= Number(count),
          ),
      ],
      [
        `${NODE} (?:promises|enters) ${RANK}`,
        (node, rank) => saves.filter((one) => isNode(node, one.node) && isRank(rank, promiseOn(one.disk, 1))),
      ],
      [
        `(\\d) nodes enter ${RANK}`,
        (count, rank) => {
          const entered = saves.filter((one) => one.seq >= this.#from && isRank(rank, promiseOn(one.disk, 1)));
          return entered.filter((_, i) => nodesOf(entered.slice(0, i + 1)).length >= Number(count));
        },
      ],
      [
        `${NODE} votes for ${NODE}(?: in ${RANK})?`,
        (node, candidate, term) =>
          saves.filter((one) => {
            const saved = one.disk.term as { term: number; vote: [node: number] | null } | undefined;
            return (
              saved !== undefined &&
              isNode(node, one.node) &&
              isNode(candidate, saved.vote?.[0] ?? 0) &&
              fits(term, saved.term)
            );
          }),
      ],
      [
        `${NODE} leads(?: in ${RANK})?`,
        (node, rank) => leads.filter((one) => isNode(node, one.node) && isRank(rank, one.rank)),
      ],
      ['leader changes', () => leads.filter((one, i) => i > 0 && one.node !== leads[i - 1]!.node)],
      [
        `${NODE} leaves`,
        (node) => this.#all('members').filter(({ members }) => !members.some((one) => isNode(node, one))),
      ],
      [`${NODE} saves`, (node) => this.#all('save', node)],
      [`${NODE} crashes`, (node) => this.#all('crash', node)],
      [`${NODE} applies slot (\\d+)`, (node, slot) => this.#all('apply', node).filter(({ to }) => to >= Number(slot))],
      [
        `${NODE} answered(?: (.+))?`,
        (node, result) =>
          this.#all('return', node).filter((one) => fits(result, describeResult(JSON.parse(one.result)))),
      ],
      [
        'ElectionSafety violated',
        () =>
          leads.filter((a) => leads.some((b) => b.seq < a.seq && b.node !== a.node && b.rank.round === a.rank.round)),
      ],
      ['Linearizability violated', () => this.#staleReads()],
      [`an entry on (\\d) servers is overwritten`, (count) => atEnd(this.#overwritten >= Number(count))],
      [
        `(\\d+) ([\\w-]+)(?: from ${NODE})?(?: to ${NODE})?(?: (sent|lost))?`,
        (count, kind, from, to, fate) => this.#packets(kind, from, to, fate).slice(Number(count) - 1),
      ],
    ];
  }

  #all<Type extends RunEvent['type']>(type: Type, node?: CapturedWord): EventOf<Type>[] {
    return this.#ledger.events.filter(
      (event): event is EventOf<Type> => event.type === type && 'node' in event && isNode(node, event.node),
    );
  }

  #chosen() {
    const byQuorum = this.#ledger.decided.map(({ entry, seq, by }) => ({ ...entry, seq, rank: by.rank }));
    const outcomes = this.#all('save').flatMap(({ seq, records }) =>
      records.flatMap(({ key, value }) => {
        const saved = value as { stage?: string; value?: string } | null;
        if (saved?.stage !== 'commit' && saved?.stage !== 'abort') return [];
        return { seq, slot: Number(key), value: `${saved.stage} ${saved.value}`, rank: null };
      }),
    );
    return [...byQuorum, ...outcomes].map((one, i, all) => ({
      ...one,
      isNew: all.findIndex(({ slot, value }) => slot === one.slot && value === one.value) === i,
    }));
  }

  #packets(kind: CapturedWord, from: CapturedWord, to: CapturedWord, fate: CapturedWord) {
    const number = this.#protocol.messages.findIndex(({ name }) => kind === name || kind === `${name}s`);
    if (number < 0) throw new Error(`there is no message ${kind}`);
    return [...this.#ledger.packets.values()]
      .filter((one) => one.kind === number && isNode(from, one.node) && isNode(to, one.to))
      .map(({ seq, lost = -1, arrived = -1 }) => ({ seq: fate === 'sent' ? seq : fate === 'lost' ? lost : arrived }))
      .filter(({ seq }) => seq >= this.#from)
      .sort((a, b) => a.seq - b.seq);
  }

  /**
   * Returns the reads of a value that a completed write had already replaced. This simple rule suffices only with one
   * key and distinct values.
   */
  #staleReads() {
    const calls = this.#all('return').map(({ node, session, sequence, seq, result }) => {
      const start = this.#all('invoke').find(
        (one) => one.node === node && one.session === session && one.sequence === sequence,
      )!;
      const { type, value = JSON.parse(result).value } = JSON.parse(start.operation);
      return { type, value, begun: start.seq, seq };
    });
    const writes = calls.filter(({ type }) => type === 'put');
    return calls.filter(
      (read) =>
        read.type === 'get' &&
        writes.some(
          (old) => old.value === read.value && writes.some(({ begun, seq }) => old.seq < begun && seq < read.begun),
        ),
    );
  }
}
