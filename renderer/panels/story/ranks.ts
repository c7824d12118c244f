/** The story's entries about ranks: every rank of a duel, and each value that an earlier vote forced. */
import type { RunEvent } from '#engine/cluster/events/events.ts';
import type { World } from '#engine/cluster/world/world.ts';
import { joined, phrase, say, type Statement } from '#kit/face/claim.ts';
import type { Face } from '#kit/face/face.ts';
import type { PhaseReader, PhaseRequest } from '#kit/face/phases.ts';
import { shortList, wantedValue } from '#kit/face/phrases.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#kit/protocol.ts';
import { sameRank, type Rank } from '#kit/votes/rank.ts';
import { Reader } from '#util/codec.ts';
import { pluralOf } from '#util/plural.ts';
import { forcingOf, mustPropose, reportedItsVote, slotSuffix, valueInSentence } from '#view/model/phases.ts';
import { AttemptList } from '#view/model/attempt-list.ts';
import type { StoryEntry } from './entries.ts';

/** A duel keeps an entry for this many of its first ranks and of its latest. Those between fold into one. */
const FIRST_MAX = 4;
const LATEST_MAX = 8;
/** From this many retries of one node in a row, they share an entry. */
const RETRIES_FOLDED_MIN = 3;
const DUELS_MAX = 30;
/** A new leader may have to repeat many slots. Its note says up to which. */
const FORCED_PER_RANK_MAX = 3;

/** Consecutive ranks of one slot, which share an entry. */
interface Stretch {
  readonly first: Start;
  readonly last: Start;
  readonly count: number;
  readonly nodes: readonly NodeId[];
}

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
  private readonly duels = new Map<number, Stretch[]>();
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
    all.push({ first: start, last: start, count: 1, nodes: [rank.node] });
    const own = all.slice(all.findLastIndex(({ nodes }) => String(nodes) !== String(rank.node)) + 1);
    // A node's first rank after a rival's keeps its entry, which says who overtook it. So does its latest, which may
    // be the one that gets through.
    const retries = own.slice(1, -1);
    if (retries.reduce((sum, { count }) => sum + count, 0) >= RETRIES_FOLDED_MIN)
      all.splice(-retries.length - 1, retries.length, retries.reduce(merged));
    if (all.length > FIRST_MAX + 1 + LATEST_MAX) all.splice(FIRST_MAX, 2, merged(all[FIRST_MAX]!, all[FIRST_MAX + 1]!));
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
  entries(world: World, hasWon: (rank: Rank) => boolean): StoryEntry[] {
    const isNeeded = ({ count, last }: Stretch): boolean => this.phases.isShared && (count > 1 || !hasWon(last.rank));
    return [...this.duels].flatMap(([slot, all]) =>
      (isContested(all) ? all : all.filter(isNeeded)).map((one) =>
        this.entryOf(world, this.phases.isShared ? 0 : slot, one),
      ),
    );
  }

  private entryOf(world: World, slot: number, { first, last, count, nodes }: Stretch): StoryEntry {
    const place = this.phases.isShared ? '' : slotSuffix(world, slot);
    const claim = { slot, nodes, from: first.rank, rank: last.rank, count, since: first.seq, until: last.seq };
    const { text, claims }: Statement = say`${prepares(claim, this.face)}${place}`;
    // Other entries may fall within a fold. It stands at its first rank, so that the story's times never go back.
    return {
      seq: first.seq,
      at: first.at,
      title: text,
      claims,
      node: nodes.length === 1 ? nodes[0]! : null,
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

function isContested(all: readonly Stretch[]): boolean {
  return new Set(all.flatMap(({ nodes }) => nodes)).size > 1 || all.some(({ last }) => last.cause !== undefined);
}

function merged(a: Stretch, b: Stretch): Stretch {
  const nodes = [...new Set([...a.nodes, ...b.nodes])].sort((x, y) => x - y);
  return { first: a.first, last: b.last, count: a.count + b.count, nodes };
}
