/**
 * The main thread's handle on a threaded cluster. Spawns the router thread and one thread per node, and connects them
 * with message ports. The router itself starts a program's processes.
 */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { MessageChannel, type MessagePort, type Worker } from 'node:worker_threads';
import { CommandError } from '#engine/cluster/commands/command-error.ts';
import type { Command, JournalEntry } from '#engine/cluster/commands/commands.ts';
import { INCARNATION_FIRST, nodeSetup } from '#engine/cluster/scheduler/node-state.ts';
import type { Frame, Playback } from '#engine/cluster/events/frames.ts';
import { actorsOf, type NodeInspection, type RunPlace, type Run, type RunHeader } from '#engine/cluster/run.ts';
import { protocolOf } from '#protocols/kits.ts';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import type { Resumption } from '../replayer/messages.ts';
import { removeFolder } from '../busy-files.ts';
import { PendingRequests } from '../pending-requests.ts';
import type { DiskData } from '#engine/cluster/disk/disk.ts';
import type {
  FromRouter,
  AllowedLaunch,
  NodeWorkerData,
  RouterRequest,
  RouterWorkerData,
  RunMark,
  RunProblem,
  RunStatus,
  RunSnapshot,
  ThreadReplay,
  ToRouter,
} from './messages.ts';
import { spawnThread } from './spawn.ts';
import { createTerminationLock, terminateSafely } from '../storage/termination-lock.ts';
import { givenDisk } from '#engine/cluster/given.ts';
import { programOf } from '#protocols/program/config.ts';

export interface ThreadClusterOptions {
  readonly header: RunHeader;
  readonly run: number;
  /** The parent of the nodes' storage folders. It is emptied first. */
  readonly directory: string;
  readonly workers: { readonly router: string; readonly node: string; readonly program?: string };
  /** The allowed program command. Without it, no process starts until `allow` is called. */
  readonly launch?: AllowedLaunch | null;
  readonly playback: Playback;
  readonly observe: boolean;
  /**
   * The number of slots to choose at full speed before pacing starts, so that a new window has something to show.
   * Limited to ten virtual seconds. @default 0
   */
  readonly headStart?: number;
  readonly resume?: Resumption;
  /** The port to a replayer that has loaded the run up to its starting position. */
  readonly replayer?: MessagePort;
  /** Until this resolves, the threads only load: the router gets neither the nodes' ports nor requests. */
  readonly after?: Promise<void>;
  readonly nodeHeapMb?: number;
}

/** How long the router has to end a program's processes, ms. After that, their watchdog does. */
const STOP_WITHIN_MS = 1500;

type SpawnRequest = Omit<Extract<FromRouter, { type: 'spawn' }>, 'type'>;

interface NodeThread {
  readonly incarnation: number;
  readonly worker: Worker;
  terminate(): Promise<void>;
  readonly ended: Promise<void>;
}

export class ThreadCluster {
  onFrame: (frame: Frame) => void = () => {};
  onProblem: (problem: RunProblem) => void = () => {};
  /**
   * Receives new commands, before their callers get a reply, with the run's position. Also called every 250 ms while
   * the run advances.
   */
  onJournal: (entries: readonly JournalEntry[], mark: RunMark) => void = () => {};
  /** Called if the router thread dies, which ends the run. */
  onLost: () => void = () => {};
  private readonly options: ThreadClusterOptions;
  private readonly router: Worker;
  /** `null` once messages go straight to the router. */
  private queuedMessages: [ToRouter, readonly MessagePort[]][] | null;
  private readonly nodes = new Map<NodeId, NodeThread>();
  /** Disk reads in progress for nodes that are down. Only one thread at a time can open a disk. */
  private readonly reads = new Map<NodeId, Promise<NodeInspection['disk']>>();
  private readonly requests = new PendingRequests();
  /** A mirror of the router's journal. Copying a long one for each snapshot would stall the run. */
  private readonly journal: JournalEntry[];

