/**
 * Nodes by the rules of *Paxos Made Simple* (sections 2.2, 2.3 and 2.5), and the network between them. Like steps.ts,
 * it imports nothing from the engine.
 */

/** A ballot as one number: 100 × round + proposer. 0 is none. */
export type Ballot = number;

export const ballotText = (ballot: Ballot): string => `${Math.floor(ballot / 100)}.${ballot % 100}`;

export interface Vote {
  readonly ballot: Ballot;
  readonly value: string;
}

export interface Message {
  readonly kind: 'prepare' | 'promise' | 'accept' | 'accepted' | 'nack' | 'learned' | 'query';
  readonly from: number;
  readonly to: number;
  readonly slot?: number;
  readonly ballot?: Ballot;
  readonly value?: string;
  readonly vote?: Vote | null;
  /** The ballot that a nack names. */
  readonly promised?: Ballot;
  /** What a learner announces, or knows when it sends a query. */
  readonly known?: ReadonlyMap<number, Vote>;
  /** A datagram that left during a partition never arrives. */
  readonly isDoomed?: boolean;
}

/** What an acceptor did with a request. */
export interface Reply {
  readonly node: number;
  readonly slot: number;
  readonly ballot: Ballot;
  /** The value of an accept. */
  readonly value?: string;
  readonly did: 'promise' | 'accepted' | 'nack' | 'ignore';
  /** The acceptor before the request; absent for a given state. */
  readonly before?: { readonly promised: Ballot; readonly vote: Vote | null };
  /** The vote that a mutant's promise leaves out. */
  readonly hidden?: Vote | null;
  readonly heardBy: Set<number>;
}

export interface Proposal {
  wanted: string | null;
  readonly promises: Map<number, Vote | null>;
  value: string | null;
}

export const MUTANTS = ['accept-without-ballot-check', 'promise-hides-vote', 'vote-not-stored'] as const;

export interface Setup {
  readonly nodes: readonly number[];
  readonly acceptors: readonly number[];
  /** They also learn. */
  readonly proposers: readonly number[];
  /** Ascending. */
  readonly slots: readonly number[];
  readonly isTcp: boolean;
  readonly nacks: boolean;
  readonly mutant?: (typeof MUTANTS)[number];
}

/** One node in one instance. A crash leaves `promised` and `vote`. */
class Instance {
  promised: Ballot = 0;
  vote: Vote | null = null;
  proposals = new Map<Ballot, Proposal>();
  heard = new Map<Ballot, Set<number>>();
  learned: Vote | null = null;
  /** The highest ballot whose proposer was told that it is too late. */
  told: Ballot = 0;
}

export class PaperNodes {
  readonly setup: Setup;
  readonly majority: number;
  readonly down = new Set<number>();
  readonly rounds = new Map<number, number>();
  groups: readonly (readonly number[])[];
  /** The directions that are cut, as `1>3`. */
  readonly cuts = new Set<string>();
  /** Oldest first. */
  inFlight: Message[] = [];
  readonly replies: Reply[] = [];
  readonly savedVotes: (Vote & { node: number; slot: number })[] = [];
  /** What the current step has done. */
  now = { arrived: [] as Message[], lost: [] as Message[], replies: [] as Reply[], chosen: [] as string[] };
  /** The kinds of situation that have occurred. */
  readonly seen = new Set<string>();
  readonly #instances = new Map<string, Instance>();
  readonly #askedAboutGap = new Set<number>();

  constructor(setup: Setup) {
    this.setup = setup;
    this.majority = Math.floor(setup.acceptors.length / 2) + 1;
    this.groups = [setup.nodes];
  }

  at(node: number, slot: number): Instance {
    const key = `${node} ${slot}`;
    return this.#instances.get(key) ?? this.#instances.set(key, new Instance()).get(key)!;
  }

  reaches({ from, to }: Pick<Message, 'from' | 'to'>): boolean {
    return !this.cuts.has(`${from}>${to}`) && this.groups.some((group) => group.includes(from) && group.includes(to));
  }

