/** Finds a run's elections in its packets: the candidates, times and outcomes. */
import type { EventPlace } from '#cluster/events/events.ts';
import type { Candidacy } from '#protocols/kit/face/election.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import type { Flight, DiagramStep } from '#view/picture/diagram/trace.ts';
import { Reader } from '#util/codec.ts';
import { faceIn } from '../cluster.ts';
import { leaderOf } from '../leader.ts';
import { quorumsOf, votersOf } from '../voters.ts';
import { candidateInputs } from './candidate-inputs.ts';
import { isSent, type WhyContext } from './waiting.ts';

export interface Campaign {
  readonly candidacy: Candidacy;
  /** The campaign's first step, whose event number identifies it. */
  readonly start: DiagramStep;
  readonly requests: Flight[];
  outcome: 'won' | 'lost' | 'crashed' | 'open';
  /** The event that ended the campaign; `Infinity` if there is none. */
  end: number;
  /** The victory or the crash. No event marks a defeat, which can come long before the packet that shows it. */
  decidedBy?: EventPlace;
  /** The pre-vote or nomination that led to this campaign. */
  readonly prelude: Campaign | null;
}

const decoded = new WeakMap<Flight, unknown>();

export function messageOf({ protocol }: WhyContext, flight: Flight): unknown {
  if (!decoded.has(flight)) decoded.set(flight, protocol.decode(flight.kind, new Reader(flight.body)));
  return decoded.get(flight);
}

/**
 * Returns the campaigns up to the world's moment, oldest first.
 * @param slot matters only to a protocol that holds separate elections for each slot
 */
export function campaignsOf(known: WhyContext, slot: number): Campaign[] {
  const { trace, world, protocol } = known;
  const reader = faceIn(world).elections;
  if (reader === undefined) return [];
  const isRead = protocol.messages.map(({ name }) => reader.kinds.includes(name));
  const all: Campaign[] = [];
  const latest = new Map<NodeId, Campaign>();
  const spans = trace.spans.toSorted((a, b) => b.seq - a.seq);

  function close(node: NodeId, outcome: Campaign['outcome'] | null, end: number, at = 0): void {
    const campaign = latest.get(node);
    if (outcome === null || campaign?.outcome !== 'open') return;
    Object.assign(campaign, { outcome, end });
    const grant = outcome === 'won' && !protocol.leaders ? decidingGrant(known, campaign) : undefined;
    if (outcome !== 'lost') campaign.decidedBy = grant ?? { seq: end, at };
  }

  function catchUp(until: number): void {
    while ((spans.at(-1)?.seq ?? Infinity) < until) {
      const { type, node, seq, from } = spans.pop()!;
      close(node, type === 'leads' ? 'won' : 'crashed', seq, from);
      if (type === 'down') latest.delete(node);
    }
  }

  for (const flight of trace.flights) {
    if (!isRead[flight.kind] || !isSent(world, flight)) continue;
    const { from, sentSeq, sentAt } = flight;
    const start = flight.sentBy!;
    catchUp(sentSeq);
    const message = messageOf(known, flight);
    const candidacy = reader.request(message, from);
    const last = latest.get(from);
    if (last !== undefined && candidacy !== null && continues(last, candidacy, start)) last.requests.push(flight);
    // By hand, a request can be duplicated after the next campaign has begun.
    else if (flight.isCopy)
      all
        .findLast((one) => candidacy !== null && one.requests.some(({ sentBy }) => sentBy === start))
        ?.requests.push(flight);
    else if (candidacy === null)
      close(from, (last && reader.outcome?.(message, last.candidacy)) ?? null, sentSeq, sentAt);
    else if (candidacy.slot === 0 || candidacy.slot === slot) {
      const prelude = last !== undefined && leadsTo(last, candidacy, start) ? last : null;
      close(from, prelude === null ? 'lost' : 'won', sentSeq, sentAt);
      // A leader's repeated request to a server that joined later is not a new election.
      if (
        world.terms.some((term) => term.seq < start.seq && (term.untilSeq ?? Infinity) > sentSeq && term.node === from)
      )
        continue;
      all.push({ candidacy, start, requests: [flight], outcome: 'open', end: Infinity, prelude });
      latest.set(from, all.at(-1)!);
    }
  }
  catchUp(world.seq);
  for (const [node, { candidacy, requests }] of latest) {
    // A user's program may go on with a ballot after it has learned the value.
    if (faceIn(world).isOpaque && requests.some((one) => isUnderWay(known, one))) continue;
    const view = world.nodes.get(node)?.view;
    // A node's view lags one step while the node waits for its disk.
    if (!world.saves.waiting.has(node) && (view == null || !reader.isStillCandidate(view, candidacy)))
      close(node, 'lost', Infinity);
  }
  for (const campaign of all) endAtDefeat(known, campaign);
  const preludes = new Set(all.map(({ prelude }) => prelude));
  return all.filter((campaign) => !preludes.has(campaign));
}

