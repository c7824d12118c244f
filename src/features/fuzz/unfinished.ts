import { learns, slotWord, type Face } from '#protocols/kit/face/face.ts';
import { nameOf, type NodeId, type NodeView } from '#protocols/kit/protocol.ts';

export interface Unfinished {
  /** The affected slot, or 0 for none. */
  readonly slot: number;
  readonly text: string;
}

/**
 * Returns the core's first unfinished task, or null.
 * @param views the views of running nodes
 * @param rivals running servers outside the core; slots in which they still propose need not be decided
 */
export function unfinishedIn(
  face: Face,
  views: ReadonlyMap<NodeId, NodeView>,
  core: readonly NodeId[],
  rivals: readonly NodeId[] = [],
): Unfinished | null {
  const contested = rivals
    .flatMap((node) => views.get(node)?.slots ?? [])
    .filter((slot) => face.trying(slot) !== null)
    .map(({ slot }) => slot);
  for (const node of core) {
    const view = views.get(node);
    if (view === undefined) return { slot: 0, text: `${nameOf(node)} is not up` };
    const own = unfinishedAt(face, node, view, contested);
    if (own !== null) return own;
  }
  return unappliedIn(face, views, core) ?? unlearnedIn(face, views, core);
}

export function unjoinedIn(views: ReadonlyMap<NodeId, NodeView>, core: readonly NodeId[]): Unfinished | null {
  for (const node of core) {
    const memberStatus = views.get(node)?.replica?.memberStatus;
    if (memberStatus === 'joining' || memberStatus === 'rebuilding')
      return { slot: 0, text: `${nameOf(node)} is still ${memberStatus}` };
  }
  return null;
}

const slotIn = (face: Face): string => slotWord(face, { slotName: 'slot' });

function unfinishedAt(face: Face, node: NodeId, view: NodeView, contested: readonly number[]): Unfinished | null {
  // A request pinned to one server goes unanswered if that server is down or not the leader.
  const waiting = view.client?.waiting.find(({ pinned }) => !pinned);
  if (waiting !== undefined) return { slot: 0, text: `${nameOf(node)} has no answer to ${waiting.text}` };
  const open = view.slots.find((slot) => face.trying(slot) !== null && !contested.includes(slot.slot));
  return open === undefined
    ? null
    : { slot: open.slot, text: `${nameOf(node)} still ${face.trying(open)} in ${slotIn(face)} ${open.slot}` };
}

/** For logs: every member, voting or not, must have applied the same prefix. A removed server may lag. */
function unappliedIn(face: Face, views: ReadonlyMap<NodeId, NodeView>, core: readonly NodeId[]): Unfinished | null {
  const replicas = core.flatMap((node) => {
    const replica = views.get(node)!.replica;
    return replica === undefined ? [] : [{ node, ...replica }];
  });
  const first = replicas[0];
  if (first === undefined) return null;
  const furthest = replicas.reduce((best, one) => (one.applied > best.applied ? one : best), first);
  for (const { node, applied, memberStatus } of replicas) {
    const isNonVoting = memberStatus === 'non-voting';
    if (!isNonVoting && !furthest.members.includes(node)) continue;
    if (!isNonVoting && memberStatus !== 'member') return { slot: 0, text: `${nameOf(node)} is still ${memberStatus}` };
    if (applied === furthest.applied) continue;
    const text = `${nameOf(node)} has not applied ${slotIn(face)} ${applied + 1}, and ${nameOf(furthest.node)} ${slotIn(face)} ${furthest.applied}`;
    return { slot: applied + 1, text };
  }
  return null;
}

/** For single decisions: every learner must know every slot that any learner knows. */
function unlearnedIn(face: Face, views: ReadonlyMap<NodeId, NodeView>, core: readonly NodeId[]): Unfinished | null {
  const learners = core.filter(
    (node) => learns(face, views.get(node)!.roles) && views.get(node)!.replica === undefined,
  );
  const known = learners.map((node) =>
    views
      .get(node)!
      .slots.filter(({ chosen }) => chosen !== null)
      .map(({ slot }) => slot),
  );
  const slots = [...new Set(([] as number[]).concat(...known))].sort((a, b) => a - b);
  const at = known.findIndex((own) => own.length < slots.length);
  if (at < 0) return null;
  const missing = slots.find((slot) => !known[at]!.includes(slot))!;
  return { slot: missing, text: `${nameOf(learners[at]!)} has not learned what slot ${missing} chose` };
}
