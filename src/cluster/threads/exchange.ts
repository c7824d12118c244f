import type { NodeOutput } from '../scheduler/batch.ts';
import type { Writer } from '#util/codec.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { Bell } from './bell.ts';
import type { NodeLink } from './node-link.ts';

/** How long the router blocks for outputs before it returns to its event loop. */
const BLOCKING_WAIT_MS = 8;

interface NodeBatch {
  readonly node: NodeId;
  readonly writer: Pick<Writer, 'bytes' | 'length'>;
}

export class BatchExchange {
  readonly bell = new Bell();
  private readonly clock: () => number;

  /** @param clock monotonic wall time, ms */
  constructor(clock: () => number) {
    this.clock = clock;
  }

  /**
   * Runs batches in parallel.
   * @param late waits in the event loop for a slow node, like `link.whenDone`
   * @returns the outputs in any order; none for a node whose thread is missing or died
   */
  async run(
    batches: readonly NodeBatch[],
    links: ReadonlyMap<NodeId, NodeLink>,
    late: (link: NodeLink) => Promise<NodeOutput | null>,
  ): Promise<NodeOutput[]> {
    const outputs: NodeOutput[] = [];
    let working: NodeLink[] = [];
    for (const batch of batches) {
      const link = links.get(batch.node);
      if (link === undefined) continue;
      link.sendBatch(batch.writer);
      working.push(link);
    }
    const polled = working.every((link) => link.polled);
    const until = this.clock() + BLOCKING_WAIT_MS;
    for (;;) {
      const seen = this.bell.rings;
      working = working.filter((link) => {
        const output = link.poll();
        if (output) outputs.push(output);
        return output === undefined;
      });
      if (working.length === 0) return outputs;
      const rest = until - this.clock();
      if (!polled || rest <= 0) break;
      this.bell.wait(seen, working.length, rest, this.clock);
    }
    for (const output of await Promise.all(working.map(late))) if (output !== null) outputs.push(output);
    return outputs;
  }
}