/** Whether a request, or a reply to it, is in flight. */
function isUnderWay({ world }: WhyContext, request: Flight): boolean {
  const replies = request.takenBy?.sent.filter(({ to }) => to === request.from) ?? [];
  return [request, ...replies].some(({ packet }) => world.packets.has(packet));
}

/** Moves the end of a failed campaign back to where the candidate gave up, since later votes did not count. */
function endAtDefeat(known: WhyContext, campaign: Campaign): void {
  const { world } = known;
  const { candidacy, start, requests, outcome, end } = campaign;
  if (outcome === 'won' || outcome === 'open') return;
  const defeat = faceIn(world).elections!.givesUpAt?.(
    candidateInputs(known, (flight) => messageOf(known, flight), start.node, start, Math.min(end, world.seq)),
    candidacy,
  );
  if (defeat === undefined) return;
  // A slow disk can hold requests back until after the defeat.
  const lastSent = requests.findLast(({ isCopy }) => !isCopy)!.sentSeq;
  campaign.end = Math.min(end, Math.max(defeat.seq, lastSent + 1));
  campaign.outcome = 'lost';
  delete campaign.decidedBy;
}

/**
 * Whether a request belongs to an existing campaign. Vote requests can be repeated, but each pre-vote round is a new
 * campaign.
 */
function continues(
  { candidacy, start, outcome }: Campaign,
  { stage, rank, slot }: Candidacy,
  step: DiagramStep,
): boolean {
  if (stage !== candidacy.stage || slot !== candidacy.slot || !sameRank(rank, candidacy.rank)) return false;
  return stage === 'pre-vote' ? step === start : outcome !== 'lost';
}

function leadsTo({ candidacy, outcome, requests }: Campaign, { stage }: Candidacy, step: DiagramStep): boolean {
  if (stage !== 'vote' || candidacy.stage === 'vote' || outcome === 'lost') return false;
  // A pre-vote leads to an election only if the election starts in the step that sent the pre-vote or received a reply
  // to it. An election from a leadership transfer skips the pre-vote.
  return (
    candidacy.stage === 'nomination' ||
    step === requests[0]!.sentBy ||
    step.took?.sentBy?.took?.kind === requests[0]!.kind
  );
}

/** Returns the campaign that *Why?* explains by default: the leader's, else the latest open one, else the latest. */
export function currentCampaign({ world }: WhyContext, campaigns: readonly Campaign[]): Campaign | undefined {
  const leader = leaderOf(world);
  const open = campaigns.filter(({ outcome }) => outcome === 'open');
  return (
    campaigns.findLast(({ candidacy, outcome }) => outcome === 'won' && candidacy.rank.node === leader?.node) ??
    open.findLast(({ candidacy }) => candidacy.stage === 'vote') ??
    open.at(-1) ??
    campaigns.at(-1)
  );
}

/** Returns the arrival that completed a proposer's quorum. By hand, phase 2 can begin many steps later. */
function decidingGrant({ world, protocol }: WhyContext, { requests, end }: Campaign): EventPlace | undefined {
  const grants = requests
    .flatMap(({ takenBy }) => takenBy?.sent ?? [])
    .filter(
      ({ kind, takenBy }) => protocol.messages[kind]!.family === 'phase1' && takenBy !== null && takenBy.seq < end,
    )
    .sort((a, b) => a.takenBy!.seq - b.takenBy!.seq);
  const voters = grants.map(({ from }) => from);
  return (
    grants.find((_, at) => isQuorum(quorumsOf(world), 1, votersOf(world), voters.slice(0, at + 1)))?.takenBy ??
    undefined
  );
}

/** Words the moment beside a campaign's result: that of the result or, if it has none, when the campaign began. */
export function campaignTime({ start, outcome, decidedBy }: Campaign, textOf: (event: EventPlace) => string): string {
  return decidedBy ? textOf(decidedBy) : `${outcome === 'open' ? 'since' : 'began at'} ${textOf(start)}`;
}