  private constructor(options: ThreadClusterOptions) {
    this.options = options;
    this.journal = [...(options.resume?.run.journal ?? [])];
    this.queuedMessages = options.after === undefined ? null : [];
    void options.after?.then(() => this.sendQueued());
    const { header, run, playback, observe, headStart = 0, resume, replayer, launch = null } = options;
    const program = programOf(header);
    const worker = options.workers.program;
    const workerData: RouterWorkerData = {
      ...{ header, run, playback, observe, headStart },
      ...(resume && {
        resume: {
          // Node threads get their own states.
          checkpoint: program === null ? { ...resume.checkpoint, runners: [], disks: [] } : resume.checkpoint,
          journal: resume.run.journal,
          world: resume.world,
        },
      }),
      ...(replayer && { replayer }),
      ...(worker !== undefined && { program: { worker, folder: options.directory, launch } }),
    };
    const transferList = replayer === undefined ? [] : [replayer];
    // A wall-clock program does not wait, so its router keeps normal priority.
    const lowPriority = program?.mode === 'wall-clock' ? false : undefined;
    this.router = spawnThread(options.workers.router, { workerData, name: 'router', transferList }, lowPriority);
    this.router.on('message', (message: FromRouter) => this.onMessage(message));
    this.router.on('error', (error) => this.onRouterEnded(`the router's thread ended: ${error.message}`, error));
    this.router.on('exit', () => this.onRouterEnded("the router's thread ended", null));
    if (program === null) this.startFirstThreads();
  }

  /** @throws Error if the storage folder cannot be created */
  static async start(options: ThreadClusterOptions): Promise<ThreadCluster> {
    // Use synchronous calls where possible: the event loop is slow while the app starts.
    if (existsSync(options.directory)) await removeFolder(options.directory);
    mkdirSync(options.directory, { recursive: true });
    const { resume } = options;
    if (resume !== undefined && programOf(options.header) === null) {
      const up = new Set(resume.checkpoint.runners.map(([node]) => node));
      const down = resume.checkpoint.disks.filter(([node]) => !up.has(node));
      await Promise.all(down.map(([node, disk]) => writeDisk(directoryOf(options, node), disk)));
    }
    return new ThreadCluster(options);
  }

  /** @throws CommandError, leaving the run unchanged */
  command(command: Command): Promise<{ readonly at: number; readonly seq: number }> {
    return this.ask({ type: 'command', command });
  }

  setPlayback(change: Partial<Playback>, stops: readonly number[] = []): Promise<void> {
    return this.ask({ type: 'playback', change, stops });
  }

  /** Pauses, then runs one node step or network event or, with `due`, everything due now. */
  step(due = false, hidden?: readonly number[]): Promise<void> {
    return this.ask({ type: 'step', due, ...(hidden && { hidden }) });
  }

  /** Lets `by` µs of virtual time pass, or less if a check fails. Returns the time reached. */
  advance(by: number): Promise<number> {
    return this.ask({ type: 'advance', by });
  }

  /** Pauses once when playing reaches exactly this virtual time, µs. `null`, or a time already reached, cancels that. */
  async pauseAt(at: number | null): Promise<void> {
    await this.ask({ type: 'pauseAt', at });
  }

  /** Returns a node's memory and disk; only the disk if the node is down. */
  async inspect(node: NodeId): Promise<NodeInspection> {
    for (;;) {
      const inspection = await this.ask<NodeInspection | null>({ type: 'inspect', node });
      if (inspection !== null) return inspection;
      // If it has a thread again, it restarted after the router's reply, so ask again.
      if (!this.nodes.has(node)) return { up: false, memory: null, disk: await this.readDisk(node) };
    }
  }

  attach(): Promise<void> {
    return this.ask({ type: 'attach' });
  }

  acknowledge(frame: number): void {
    this.toRouter({ type: 'acknowledge', frame });
  }

  run(): Promise<Run> {
    return this.ask({ type: 'run' });
  }

