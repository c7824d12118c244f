import type { Overview } from '#cluster/events/overview.ts';
import type { ChosenWorld, World } from '#cluster/world/world.ts';
import type { MessageKind, NodeId } from '#protocols/kit/protocol.ts';
import type { StepHistory } from '#cluster/world/place.ts';
import type { Flight, DiagramStep, DiagramLog } from './trace.ts';
import type { DiagramView } from './view.ts';

export interface NumberMarker {
  readonly text: string;
  readonly at: number;
  readonly seq?: number | undefined;
  readonly node: NodeId;
}

export interface DiagramDrawing {
  readonly trace: DiagramLog;
  /** The steps to number on the axis. @default none */
  readonly record?: StepHistory;
  /** Gives the values and terms their colours. */
  readonly world: World;
  readonly view: DiagramView;
  readonly messages: readonly MessageKind[];
  readonly hidden: ReadonlySet<number>;
  readonly chosen: readonly ChosenWorld[];
  readonly chosenWord: string;
  /** Leaves out the marks of violated checks. */
  readonly hidesAlarms?: boolean;
  /** Formats a value for display. @default unchanged */
  readonly readable?: (value: string) => string;
  /** The highlighted packets and steps; the rest is dimmed. `null` for no highlight. */
  readonly lit: { readonly flights: ReadonlySet<Flight>; readonly steps: ReadonlySet<DiagramStep> } | null;
  readonly numbers: readonly NumberMarker[];
  readonly node: NodeId | null;
  /** The virtual time up to which packets are drawn, µs. */
  readonly now: number;
  /** The viewed moment; `null` for the present. */
  readonly moment: number | null;
  /** The last event before the viewed moment. */
  readonly momentSeq?: number | undefined;
  readonly pointed: { readonly seq: number | null; readonly flight: Flight | null } | null;
  /** Event counts for the time before the trace; `null` if unknown. */
  readonly overview: Overview | null;
}
