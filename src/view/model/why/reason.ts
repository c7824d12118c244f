/** One sentence of an explanation. Reasons are ordered from the effect back to the root cause. */
import type { Remedy } from '#cluster/results/cause/remedies.ts';
import type { World } from '#cluster/world/world.ts';
import type { Statement } from '#protocols/kit/face/claim.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import type { Flight, DiagramLog, DiagramStep } from '#view/picture/diagram/trace.ts';
import { capital } from '#util/format.ts';
import type { Causes } from '../headline/stall.ts';

export type { Remedy };

export interface WhyContext {
  readonly trace: DiagramLog;
  readonly world: World;
  readonly protocol: AnyProtocol;
  /** @default no cause is told, and no remedy offered */
  readonly causes?: Causes;
}

export interface Reason extends Statement {
  /** The event described and its virtual time, µs; `null` for a statement about the present. */
  readonly seq: number | null;
  readonly at: number | null;
  /** The diagram lane on which the reason is marked, if any. */
  readonly node: NodeId | null;
  readonly steps: readonly DiagramStep[];
  readonly flights: readonly Flight[];
}

export interface Explanation {
  readonly title: string;
  readonly summary: Statement;
  readonly reasons: readonly Reason[];
  readonly remedies: readonly Remedy[];
}

export function namesOf(nodes: Iterable<NodeId>): string {
  return nodeList([...new Set(nodes)].sort((a, b) => a - b));
}

/** @param steps the steps to highlight, the main one first */
export function reasonOf(
  { seq, at }: { readonly seq: number; readonly at: number },
  { text, claims }: Statement,
  steps: readonly (DiagramStep | null | undefined)[],
  flights: readonly Flight[] = [],
): Reason {
  return {
    text: capital(text),
    claims,
    seq,
    at,
    node: (steps.find((step) => step?.seq === seq) ?? steps.find((step) => step?.at === at) ?? steps[0])?.node ?? null,
    steps: steps.filter((step) => step !== null && step !== undefined),
    flights,
  };
}
