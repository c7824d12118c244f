/**
 * Explains what a node waits for: which nodes it asked, which answered, what blocks the rest, and possible remedies. It
 * reads the packets of the node's last request, so it works for every protocol.
 */
import {
  connected,
  isClient,
  nameOf,
  haveStatus,
  joined,
  phrase,
  Reader,
  say,
  type Face,
  type ReplyState,
  type Statement,
  type TraceStep,
  type AnyProtocol,
  type Flight,
  type NodeId,
  type NodeWorld,
  type Trace,
  type World,
} from '../../../contract/index.ts';
import { clusterOf, faceIn } from '../cluster.ts';
import { isFrozen } from '../freeze.ts';
import { leaderOf } from '../leader.ts';
import { slotOf, urgentSlot } from '../slots.ts';
import { slotWord } from '../words.ts';
import { namesOf, reasonOf, type Explanation, type Reason, type Remedy } from './reason.ts';
import { votersOf } from '../voters.ts';
import { isErased, lostDisks } from './erased.ts';

export interface WhyContext {
  readonly trace: Trace;
  readonly world: World;
  readonly protocol: AnyProtocol;
}

const nothingYet = phrase('undecided', (_, { words }: Face) => `Nothing is ${words.chosen} in it yet.`);
const awaitsReply = phrase('unanswered', ({ node }) => `${nameOf(node)} waits for an answer`);
const theLeader = phrase('leader', ({ rank }) => `${nameOf(rank!.node)}, which leads,`);
const elsewhere = phrase('separated', () => 'is on another island');

export function whyWaiting(known: WhyContext, slot: number): Explanation {
  const { trace, world, protocol } = known;
  const face = faceIn(world);
  const cluster = clusterOf(world);
  const reasons: Reason[] = [];
  const remedies: Remedy[] = [];
  const rule = urgentSlot(world) === slot ? face.now(cluster, slot) : null;
  for (const shown of world.nodes.values()) {
    // The protocol's explanation concerns the leader's entry, so skip a deposed leader, which counts votes for another
    // entry.
    if (rule !== null && shown.node !== leaderOf(world)?.node) continue;
    const view = shown.up ? slotOf(shown, slot) : null;
    if (view === null || face.trying(view) === null) continue;
    const attempt = face.attempt(cluster, view, shown.node)!;
    const flights = questionOf(known, shown.node, slot);
    const question = flights[0]?.sentBy ?? null;
    const since =
      question ??
      trace.signs.findLast((sign) => sign.type === 'asked' && sign.node === shown.node && sign.seq < world.seq);
    const states = statesOf(world, protocol, flights);
    const replies = states.size === 0 ? '' : say` ${repliesTo(question!, slot, states)}.`;
    reasons.push({
      ...say`${nameOf(shown.node)} ${attempt}.${replies}`,
      seq: since?.seq ?? null,
      at: since?.at ?? null,
      node: shown.node,
      steps: question === null ? [] : [question],
      flights: [...flights, ...flights.flatMap((flight) => answersTo(flight, protocol))].filter((flight) =>
        isSent(world, flight),
      ),
    });
    remedies.push(...remediesFor(world, states));
  }
  const title = `What does ${slotWord(protocol)} ${slot} wait for?`;
  const idle = face.isOpaque
    ? 'Synod cannot see what a program waits for.'
    : face.entries === undefined
      ? `No proposal is pending in this ${slotWord(protocol)}.`
      : `No ${slotWord(protocol)} is pending at this index.`;
  const isInSomeLog = world.votes?.log?.slots.get(slot)?.some(({ holders }) => holders !== 0) ?? false;
  const pending = reasons.length > 0 || isInSomeLog ? nothingYet({ slot }, face) : idle;
  const summary = rule === null ? pending : say`${rule.what} ${rule.why}`;
  if (reasons.length === 0) reasons.push(...clientsWait(known, remedies));
  const down = serversDown(known);
  return { title, summary: say`${summary}${down}`, reasons, remedies: uniqueRemedies([...remedies, ...down.remedies]) };
}

