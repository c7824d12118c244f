/** The ballots of a slot, ascending by rank. A long trace has hundreds, so their facts are worked out on demand. */
import { attemptsAt, findAttempt, lastUpTo, SHARED, type Attempt } from '#cluster/world/attempt-log.ts';
import { attemptSummaries, hasNode, type AttemptSummary } from '#cluster/world/attempt-search.ts';
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { compareRanks, sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { itemAt, itemsOf, sharedListOf, type SharedList } from '#util/shared-list.ts';
import { decidingRanks, factsOf, type AttemptFacts } from './attempts.ts';

interface AttemptQuery {
  /** Whether to leave out `bound` and `verdict`. */
  readonly withholds?: boolean;
  /** Whether to add the elections of a shared phase 1 that concern the slot, but have proposed nothing there. */
  readonly withElections?: boolean;
}

/** Methods that search return indices: one, or -1; or several, descending. */
export class AttemptList {
  readonly #world: World;
  readonly #slot: number;
  readonly #withholds: boolean;
  readonly #attempts: SharedList<Attempt>;
  readonly #facts = new Map<number, AttemptFacts>();

  constructor(world: World, slot: number, { withholds = false, withElections = false }: AttemptQuery = {}) {
    this.#world = world;
    this.#slot = slot;
    this.#withholds = withholds;
    this.#attempts = attemptsOf(world, slot, withElections);
  }

  get length(): number {
    return this.#attempts.length;
  }

  at(index: number): AttemptFacts | undefined {
    const attempt = this.#facts.has(index) ? undefined : itemAt(this.#attempts, index);
    if (attempt !== undefined) this.#facts.set(index, factsOf(this.#world, this.#slot, attempt, this.#withholds));
    return this.#facts.get(index);
  }

  indexOf(id: number): number {
    return this.#find(({ firstId, lastId }) => firstId <= id && id <= lastId).next().value ?? -1;
  }

  /** Finds the attempt that began last, which need not have the highest rank. */
  latest(proposer?: NodeId): number {
    const { lastId, lastIds } = attemptSummaries.of(this.#attempts);
    return this.indexOf(proposer === undefined ? lastId : (lastIds[proposer] ?? Infinity));
  }

  /** A rank has several attempts if its proposer has used it again. */
  inRank(rank: Rank): number[] {
    const indices = [];
    for (let at = lastUpTo(this.#attempts, rank); at >= 0 && sameRank(itemAt(this.#attempts, at)!.rank, rank); at--)
      indices.push(at);
    return indices;
  }

  /** Finds the attempts whose verdict is `chosen` or `conflict`. */
  deciding(): number[] {
    const indices = new Set(decidingRanks(this.#world, this.#slot).flatMap((rank) => this.inRank(rank)));
    const decides = ({ verdict }: AttemptFacts): boolean => verdict === 'chosen' || verdict === 'conflict';
    return [...indices].filter((at) => decides(this.at(at)!)).sort((a, b) => b - a);
  }

  /** Finds the attempts that have a vote: anyone's, or this acceptor's. */
  voted(voter?: NodeId): Generator<number, undefined> {
    return this.#find(({ voters }) => (voter === undefined ? voters !== 0 : hasNode(voters, voter)));
  }

  /** Returns the highest attempt that has begun phase 2 and fits, up to a rank if one is given. */
  lastProposal(fits: (facts: AttemptFacts) => boolean, upTo?: Rank): AttemptFacts | undefined {
    const end = upTo === undefined ? Infinity : lastUpTo(this.#attempts, upTo) + 1;
    for (const at of this.#find(({ proposers }) => proposers !== 0, end)) if (fits(this.at(at)!)) return this.at(at);
    return undefined;
  }

  #find(fits: (summary: AttemptSummary) => boolean, end?: number): Generator<number, undefined> {
    return attemptSummaries.find(this.#attempts, fits, end);
  }
}

function attemptsOf({ attempts: log }: World, slot: number, withElections: boolean): SharedList<Attempt> {
  if (log === null || slot <= log.forgottenUpTo) return sharedListOf([]);
  const own = attemptsAt(log, slot);
  const covering = withElections ? itemsOf(attemptsAt(log, SHARED)).filter(({ first }) => first <= slot) : [];
  if (covering.length === 0) return own;
  // An election concerns the slot if it began there, or if it could still overtake a proposal there.
  const lowest = (itemAt(own, 0) ?? covering.at(-1)!).rank;
  const elections = covering.filter(
    (one) => (one.first === slot || compareRanks(one.rank, lowest) >= 0) && findAttempt(log, slot, one) === undefined,
  );
  return sharedListOf([...itemsOf(own), ...elections].sort((a, b) => compareRanks(a.rank, b.rank) || a.id - b.id));
}
