/**
 * What each ballot (attempt) did in a slot, acceptor by acceptor: the facts that the *Ballots* table shows.
 * test/property/view/claims/attempts.ts checks every field.
 */
import { findAttempt, SHARED, type Attempt, type Exchange } from '#cluster/world/attempt-log.ts';
import { isDecided } from '#cluster/world/credits.ts';
import type { LossCause } from '#cluster/events/events.ts';
import { decidedValues } from '#cluster/world/votes.ts';
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import { compareRanks, sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { faceIn } from './cluster.ts';

export interface CastVote {
  readonly rank: Rank;
  readonly value: string;
}

/**
 * What became of a promise. `used`: it reached the proposer before phase 2 began, and `late`: afterwards. `heard`: it
 * reached the proposer, which has not begun phase 2. `abandoned`: it reached the proposer after that had given the ballot
 * up. `unsent`: it is on the disk, but did not leave the acceptor.
 */
export type PromiseFate = 'used' | 'heard' | 'late' | 'abandoned' | 'flying' | 'lost' | 'unsent' | 'given';

interface Grant {
  readonly isSaved: boolean;
  readonly isForgotten: boolean;
}

export type AttemptCell =
  | { readonly state: 'flying' | 'saving' }
  | { readonly state: 'lost'; readonly cause: LossCause }
  /** `isRepeat`: the acceptor had promised this very ballot. */
  | { readonly state: 'ignored'; readonly isRepeat: boolean }
  /** A user's program need not name the `rival`. */
  | { readonly state: 'refused'; readonly rival: Rank | null; readonly isSilent: boolean }
  /** `isLate`: the vote reached the proposer after that had given the ballot up. */
  | ({ readonly state: 'voted'; readonly value: string; readonly isLate?: true } & Grant)
  | ({
      readonly state: 'promised';
      readonly fate: PromiseFate;
      readonly cause: LossCause | null;
      /** `unknown` if the promise says nothing about this slot. */
      readonly report: CastVote | 'unknown' | null;
    } & Grant);

export interface AttemptFacts {
  readonly id: number;
  readonly rank: Rank;
  /** Whether it was on the disks before the run began. */
  readonly isGiven: boolean;
  readonly wanted: string | null;
  /** The value of phase 2, once that has begun. */
  readonly value: string | null;
  /** The highest vote that the proposer had heard of when it began phase 2. Only a faulty proposer departs from it. */
  readonly bound: (CastVote & { readonly voter: NodeId }) | null;
  /** `again`: a quorum voted for the chosen value here too, but later. `conflict`: for a second value. */
  readonly verdict: 'chosen' | 'again' | 'conflict' | null;
  /** The cells of phase 1 and of phase 2, indexed by node. An acceptor that was not asked has none. */
  readonly cells: readonly [readonly (AttemptCell | undefined)[], readonly (AttemptCell | undefined)[]];
}

type AttemptParts = Pick<AttemptFacts, 'bound' | 'cells'> & { readonly first: Attempt['phases'][0] };

/** Every frame asks for the same attempts, of which few have changed. */
const drawn = new WeakMap<Attempt, AttemptParts>();

/** @param withholds whether to leave out `bound` and `verdict` */
export function factsOf(world: World, slot: number, attempt: Attempt, withholds: boolean): AttemptFacts {
  const { id, rank, wanted } = attempt;
  const election = faceIn(world).phases!.isShared ? findAttempt(world.attempts!, SHARED, attempt) : attempt;
  const isOwn = findAttempt(world.attempts!, slot, attempt) !== undefined;
  const proposal = isOwn ? attempt.proposal : null;
  const first = election?.phases[0] ?? [];
  const second = isOwn ? attempt.phases[1] : [];
  const cellsOf = (exchanges: Attempt['phases'][0], phase: Phase) =>
    exchanges.map((one, voter) => one && cellOf(world, { attempt, proposal, slot, phase, voter }, one));
  const known = drawn.get(attempt);
  // While a disk syncs, a cell depends on more than the attempt.
  const isSettled = isOwn && world.saves.waiting.size === 0;
  const parts: AttemptParts =
    isSettled && known?.first === first
      ? known
      : {
          first,
          bound: proposal && boundBy(first, slot, proposal.seq),
          cells: [cellsOf(first, 1), cellsOf(second, 2)],
        };
  if (isSettled && parts !== known) drawn.set(attempt, parts);
  return {
    id,
    rank,
    isGiven: attempt.incarnation === 0,
    wanted,
    value: proposal?.value ?? null,
    bound: withholds ? null : parts.bound,
    verdict: withholds ? null : verdictOf(world, slot, rank, second),
    cells: parts.cells,
  };
}

/** Returns at least the ranks whose verdict is `chosen` or `conflict`. */
export function decidingRanks({ chosen, votes }: World, slot: number): Rank[] {
  const choice = chosen.get(slot);
  if (choice === undefined || votes === null) return [];
  return [choice, ...decidedValues(votes, slot)].flatMap(({ rank }) => rank ?? []);
}

function verdictOf(world: World, slot: number, rank: Rank, accepts: Attempt['phases'][1]): AttemptFacts['verdict'] {
  const { votes } = world;
  const chosen = world.chosen.get(slot);
  if (chosen === undefined || votes === null) return null;
  const decided = decidedValues(votes, slot, rank).filter(({ value }) => accepts.some((one) => one?.value === value));
  const verdicts = decided.map(({ value }) => {
    const isChosen = isDecided(chosen) && value === chosen.value;
    const first = isChosen ? chosen.rank! : decidedValues(votes, slot).find((one) => one.value === value)!.rank;
    // A learner may believe in a value that no quorum chose. The value that one did choose is then no second value.
    const isSecond = !isChosen && (isDecided(chosen) || value !== chosen.alsoChosen?.[0]);
    return !sameRank(first, rank) ? 'again' : isSecond ? 'conflict' : 'chosen';
  });
  // A faulty proposer can have two values chosen in one rank.
  return verdicts.includes('conflict') ? 'conflict' : (verdicts[0] ?? null);
}

/** Of equally high votes, returns the one that the proposer heard of first. */
function boundBy(promises: Attempt['phases'][0], slot: number, before: number): AttemptFacts['bound'] {
  const heard = promises.flatMap((promise, voter) => {
    const report = promise?.reports.find((one) => one.slot === slot);
    return report?.heardAt != null && report.heardAt <= before ? { voter, at: report.heardAt, ...report } : [];
  });
  const [highest] = heard.sort((a, b) => compareRanks(b.rank, a.rank) || a.at - b.at);
  return highest === undefined ? null : { voter: highest.voter, rank: highest.rank, value: highest.value };
}

interface CellPlace {
  readonly attempt: Attempt;
  readonly proposal: Attempt['proposal'];
  readonly slot: number;
  readonly phase: Phase;
  readonly voter: NodeId;
}

function cellOf(world: World, place: CellPlace, exchange: Exchange): AttemptCell {
  const { attempt, slot, phase, voter } = place;
  const { outcome, rival, isSaved, isForgotten, isLate } = exchange;
  if (outcome === 'granted' && phase === 2)
    return { state: 'voted', value: exchange.value!, isSaved, isForgotten, ...(isLate && { isLate }) };
  if (outcome === 'granted') {
    const fate = fateOf(place, exchange);
    const vote = exchange.reports.find((one) => one.slot === slot);
    const isBlind = slot <= exchange.edge || fate === 'unsent' || fate === 'given' || !coversSlot(exchange, slot);
    const report = vote ? { rank: vote.rank, value: vote.value } : isBlind ? 'unknown' : null;
    return {
      state: 'promised',
      fate,
      cause: fate === 'lost' ? exchange.replyLoss : null,
      report,
      isSaved,
      isForgotten,
    };
  }
  if (outcome === 'refused') return { state: 'refused', rival, isSilent: false };
  if (outcome === null) return exchange.flying > 0 ? { state: 'flying' } : { state: 'lost', cause: exchange.loss! };
  const step = world.attempts!.handling.get(voter)?.place;
  const isStep = step?.id === attempt.id && step.phase === phase && (step.slot === slot || step.slot === SHARED);
  if (isStep && world.saves.waiting.has(voter)) return { state: 'saving' };
  if (rival !== null && !sameRank(rival, attempt.rank)) return { state: 'refused', rival, isSilent: true };
  return { state: 'ignored', isRepeat: rival !== null };
}

const coversSlot = ({ until }: Exchange, slot: number): boolean => until === 0 || slot < until;

function fateOf(
  { attempt, proposal }: CellPlace,
  { heardAt, isLate, repliesFlying, replyLoss }: Exchange,
): PromiseFate {
  if (heardAt !== null && isLate) return 'abandoned';
  if (heardAt !== null) return proposal === null ? 'heard' : heardAt <= proposal.seq ? 'used' : 'late';
  if (repliesFlying > 0) return 'flying';
  return replyLoss !== null ? 'lost' : attempt.incarnation === 0 ? 'given' : 'unsent';
}
