import { graphOf, type GraphVertex, type GraphEdge, type Graph } from '#features/experiments/atlas/graphs.ts';

/** Builds a graph of two-way links. @param links pairs of roles, such as `0-1 1-2` */
export function graphWith(servers: number, links: string): Graph {
  const pairs = links
    .split(' ')
    .filter((pair) => pair !== '')
    .map((pair) => pair.split('-').map(Number) as [GraphVertex, GraphVertex]);
  return graphOf(
    links,
    servers,
    pairs.flatMap(([a, b]): GraphEdge[] => [
      [a, b],
      [b, a],
    ]),
  );
}
