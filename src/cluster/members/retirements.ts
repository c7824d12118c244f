import type { NodeId, Reply } from '#protocols/kit/protocol.ts';

const RETRY_US = 1_000_000;

export interface Retirement {
  /** The replacement server, which must become a member first. */
  readonly successor: NodeId | null;
  /** The ID of the outstanding request, or 0. */
  readonly request: number;
  /** The time of the next request to the leader, µs. */
  readonly next: number;
  /** The leader's last reply, if it was negative. */
  readonly answer: Reply | null;
  readonly text: string;
}

export interface RetirementsState {
  readonly next: number;
  readonly all: ReadonlyMap<NodeId, Retirement>;
}

export class Retirements {
  /** The time of the next poll, µs; Infinity if no removal is pending. */
  next: number;
  readonly all: Map<NodeId, Retirement>;

  constructor(from?: RetirementsState) {
    this.next = from?.next ?? Infinity;
    this.all = new Map(from?.all);
  }

  save(): RetirementsState {
    return { next: this.next, all: new Map(this.all) };
  }

  onReply(request: number, reply: string, at: number): void {
    for (const [node, one] of this.all) {
      if (one.request !== request) continue;
      const answer = JSON.parse(reply) as Reply;
      this.all.set(node, { ...one, request: 0, next: at + RETRY_US, answer: answer.ok ? null : answer });
    }
  }
}
