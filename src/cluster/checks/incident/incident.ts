import type { EventPlace } from '#cluster/events/events.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';

/** One event, told in a sentence. */
export interface IncidentStep extends EventPlace {
  readonly text: string;
}

/** A failure that clients saw, and the events that led to it. No live check reports it, so it is not an event. */
export interface Incident extends EventPlace {
  readonly kind: 'wrong-reply' | 'no-service';
  /** A short sentence without a full stop. */
  readonly headline: string;
  /** The headline where it is too long for the stage. */
  readonly brief?: string;
  /** In event order. */
  readonly steps: readonly IncidentStep[];
  /** The servers that gave the replies concerned. */
  readonly servers: readonly NodeId[];
}

/** Formats virtual time to the millisecond, rounded down as in the event log. */
export function secondsText(us: number): string {
  return `${(Math.floor(us / 1000) / 1000).toFixed(3)} s`;
}

export function incidentLines({ headline, steps }: Incident): string[] {
  return [`${headline}.`, ...steps.map(({ text }) => text)];
}
