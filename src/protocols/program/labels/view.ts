import type { NodeView } from '#protocols/kit/protocol.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import { findLastSorted } from '#util/sorted-map.ts';
import type { PaxosSlot } from '../../paxos-family/view.ts';
import type { PaxosPuppet } from './state.ts';

/** A view has the latest instances, and the older ones among those scanned in which the node still proposes. */
export const LATEST_SHOWN = 8;
const SCANNED_MAX = 64;

export function viewSlots({ slots: all, firstUnknown }: PaxosPuppet): NodeView {
  const scanned: PaxosSlot[] = [];
  findLastSorted(all, (slot) => scanned.push(slot) >= SCANNED_MAX);
  const slots = scanned.filter(({ proposing }, index) => index < LATEST_SHOWN || proposing !== null).reverse();
  const { slot, proposing } = slots.findLast((one) => one.proposing !== null) ?? {};
  return {
    roles: ['proposer', 'acceptor', 'learner'],
    leading: slots.some((one) => one.proposing?.phase === 'accept'),
    status: proposing
      ? `phase ${proposing.phase === 'prepare' ? 1 : 2} of ${formatRank(proposing.ballot)}, instance ${slot}`
      : 'idle',
    slots,
    firstUnknown,
  };
}
