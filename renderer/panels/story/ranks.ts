/** The story's entries about ranks: every rank of a duel, and each value that an earlier vote forced. */
import type { Period } from '#cluster/results/period.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { World } from '#cluster/world/world.ts';
import { joined, phrase, say, type Statement } from '#protocols/kit/face/claim.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import type { PhaseReader, PhaseRequest } from '#protocols/kit/face/phases.ts';
import { shortList, wantedValue } from '#protocols/kit/face/phrases.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { compareRanks, sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { Reader } from '#util/codec.ts';
import { groupBy } from '#util/group-by.ts';
import { pluralOf } from '#util/plural.ts';
import { forcingOf, mustPropose, reportedItsVote, slotSuffix, valueInSentence } from '#view/model/phases.ts';
import { AttemptList } from '#view/model/attempt-list.ts';
import { islandKey } from './chapters.ts';
import type { StoryEntry } from './entries.ts';

/** Up to this many ranks of one slot, period and island have an entry each. Of more, only the latest has. */
const NAMED_MAX = 8;
/** The same for a node that has no rival there. */
const NAMED_ALONE_MAX = 3;
const DUELS_MAX = 30;
const RANKS_PER_DUEL_MAX = 500;
/** A new leader may have to repeat many slots. Its note says up to which. */
const FORCED_PER_RANK_MAX = 3;

interface Start {
  readonly seq: number;
  readonly at: number;
  readonly rank: Rank;
  /** Why the node needed a new rank. */
  readonly cause: string | undefined;
}

const prepares = phrase('prepared', ({ nodes, rank, from, count }, face: Face) => {
  const [first, last] = [from, rank].map((one) => face.rank(one).text);
  const verb = nodes.length === 1 ? 'prepares' : 'prepare';
  return count === 1
    ? `${shortList(nodes)} ${verb} ${face.words.rank} ${last}`
    : `${shortList(nodes)} ${verb} ${count} ${pluralOf(face.words.rank)}, ${first} to ${last}`;
});

export class RankTeller {
  private readonly protocol: AnyProtocol;
  private readonly face: Face;
  private readonly phases: PhaseReader;
  /** By slot or, if phase 1 is shared, by the number of elections won before. */
  private readonly duels = new Map<number, Start[]>();
  /** Each node's latest request of each phase, to skip its other copies. */
  private readonly told = new Map<string, { readonly rank: Rank; slot: number; forced: number }>();

  constructor(protocol: AnyProtocol, face: Face, phases: PhaseReader) {
    this.protocol = protocol;
    this.face = face;
    this.phases = phases;
  }

  /** Returns the request of either phase that a packet begins; `null` for any other packet. */
  beginning({ node, kind, body }: Extract<RunEvent, { type: 'send' }>): PhaseRequest | null {
    if (!this.phases.requests.includes(this.protocol.messages[kind]!.name)) return null;
    const request = this.phases.read(this.protocol.decode(kind, new Reader(body)));
    if (request?.type !== 'request') return null;
    const { phase, rank, slot } = request;
    const key = `${node} ${phase} ${this.phases.isShared ? 0 : slot}`;
    const before = this.told.get(key);
    if (before !== undefined && sameRank(before.rank, rank)) {
      if (phase === 1 || slot <= before.slot) return null;
      before.slot = slot;
      return request;
    }
    this.told.delete(key);
    this.told.set(key, { rank, slot, forced: 0 });
    if (this.told.size > 32 * DUELS_MAX) this.told.delete(this.told.keys().next().value!);
    return request;
  }

  addRank(request: PhaseRequest, { seq, at }: RunEvent, wins: number, cause: string | undefined): void {
    const { rank } = request;
    const slot = this.phases.isShared ? wins : request.slot;
    const start = { seq, at, rank, cause };
    const all = this.duels.get(slot) ?? [];
    this.duels.delete(slot);
    this.duels.set(slot, all);
    if (this.duels.size > DUELS_MAX) this.forgetOne();
    if (all.push(start) > RANKS_PER_DUEL_MAX) all.shift();
  }