  /** The messages that a step can name. TCP keeps the others until the heal. */
  get waiting(): Message[] {
    return this.inFlight.filter((message) => !this.setup.isTcp || this.reaches(message));
  }

  voters(slot: number, ballot: Ballot): number[] {
    return this.setup.acceptors.filter((node) =>
      this.savedVotes.some((one) => one.node === node && one.slot === slot && one.ballot === ballot),
    );
  }

  chosen(slot: number, round?: number): string[] {
    const votes = this.savedVotes.filter(
      (one) => one.slot === slot && this.voters(slot, one.ballot).length >= this.majority,
    );
    return [
      ...new Set(votes.filter(({ ballot }) => !round || Math.floor(ballot / 100) === round).map(({ value }) => value)),
    ].sort();
  }

  /** Starts an acceptor with a vote in instance 1. */
  give(node: number, vote: Vote): void {
    Object.assign(this.at(node, 1), { promised: vote.ballot, vote });
    this.rounds.set(vote.ballot % 100, Math.floor(vote.ballot / 100));
    this.savedVotes.push({ node, slot: 1, ...vote });
    const common = { node, slot: 1, ballot: vote.ballot, heardBy: new Set<number>() };
    this.replies.push({ ...common, did: 'accepted', value: vote.value }, { ...common, did: 'promise' });
  }

