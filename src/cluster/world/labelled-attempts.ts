/**
 * Fills the log of ballots for a user's program. Its disk says nothing to Synod, so its labels give the promises and
 * votes, and its packets only tell what arrived.
 */
import type { LabelledPhase, PhaseRequest } from '#protocols/kit/face/phases.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import { kitNamed } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import type { RunEvent } from '../events/events.ts';
import {
  addAttempt,
  changeAttempt,
  changeExchange,
  latestAttempt,
  partsOf,
  type AttemptLog,
  type ExchangePlace,
  type TrackedPacket,
} from './attempt-log.ts';
import { depart, placeOf, wantedBy, withPage } from './attempts.ts';
import type { World } from './world-types.ts';

type EventOfType<Type extends RunEvent['type']> = Extract<RunEvent, { type: Type }>;

/** Nothing shows whether a program has saved, so no cell may say that it has not. */
const GRANTED = { outcome: 'granted', rival: null, isSaved: true, isForgotten: false } as const;

/** Call before the rest of the world takes the event. It ignores a built-in protocol. */
export function trackLabelledAttempts(world: World, log: AttemptLog, event: EventOfType<'label' | 'send'>): void {
  const { machine, face } = kitNamed(world.protocol);
  const { labels } = face.phases!;
  if (labels === undefined) return;
  if (event.type === 'send')
    return sent(world, log, event, labels.inMessage(machine.decode(event.kind, new Reader(event.body))));
  const said = labels.inEvent(event);
  if (said !== null) labelled(world, log, event, said);
}

function sent(world: World, log: AttemptLog, event: EventOfType<'send'>, all: readonly LabelledPhase[]): void {
  const { node, to, seq } = event;
  const [first, ...riders] = all.flatMap((message): TrackedPacket | [] => {
    if (message.type === 'request') return { message, place: requestPlace(world, log, message, to, seq) };
    if (message.type !== 'promise' || to !== message.rank.node) return [];
    return { message, place: replyPlace(world, log, { ...message, type: 'request', phase: 1 }, node, seq) };
  });
  if (first !== undefined) depart(log, event.packet, { ...first, riders });
}

function labelled(world: World, log: AttemptLog, { node, seq }: EventOfType<'label'>, said: LabelledPhase): void {
  const { rank, slot, how } = said;
  const first = { type: 'request', phase: 1, rank, slot } as const;
  if (said.type === 'request') {
    // A label from before a crash does not use its rank again.
    (how === 'saved' ? replyPlace : requestPlace)(world, log, said, node, seq);
  } else if (said.type === 'promise') {
    const heardAt = how === 'own' && node === rank.node ? seq : null;
    changeExchange(log, replyPlace(world, log, first, node, seq), (before) =>
      before.heardAt === null ? { ...GRANTED, ...withPage(before, said, heardAt), heardAt } : {},
    );
  } else if (said.type === 'vote') {
    const { value } = said.cast!;
    changeExchange(log, replyPlace(world, log, { ...first, phase: 2, value }, node, seq), () => ({
      ...GRANTED,
      value,
    }));
  } else {
    const latest = latestAttempt(log, slot, rank);
    const own = latest && ({ slot, id: latest.id, rank, phase: latest.proposal ? 2 : 1, voter: node } as const);
    const place = requestsAt(log, node, first)[0]?.place ?? (how === 'own' ? own : undefined);
    if (place === undefined) return;
    changeExchange(log, place, ({ outcome, rival }) =>
      outcome === 'granted' ? {} : { outcome: 'refused', rival: said.rival ?? rival },
    );
  }
}

/** A second value in one rank gets a column of its own. */
function requestPlace(world: World, log: AttemptLog, request: PhaseRequest, voter: NodeId, seq: number): ExchangePlace {
  const { rank, slot } = request;
  const latest = latestAttempt(log, slot, rank);
  const isCurrent = latest?.incarnation === world.nodes.get(rank.node)?.incarnation;
  if (request.phase === 2 && isCurrent && latest?.proposal && latest.proposal.value !== request.value) {
    const again = { ...latest, id: seq, wanted: wantedBy(world, rank.node, slot), proposal: null };
    addAttempt(log, slot, { ...again, phases: [[], []] }, world.chosen.get(slot)?.rank ?? null);
  }
  return placeOf(world, log, request, voter, seq);
}

/** Returns the place of a reply. Its request may be that of an earlier step, or may never have been labelled. */
function replyPlace(world: World, log: AttemptLog, request: PhaseRequest, voter: NodeId, seq: number): ExchangePlace {
  const { rank, slot, phase } = request;
  const taken = requestsAt(log, voter, request).find(({ place }) => place.phase === phase);
  if (taken !== undefined) return taken.place;
  const latest = latestAttempt(log, slot, rank);
  if (latest === undefined) return placeOf(world, log, request, voter, seq);
  if (request.phase === 2)
    changeAttempt(log, slot, latest, (one) => ({ ...one, proposal: one.proposal ?? { value: request.value, seq } }));
  return { slot, id: latest.id, rank, phase, voter };
}

/** Returns the requests of a rank that a node took in its latest step. */
function requestsAt(log: AttemptLog, node: NodeId, { rank, slot }: PhaseRequest): TrackedPacket[] {
  const taken = log.handling.get(node);
  return (taken ? partsOf(taken) : []).filter(
    ({ message }) => message.type === 'request' && message.slot === slot && sameRank(message.rank, rank),
  );
}
