/**
 * Which packets led to something, and which followed from it. The direct cause of what a node does in a step is the
 * packet that it took; where that answers a question that the node had put to several, the answers that came before it
 * count too.
 */
import type { Flight, Step } from './trace.ts';

export type ConeDirection = 'causes' | 'effects';

/** The packets that a step followed from. */
export function causesOf(step: Step): readonly Flight[] {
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

/** The packets around a step, nearest first: each list has those that are one step farther away. */
export function coneOf(step: Step, direction: ConeDirection, depth: number): readonly (readonly Flight[])[] {
  const seen = new Set<Flight>();
  const levels: Flight[][] = [];
  let steps: readonly Step[] = [step];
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