  /** A learner that starts counts its own acceptor's votes, and asks `peer` for the rest. */
  start(node: number, peer: number): void {
    for (const slot of this.setup.slots) {
      const { vote } = this.at(node, slot);
      if (vote !== null) this.#count(node, slot, node, vote);
    }
    this.send({ kind: 'query', from: node, to: peer, known: this.#known(node) });
  }

  crash(node: number): void {
    this.down.add(node);
    this.#askedAboutGap.delete(node);
    for (const slot of this.setup.slots) {
      const { promised, vote } = this.at(node, slot);
      Object.assign(this.at(node, slot), new Instance(), { promised, vote });
    }
    for (const peer of this.setup.nodes) this.#reset(node, peer);
  }

  partition(groups: readonly (readonly number[])[], cuts: readonly string[] = []): void {
    const open = this.inFlight.filter((message) => this.reaches(message));
    for (const cut of cuts) this.cuts.add(cut);
    this.groups = groups.filter(({ length }) => length > 0);
    if (!this.setup.isTcp) this.lose(open.filter((message) => !this.reaches(message)));
  }

  send(message: Message): Message {
    this.inFlight.push({ isDoomed: !this.setup.isTcp && !this.reaches(message), ...message });
    return this.inFlight.at(-1)!;
  }

  lose(messages: readonly Message[]): void {
    this.inFlight = this.inFlight.filter((one) => !messages.includes(one));
    this.now.lost.push(...messages);
  }

  isOnConnection({ from, to }: Pick<Message, 'from' | 'to'>): boolean {
    return this.setup.isTcp && from !== to;
  }

  /** On a connection, the earlier messages arrive first. */
  deliver(message: Message): void {
    if (!this.waiting.includes(message)) return;
    const { from, to } = message;
    if (message.isDoomed || this.down.has(to)) {
      this.seen.add(message.isDoomed ? 'lost at a cut' : 'lost at a crashed node');
      this.lose([message]);
      return this.#reset(from, to);
    }
    const older = this.inFlight.slice(0, this.isOnConnection(message) ? this.inFlight.indexOf(message) : 0);
    for (const one of [...older.filter((other) => other.from === from && other.to === to), message]) {
      if (one !== message) this.seen.add(`an older ${one.kind} arrives first`);
      this.inFlight = this.inFlight.filter((other) => other !== one);
      this.now.arrived.push(one);
      this.#receive(one);
    }
  }

  #reset(a: number, b: number): void {
    if (!this.isOnConnection({ from: a, to: b })) return;
    this.lose(this.inFlight.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a)));
  }

  #receive(message: Message): void {
    const { kind, from, to, slot, ballot, vote } = message;
    for (const reply of this.replies)
      if (reply.did === kind && reply.node === from && reply.slot === slot && reply.ballot === ballot)
        reply.heardBy.add(to);
    if (kind === 'prepare' || kind === 'accept') this.#answer(message);
    if (kind === 'promise') this.at(to, slot).proposals.get(ballot)?.promises.set(from, vote);
    if (kind === 'accepted' || kind === 'learned') this.#learn(message);
    if (kind === 'query') this.#inform(message);
  }

  #answer({ kind, from, to: node, slot, ballot, value }: Message): void {
    const { nacks, mutant, proposers } = this.setup;
    const own = this.at(node, slot);
    const before = { promised: own.promised, vote: mutant === 'promise-hides-vote' ? null : own.vote };
    const isLow = ballot < own.promised && !(kind === 'accept' && mutant === 'accept-without-ballot-check');
    const did = isLow ? 'nack' : kind === 'accept' ? 'accepted' : ballot > own.promised ? 'promise' : 'ignore';
    const hidden = did === 'promise' && before.vote === null ? own.vote : null;
    const reply: Reply = { node, slot, ballot, value, did, before, hidden, heardBy: new Set() };
    this.replies.push(reply);
    this.now.replies.push(reply);
    own.promised = Math.max(own.promised, ballot);
    if (isLow) this.seen.add(`refused ${kind}`);
    if (did === 'promise' || (isLow && nacks)) this.send({ kind: did, from: node, to: from, slot, ballot, ...before });
    if (did !== 'accepted') return;
    for (const to of proposers) this.send({ kind: did, from: node, to, slot, ballot, value });
    if (mutant === 'vote-not-stored') return;
    const wasChosen = this.chosen(slot).includes(value);
    own.vote = { ballot, value };
    this.savedVotes.push({ node, slot, ballot, value });
    if (!wasChosen && this.chosen(slot).includes(value)) this.now.chosen.push(`${slot} ${value}`);
  }

  #count(node: number, slot: number, voter: number, vote: Vote): void {
    const own = this.at(node, slot);
    own.heard.set(vote.ballot, (own.heard.get(vote.ballot) ?? new Set<number>()).add(voter));
    if (own.heard.get(vote.ballot)!.size < this.majority) return;
    own.learned = vote;
    for (const to of this.setup.proposers) this.#announce(node, to, [[slot, vote]]);
  }

  // The paper leaves open how learners catch up. The rest follows Synod, because `talk` and TCP deliver these messages.

  #learn({ kind, from, to, slot, ballot, value, known }: Message): void {
    const own = this.at(to, slot);
    if (kind === 'learned') for (const [one, vote] of known) this.at(to, one).learned ??= vote;
    else if (own.learned === null) this.#count(to, slot, from, { ballot, value });
    else if (ballot > Math.max(own.learned.ballot, own.told)) {
      own.told = ballot;
      this.#announce(to, ballot % 100, [[slot, own.learned]]);
    }
    const hasGap = [...this.#known(to).keys()].filter((one) => one < slot).length < slot - 1;
    if (!hasGap || from === to || this.#askedAboutGap.has(to)) return;
    this.#askedAboutGap.add(to);
    this.send({ kind: 'query', from: to, to: from, known: this.#known(to) });
  }

  #inform({ from, to, known }: Message): void {
    this.#announce(
      to,
      from,
      [...this.#known(to)].filter(([slot]) => !known.has(slot)),
    );
    for (const slot of this.setup.slots) {
      const { vote, learned } = this.at(to, slot);
      if (vote && !learned && !known.has(slot)) this.send({ kind: 'accepted', from: to, to: from, slot, ...vote });
    }
  }

  #announce(from: number, to: number, items: readonly [number, Vote][]): void {
    if (from !== to && items.length > 0)
      this.send({ kind: 'learned', from, to, slot: items[0]![0], known: new Map(items) });
  }

  #known(node: number): Map<number, Vote> {
    const all = this.setup.slots.map((slot) => [slot, this.at(node, slot).learned] as const);
    return new Map(all.filter(([, learned]) => learned !== null));
  }
}
