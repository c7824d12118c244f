/** The steps that cut and restore links, and the commands that do the same. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { LinkStep } from '#protocols/kit/trace.ts';
import { directionKey, type Direction } from '../network/topology.ts';

type Ends = Pick<LinkStep, 'from' | 'to' | 'oneWay'>;

/** Returns each direction that a step names, once. `restore all links` names none. */
export function directionsOfStep({ from = [], to = [], oneWay }: Ends): Direction[] {
  const between = (senders: readonly NodeId[], receivers: readonly NodeId[]): Direction[] =>
    senders.flatMap((sender) => receivers.filter((one) => one !== sender).map((one) => ({ from: sender, to: one })));
  const all = [...between(from, to), ...(oneWay ? [] : between(to, from))];
  return [...new Map(all.map((one) => [directionKey(one.from, one.to), one])).values()];
}

export function commandForLinkStep(step: LinkStep) {
  if (step.from === undefined) return { type: 'mend' as const };
  return { type: step.type, links: directionsOfStep(step) };
}

/** Returns the step for exactly these directions; `null` unless they join every node of one list to every node of another. */
export function stepForLinks(type: LinkStep['type'], links: readonly Direction[]): LinkStep | null {
  const [first] = links;
  if (first === undefined) return null;
  const ascending = (nodes: readonly NodeId[]) => [...new Set(nodes)].sort((a, b) => a - b);
  const from = ascending(links.filter((one) => one.to === first.to).map((one) => one.from));
  const to = ascending(links.filter((one) => one.from === first.from).map((one) => one.to));
  const keys = (directions: readonly Direction[]) =>
    String(ascending(directions.map((one) => directionKey(one.from, one.to))));
  const steps: LinkStep[] = [
    { type, from, to },
    { type, from, to, oneWay: true },
  ];
  return steps.find((step) => keys(directionsOfStep(step)) === keys(links)) ?? null;
}