/** Returns sentences to append about servers that are down or have lost their vote; empty if there are none. */
export function serversDown({ trace, world }: WhyContext): Statement & { readonly remedies: readonly Remedy[] } {
  const down = [...world.nodes.values()]
    .filter(({ node, up }) => !up && !isClient(node) && isAwaited(world, node))
    .map(({ node }) => node);
  const erased = votersOf(world).filter((node) => isErased(trace, world, node, world.seq));
  return {
    ...joined([
      down.length === 0 ? '' : say` ${haveStatus({ nodes: down, status: 'down' }, namesOf)}.`,
      erased.length === 0 ? '' : say` ${lostDisks({ nodes: erased, before: world.seq })}.`,
    ]),
    remedies: down.map((node) => ({ action: 'restart', node })),
  };
}

export function clientsWait(known: WhyContext, remedies: Remedy[]): Reason[] {
  return [...known.world.nodes.values()].flatMap((node) => (node.up ? (clientWaits(known, node, remedies) ?? []) : []));
}

function clientWaits({ trace, world }: WhyContext, { node, view }: NodeWorld, remedies: Remedy[]): Reason | null {
  const [oldest] = view?.client?.waiting ?? [];
  const last = oldest && trace.flights.findLast((flight) => flight.from === node && isSent(world, flight));
  if (oldest === undefined || last === undefined) return null;
  const isSame = ({ from, kind, body }: Flight): boolean =>
    from === node &&
    kind === last.kind &&
    body.length === last.body.length &&
    body.every((byte, at) => byte === last.body[at]);
  const first = trace.flights.find(isSame)!;
  const often = oldest.attempts > 1 ? `, and has asked ${oldest.attempts} times` : '';
  const leader = leaderOf(world)?.rank;
  const isApart = leader !== undefined && !connected(world.groups, node, leader.node);
  if (isApart) remedies.push({ action: 'heal', node: null });
  const apart = isApart
    ? say` ${theLeader({ rank: leader })} ${elsewhere({ nodes: [node, leader.node], since: world.seq, until: world.seq, isApart })}.`
    : '';
  const text = say`${awaitsReply({ node })}: ${oldest.text}${often}.${apart}`;
  return reasonOf({ seq: first.sentBy?.seq ?? 0, at: first.sentAt }, text, [first.sentBy], [last]);
}

/** Whether the packet had been sent at the viewed moment. The trace also contains later packets. */
export function isSent(world: World, { sentBy, sentSeq }: Flight): boolean {
  return sentBy !== null && sentSeq < world.seq;
}

/** Returns whether the packet was in flight, delivered or lost at the viewed moment. */
export function flightFate(world: World, { fate, endSeq }: Flight): Flight['fate'] {
  return endSeq !== null && endSeq >= world.seq ? 'flying' : fate;
}

/** Whether the packet waits on its TCP connection at the viewed moment. */
export function isStalled({ packets }: World, { packet }: Flight): boolean {
  return packets.get(packet)?.waits !== undefined;
}

function questionOf({ trace, world, protocol }: WhyContext, node: NodeId, slot: number): readonly Flight[] {
  const { asks } = faceIn(world);
  const { messages } = protocol;
  const questions = ['phase1', 'phase2'].map((phase) => messages.findIndex(({ family }) => family === phase));
  const isQuestion = ({ kind, body }: Flight): boolean => {
    if (!messages[kind]!.family.startsWith('phase')) return false;
    const message = protocol.decode(kind, new Reader(body)) as { readonly slot?: number };
    return asks?.(message, slot) ?? (questions.includes(kind) && (message.slot ?? slot) === slot);
  };
  const last = trace.flights.findLast(
    (flight) =>
      flight.from === node && flight.to !== node && !flight.isCopy && isSent(world, flight) && isQuestion(flight),
  );
  return last?.sentBy!.sent.filter((flight) => flight.kind === last.kind && isQuestion(flight)) ?? [];
}

function answersTo({ takenBy, from }: Flight, { messages }: AnyProtocol): readonly Flight[] {
  return takenBy?.sent.filter(({ to, kind }) => to === from && messages[kind]!.family !== 'other') ?? [];
}

/** Whether a decision can wait for this node, which is false for removed servers and non-voting members. */
export function isAwaited({ nodes, nonVoting }: World, node: NodeId): boolean {
  return nodes.has(node) && !nonVoting.includes(node);
}

