/** Folds prepares, promises, accepts and the acceptors' saves into the world's log of ballots (attempt-log.ts). */
import type { PhasePromise, PhaseReader, PhaseRequest } from '#protocols/kit/face/phases.ts';
import { keyWithActor, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { compareRanks, sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { allKits } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import { BELIEFS_ENTRY, type Belief } from '#protocols/kit/mutants/belief.ts';
import { itemAt, type SharedList } from '#util/shared-list.ts';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import { attemptSummaries, hasNode } from './attempt-search.ts';
import { isStep, type LossCause, type RunEvent } from '../events/events.ts';
import {
  addAttempt,
  changeAttempt,
  changeExchange,
  exchangeAt,
  findAttempt,
  latestAttempt,
  partsOf,
  SHARED,
  type Attempt,
  type AttemptLog,
  type Exchange,
  type ExchangePlace,
  type TrackedPacket,
} from './attempt-log.ts';
import { giveUp, giveUpLatest, isGivenUp } from './given-up.ts';
import { forkNodeDisk, readableRecordsOf, restartNodeDisk, type NodeDisk } from './node-disk.ts';
import { readerOf } from './votes.ts';
import type { World } from './world-types.ts';

type EventOfType<Type extends RunEvent['type']> = Extract<RunEvent, { type: Type }>;

const tracked = new Map(allKits.filter(({ face }) => face.phases !== undefined).map((kit) => [kit.machine.name, kit]));
const phasesOf = ({ protocol }: World): PhaseReader => tracked.get(protocol)!.face.phases!;
const homeOf = (world: World, slot: number): number => (phasesOf(world).isShared ? SHARED : slot);
const GRANTED = { outcome: 'granted', rival: null } as const;

export function createAttemptLog(protocol: string): AttemptLog | null {
  return tracked.has(protocol) ? { slots: new Map(), packets: new Map(), handling: new Map(), forgottenUpTo: 0 } : null;
}

/** Call before the rest of the world takes the event. */
export function trackAttempts(world: World, log: AttemptLog, event: RunEvent): void {
  // A slow disk's sync continues the step that waited for it.
  if (isStep(event.type) && event.type !== 'synced' && 'node' in event) log.handling.delete(event.node);
  if (event.type === 'send') sent(world, log, event);
  else if (event.type === 'duplicate') {
    const original = log.packets.get(event.of);
    if (original !== undefined) depart(log, event.packet, original);
  } else if (event.type === 'deliver' || event.type === 'lost') {
    const packet = log.packets.get(event.packet);
    if (packet === undefined) return;
    log.packets.delete(event.packet);
    // The first part goes last, so that it is the one being handled, with its riders.
    for (const part of partsOf(packet).reverse()) {
      const { place, message } = part;
      if (event.type === 'lost') lost(log, part, event.cause);
      else if (message.type === 'request') arrived(world, log, { ...part, message });
      else if (message.type === 'promise') heard(log, { place, message }, event.seq);
      else if (message.type === 'refusal') giveUp(world, log, homeOf(world, place.slot), place);
      else changeExchange(log, place, ({ isLate }) => ({ isLate: isLate ?? isGivenUp(log, place) }));
    }
  } else if (event.type === 'cancelTimer' && event.name === phasesOf(world).termTimer)
    giveUpLatest(world, log, SHARED, event.node);
  else if (event.type === 'crash') crashed(world, log, event);
  else if (event.type === 'request' && world.byHand) requested(world, log, event);
  else if (event.type === 'start' && event.disk !== 'new') restarted(world, log, event);
  else if (event.type === 'standing' && event.key === BELIEFS_ENTRY) reported(world, log, event);
  else if (event.type === 'handDone') endRestart(log);
}

function sent(world: World, log: AttemptLog, { node, to, kind, body, packet, seq }: EventOfType<'send'>): void {
  if (phasesOf(world).labels !== undefined) return;
  const protocol = tracked.get(world.protocol)!.machine;
  const { family } = protocol.messages[kind]!;
  if (family !== 'phase1' && family !== 'phase2' && family !== 'refuse') return;
  const message = phasesOf(world).read(protocol.decode(kind, new Reader(body)));
  if (message === null) return;
  if (message.type === 'request') {
    const place = placeOf(world, log, message, to, seq);
    if (place.id === seq) giveUpLatest(world, log, place.slot, node, message.rank);
    return depart(log, packet, { place, message });
  }
  const request = log.handling.get(node);
  if (request === undefined || !sameRank(request.message.rank, message.rank)) return;
  const { place } = request;
  if (to === message.rank.node) {
    if (message.type !== 'promise') log.packets.set(packet, { place, message });
    if (message.type !== 'refusal' && to !== node) giveUpLatest(world, log, place.slot, node, message.rank);
  }
  if (message.type === 'refusal') {
    changeExchange(log, place, ({ outcome }) =>
      outcome === 'granted' ? {} : { outcome: 'refused', rival: message.rival! },
    );
  } else if (message.type === 'vote' && request.message.phase === 2) {
    const { value } = request.message;
    changeExchange(log, place, (before) => (before.outcome === 'granted' ? {} : { value, ...GRANTED }));
  } else if (message.type === 'promise' && place.phase === 1) {
    // A voter repeats a promise without saving it again.
    const stored = promiseOn(world, world.nodes.get(node)!.storage, message.slot);
    const isSaved = stored !== null && sameRank(stored, message.rank);
    changeExchange(log, place, (before) =>
      before.heardAt === null && before.cursor === 0 ? { isSaved, ...GRANTED, ...withPage(before, message, null) } : {},
    );
    depart(log, packet, { place, message });
  }
}

export function depart(log: AttemptLog, packet: number, tracked: TrackedPacket): void {
  log.packets.set(packet, tracked);
  for (const { place, message } of partsOf(tracked)) {
    if (message.type === 'request') changeExchange(log, place, ({ flying }) => ({ flying: flying + 1 }));
    else if (message.type === 'promise')
      changeExchange(log, place, ({ repliesFlying }) => ({ repliesFlying: repliesFlying + 1 }));
  }
}

function lost(log: AttemptLog, { place, message }: TrackedPacket, cause: LossCause): void {
  if (message.type === 'request') changeExchange(log, place, ({ flying }) => ({ flying: flying - 1, loss: cause }));
  else if (message.type === 'promise')
    changeExchange(log, place, ({ repliesFlying }) => ({ repliesFlying: repliesFlying - 1, replyLoss: cause }));
}

function arrived(world: World, log: AttemptLog, request: TrackedPacket<PhaseRequest>): void {
  const { place, message } = request;
  log.handling.set(place.voter, request);
  const promised = promiseOn(world, world.nodes.get(place.voter)!.storage, message.slot);
  const rival = promised !== null && compareRanks(promised, message.rank) >= place.phase - 1 ? promised : null;
  changeExchange(log, place, ({ flying, outcome }) =>
    outcome === 'granted' || outcome === 'refused'
      ? { flying: flying - 1 }
      : { flying: flying - 1, outcome: 'arrived', rival },
  );
}

function heard(log: AttemptLog, { place, message }: TrackedPacket<PhasePromise>, seq: number): void {
  const hear = (before: Exchange): Partial<Exchange> =>
    before.heardAt !== null || (before.cursor !== 0 && before.cursor !== message.slot)
      ? {}
      : { cursor: message.next, heardAt: message.next ? null : seq, ...GRANTED, ...withPage(before, message, seq) };
  changeExchange(log, place, (before) => ({
    repliesFlying: before.repliesFlying - 1,
    ...(before.heardAt === null && { isLate: isGivenUp(log, place) }),
    ...hear(before),
  }));
  // A proposer that uses a rank again cannot tell the promises of its earlier use from new ones.
  const latest = latestAttempt(log, place.slot, message.rank);
  if (latest === undefined || latest.id === place.id) return;
  const isSaved = exchangeAt(log, place)?.isSaved ?? true;
  changeExchange(log, { ...place, id: latest.id }, (before) => ({
    isSaved: before.isSaved || isSaved,
    ...hear(before),
  }));
}

/** Returns a promise's reports after a page: those that the proposer has heard already, and the page's. */
export function withPage(
  before: Exchange,
  { votes, slot, edge, next }: PhasePromise,
  heardAt: number | null,
): Partial<Exchange> {
  const reports = [...(before.cursor === 0 ? [] : before.reports), ...votes.map((vote) => ({ heardAt, ...vote }))];
  return { reports, until: next, edge: Math.max(edge, before.cursor === 0 ? slot - 1 : before.edge) };
}

/** Returns the place of a request that its proposer makes now, and begins the attempt or its phase 2 if need be. */
export function placeOf(
  world: World,
  log: AttemptLog,
  request: PhaseRequest,
  voter: NodeId,
  seq: number,
): ExchangePlace {
  const { phase, rank, slot } = request;
  const { isShared } = phasesOf(world);
  const incarnation = world.nodes.get(rank.node)?.incarnation ?? 0;
  const home = homeOf(world, slot);
  const latest = latestAttempt(log, home, rank);
  const id = latest?.incarnation === incarnation ? latest.id : seq;
  const begin = (at: number): void => {
    if (findAttempt(log, at, { id, rank })) return;
    const wanted = wantedBy(world, rank.node, slot);
    const attempt: Attempt = { id, rank, incarnation, first: slot, wanted, proposal: null, phases: [[], []] };
    addAttempt(log, at, attempt, world.chosen.get(at)?.rank ?? null);
  };
  begin(home);
  if (phase === 1) return { slot: home, id, rank, phase, voter };
  if (isShared) begin(slot);
  const proposal = { value: request.value, seq };
  for (const at of new Set([home, slot])) {
    if (findAttempt(log, at, { id, rank })?.proposal !== null) continue;
    changeAttempt(log, at, { id, rank }, (one) => ({
      ...one,
      proposal,
      wanted: one.wanted ?? wantedBy(world, rank.node, slot),
    }));
  }
  return { slot, id, rank, phase, voter };
}

export function wantedBy(world: World, proposer: NodeId, slot: number): string | null {
  const { wanted } = phasesOf(world);
  if (wanted === undefined) return null;
  for (const { node, body } of world.requests.values()) {
    const asked = node === proposer ? wanted(JSON.parse(body)) : null;
    if (asked?.slot === slot) return asked.value;
  }
  return null;
}

/** By hand, the user can name the value of a ballot that has begun. */
function requested(world: World, log: AttemptLog, { node, body }: EventOfType<'request'>): void {
  const asked = phasesOf(world).wanted?.(JSON.parse(body));
  if (asked?.round === undefined) return;
  const attempt = latestAttempt(log, asked.slot, { round: asked.round, node });
  if (attempt?.proposal === null && attempt.incarnation === world.nodes.get(node)!.incarnation)
    changeAttempt(log, asked.slot, attempt, (one) => ({ ...one, wanted: asked.value }));
}

/** Takes the records that a disk has reported as saved. Call before the world's copy of the disk takes them. */
export function trackSavedAttempts(
  world: World,
  log: AttemptLog,
  { node, seq, type }: EventOfType<'given' | 'save' | 'synced'>,
  records: readonly Saved[],
): void {
  const reader = readerOf(world.protocol)!;
  const { isShared } = phasesOf(world);
  const request = log.handling.get(node);
  const grant = (place: ExchangePlace, rest: Partial<Exchange> = {}): void =>
    changeExchange(log, place, () => ({ isSaved: true, isForgotten: false, ...GRANTED, ...rest }));
  for (const record of records) {
    if (record.value === null) continue;
    const slot = reader.slotOf(record);
    const vote = slot === 0 ? null : reader.voteOf(record);
    const promised = isShared === (slot === 0) ? (reader.promiseOf?.(record) ?? null) : null;
    const answers = (phase: number, rank: Rank): boolean =>
      request?.place.phase === phase && request.place.slot === slot && sameRank(request.message.rank, rank);
    if (vote !== null) {
      const [{ rank }, value] = [vote, reader.valueOf(vote.command)];
      if (type === 'given') grant(givenPlace(world, log, slot, rank, node, value), { value });
      else if (answers(2, rank)) grant(request!.place, { value });
      else if (isShared && rank.node === node)
        grant(placeOf(world, log, { type: 'request', phase: 2, rank, slot, value }, node, seq), { value });
      else savedLate(log, slot, rank, node, value);
    }
    if (promised === null || promised.round === 0) continue;
    if (type === 'given') {
      // A vote raises the promise too, so it is no evidence of a request of phase 1.
      if (vote === null || !sameRank(vote.rank, promised)) grant(givenPlace(world, log, slot, promised, node, null));
    } else if (answers(1, promised)) grant(request!.place);
    else if (isShared && promised.node === node) {
      const first = world.nodes.get(node)!.applied + 1;
      const place = placeOf(world, log, { type: 'request', phase: 1, rank: promised, slot: first }, node, seq);
      grant(place, { heardAt: seq, reports: ownVotes(world, node, first, seq), edge: first - 1 });
    }
  }
}

/** A faulty acceptor may keep a vote in memory, and save it only along with a later promise. */
function savedLate(log: AttemptLog, slot: number, rank: Rank, voter: NodeId, value: string): void {
  const attempt = latestAttempt(log, slot, rank);
  const vote = attempt?.phases[1][voter];
  if (vote?.value === value && !vote.isSaved)
    changeExchange(log, { slot, id: attempt!.id, rank, phase: 2, voter }, () => ({ isSaved: true }));
}

/** Returns the place of a promise, or of a vote for `value`, that was on a disk before the run began. */
function givenPlace(world: World, log: AttemptLog, slot: number, rank: Rank, voter: NodeId, value: string | null) {
  // Given attempts have no event of their own, so their IDs are negative and follow from the rank.
  const id = -keyWithActor(rank.round, rank.node);
  if (latestAttempt(log, slot, rank) === undefined)
    addAttempt(log, slot, { id, rank, incarnation: 0, first: 1, wanted: null, proposal: null, phases: [[], []] }, null);
  if (value === null) return { slot, id, rank, phase: 1, voter } as const;
  changeAttempt(log, slot, { id, rank }, (one) => ({ ...one, proposal: one.proposal ?? { value, seq: world.seq } }));
  return { slot, id, rank, phase: 2, voter } as const;
}

/** The votes that a candidate reports to itself. */
function ownVotes(world: World, node: NodeId, first: number, heardAt: number): Exchange['reports'] {
  const reader = readerOf(world.protocol)!;
  return readableRecordsOf(world.nodes.get(node)!.storage, reader.slotOf).flatMap((record) => {
    const slot = reader.slotOf(record);
    const vote = slot < first ? null : reader.voteOf(record);
    return vote === null ? [] : { slot, rank: vote.rank, value: reader.valueOf(vote.command), heardAt };
  });
}

function promiseOn(world: World, disk: NodeDisk, slot: number): Rank | null {
  const reader = readerOf(world.protocol)!;
  for (const record of readableRecordsOf(disk, reader.slotOf, phasesOf(world).isShared ? 0 : slot)) {
    const promised = reader.promiseOf?.(record) ?? null;
    if (promised !== null) return promised;
  }
  return null;
}

function voteOn(world: World, disk: NodeDisk, slot: number): Rank | null {
  const reader = readerOf(world.protocol)!;
  const [record] = readableRecordsOf(disk, reader.slotOf, slot);
  return slot === SHARED || record === undefined ? null : (reader.voteOf(record)?.rank ?? null);
}

/** An acceptor that crashes before its promise or vote is saved has lost the request. */
function crashed(world: World, log: AttemptLog, { node, error, point }: EventOfType<'crash'>): void {
  const request = log.handling.get(node);
  log.handling.delete(node);
  const isCutShort = error !== '' || point === 'before-save' || world.saves.waiting.has(node);
  if (request === undefined || !isCutShort) return;
  changeExchange(log, request.place, ({ outcome, rival }) =>
    outcome === 'arrived' && rival === null ? { outcome: null, loss: 'dead' } : {},
  );
}

/** Marks the promises and votes that a damaged or lying disk loses in a restart. */
function restarted(world: World, log: AttemptLog, { node, disk }: EventOfType<'start'>): void {
  const before = world.nodes.get(node)!.storage;
  if (disk === 'kept' && before.cache.size === 0) return;
  const after = forkNodeDisk(before);
  restartNodeDisk(after, readerOf(world.protocol)!.slotOf, disk);
  for (const [slot, { attempts }] of log.slots) {
    for (const phase of [1, 2] as const) {
      const [had, has] = [before, after].map((one) => (phase === 1 ? promiseOn : voteOn)(world, one, slot));
      for (const { id, rank, phases } of heldBy(node, phase, attempts, disk === 'erased' ? null : has)) {
        const covers = (held?: Rank | null): boolean => held != null && compareRanks(held, rank) >= 0;
        if (phases[phase - 1]![node]?.isSaved && (disk === 'erased' || (covers(had) && !covers(has))))
          changeExchange(log, { slot, id, rank, phase, voter: node }, () => ({ isForgotten: true }));
      }
    }
  }
}

type HeldBelief = Belief & { readonly slot: number; readonly rank?: Rank };

/** A restarting mutant first reports its empty memory. It reports again only if its disk gives it something. */
function reported(world: World, log: AttemptLog, { node, value }: EventOfType<'standing'>): void {
  if (log.restarting === node) delete log.restarting;
  if (world.nodes.get(node)!.up) return believed(log, node, value as unknown as readonly HeldBelief[]);
  endRestart(log);
  log.restarting = node;
}

function endRestart(log: AttemptLog): void {
  if (log.restarting === undefined) return;
  believed(log, log.restarting, []);
  delete log.restarting;
}

/** Marks the promises and votes that a mutant no longer holds in memory. */
function believed(log: AttemptLog, node: NodeId, all: readonly HeldBelief[]): void {
  const commit = all.find(({ type }) => type === 'commit');
  for (const phase of [1, 2] as const) {
    const beliefs = all.filter(({ type }) => type === (phase === 1 ? 'promise' : 'vote'));
    for (const [slot, { attempts }] of log.slots) {
      const held = beliefs.find((one) => one.slot === slot)?.rank;
      // A snapshot replaces the votes of the slots that are applied.
      if (slot !== SHARED && slot <= (commit?.slot ?? 0)) continue;
      for (const { id, rank, phases } of heldBy(node, phase, attempts, held))
        if (phases[phase - 1]![node]?.outcome === 'granted' && (held === undefined || compareRanks(held, rank) < 0))
          changeExchange(log, { slot, id, rank, phase, voter: node }, () => ({ isForgotten: true }));
    }
  }
}

/** Returns the attempts above a rank in which an acceptor has something left to forget. */
function heldBy(node: NodeId, phase: Phase, attempts: SharedList<Attempt>, above: Rank | null | undefined): Attempt[] {
  const held = [];
  for (const index of attemptSummaries.find(attempts, ({ holders }) => hasNode(holders[phase - 1]!, node))) {
    const attempt = itemAt(attempts, index)!;
    if (above && compareRanks(attempt.rank, above) <= 0) break;
    held.push(attempt);
  }
  return held;
}
