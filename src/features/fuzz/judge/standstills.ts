/** Follows the servers whose commit index stands still below the others'. */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { JudgedRun } from './judged-run.ts';

/**
 * A leader that retries a refused message at once starts another loop with each heartbeat, so the run would reach its
 * step limit long before a wait is over. No timer sends at this rate, and a repair that needs a round trip for each
 * entry takes half of `usPerEntry`.
 */
const LOOP = { messages: 5000, perSecond: 1000, us: 1_500_000, usPerEntry: 20_000 };

export interface Standstill {
  readonly node: NodeId;
  /** How long the index has not moved, and how many messages the server has received meanwhile. */
  readonly us: number;
  readonly messages: number;
}

export class Standstills {
  private readonly run: JudgedRun;
  private readonly moved = new Map<NodeId, { commit: number; at: number; received: number }>();

  constructor(run: JudgedRun) {
    this.run = run;
  }

  /** Returns the servers below an index, the furthest behind first. Each is timed from the first call that finds it. */
  below(index: number): Standstill[] {
    const { run, moved } = this;
    const at = run.cluster.now;
    return run.behind(index).map((node) => {
      const [commit, received] = [run.commitOf(node), run.received.get(node) ?? 0];
      if (commit !== moved.get(node)?.commit) moved.set(node, { commit, at, received });
      return { node, us: at - moved.get(node)!.at, messages: received - moved.get(node)!.received };
    });
  }

  /** Returns a server that is caught in a loop of messages, if there is one. */
  looping(): Standstill | undefined {
    const { cluster, highestCommit } = this.run;
    const entries = Math.max(highestCommit, cluster.reported!.coverage.longestLog);
    return this.below(highestCommit).find(
      ({ us, messages }) =>
        us >= Math.max(LOOP.us, LOOP.usPerEntry * entries) &&
        messages >= Math.max(LOOP.messages, (LOOP.perSecond * us) / 1e6),
    );
  }
}

export function loopText({ node, us, messages }: Standstill): string {
  return `Synod stopped waiting early: ${nameOf(node)} received ${messages} messages in ${secondsText(us)} without committing anything.`;
}