  /** Says whose vote forced the value of a request of phase 2; `null` if the proposer wanted that value anyway. */
  forced(world: World, { rank, slot }: PhaseRequest): Pick<StoryEntry, 'title' | 'detail' | 'claims'> | null {
    const attempts = new AttemptList(world, slot);
    const attempt = attempts.at(attempts.inRank(rank)[0] ?? -1);
    const forcing = attempt && attempt.value !== attempt.wanted ? forcingOf(slot, attempt) : null;
    const own = this.told.get(`${rank.node} 2 ${this.phases.isShared ? 0 : slot}`)!;
    if (forcing === null || ++own.forced > FORCED_PER_RANK_MAX) return null;
    const { wanted } = attempt!;
    const wantedPhrase =
      wanted && wantedValue({ node: rank.node, value: wanted }, (one) => valueInSentence(this.face, one));
    const title = mustPropose(forcing, this.face);
    const vote = say`${reportedItsVote(forcing, this.face)}${slotSuffix(world, slot, 'of')}.`;
    const detail = wantedPhrase ? say`${vote} ${nameOf(rank.node)} wanted ${wantedPhrase}.` : vote;
    return { title: title.text, detail: detail.text, claims: joined([title, detail]).claims };
  }

  /** A lone proposer's request shows its progress instead, and a lone candidate's victory names its rank. */
  entries(world: World, periods: readonly Period[], from: number): StoryEntry[] {
    const { isShared } = this.phases;
    const isNeeded = ({ rank }: Start): boolean => isShared && !world.terms.some((term) => sameRank(term.rank, rank));
    return [...this.duels].flatMap(([slot, all]) => {
      const told = (isContested(all) ? all : all.filter(isNeeded)).filter(({ seq }) => seq >= from);
      return [...groupBy(told, ({ seq, rank }) => islandKey(periods, seq, rank.node)).values()]
        .flatMap(folded)
        .map((starts) => this.entryOf(world, isShared ? 0 : slot, starts));
    });
  }

  private entryOf(world: World, slot: number, starts: readonly Start[]): StoryEntry {
    const [first, last, count, nodes] = [starts[0]!, starts.at(-1)!, starts.length, nodesOf(starts)];
    const ranks = starts.map(({ rank }) => rank).sort(compareRanks);
    const place = this.phases.isShared ? '' : slotSuffix(world, slot);
    const claim = { slot, nodes, from: ranks[0]!, rank: ranks.at(-1)!, count, since: first.seq, until: last.seq };
    const { text, claims }: Statement = say`${prepares(claim, this.face)}${place}`;
    // Other entries may fall within a fold. It stands at its first rank, so that the story's times never go back.
    return {
      seq: first.seq,
      at: first.at,
      title: text,
      claims,
      node: nodes.length === 1 ? nodes[0]! : null,
      attemptOf: nodes[0]!,
      tone: 'node',
      ...(count === 1 ? { detail: last.cause } : { span: [first, last] }),
    };
  }

  /** Routine slots must not push a duel out of the story. */
  private forgetOne(): void {
    const older = [...this.duels].slice(0, DUELS_MAX / 2);
    this.duels.delete((older.find(([, all]) => !isContested(all)) ?? older[0]!)[0]);
  }
}

function isContested(all: readonly Start[]): boolean {
  return all.some(({ rank, cause }) => rank.node !== all[0]!.rank.node || cause !== undefined);
}

/** The latest rank keeps its entry, since it may be the one that gets through. */
function folded(starts: readonly Start[]): Start[][] {
  const most = nodesOf(starts).length > 1 ? NAMED_MAX : NAMED_ALONE_MAX;
  return starts.length > most ? [starts.slice(0, -1), starts.slice(-1)] : starts.map((one) => [one]);
}

function nodesOf(starts: readonly Start[]): NodeId[] {
  return [...new Set(starts.map(({ rank }) => rank.node))].sort((a, b) => a - b);
}
