/** What the story says about a requested value after the request: how far it has got, and how it ended. */
import type { UserRequest, World } from '#cluster/world/world.ts';
import { say, type Statement } from '#protocols/kit/face/claim.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { faceIn } from '#view/model/cluster.ts';
import { awaited, decisionFor } from '#view/model/endings.ts';
import { ownValueOf } from '#view/model/own-value.ts';
import { slotOf, tallyAt } from '#view/model/slots.ts';
import type { StoryEntry } from './entries.ts';

type Revision = Pick<StoryEntry, 'detail' | 'claims' | 'again' | 'isVerdict'>;

const told = (statement: Statement | undefined): Revision => ({ detail: statement?.text, claims: statement?.claims });

/** Says what a proposal that its node has not answered waits for. */
export function proposalProgress(world: World, node: NodeId, slot: number, wanted: string): Revision {
  return told(awaited(world, node, slot, wanted));
}

/** Says what became of a request that no decision will tell of: its node crashed, or its write is stuck or lost. */
export function unfinished(world: World, own: UserRequest): Revision {
  const { fate, slot, sentence, reason, claims, canRepeat, text } = ownValueOf(world, own);
  const isWrite = typeof own.wanted !== 'string';
  if (fate === 'chosen' || (!isWrite && fate === 'lost')) return {};
  const copies = isWrite && fate === 'open' && slot !== null ? copiesOf(world, own, slot) : undefined;
  if (copies !== undefined) return told(copies);
  // The reply has an entry of its own.
  if (own.reply?.ok) return {};
  const again = canRepeat ? { seq: own.seq, value: text } : undefined;
  return { detail: `${sentence}. ${reason}`.trim(), claims, again, isVerdict: true };
}

/** Says how far the leader that holds a write has got with it. */
function copiesOf(world: World, { prefix }: UserRequest, slot: number): Statement | undefined {
  const [tally] = [...world.nodes.values()].flatMap((node) => {
    const view = slotOf(node, slot);
    const holds = view && faceIn(world).held(view)?.value.startsWith(prefix!);
    return (holds && tallyAt(world, node, slot)) || [];
  });
  return tally && say`It has ${tally}.`;
}

/**
 * Returns the entry of a value that lost its slot. It stands at the decision or, if that came first, at the request.
 * @param asked the time of the request, µs
 */
export function defeatOf(world: World, own: UserRequest, asked: number): StoryEntry | null {
  const { fate, slot, sentence, reason, claims, canRepeat, text, hasRival } = ownValueOf(world, own);
  if (fate !== 'lost' || slot === null || !hasRival) return null;
  const chosen = decisionFor(world, own);
  const { seq, at } = chosen !== null && chosen.seq > own.seq ? chosen : { seq: own.seq, at: asked };
  const again = canRepeat ? { seq: own.seq, value: text } : undefined;
  return { seq, at, title: sentence, detail: reason || undefined, claims, again, node: null, tone: 'aborted' };
}
