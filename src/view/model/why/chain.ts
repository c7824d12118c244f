/** Follows a forced value back from vote to earlier vote, to the proposer that was free to pick it. */
import { phrase, say, type ClaimFields, type Statement } from '#protocols/kit/face/claim.ts';
import { inRank, readable, type Face } from '#protocols/kit/face/face.ts';
import { promisesIn, type PhasePromise } from '#protocols/kit/face/phases.ts';
import { wantedValue } from '#protocols/kit/face/phrases.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { sizesIn } from '#protocols/program/labels/quorums.ts';
import { compareRanks, sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import type { Flight, Sign, DiagramStep } from '#view/picture/diagram/trace.ts';
import { Reader } from '#util/codec.ts';
import { pluralOf } from '#util/plural.ts';
import { faceIn } from '../cluster.ts';
import { reportedItsVote, valueInSentence } from '../headline/phases.ts';
import { namesOf, reasonOf, type Reason, type WhyContext } from './reason.ts';

/** A longer chain keeps this many links at each end. */
const END_LINKS = 4;

/** What a proposer knew when it asked for votes. */
export interface ProposerKnowledge {
  /** The promises that had reached it, in order of arrival. */
  readonly promises: readonly Flight[];
  /** Their senders, and the proposer itself if it promised without a packet. */
  readonly promisers: readonly NodeId[];
  /** Whether they left it the choice of a value. */
  readonly isFree: boolean;
  /** The highest vote that they reported or that it held itself, and the moment of that vote, if the trace has it. */
  readonly highest: {
    readonly node: NodeId;
    readonly rank: Rank;
    readonly value: string;
    readonly vote?: Sign | undefined;
  } | null;
}

export const reportedVote = phrase(
  'reported',
  ({ nodes, vote }, face: Face) =>
    `${namesOf(nodes)} reported ${vote === null ? 'no earlier vote' : `a vote ${inRank(face, vote)}`}`,
);
const hadTo = phrase(
  'forced',
  ({ rank, value }, face: Face) =>
    `${nameOf(rank.node)} had to ask for ${valueInSentence(face, value)} ${inRank(face, rank)}`,
);
export const askedFor = phrase(
  'proposed',
  ({ rank, value }, face: Face, verb: string) =>
    `${nameOf(rank.node)} ${verb} ${valueInSentence(face, value)} ${inRank(face, rank)}`,
);
export const hadVoted = phrase(
  'voted',
  ({ nodes, value, rank }, face: Face, isOwn: boolean, had: string) =>
    `${isOwn ? 'it' : namesOf(nodes)} ${had}${face.words.held} ${readable(face, value)} ${inRank(face, rank!)}`,
);
const wasBound = phrase('forced', (_, gaveUp: boolean) => (gaveUp ? 'it had to' : 'it could ask for nothing else'));
const wasGiven = phrase(
  'voted',
  ({ nodes, rank }, face: Face) => `The vote of ${namesOf(nodes)} ${inRank(face, rank!)} is part of the given state.`,
);

function votesIn({ trace }: WhyContext, slot: number): Sign[] {
  return trace.signs.filter((sign) => sign.type === 'voted' && sign.slot === slot && sign.rank !== null);
}

/** @param call the step in which the proposer of `rank` asked for votes in the slot */
export function knowledgeOf(
  context: WhyContext,
  slot: number,
  rank: Rank,
  call: DiagramStep,
  votes = votesIn(context, slot),
): ProposerKnowledge {
  const { trace, protocol, world } = context;
  const { phases } = faceIn(world);
  const start = trace.signs.findLast(
    ({ type, node, seq }) => type === 'restarted' && node === rank.node && seq < call.seq,
  );
  const covers = (promise: PhasePromise): boolean =>
    sameRank(promise.rank, rank) &&
    (phases!.isShared ? promise.slot <= slot && (promise.next === 0 || slot < promise.next) : promise.slot === slot);
  const toItself = trace.ownPromises.findLast(
    (one) => covers(one) && one.seq > (start?.seq ?? 0) && (one.step ?? one).seq <= call.seq,
  );
  const heard = trace.flights
    .filter(
      ({ to, owner, kind, fate, endSeq }) =>
        to === rank.node &&
        owner === rank.node &&
        fate === 'arrived' &&
        endSeq! <= call.seq &&
        endSeq! > (start?.seq ?? 0) &&
        (protocol.messages[kind]!.family === 'phase1' || phases?.labels !== undefined),
    )
    .sort((a, b) => a.endSeq! - b.endSeq!)
    .flatMap((flight): { flight: Flight; promise: PhasePromise }[] => {
      const promise = promisesIn(phases, protocol.decode(flight.kind, new Reader(flight.body))).find(covers);
      return promise === undefined ? [] : [{ flight, promise }];
    })
    .filter(({ flight }, i, all) => all.findIndex((other) => other.flight.from === flight.from) === i);
  const earlier = votes.filter((sign) => compareRanks(sign.rank!, rank) < 0 && sign.seq < call.seq);
  // A leader reads its own vote from its disk. Any other vote counts only as reported: its voter may have lost it.
  const erased = trace.erasures.findLast(({ node, seq }) => node === rank.node && seq < call.seq)?.seq ?? -1;
  const own = phases?.isShared ? earlier.findLast(({ node, seq }) => node === rank.node && seq > erased) : undefined;
  const reports = [
    ...(own === undefined ? [] : [{ node: own.node, rank: own.rank!, value: own.text }]),
    ...(toItself?.votes ?? []).map((vote) => ({ node: rank.node, rank: vote.rank, value: vote.value })),
    ...heard.flatMap(({ flight, promise }) =>
      promise.votes.flatMap((vote) =>
        vote.slot === slot ? { node: flight.from, rank: vote.rank, value: vote.value } : [],
      ),
    ),
  ];
  const [highest] = reports.sort((a, b) => compareRanks(b.rank, a.rank));
  const vote = highest && earlier.findLast((sign) => sign.node === highest.node && sameRank(sign.rank!, highest.rank));
  const promises = heard.map(({ flight }) => flight);
  const promisers = [...new Set([...(toItself ? [rank.node] : []), ...promises.map(({ from }) => from)])];
  const least = phases?.labels === undefined ? 1 : sizesIn(world.config, world.founders.length).phase1;
  return {
    promises,
    promisers,
    isFree: highest === undefined && promisers.length >= least,
    highest: highest === undefined ? null : { vote, ...highest },
  };
}

/** `, though it wanted blue`; empty if the proposer had no value of its own. */
export function wantedBy(node: NodeId, wanted: string | null, asked: string): Statement {
  return wanted === null
    ? say``
    : say`${wanted === asked ? ':' : ', though'} it wanted ${wantedValue({ node, value: wanted })}`;
}

/** Returns why the highest vote that a proposer knew of bound it, and so on back to the value's first proposer. */
export function bindingReasons(
  context: WhyContext,
  proposal: ClaimFields['proposed'],
  call: DiagramStep,
  { promises, highest }: ProposerKnowledge,
  gaveUp: boolean,
): Reason[] {
  const { node, rank, value, vote } = highest!;
  const isOwn = node === proposal.rank.node;
  const voted = hadVoted({ slot: proposal.slot, nodes: [node], value, rank }, faceIn(context.world), isOwn, 'had ');
  const why = say`${wasBound({ ...proposal, node, vote: rank }, gaveUp)}: ${voted}${isOwn ? '' : ', and said so in its reply'}.`;
  const steps = [vote?.step, ...promises.map(({ sentBy }) => sentBy)];
  const heardAt = promises.length > 0 ? latestOf(promises) : call;
  return [reasonOf(vote ?? heardAt, why, steps, promises), ...(vote ? chainFrom(context, vote) : [])];
}

export function latestOf(flights: readonly Flight[]): { readonly seq: number; readonly at: number } {
  const last = flights.reduce((best, flight) => ((flight.endSeq ?? 0) > (best.endSeq ?? 0) ? flight : best));
  return { seq: last.endSeq ?? last.sentBy?.seq ?? 0, at: last.until };
}

/** Returns why `first`, a vote that forced the chosen value, was for that value, and so on back to its first proposer. */
function chainFrom(context: WhyContext, first: Sign): Reason[] {
  const face = faceIn(context.world);
  const { slot, text: value } = first;
  const votes = votesIn(context, slot);
  const links: Reason[] = [];
  let ending: Reason[] = [];
  for (let vote: Sign | undefined = first; vote !== undefined;) {
    const { step, node } = vote;
    const rank: Rank = vote.rank!;
    if (step === null) {
      if (vote.at === 0) ending = [reasonOf(vote, wasGiven({ slot, nodes: [node], value, rank }, face), [])];
      break;
    }
    // A leader votes in the step that asks for the votes.
    const call: DiagramStep | null =
      step.took?.from === rank.node ? step.took.sentBy : node === rank.node ? step : null;
    if (call === null) break;
    const { promises, promisers: nodes, isFree, highest } = knowledgeOf(context, slot, rank, call, votes);
    const steps = [call, ...promises.map(({ sentBy }) => sentBy)];
    if (highest?.value === value && compareRanks(highest.rank, rank) < 0) {
      const claim = { slot, rank, value, node: highest.node, vote: highest.rank };
      links.push(reasonOf(call, say`${hadTo(claim, face)}: ${reportedItsVote(claim, face)}.`, steps, promises));
      vote = highest.vote;
      continue;
    }
    const asked = askedFor({ slot, rank, value }, face, isFree ? 'was free to ask for' : 'asked for');
    const why = isFree ? say`: ${reportedVote({ slot, rank, nodes, vote: null }, face)}` : '';
    ending = [reasonOf(call, say`${asked}${why}.`, steps, promises), ...requestFor(context, slot, value, call)];
    break;
  }
  if (links.length <= 2 * END_LINKS + 1) return [...links, ...ending];
  const skipped = links.slice(END_LINKS, -END_LINKS);
  const gap: Reason = {
    text: `${skipped.length} more ${pluralOf(face.words.rank)} passed the value on in the same way.`,
    claims: skipped.flatMap(({ claims }) => claims),
    seq: null,
    at: null,
    node: null,
    steps: [],
    flights: [],
  };
  return [...links.slice(0, END_LINKS), gap, ...links.slice(-END_LINKS), ...ending];
}

function requestFor({ trace }: WhyContext, slot: number, value: string, call: DiagramStep): Reason[] {
  const { node } = call;
  const asked = trace.signs.findLast(
    (sign) =>
      sign.type === 'asked' && sign.node === node && sign.slot === slot && sign.text === value && sign.seq <= call.seq,
  );
  return asked === undefined
    ? []
    : [reasonOf(asked, say`${nameOf(node)} was asked to propose ${wantedValue({ node, value })}.`, [asked.step])];
}
