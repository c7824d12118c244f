import { readEvents } from '#engine/cluster/events/event-log.ts';
import type { NodeInspection } from '#engine/cluster/run.ts';
import type { Scheduler, Window } from '#engine/cluster/scheduler/scheduler.ts';
import type { Programs } from '#kit/programs.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#kit/protocol.ts';
import { programOf } from '#protocols/program/config.ts';
import { FrameSource } from '../frames.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { startPrograms } from '../program/processes.ts';
import type { RouterWorkerData, ToNodes } from './messages.ts';
import type { NodeHost, RouterContext } from './nodes.ts';
import { REAL_TIME_POLL_MS } from '#simulator/pacer.ts';

export class ProgramNodes implements NodeHost {
  readonly scheduler: Scheduler;
  readonly frames: FrameSource | null;
  isRealTime: boolean;
  private readonly cluster: InlineCluster;
  private readonly router: RouterContext;
  private program: RouterWorkerData['program'];
  private processes: ReturnType<typeof startPrograms> | null = null;
  private pumpedAt = -Infinity;
  private warningsReported = 0;

  constructor(
    { header, resume, observe, run, program }: RouterWorkerData,
    protocol: AnyProtocol,
    router: RouterContext,
  ) {
    this.router = router;
    this.program = program;
    this.isRealTime = programOf(header)!.mode === 'wall-clock' && resume === undefined;
    const programs: Programs = { start: (node, how) => this.allowed().start(node, how) };
    this.cluster = new InlineCluster(header, { protocol, programs, twice: true }, resume);
    this.scheduler = this.cluster.scheduler;
    this.frames = observe ? new FrameSource(this.scheduler, run, resume?.world) : null;
  }

  get needsCollect(): boolean {
    // Use half the interval, because the router's sleep timer can fire early.
    return this.isRealTime && this.router.clock() - this.pumpedAt >= REAL_TIME_POLL_MS / 2;
  }

  onMessage(message: ToNodes): void {
    if (message.type === 'allow') this.program &&= { ...this.program, launch: message.launch };
  }

  async execute(window: Window | null): Promise<void> {
    this.reporting(() => this.cluster.executeWindow(window));
    for (const { node } of window?.batches ?? []) this.frames?.take({ node, view: null });
  }

  async collect(): Promise<void> {
    this.reporting(() => this.cluster.pump());
    this.pumpedAt = this.router.clock();
  }

  async fetchViews(nodes: ReadonlySet<NodeId>): Promise<void> {
    this.cluster.refreshViews(nodes);
    for (const [node, view] of this.cluster.views) if (nodes.has(node)) this.frames?.take({ node, view });
  }

  async inspect(node: NodeId): Promise<NodeInspection> {
    return this.cluster.inspect(node);
  }

  async stop(): Promise<void> {
    const { processes } = this;
    this.isRealTime = false;
    this.processes = null;
    this.cluster.close();
    await processes?.close();
  }

  /**
   * Returns the program's processes. Their command comes from the user's consent, never from the header, which a file
   * can supply.
   */
  private allowed(): Programs {
    if (!this.program?.launch) throw new Error('a process was needed before the user had allowed the program');
    const { launch, folder, worker } = this.program;
    return (this.processes ??= startPrograms({ ...launch, folder, worker }));
  }

  private reporting(work: () => void): void {
    const { log } = this.scheduler;
    const [mark, running] = [log.mark(), this.running()];
    work();
    const { warnings } = this.cluster;
    for (; this.warningsReported < warnings.length; this.warningsReported++) {
      const { node, text } = warnings[this.warningsReported]!;
      this.router.post({
        type: 'problem',
        title: `Warning about ${nameOf(node)}`,
        detail: text,
        warning: true,
        aboutRun: true,
      });
    }
    if (this.running() === running) return;
    for (const event of readEvents(log.since(mark)!)) {
      if (event.type !== 'crash' || event.error === '') continue;
      const name = nameOf(event.node);
      this.router.post({
        type: 'problem',
        title: `The program failed on ${name}`,
        detail: `${name}: ${event.error}`,
        aboutRun: true,
      });
    }
  }

  private running(): number {
    return this.scheduler.nodeList.reduce((count, { up }) => count + Number(up), 0);
  }
}
