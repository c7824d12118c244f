/** What each step of the manual does to the paper's nodes. */
import type {
  AcceptStep,
  LearnStep,
  MessageStep,
  PrepareStep,
  RepliedStep,
  StepRank,
  TraceStep,
} from '#protocols/kit/trace.ts';
import { PaperNodes, type Ballot, type Message, type Proposal, type Reply, type Vote } from './nodes.ts';

/** The words of a step's refusal; `null` if the step is possible. */
type Refusal = string | null;

export const rankOf = (ballot: Ballot) => ({ round: Math.floor(ballot / 100), node: ballot % 100 });

const fits = (rank: StepRank | undefined, ballot: Ballot): boolean =>
  rank === undefined || 100 * rank.round + (rank.node ?? ballot % 100) === ballot;

/** The votes that a ballot's promises report, lowest first. */
export const reportedTo = ({ promises }: Proposal): Vote[] =>
  [...promises.values()].filter((vote) => vote !== null).sort((a, b) => a.ballot - b.ballot);

export class PaperTrace extends PaperNodes {
  /** Every ballot that was begun, also those that a crash has erased. */
  readonly begun: { readonly slot: number; readonly ballot: Ballot; readonly proposal: Proposal }[] = [];

  play(step: TraceStep): Refusal {
    this.now = { arrived: [], lost: [], replies: [], chosen: [] };
    const { nodes } = this.setup;
    switch (step.type) {
      case 'prepare':
        return this.#prepare(step);
      case 'accept':
        return this.#accept(step);
      case 'learn':
        return this.#learn(step);
      case 'replied':
        return this.#replied(step);
      case 'chosen': {
        const chosen = this.chosen(step.slot ?? 1, step.rank?.round);
        if (chosen.length > 0) return chosen.includes(step.value) ? null : 'so that is chosen';
        return step.value === null ? null : step.rank ? ' in that ballot' : 'is not chosen';
      }
      case 'crash':
        if (this.down.has(step.nodes[0])) return 'is down already';
        this.crash(step.nodes[0]);
        return null;
      case 'restart':
        return this.down.delete(step.nodes[0]) ? null : 'must crash first';
      case 'partition': {
        const listed = step.groups.flat();
        if (new Set(listed).size < listed.length) return 'is in two groups';
        const [largest, ...rest] = step.groups.toSorted((a, b) => b.length - a.length);
        this.partition([[...largest, ...nodes.filter((node) => !listed.includes(node))], ...rest]);
        return null;
      }
      case 'cut-off':
        this.partition([...this.groups.map((group) => group.filter((node) => !step.nodes.includes(node))), step.nodes]);
        return null;
      case 'heal':
        this.partition([nodes]);
        return null;
      case 'cut':
      case 'mend': {
        const named = step.from?.flatMap((a) =>
          step.to.flatMap((b) => [`${a}>${b}`, step.oneWay ? [] : `${b}>${a}`].flat()),
        );
        if (step.type === 'mend')
          return (named ?? [...this.cuts]).filter((one) => this.cuts.delete(one)).length > 0
            ? null
            : named
              ? 'not cut'
              : 'no link is cut';
        if (named.every((one) => this.cuts.has(one))) return 'cut already';
        this.partition(this.groups, named);
        return null;
      }
      case 'drop-all':
        this.lose(this.inFlight);
        return null;
      case 'talk': {
        const among = step.nodes ?? nodes;
        const oldest = () => this.waiting.find(({ from, to }) => among.includes(from) && among.includes(to));
        while (oldest() !== undefined) this.deliver(oldest());
        return null;
      }
      default:
        return this.#handle(step);
    }
  }

