/**
 * Traces the causes and effects of a step. Its direct cause is the packet it received; if that is a reply to a
 * broadcast, the earlier replies count too.
 */
import type { Flight, DiagramStep } from './trace.ts';

export type ConeDirection = 'causes' | 'effects';

export function causesOf(step: DiagramStep): readonly Flight[] {
  const { took } = step;
  if (took === null) return [];
  const question = took.sentBy?.took ?? null;
  if (question?.from !== step.node || question.sentBy === null) return [took];
  const others = question.sentBy.sent
    .flatMap(({ takenBy }) => takenBy?.sent ?? [])
    .filter(
      ({ to, kind, endSeq, fate }) =>
        to === step.node && kind === took.kind && fate === 'arrived' && endSeq! < step.seq,
    );
  return [took, ...others.filter((flight) => flight !== took)];
}

/** Returns a step's causes or effects up to `depth`, grouped by distance, nearest first. */
export function coneOf(step: DiagramStep, direction: ConeDirection, depth: number): readonly (readonly Flight[])[] {
  const seen = new Set<Flight>();
  const levels: Flight[][] = [];
  let steps: readonly DiagramStep[] = [step];
  while (levels.length < depth && steps.length > 0) {
    const next = steps
      .flatMap((one) => (direction === 'causes' ? causesOf(one) : one.sent))
      .filter((flight) => !seen.has(flight) && seen.add(flight));
    if (next.length === 0) break;
    levels.push(next);
    steps = [...new Set(next.flatMap((flight) => (direction === 'causes' ? flight.sentBy : flight.takenBy) ?? []))];
  }
  return levels;
}