  async snapshot(): Promise<RunSnapshot> {
    const { commands, ...rest } = await this.ask<Omit<RunSnapshot, 'run'> & { commands: number }>({ type: 'snapshot' });
    return { run: { header: this.options.header, journal: this.journal.slice(0, commands) }, ...rest };
  }

  allow(launch: AllowedLaunch): void {
    this.toRouter({ type: 'allow', launch });
  }

  /** Ends the processes of a program. The run must not continue afterwards. */
  stop(): Promise<void> {
    return this.ask({ type: 'stop' });
  }

  follow(replayer: MessagePort): void {
    this.toRouter({ type: 'follow', replayer }, [replayer]);
  }

  replay(journal: readonly JournalEntry[], end: RunPlace): Promise<ThreadReplay> {
    return this.ask({ type: 'replay', journal, end });
  }

  status(): Promise<RunStatus> {
    return this.ask({ type: 'status' });
  }

  /** Pauses, then runs up to `until` (µs) at full speed. */
  runUntil(until: number): Promise<RunStatus> {
    return this.ask({ type: 'runUntil', until });
  }

  async close(): Promise<void> {
    this.sendQueued();
    if (programOf(this.options.header) !== null)
      await Promise.race([this.stop().catch(() => {}), delay(STOP_WITHIN_MS, null, { ref: false })]);
    this.requests.close(new Error('the cluster was closed'));
    await this.router.terminate();
    await Promise.all([...this.nodes.values()].map((thread) => thread.terminate()));
    await Promise.allSettled(this.reads.values());
  }

  private onMessage(message: FromRouter): void {
    switch (message.type) {
      case 'answer':
        return this.requests.resolve(message.id, message.value);
      case 'refusal':
        return this.requests.reject(message.id, new CommandError(message.error));
      case 'bug':
        return this.requests.reject(message.id, new Error(message.error));
      case 'frame':
        return this.onFrame(message.frame);
      case 'problem': {
        const { type: _, ...problem } = message;
        return this.onProblem(problem);
      }
      case 'journal':
        for (const entry of message.entries) this.journal.push(entry);
        return this.onJournal(message.entries, { end: message.end, digest: message.digest });
      case 'spawn':
        if (!this.isPrestarted(message)) void this.spawn(message);
        return;
      case 'terminate': {
        const thread = this.nodes.get(message.node);
        if (thread?.incarnation === message.incarnation) void thread.terminate();
        else this.toRouter({ type: 'ended', node: message.node, incarnation: message.incarnation, error: '' });
      }
    }
  }

  private isPrestarted({ setup, incarnation }: SpawnRequest): boolean {
    const { header, resume } = this.options;
    return resume === undefined && incarnation === INCARNATION_FIRST && actorsOf(header).includes(setup.node);
  }

  private async spawn(order: SpawnRequest): Promise<void> {
    const { node } = order.setup;
    // Wait until the previous thread, or a disk read, has closed the storage.
    await this.nodes.get(node)?.ended;
    await this.reads.get(node)?.catch(() => {});
    if (!this.requests.closed) this.startThread(order);
  }

  /** Starts the first node threads in parallel with the router's thread, without waiting for its request. */
  private startFirstThreads(): void {
    const { header, resume } = this.options;
    if (resume !== undefined) return this.resumeThreads(resume);
    for (const node of actorsOf(header)) {
      const setup = nodeSetup(header, header.config, node, INCARNATION_FIRST);
      this.startThread({ setup, disk: 'new', incarnation: INCARNATION_FIRST });
    }
  }

  private resumeThreads({ checkpoint }: Resumption): void {
    const disks = new Map(checkpoint.disks);
    const states = new Map(checkpoint.scheduler.nodes.map((state) => [state.node, state]));
    for (const [node, runner] of checkpoint.runners) {
      const { incarnation, disk } = states.get(node)!;
      this.startThread({ setup: runner.setup, disk, incarnation }, { runner, disk: disks.get(node)! });
    }
  }

