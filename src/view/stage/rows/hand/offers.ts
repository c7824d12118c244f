/** By hand, the logs are the control. This finds the steps that each of their cells offers. */
import { handViewOf } from '#cluster/world/by-hand/world-view.ts';
import type { World } from '#cluster/world/world.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { isInReach } from '#protocols/log-service/hand/moves.ts';
import { candidateWord, reportOf } from '#view/model/by-hand/acting-server.ts';
import { faceIn } from '#view/model/cluster.ts';
import { serverRows, type ServerRow } from '#view/model/server-rows.ts';
import { slotWord } from '#view/model/words.ts';
import type { CellOffer, CellOffers } from '../attempts/controls.ts';
import { logCell } from '../logs.ts';
import { canBeAsked, type VoteCell } from './votes.ts';

export interface CellControl extends CellOffers {
  /** The text of its button; empty if it has none. */
  readonly label: string;
  /** The server for which the logs act after a click, which then takes no step. */
  readonly selects?: NodeId;
}

export interface EntryControl extends CellControl {
  readonly isInReach: boolean;
  /** Whether the server has the entry, and the leader has yet to hear so. */
  readonly confirms?: boolean;
}

export const NO_CONTROL: CellControl = { label: '', click: null, menu: [] };

const offer = (title: string, step: TraceStep): CellOffer => ({ title, step });
const button = (label: string, ...menu: CellOffer[]): CellControl => ({ label, click: menu[0]!, menu });

export function voteControl(world: World, acting: NodeId, node: NodeId, { state }: VoteCell): CellControl {
  const all = offer('Ask all for their votes', { type: 'ask-votes', node: acting });
  const { role, votes } = reportOf(world, acting)!;
  const isSettled = state === 'follows' || (state === 'voted' && role === 'leader') || votes.includes(node);
  const isAway = state === 'absent' || reportOf(world, node) === undefined;
  if (node === acting || isAway || (isSettled && state !== 'unasked') || !canBeAsked(world, acting, node))
    return { ...NO_CONTROL, menu: [all] };
  const title = `Ask ${nameOf(node)}${state === 'unasked' ? '' : ' again'} to vote for ${nameOf(acting)}`;
  return button(state === 'unasked' ? 'Ask' : '', offer(title, { type: 'ask-votes', node: acting, to: [node] }), all);
}

export function standControl(world: World, acting: NodeId | null, node: NodeId): CellControl {
  const own = reportOf(world, node);
  if (own === undefined) return NO_CONTROL;
  const name = nameOf(node);
  const stand = { type: 'ask-votes', node, to: [] } as const;
  const isLooking = own.role === 'candidate' && candidateWord(world) !== undefined;
  if (own.role === 'follower' || (isLooking && node !== acting))
    return own.mayLead ? button('Stand', offer(`Let ${name} stand for election`, stand)) : NO_CONTROL;
  const title = `Let ${name} stand again, in a new ${faceIn(world).words.rank}`;
  const menu = own.role === 'pre-candidate' || isLooking ? [] : [offer(title, { ...stand, round: own.round + 1 })];
  if (node !== acting) return { label: 'Select', click: null, menu, selects: node };
  return own.role === 'leader' || menu.length === 0 ? { ...NO_CONTROL, menu } : button('Again', ...menu);
}

export function powerControl({ node, up }: ServerRow): CellControl {
  const [name, nodes] = [nameOf(node), [node]];
  if (up) return button('Crash', offer(`Crash ${name}`, { type: 'crash', nodes }));
  return button(
    'Restart',
    offer(`Restart ${name}`, { type: 'restart', nodes }),
    offer(`Restart ${name} with an erased disk`, { type: 'restart', nodes, erased: true }),
  );
}

/** Returns a function that gives the control of a row's cell, or `null` if the acting server has nothing to copy there. */
export function entryControls(
  world: World,
  acting: NodeId | null,
): (row: ServerRow, slot: number) => EntryControl | null {
  const leader = acting === null ? undefined : reportOf(world, acting);
  if (acting === null || leader?.role !== 'leader') return () => null;
  const view = handViewOf(world);
  const source = serverRows(world).find(({ node }) => node === acting)!;
  const isPrefix = faceIn(world).entries !== undefined;
  const [word, from] = [slotWord(protocolNamed(world.protocol)), view.name(acting)];
  const replicate = { type: 'replicate', node: acting } as const;

  return (row, slot) => {
    const { node } = row;
    // A follower's surplus entries go when it takes over the leader's log.
    const index = isPrefix && slot <= row.highest ? Math.min(slot, leader.last) : slot;
    if (!row.up || index < 1 || index > leader.last || slot <= row.snapshot) return null;
    const what = isPrefix ? `${from}’s log up to ${word} ${index}` : `${from}’s ${word} ${index}`;
    const toAll = offer(`Copy ${what} to all`, { ...replicate, index });
    if (node === acting) return { ...NO_CONTROL, menu: [toAll], isInReach: true };
    const [own, theirs] = [logCell(world, row, slot), logCell(world, source, slot)];
    const isHeld = own?.state === 'held' || own?.state === 'chosen';
    const isSameRank = own?.rank && theirs?.rank ? sameRank(own.rank, theirs.rank) : undefined;
    // A deposed leader can hold another entry than the one that this server has applied.
    const differs = isPrefix ? isSameRank === false : !!own?.value && !!theirs?.value && own.value !== theirs.value;
    // The leader's snapshot has no cells to compare with, but holds only committed entries.
    const isInSnapshot = isPrefix && slot <= source.snapshot && own?.state === 'chosen';
    const has = slot <= row.applied ? !differs : isInSnapshot || (isHeld && isSameRank === true);
    const isConfirmed = leader.match ? (leader.match[node] ?? 0) >= slot : !leader.lacking?.[slot]?.includes(node);
    const name = view.name(node);
    const confirms = has && !isConfirmed && slot > source.applied;
    const label = confirms ? 'Confirm' : has ? '' : 'Copy';
    const title = confirms
      ? `Let ${name} confirm ${word} ${index} to ${from}`
      : `Copy ${what} to ${name}${has ? ', which has it already' : ''}`;
    return {
      ...button(
        label,
        offer(title, { ...replicate, index, to: [node] }),
        toAll,
        offer(`Copy ${from}’s whole log to ${name}`, { ...replicate, to: [node] }),
        offer(`Let ${from} and ${name} talk, with a heartbeat`, { type: 'talk', nodes: [acting, node] }),
      ),
      isInReach: isInReach(view, acting, node),
      confirms,
    };
  };
}
