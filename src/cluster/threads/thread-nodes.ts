import { createMonitor } from '../checks/monitor.ts';
import type { NodeInspection } from '../setup/run.ts';
import type { NodeOutput } from '../scheduler/batch.ts';
import type { HostOperation } from '../state/node-state.ts';
import { Scheduler, type TimeSlice } from '../scheduler/scheduler.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import { FrameSource } from './frames.ts';
import { BatchExchange } from './exchange.ts';
import type { RouterWorkerData, ToNodes } from './messages.ts';
import { keyOf, NodeLink } from './node-link.ts';
import type { NodeHost, RouterContext } from './nodes.ts';
import { NodeWatchdog } from './watchdog.ts';
import type { FailureText, SystemFailure } from '#util/system-failure.ts';

export class ThreadNodes implements NodeHost {
  readonly scheduler: Scheduler;
  readonly frames: FrameSource | null;
  readonly isRealTime = false;
  private readonly router: RouterContext;
  private readonly links = new Map<NodeId, NodeLink>();
  private readonly exchange: BatchExchange;
  private readonly watchdog = new NodeWatchdog();
  private readonly spawns = new Map<string, (link: NodeLink) => void>();
  private readonly terminations = new Map<string, (why: FailureText) => void>();
  /** Why a thread ended unasked. The run cannot continue on these threads then. */
  private failure: SystemFailure | null = null;
  private readonly late = (link: NodeLink): Promise<NodeOutput | null> =>
    this.watchdog.within(link, 'finish a step', link.whenDone());

  constructor({ header, resume, observe, run }: RouterWorkerData, protocol: AnyProtocol, router: RouterContext) {
    const start = resume && { state: resume.checkpoint.scheduler, journal: resume.journal };
    this.scheduler = new Scheduler(header, protocol, undefined, start, createMonitor);
    this.frames = observe ? new FrameSource(this.scheduler, run, resume?.world) : null;
    this.router = router;
    this.exchange = new BatchExchange(router.clock);
  }

  get needsCollect(): boolean {
    return this.failure !== null;
  }

  onMessage(message: ToNodes): void {
    switch (message.type) {
      case 'spawned': {
        const link = new NodeLink(message.node, message.incarnation, message.port, this.exchange.bell.memory);
        link.onEnded = (failure) => {
          this.failure ??= failure;
          this.router.wake();
        };
        this.links.set(message.node, link);
        this.spawns.get(keyOf(message))?.(link);
        this.spawns.delete(keyOf(message));
        return;
      }
      case 'ended': {
        this.terminations.get(keyOf(message))?.(message.failure);
        this.terminations.delete(keyOf(message));
        const link = this.links.get(message.node);
        if (link?.incarnation === message.incarnation) link.end(message.failure);
      }
    }
  }

  async start(): Promise<void> {
    await Promise.all([...this.running(), this.executeOperations()]);
  }

  async execute(slice: TimeSlice | null): Promise<void> {
    if (slice !== null) {
      const outputs = await this.exchange.run(slice.batches, this.links, this.late);
      this.assertWorking();
      this.scheduler.merge(slice, outputs);
      if (this.frames !== null) for (const output of outputs) this.frames.take(output);
    }
    if (this.scheduler.operations.length > 0) await this.executeOperations();
  }

  async collect(): Promise<void> {
    this.assertWorking();
  }

  async fetchViews(nodes: ReadonlySet<NodeId>): Promise<void> {
    const asked = [...nodes].filter((node) => this.links.get(node)?.ended === null);
    if (asked.length === 0) return;
    const batches = asked.map((node) => ({ node, writer: { bytes: new Uint8Array(0), length: 0 } }));
    for (const output of await this.exchange.run(batches, this.links, this.late)) this.frames?.take(output);
  }

  async inspect(node: NodeId): Promise<NodeInspection | null> {
    const link = this.links.get(node);
    if (!this.scheduler.stateOf(node).up || link === undefined) return null;
    return { up: true, ...(await this.watchdog.within(link, 'answer', link.inspect(this.scheduler.header.names))) };
  }

  private assertWorking(): void {
    if (this.failure !== null) throw this.failure;
  }

  private async executeOperations(): Promise<void> {
    while (this.scheduler.operations.length > 0) {
      const operations = this.scheduler.operations;
      this.scheduler.operations = [];
      await Promise.all(operations.map((operation) => this.executeOperation(operation)));
    }
  }

  private async executeOperation(operation: HostOperation): Promise<void> {
    if (operation.type === 'terminate') {
      const link = this.links.get(operation.node);
      if (link === undefined) return;
      // Fetch the node's final view, which stays on display while the node is down.
      if (this.frames?.stale.has(link.node) === true) await this.fetchViews(new Set([link.node]));
      this.links.delete(operation.node);
      link.onEnded = () => {};
      const why = await new Promise<FailureText>((ended) => {
        const about = { node: link.node, incarnation: link.incarnation };
        this.terminations.set(keyOf(about), ended);
        this.router.post({ type: 'terminate', ...about });
      });
      link.end(why);
      return;
    }
    const { setup, disk } = operation;
    if (disk === 'new') this.frames?.forget(setup.node);
    const { incarnation } = this.scheduler.stateOf(setup.node);
    const started = this.started(setup.node, incarnation);
    this.router.post({ type: 'spawn', incarnation, setup, disk });
    await started;
  }

  private running(): Promise<void>[] {
    const { nodeList, operations } = this.scheduler;
    const fresh = new Set(operations.map((operation) => (operation.type === 'spawn' ? operation.setup.node : 0)));
    const running = nodeList.filter(({ node, up }) => up && !fresh.has(node));
    return running.map(({ node, incarnation }) => this.started(node, incarnation));
  }

  private async started(node: NodeId, incarnation: number): Promise<void> {
    const link = await new Promise<NodeLink>((spawned) => this.spawns.set(keyOf({ node, incarnation }), spawned));
    await this.watchdog.within(link, 'start', link.whenReady());
  }
}
