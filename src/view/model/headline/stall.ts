/** Words the diagnosis (cluster/results/cause) for the headline and the islands' captions. */
import { causeBrief, causeClause, roundsText } from '../../results/cause-text.ts';
import { FAILING_FROM, type Cause, type IslandCause } from '#cluster/results/cause/cause.ts';
import { obstacleOn } from '#cluster/results/cause/obstacles.ts';
import { Reach } from '#cluster/results/cause/reach.ts';
import { islandsIn } from '#cluster/results/islands.ts';
import type { Period } from '#cluster/results/period.ts';
import type { World } from '#cluster/world/world.ts';
import { phrase, say, type ClaimFields, type Statement } from '#protocols/kit/face/claim.ts';
import type { IslandStatus } from '#protocols/kit/face/face.ts';
import { shortList } from '#protocols/kit/face/phrases.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { faceIn } from '../cluster.ts';
import { slotWord } from '../words.ts';

export type Causes = readonly IslandCause[];

/** The causes at the end of a period. */
export function causesOf({ islands }: Period): Causes {
  return islands.flatMap(({ nodes, clients, causeAtEnd: cause }) =>
    cause === null ? [] : { island: [...nodes, ...clients], cause },
  );
}

/** Returns the cause on the first island that has one of these nodes. Islands with a quorum come first. */
export function causeAmong(causes: Causes, nodes: readonly NodeId[]): Cause | undefined {
  return causes.find(({ island }) => island.some((node) => nodes.includes(node)))?.cause;
}

/**
 * Returns the cause that holds up an island although it is able to decide. An election that is merely under way is no
 * stall, and a part that single cuts have severed does not speak for the rest.
 */
export function stallOn(causes: Causes, nodes: readonly NodeId[]): Cause | undefined {
  const parts = causes.filter(({ island }) => island.some((node) => nodes.includes(node)));
  const cause = parts.find(({ island }) => 2 * island.length > nodes.length)?.cause;
  return cause?.kind === 'no-leader' && cause.rounds < FAILING_FROM ? undefined : cause;
}

/** The cause of whoever is closest to a quorum. */
export function closest(causes: readonly Cause[]): Cause {
  const strength = ({ kind, nodes }: Cause): number => (kind === 'no-quorum' ? nodes.length : Infinity);
  return causes.reduce((best, one) => (strength(one) > strength(best) ? one : best));
}

/** Returns why no island can decide; `null` if the faults leave one a way. */
export function obstacleIn(world: World): Cause | null {
  const reach = new Reach(world);
  const islands = islandsIn(reach).filter(({ nodes }) => nodes.length > 0);
  const running = islands.filter(({ nodes }) => nodes.some((node) => reach.responds(node)));
  const causes = (running.length > 0 ? running : islands).map(({ nodes }) => obstacleOn(reach, nodes));
  return causes.every((cause) => cause !== null) ? closest(causes) : null;
}

/** Whether the cause holds up only one asker, while others may be served. */
export function isAskersOwn(cause: Cause): boolean {
  return cause.kind === 'retry' || cause.kind === 'no-quorum' || (cause.kind === 'unreachable' && !cause.unheard);
}

const stalled = phrase('stalled', (_, text: string) => text);

export function causeSentence(cause: Cause, world: World): Statement {
  const { kind, nodes } = cause;
  const clause = causeClause(cause, protocolNamed(world.protocol));
  const text = kind === 'unknown' ? `${nameOf(nodes[0]!)} waits: ${clause}` : clause;
  // A name keeps its spelling at the start of a sentence.
  const isNamed = [...world.nodes.keys()].some((node) => text.startsWith(nameOf(node)));
  return stalled(claimOf(cause), `${isNamed ? text : capital(text)}.`);
}

function claimOf(cause: Cause): ClaimFields['stalled'] {
  const { kind, nodes } = cause;
  const from = 'from' in cause ? cause.from : kind === 'retry' ? (cause.server ?? 0) : 0;
  const lacked = kind === 'no-quorum' ? [...cause.frozen, ...cause.cutOff, ...cause.adding, ...cause.removing] : [];
  return { kind, nodes, from, absent: kind === 'unreachable' ? (cause.unheard ?? []) : lacked };
}

/** Says why the cause keeps anything from being decided; empty where its sentence has said that. */
export function causeReason(cause: Cause, world: World): Statement {
  const { words, outcome } = faceIn(world);
  switch (cause.kind) {
    case 'split-vote':
      if (!cause.isForGood) return say`Too few of the others can be reached to decide between them.`;
      return say`No value can ever get enough votes in ${slotWord(protocolNamed(world.protocol))} ${String(cause.slot)}.`;
    case 'timeout':
      if (outcome) return say`The votes come too late, so the transactions abort.`;
      if (cause.slow.length === 0) return say`The answers come too late to count.`;
      return stalled(
        { ...claimOf(cause), absent: cause.slow },
        `It needs an answer over a slow link, from ${shortList(cause.slow)}.`,
      );
    case 'unreachable':
      return cause.unheard ? say`Its heartbeats still arrive, so no other leader is elected.` : say``;
    case 'loss':
      if (outcome) return say`A transaction aborts if one vote is missing.`;
      if (cause.isResent) return say`TCP resends each after a timeout, and later messages wait behind it.`;
      return cause.isTotal ? say`` : say`Each loss costs a timeout and another try.`;
    case 'disk':
      return say`A step counts only when it is saved.`;
    case 'duel':
      return say`Each new ${words.rank} preempts the previous one before it gets enough votes.`;
    default:
      return say``;
  }
}

/** Returns the status of an island that is able to decide, with its stall in place of the verdict. */
export function withStall(status: IslandStatus, cause: Cause | undefined, world: World): IslandStatus {
  if (cause === undefined || !status.able || (status.isStalled && isAskersOwn(cause))) return status;
  return { ...status, verdict: verdictOf(cause, world), briefVerdict: 'stalled', isStalled: true };
}

function verdictOf(cause: Cause, world: World): string {
  const { words } = faceIn(world);
  switch (cause.kind) {
    case 'split-vote':
      return 'stalled by a split vote';
    case 'no-quorum':
      return `${nameOf(cause.from)} reaches no quorum`;
    case 'no-learner':
      return `has a quorum but no ${words.learner}`;
    case 'unreachable':
      if (cause.role === 'leader' && cause.state === 'cut off' && !cause.unheard)
        return `${nameOf(cause.from)} cannot reach the leader`;
      return causeBrief(cause, protocolNamed(world.protocol));
    case 'disk':
      return `stalled by ${cause.sync === null ? 'full' : 'slow'} disks`;
    case 'timeout':
      return 'stalled by timeouts';
    case 'loss':
      return 'stalled by loss';
    case 'no-leader':
      return `no leader in ${roundsText(cause, protocolNamed(world.protocol))}`;
    case 'duel':
      return 'stalled by a duel';
    case 'retry':
      return `${nameOf(cause.nodes[0]!)} waits for a retry`;
    case 'unknown':
      return 'stalled for an unknown cause';
  }
}
