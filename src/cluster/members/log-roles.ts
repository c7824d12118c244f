import { compareRanks, type Rank } from '#protocols/kit/votes/rank.ts';
import type { RecordedEffect, RecordedType } from '#protocols/kit/effects.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { latestChange, membershipWith, type MemberChange, type Membership } from './membership.ts';

export interface LogRolesState {
  readonly change: MemberChange | null;
  readonly applied: ReadonlyMap<NodeId, number>;
  readonly leaders: ReadonlyMap<NodeId, Rank>;
}

export function affectsRoles(type: RecordedType): boolean {
  return type === 'apply' || type === 'lead' || type === 'members';
}

export class LogRoles {
  private readonly founders: readonly NodeId[];
  private change: MemberChange | null;
  /** The last slot applied by each running server. */
  private readonly applied: Map<NodeId, number>;
  /** The running servers that believe that they lead. */
  private readonly leaders: Map<NodeId, Rank>;

  constructor(founders: readonly NodeId[], from?: LogRolesState) {
    this.founders = founders;
    this.change = from?.change ?? null;
    this.applied = new Map(from?.applied);
    this.leaders = new Map(from?.leaders);
  }

  save(): LogRolesState {
    return { change: this.change, applied: new Map(this.applied), leaders: new Map(this.leaders) };
  }

  take(node: NodeId, effect: RecordedEffect): void {
    if (effect.type === 'members') this.change = latestChange(this.change, this.founders, effect);
    else if (effect.type === 'apply') this.applied.set(node, effect.to);
    else if (effect.type === 'lead' && effect.on) this.leaders.set(node, effect.rank);
    else if (effect.type === 'lead') this.leaders.delete(node);
  }

  forget(node: NodeId): void {
    this.applied.delete(node);
    this.leaders.delete(node);
  }

  get membership(): Membership {
    return membershipWith(this.change, this.founders, Math.max(0, ...this.applied.values()));
  }

  /** The leader with the highest rank (such as a term), or `null`. */
  get leader(): NodeId | null {
    let best: readonly [NodeId, Rank] | null = null;
    for (const one of this.leaders) if (best === null || compareRanks(one[1], best[1]) > 0) best = one;
    return best?.[0] ?? null;
  }
}
