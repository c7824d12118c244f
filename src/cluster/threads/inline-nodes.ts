/** Runs all nodes inside the router's thread, with their disks in memory. */
import type { NodeInspection } from '../setup/run.ts';
import type { Scheduler, TimeSlice } from '../scheduler/scheduler.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import { InlineCluster } from '../inline/inline.ts';
import { withNames } from '#util/names.ts';
import { FrameSource } from './frames.ts';
import type { RouterWorkerData } from './messages.ts';
import type { NodeHost, RouterContext } from './nodes.ts';

export class InlineNodes implements NodeHost {
  readonly scheduler: Scheduler;
  readonly frames: FrameSource | null;
  isRealTime = false;
  protected readonly cluster: InlineCluster;
  protected readonly router: RouterContext;

  constructor(
    { header, resume, observe, run }: RouterWorkerData,
    protocol: AnyProtocol,
    router: RouterContext,
    programs?: Programs,
  ) {
    this.router = router;
    this.cluster = new InlineCluster(header, { protocol, ...(programs && { programs, twice: true }) }, resume);
    this.scheduler = this.cluster.scheduler;
    this.frames = observe ? new FrameSource(this.scheduler, run, resume?.world) : null;
  }

  async execute(slice: TimeSlice | null): Promise<void> {
    this.executeNow(slice);
  }

  async fetchViews(nodes: ReadonlySet<NodeId>): Promise<void> {
    this.cluster.refreshViews(nodes);
    for (const [node, view] of this.cluster.views) if (nodes.has(node)) this.frames?.take({ node, view });
  }

  async inspect(node: NodeId): Promise<NodeInspection> {
    return withNames(this.cluster.scheduler.header.names, () => this.cluster.inspect(node));
  }

  protected executeNow(slice: TimeSlice | null): void {
    this.cluster.executeSlice(slice);
    for (const { node } of slice?.batches ?? []) this.frames?.take({ node, view: null });
  }
}