function statesOf(world: World, protocol: AnyProtocol, question: readonly Flight[]): Map<NodeId, ReplyState> {
  const states = new Map<NodeId, ReplyState>();
  for (const flight of question) {
    if (flight.to !== flight.from && isAwaited(world, flight.to))
      states.set(flight.to, stateOf(world, protocol, flight));
  }
  return states;
}

function stateOf(world: World, protocol: AnyProtocol, flight: Flight): ReplyState {
  const answers = answersTo(flight, protocol);
  const arrived = answers.find((answer) => flightFate(world, answer) === 'arrived');
  if (arrived !== undefined) return protocol.messages[arrived.kind]!.family === 'refuse' ? 'refused' : 'answered';
  return obstacleOf(world, flight, answers);
}

export function obstacleOf(world: World, flight: Flight, answers: readonly Flight[]): ReplyState {
  const other = world.nodes.get(flight.to);
  if (other?.up !== true) return 'down';
  if (isFrozen(other, world.at)) return 'frozen';
  const { reaches } = clusterOf(world);
  const isLinked = (lossless: boolean): boolean =>
    reaches(flight.from, flight.to, lossless) && reaches(flight.to, flight.from, lossless);
  if (!connected(world.groups, flight.from, flight.to) || !isLinked(true)) return 'cut off';
  if (!isLinked(false)) return 'all lost';
  const sent = answers.filter((one) => isSent(world, one));
  if (sent.some((one) => isStalled(world, one))) return 'answer stalled';
  if (isStalled(world, flight)) return 'stalled';
  if (sent.length > 0)
    return sent.every((one) => flightFate(world, one) === 'lost') ? 'answer lost' : 'answer under way';
  if (flightFate(world, flight) === 'lost') return 'lost';
  return world.saves.waiting.has(flight.to) ? 'saving' : 'under way';
}

/** The verb phrase for one node and for several, in the order in which a sentence lists them. */
const replyVerbs: Record<ReplyState, readonly [string, string?]> = {
  answered: ['has answered', 'have answered'],
  refused: ['has refused', 'have refused'],
  'answer under way': ['has an answer on its way', 'have answers on their way'],
  'answer lost': ['has answered, but the packet was lost', 'have answered, but the packets were lost'],
  'answer stalled': [
    'has answered, but the packet waits for a TCP resend',
    'have answered, but the packets wait for TCP resends',
  ],
  stalled: [
    'has not been reached: the packet waits for a TCP resend',
    'have not been reached: the packets wait for TCP resends',
  ],
  'under way': ['has not answered yet', 'have not answered yet'],
  saving: ['waits for its disk', 'wait for their disks'],
  'cut off': ['is cut off from it', 'are cut off from it'],
  'all lost': ['cannot be reached: every packet is lost'],
  down: ['is down', 'are down'],
  frozen: ['is frozen', 'are frozen'],
  lost: ['was not reached: a packet was lost', 'were not reached: packets were lost'],
};

const replied = phrase(
  'replies',
  ({ nodes, state }) => `${namesOf(nodes)} ${replyVerbs[state].at(nodes.length === 1 ? 0 : -1)}`,
);

export function repliesTo(
  { node, seq }: TraceStep,
  slot: number | null,
  states: ReadonlyMap<NodeId, ReplyState>,
): Statement {
  const clauses = (Object.keys(replyVerbs) as ReplyState[]).flatMap((state) => {
    const nodes = [...states.keys()].filter((one) => states.get(one) === state);
    return nodes.length === 0 ? [] : replied({ node, slot, since: seq, nodes, state });
  });
  return joined(clauses, '; ');
}

export function remediesFor(world: World, states: ReadonlyMap<NodeId, ReplyState>): Remedy[] {
  return [...states].flatMap(([node, state]): Remedy[] => {
    if (state === 'down') return [{ action: 'restart', node }];
    if (state === 'cut off') return [{ action: world.groups.length > 1 ? 'heal' : 'mend', node: null }];
    return [];
  });
}

export function uniqueRemedies(remedies: readonly Remedy[]): readonly Remedy[] {
  return remedies.filter(
    (one, i) => remedies.findIndex(({ action, node }) => action === one.action && node === one.node) === i,
  );
}
