import { readEvents } from '#cluster/events/event-log.ts';
import type { TimeSlice } from '#cluster/scheduler/scheduler.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { programOf } from '#protocols/program/config.ts';
import { failureKey, failureNotice } from '#protocols/program/exception.ts';
import { startPrograms } from './processes.ts';
import type { RouterWorkerData, ToNodes } from '#cluster/threads/messages.ts';
import type { RouterContext } from '#cluster/threads/nodes.ts';
import { REAL_TIME_POLL_MS } from '#cluster/inline/pacer.ts';
import { InlineNodes } from '#cluster/threads/inline-nodes.ts';

export class ProgramNodes extends InlineNodes {
  private program: RouterWorkerData['program'];
  private processes: ReturnType<typeof startPrograms> | null = null;
  private pumpedAt = -Infinity;
  private warningsReported = 0;
  /** The servers that each cause has ended. */
  private readonly failed = new Map<string, Set<NodeId>>();

  constructor(data: RouterWorkerData, protocol: AnyProtocol, router: RouterContext) {
    // A process starts at its node's first step, and so after this constructor.
    super(data, protocol, router, { start: (node, how) => this.allowed().start(node, how) });
    this.program = data.program;
    this.isRealTime = programOf(data.header)!.mode === 'wall-clock' && data.resume === undefined;
  }

  get needsCollect(): boolean {
    // Use half the interval, because the router's sleep timer can fire early.
    return this.isRealTime && this.router.clock() - this.pumpedAt >= REAL_TIME_POLL_MS / 2;
  }

  onMessage(message: ToNodes): void {
    if (message.type === 'allow') this.program &&= { ...this.program, launch: message.launch };
  }

  override async execute(slice: TimeSlice | null): Promise<void> {
    this.reporting(() => this.executeNow(slice));
  }

  async collect(): Promise<void> {
    this.reporting(() => this.cluster.pump());
    this.pumpedAt = this.router.clock();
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
      const topic = failureKey(event);
      const nodes = (this.failed.get(topic) ?? new Set()).add(event.node);
      this.failed.set(topic, nodes);
      const notice = failureNotice(`The program failed on ${nodeList([...nodes].sort((a, b) => a - b))}`, event);
      this.router.post({ type: 'problem', ...notice, topic, aboutRun: true });
    }
  }

  private running(): number {
    return this.scheduler.nodeList.reduce((count, { up }) => count + Number(up), 0);
  }
}
