import { connected } from '#cluster/network/topology.ts';
import type { VoterOutcome } from '#protocols/kit/face/claim.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import type { Flight, DiagramStep } from '#view/picture/diagram/trace.ts';
import { faceIn } from '../cluster.ts';
import { messageOf, type Campaign } from './campaigns.ts';
import { flightFate, isSent, isStalled, type WhyContext } from './waiting.ts';

export interface VoterResponse {
  readonly node: NodeId;
  readonly stance: VoterOutcome;
  readonly step: DiagramStep | null;
  readonly flights: readonly Flight[];
}

/** A server is omitted if the trace has a gap where its response would be. */
export function responsesTo(known: WhyContext, campaign: Campaign): VoterResponse[] {
  const asked = new Set(campaign.requests.filter(({ sentBy }) => sentBy!.seq < campaign.end).map(({ to }) => to));
  return [...asked].flatMap((node) => responseOf(known, campaign, node) ?? []);
}

function responseOf(known: WhyContext, campaign: Campaign, node: NodeId): VoterResponse | null {
  const { world } = known;
  const { candidacy, end } = campaign;
  const requests = campaign.requests.filter(({ to, sentBy }) => to === node && sentBy!.seq < end);
  const isNomination = candidacy.stage === 'nomination';
  const sent = isNomination
    ? announcements(known, campaign, node)
    : requests.flatMap(
        ({ takenBy, from }) => takenBy?.sent.filter((one) => one.to === from && isSent(world, one)) ?? [],
      );
  if ([...requests, ...sent].some(({ fate }) => fate === 'unknown')) return null;

  const request = messageOf(known, requests[0]!);
  const answers = sent.flatMap((flight) => {
    const lastEntry = () => lastEntryOf(known, flight.sentBy!);
    const answer = faceIn(world).elections!.answer(messageOf(known, flight), { candidacy, request, lastEntry });
    // A "has a leader" refusal that was sent before the campaign began is out of date.
    const isStale = flight.sentSeq < campaign.start.seq && answer !== 'granted' && answer?.rule === 'has leader';
    return answer === null || isStale ? [] : { flight, answer };
  });
  const grants = answers.filter(({ answer }) => answer === 'granted');
  // A vote is final, whereas a nomination can be withdrawn.
  const final = isNomination && campaign.outcome !== 'won' ? answers.at(-1) : (grants[0] ?? answers.at(-1));
  // A nomination is announced unasked, so it is a refusal only if the server has heard of this candidate.
  const wasAsked = requests.some((flight) => flightFate(world, flight) === 'arrived');
  if (final === undefined || (final.answer !== 'granted' && !wasAsked))
    return {
      node,
      stance: { state: silenceOf(known, requests, isNomination ? end : Infinity) },
      step: null,
      flights: requests,
    };
  const stance: VoterOutcome =
    final.answer === 'granted'
      ? {
          state: deliveryOf(
            known,
            grants.map(({ flight }) => flight),
            end,
          ),
        }
      : { state: 'refused', ...final.answer };
  return { node, stance, step: final.flight.sentBy, flights: [...requests, final.flight] };
}

/**
 * Returns a voter's announcements to the candidate since the last restart of either node, because a restart resets the
 * election round.
 */
function announcements({ trace, world }: WhyContext, { start, requests, end }: Campaign, voter: NodeId): Flight[] {
  const since =
    trace.signs.findLast(
      ({ type, node, seq }) => type === 'restarted' && seq <= start.seq && (node === voter || node === start.node),
    )?.seq ?? 0;
  return trace.flights.filter(
    (one) =>
      one.from === voter &&
      one.to === start.node &&
      one.kind === requests[0]!.kind &&
      one.sentSeq > since &&
      one.sentSeq < end &&
      isSent(world, one),
  );
}

function deliveryOf({ world }: WhyContext, grants: readonly Flight[], end: number): VoterOutcome['state'] {
  const arrived = grants.filter((flight) => flightFate(world, flight) === 'arrived');
  if (arrived.length > 0) return arrived.some(({ endSeq }) => endSeq! < end) ? 'granted' : 'grant late';
  if (grants.some((flight) => isStalled(world, flight))) return 'grant stalled';
  return grants.every((flight) => flightFate(world, flight) === 'lost') ? 'grant lost' : 'grant under way';
}

/** Returns why a server gave no answer. @param end the event after which answers are no longer read */
function silenceOf({ trace, world }: WhyContext, requests: readonly Flight[], end: number): VoterOutcome['state'] {
  const arrived = requests.filter((flight) => flightFate(world, flight) === 'arrived');
  if (arrived.length > 0) return arrived.some(({ endSeq }) => endSeq! < end) ? 'silent' : 'request late';
  if (requests.some((flight) => isStalled(world, flight))) return 'request stalled';
  const lost = requests.findLast((flight) => flightFate(world, flight) === 'lost');
  if (lost === undefined) return 'request under way';
  return isLostToCut(trace, lost) ? 'cut off' : lost.cause === 'dead' ? 'down' : 'request lost';
}

/** On a connection, only the first packet is lost at the cut itself. The later ones are lost with the connection. */
function isLostToCut({ flights, partitions }: WhyContext['trace'], { from, to, cause, sentSeq }: Flight): boolean {
  if (cause !== 'broken') return cause === 'cut';
  const groups = partitions.findLast(({ seq }) => seq < sentSeq)?.groups;
  if (groups !== undefined && !connected(groups, from, to)) return true;
  const metCut = (flight: Flight): boolean =>
    flight.cause === 'cut' ||
    (flight.cause === 'broken' && flight.waits?.some((wait) => wait.cause === 'cut') === true);
  const telling = flights.findLast(
    (one) => one.from === from && one.to === to && one.sentSeq <= sentSeq && (one.cause !== 'broken' || metCut(one)),
  );
  return telling !== undefined && metCut(telling);
}

/**
 * Returns the last entry that a node saved before a step; null if a snapshot or a damaged disk may have replaced it.
 */
function lastEntryOf(
  { trace, world, protocol }: WhyContext,
  { node, seq }: DiagramStep,
): { slot: number; rank: Rank } | null {
  const last = trace.signs.findLast((sign) => sign.type === 'voted' && sign.node === node && sign.seq < seq);
  if (last === undefined || world.breach !== null || trace.erasures.some((one) => one.node === node)) return null;
  const hadSnapshot = trace.flights.some(
    ({ to, kind, takenBy }) =>
      to === node &&
      takenBy !== null &&
      takenBy.seq > last.seq &&
      takenBy.seq < seq &&
      protocol.messages[kind]!.name.includes('snapshot'),
  );
  return hadSnapshot ? null : { slot: last.slot, rank: last.rank! };
}