  private startThread({ setup, disk, incarnation }: SpawnRequest, resume?: NodeWorkerData['resume']): void {
    const { node } = setup;
    const { header, workers, nodeHeapMb } = this.options;
    const { protocol, mutant } = header;
    const { port1, port2 } = new MessageChannel();
    const directory = directoryOf(this.options, node);
    const workerData: NodeWorkerData = {
      ...{ run: { protocol, ...(mutant !== undefined && { mutant }) }, setup, disk, directory, port: port1 },
      ...(resume && { resume }),
      given: givenDisk(header, setup),
    };
    const terminationLock = createTerminationLock();
    const worker = spawnThread(workers.node, {
      workerData: { ...workerData, terminationLock },
      transferList: [port1],
      name: nameOf(node),
      ...(nodeHeapMb === undefined ? {} : { resourceLimits: { maxOldGenerationSizeMb: nodeHeapMb } }),
    });
    let reason = '';
    worker.on('error', (error: Error & { code?: string }) => {
      reason = error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? 'out of memory' : `${error.name}: ${error.message}`;
    });
    const ended = new Promise<void>((resolve) => {
      worker.on('exit', (code) => {
        resolve();
        // Remove it before notifying the router, so that a request to terminate it does not wait for another exit.
        if (this.nodes.get(node)?.worker === worker) this.nodes.delete(node);
        const error = reason === '' ? `the thread ended with code ${code}` : reason;
        this.toRouter({ type: 'ended', node, incarnation, error });
      });
    });
    this.nodes.set(node, { terminate: () => terminateSafely(worker, terminationLock), incarnation, worker, ended });
    this.toRouter({ type: 'spawned', node, incarnation, port: port2 }, [port2]);
  }

  private readDisk(node: NodeId): Promise<NodeInspection['disk']> {
    const running = this.reads.get(node);
    if (running !== undefined) return running;
    const read = this.loadDisk(node).finally(() => this.reads.delete(node));
    this.reads.set(node, read);
    return read;
  }

  private async loadDisk(node: NodeId): Promise<NodeInspection['disk']> {
    try {
      // Imported lazily, to keep it out of the app's startup.
      const { LevelStorage } = await import('../storage/level.ts');
      const storage = await LevelStorage.open(directoryOf(this.options, node), 'kept');
      try {
        return protocolOf(this.options.header).disk(await storage.load());
      } finally {
        await storage.close();
      }
    } catch (error) {
      throw new CommandError(
        `the disk of ${nameOf(node)} cannot be read: ${error instanceof Error ? error.message : String(error)}`,
      );
    }
  }

  private ask<T>(request: RouterRequest): Promise<T> {
    return this.requests.ask((id) => this.toRouter({ type: 'request', id, request }));
  }

  private toRouter(message: ToRouter, transfer: readonly MessagePort[] = []): void {
    if (this.requests.closed) return;
    if (this.queuedMessages === null) this.router.postMessage(message, transfer);
    else this.queuedMessages.push([message, transfer]);
  }

  private sendQueued(): void {
    const queued = this.queuedMessages ?? [];
    this.queuedMessages = null;
    for (const sending of queued) this.toRouter(...sending);
  }

  private onRouterEnded(reason: string, error: Error | null): void {
    if (this.requests.closed) return;
    this.requests.close(new Error(reason));
    for (const thread of this.nodes.values()) void thread.terminate();
    this.onLost();
    this.onProblem({
      title: 'The run has stopped',
      detail: `${reason}. The run cannot continue; start a new one.${error?.stack ? `\n\n${error.stack}` : ''}`,
    });
  }
}

function directoryOf({ directory }: ThreadClusterOptions, node: NodeId): string {
  return join(directory, nameOf(node));
}

async function writeDisk(directory: string, data: DiskData): Promise<void> {
  const { LevelStorage } = await import('../storage/level.ts');
  await (await LevelStorage.restore(directory, data)).close();
}
