/** Reachability. A direction is open if both nodes are in the same partition group and the direction is not cut. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import {
  directionKey,
  directionOf,
  directionsWhere,
  groupOf,
  joinsTwoOf,
  unpartitioned,
  type Direction,
  type Groups,
} from './topology.ts';

export interface ReachabilityState {
  readonly groups: Groups;
  readonly cuts: readonly Direction[];
}

export class Reachability {
  private nodes: readonly NodeId[];
  /** Directions that are cut independently of the partition, by `directionKey`. */
  private readonly cuts = new Set<number>();
  private islands: number[] = [];
  groups: Groups;

  constructor(
    nodes: readonly NodeId[],
    { groups, cuts }: ReachabilityState = { groups: unpartitioned(nodes), cuts: [] },
  ) {
    this.nodes = nodes;
    this.groups = groups;
    this.partition(groups);
    this.cut(cuts);
  }

  save(): ReachabilityState {
    return { groups: this.groups, cuts: this.cutDirections() };
  }

  /**
   * Whether packets can travel in this direction. A removed node counts as reachable; its packets are lost on arrival.
   */
  open(from: NodeId, to: NodeId): boolean {
    const [here, there] = [this.islands[from], this.islands[to]];
    if (here !== there && here !== undefined && there !== undefined) return false;
    return !(this.cuts.size > 0 && this.cuts.has(directionKey(from, to)));
  }

  populate(nodes: readonly NodeId[], groups: Groups): void {
    this.nodes = nodes;
    for (const link of this.cutDirections()) {
      if (!joinsTwoOf(nodes, link)) this.cuts.delete(directionKey(link.from, link.to));
    }
    this.partition(groups);
  }

  partition(groups: Groups): void {
    this.groups = groups;
    this.islands = [];
    for (const group of groups) for (const node of group) this.islands[node] = groupOf(groups, node);
  }

  /** Cuts directions. @returns the newly cut directions, ascending */
  cut(directions: readonly Direction[]): Direction[] {
    const fresh = unique(directions).filter(({ from, to }) => !this.cuts.has(directionKey(from, to)));
    for (const { from, to } of fresh) this.cuts.add(directionKey(from, to));
    return fresh;
  }

  /** Heals the given directions, or all by default. @returns the directions that had been cut, ascending */
  mend(directions: readonly Direction[] = this.cutDirections()): Direction[] {
    return unique(directions).filter(({ from, to }) => this.cuts.delete(directionKey(from, to)));
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.cuts.has(directionKey(from, to));
  }

  openDirections(nodes: readonly NodeId[] = this.nodes): Set<number> {
    const open = directionsWhere(nodes, (from, to) => this.open(from, to));
    return new Set(open.map(({ from, to }) => directionKey(from, to)));
  }

  private cutDirections(): Direction[] {
    return [...this.cuts].sort((a, b) => a - b).map(directionOf);
  }
}

function unique(directions: readonly Direction[]): Direction[] {
  return [...new Set(directions.map(({ from, to }) => directionKey(from, to)))].sort((a, b) => a - b).map(directionOf);
}
