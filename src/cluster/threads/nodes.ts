import type { NodeInspection } from '../setup/run.ts';
import type { Scheduler, TimeSlice } from '../scheduler/scheduler.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import type { FrameSource } from './frames.ts';
import type { FromRouter, RouterWorkerData, ToNodes } from './messages.ts';

export interface RouterContext {
  readonly post: (message: FromRouter) => void;
  /** Wall time, ms. */
  readonly clock: () => number;
  readonly wake: () => void;
}

export type NodeHostClass = new (data: RouterWorkerData, protocol: AnyProtocol, router: RouterContext) => NodeHost;

export interface NodeHost {
  readonly scheduler: Scheduler;
  /** Receives the nodes' views; `null` if the run is not displayed. */
  readonly frames: FrameSource | null;
  /** Whether the nodes follow the real clock, so that the run can neither pause nor lag. */
  readonly isRealTime: boolean;
  readonly needsCollect?: boolean;
  onMessage?(message: ToNodes): void;
  /** Resolves when the nodes can take their first inputs. Absent for processes, which start at their first step. */
  start?(): Promise<void>;
  /** Runs and merges a time slice, if one is given. Then starts and stops nodes as the scheduler requires. */
  execute(slice: TimeSlice | null): Promise<void>;
  /** Journals program output since the last call. @throws SystemFailure if a thread has failed meanwhile */
  collect?(): Promise<void>;
  /** Fetches the nodes' current views. Called once per frame rather than after every batch. */
  fetchViews(nodes: ReadonlySet<NodeId>): Promise<void>;
  /** @returns `null` if the main thread has to read the node's disk */
  inspect(node: NodeId): Promise<NodeInspection | null>;
  /** Ends a program's processes. The main thread ends node threads instead. */
  stop?(): Promise<void>;
}
