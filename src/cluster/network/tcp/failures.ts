/** Why and when a transmission fails. */
import type { PacketVerdict } from '../link.ts';
import { earliestLoss } from '../packet.ts';
import type { Failure } from './stream.ts';

/** How far along its route a transmission gets, by what stops it. */
const OBSTACLE_PLACES = { cut: 0.5, dead: 1, 'no-ack': 0 } as const;

export type FailureCause = keyof typeof OBSTACLE_PLACES;

export function transmissionFailure(
  verdict: PacketVerdict,
  obstacle: FailureCause | null,
  isHolding: boolean,
): Failure | null {
  const { sentAt: now, latency } = verdict;
  if (obstacle !== null) return { cause: obstacle, at: now + Math.floor(latency * OBSTACLE_PLACES[obstacle]) };
  // In hold mode the user decides which packets are lost.
  if (isHolding) return null;
  if (verdict.overflow) return { cause: 'queue', at: now };
  const sampled = verdict.lost
    ? ({ cause: 'loss', at: now + Math.floor(latency * verdict.lostAfter) } as const)
    : verdict.corrupted
      ? ({ cause: 'corrupt', at: now + latency } as const)
      : null;
  return earliestLoss(sampled, verdict.cutAt, now, now + latency) as Failure | null;
}