  #begunBy(node: number, slot: number) {
    return this.begun.filter((one) => one.slot === slot && one.ballot % 100 === node);
  }

  #wantedBefore(node: number, slot: number): string | null {
    return this.#begunBy(node, slot).findLast(({ proposal }) => proposal.wanted)?.proposal.wanted ?? null;
  }

  #newest(pattern: Partial<Message>): Message | undefined {
    return this.waiting.findLast((one) => Object.entries(pattern).every(([key, value]) => one[key] === value));
  }

  /** Returns the request that is on its way, unless its proposer can do better by sending it again. */
  #copy(request: Message): Message | undefined {
    const copy = this.#newest(request);
    if (!copy?.isDoomed || !this.reaches(copy) || !this.at(copy.from, copy.slot).proposals.has(copy.ballot))
      return copy;
    this.seen.add('sent again after a heal');
    return undefined;
  }

  #prepare({ node: from, round, value, to: reached, slot = 1 }: PrepareStep): Refusal {
    const [ballot, isUp, { proposals }] = [100 * round + from, !this.down.has(from), this.at(from, slot)];
    const request = (to: number): Message => ({ kind: 'prepare', from, to, slot, ballot });
    const promiseOf = (to: number) =>
      isUp ? this.#newest({ kind: 'promise', from: to, to: from, slot, ballot }) : undefined;
    let sent: Message[] = [];
    if (isUp && round > (this.rounds.get(from) ?? 0)) {
      const proposal = { wanted: this.#wantedBefore(from, slot), promises: new Map(), value: null };
      this.rounds.set(from, round);
      proposals.set(ballot, proposal);
      this.begun.push({ slot, ballot, proposal });
      sent = this.setup.acceptors.map((to) => this.send(request(to)));
    }
    const proposal = proposals.get(ballot);
    if (!proposal && (reached.length === 0 || !reached.every((to) => this.#copy(request(to)) ?? promiseOf(to))))
      return isUp ? 'must be higher' : 'is down';
    if (proposal?.value === null) proposal.wanted = value ?? proposal.wanted;
    else if (proposal && value && ![proposal.wanted, proposal.value].includes(value)) return 'only one value';
    for (const to of reached) {
      const late = promiseOf(to);
      const prepare =
        sent.find((one) => one.to === to) ?? this.#copy(request(to)) ?? (late ? null : this.send(request(to)));
      const before = [...this.inFlight];
      if (prepare !== null) this.deliver(prepare);
      const reply = this.inFlight.find(
        (one) => !before.includes(one) && one.kind !== 'accepted' && one.ballot === ballot && one.slot === slot,
      );
      for (const one of [reply, late]) if (isUp && one) this.deliver(one);
    }
    return null;
  }

  #accept({ node: from, round, value: named, to: reached, slot = 1 }: AcceptStep): Refusal {
    const ballot = round === undefined ? this.#begunBy(from, slot).at(-1)?.ballot : 100 * round + from;
    if (ballot === undefined) return 'has prepared no ballot';
    const proposal = this.at(from, slot).proposals.get(ballot);
    const request = (to: number): Message => ({ kind: 'accept', from, to, slot, ballot });
    let sent: Message[] = [];
    if (proposal?.value === null) {
      if (proposal.promises.size < this.majority)
        return this.majority > 1 ? `of the ${this.majority} promises that it needs` : 'needs 1';
      const highest = reportedTo(proposal).at(-1);
      if (highest && named && named !== highest.value) return `must send ${highest.value}`;
      if (highest && highest.value !== proposal.wanted) this.seen.add('adoption');
      if (
        highest &&
        ![...proposal.promises.values()].slice(0, this.majority).some((vote) => vote?.value === highest.value)
      )
        this.seen.add('a promise beyond the quorum decides');
      proposal.value = highest?.value ?? named ?? proposal.wanted ?? this.#wantedBefore(from, slot) ?? `v${from}`;
      if (!highest || !proposal.wanted) proposal.wanted = proposal.value;
      sent = this.setup.acceptors.map((to) => this.send({ ...request(to), value: proposal.value }));
    }
    const copies = reached.map((to) => sent.find((one) => one.to === to) ?? this.#copy(request(to)));
    for (const copy of copies.length === 0 ? [undefined] : copies) {
      const value = copy?.value ?? proposal?.value;
      if (value === undefined && this.down.has(from)) return 'is down';
      if (value === undefined)
        return this.#begunBy(from, slot).some((one) => one.ballot === ballot) ? 'forgot' : 'has no promises';
      if (named && named !== value) return 'only one value';
    }
    if (round < this.rounds.get(from) || proposal === undefined) this.seen.add('late accept');
    for (const [at, to] of reached.entries())
      this.deliver(copies[at] ?? this.send({ ...request(to), value: proposal.value }));
    return null;
  }

  #learn({ nodes: [to], value, slot = 1 }: LearnStep): Refusal {
    if (this.down.has(to)) return 'is down';
    const own = this.at(to, slot);
    for (let isFirst = true; ; isFirst = false) {
      const inbox = this.waiting.filter((one) => one.to === to);
      const votes = inbox.filter((one) => one.kind === 'accepted' && one.slot === slot);
      const counted =
        own.learned ??
        votes.find(({ ballot }, at) => {
          const voters = votes.slice(0, at + 1).flatMap((one) => (one.ballot === ballot ? one.from : []));
          return new Set([...(own.heard.get(ballot) ?? []), ...voters]).size >= this.majority;
        });
      const told = counted ? undefined : inbox.find((one) => one.kind === 'learned' && one.known.has(slot));
      const foreseen = (counted ?? told?.known.get(slot))?.value;
      if (isFirst && !foreseen && votes.length === 0) return 'no vote is on its way';
      if (value && foreseen !== value) return foreseen ? `, not ${value}` : 'cannot learn';
      if (votes.length === 0 && !told) return null;
      for (const message of told ? [...votes, told] : votes) this.deliver(message);
    }
  }

  /** A statement is about the latest ballot that fits its words. */
  #replied({ nodes, reply, rank, value, reports, to = [], slot = 1 }: RepliedStep): Refusal {
    const kind = ({ promise: 'promise', vote: 'accepted', refusal: 'nack' } as const)[reply];
    const isReported = (vote: Vote | null | undefined): boolean =>
      reports && vote
        ? fits(reports.rank, vote.ballot) && (reports.value ?? vote.value) === vote.value
        : reports === vote;
    const [meant, arriving]: [Reply[], Message[]] = [[], []];
    for (const node of nodes) {
      const all = this.replies
        .filter((one) => one.node === node && one.slot === slot && one.did !== 'ignore' && fits(rank, one.ballot))
        .filter((one) => (value ?? one.value) === one.value && reply !== (one.value ? 'promise' : 'vote'))
        .filter((one) => reply === 'vote' || to.every((receiver) => receiver === one.ballot % 100));
      if (all.length === 0) return 'has reached';
      const { ballot } = all.at(-1);
      const found = all.findLast(
        (one) => one.ballot === ballot && one.did === kind && (reports === undefined || isReported(one.before?.vote)),
      );
      if (!(found ?? all.at(-1)).before && reply !== 'refusal' && (to.length > 0 || reports !== undefined))
        return 'cannot be checked';
      if (!found) return 'not what happened';
      meant.push(found);
      for (const receiver of to) {
        if (kind === 'nack' && !this.setup.nacks) return 'without a reply';
        const message = this.#newest({ kind, from: node, to: receiver, slot, ballot });
        if (message && !this.down.has(receiver)) arriving.push(message);
        else if (!found.heardBy.has(receiver)) return 'has not reached';
      }
    }
    for (const message of arriving) this.deliver(message);
    return meant.every(({ heardBy }) => to.every((receiver) => heardBy.has(receiver))) ? null : 'has not reached';
  }

  #handle(step: MessageStep): Refusal {
    const { type, message: kind, rank, slot, nth = 1 } = step;
    const [from, to] = [step.from[0], step.to[0]];
    const message = this.waiting
      .filter((one) => one.kind === kind && one.from === from && one.to === to)
      .filter((one) => fits(rank, one.ballot) && (slot ?? one.slot) === one.slot)[nth - 1];
    if (message === undefined) {
      const unsent = kind === 'accept' && nth === 1 && this.at(from, slot ?? 1).proposals.get(100 * rank.round + from);
      if (unsent?.value !== null)
        return this.setup.isTcp && !this.reaches({ from, to }) ? 'TCP keeps' : 'is on its way';
      this.seen.add('an accept leaves when it is named');
      return this.#accept({ type: 'accept', node: from, round: rank.round, to: [], slot }) ?? this.#handle(step);
    }
    if (type === 'duplicate' && this.isOnConnection(message)) return 'delivers each message once';
    this.seen.add(`${type} ${kind}`);
    if (type === 'deliver') this.deliver(message);
    else if (type === 'duplicate') this.send(message);
    else if (!this.isOnConnection(message)) this.lose([message]);
    return null;
  }
}
