/**
 * Quorum systems (Howard, Malkhi, Spiegelman, *Flexible Paxos: Quorum Intersection Revisited*, 2016). A phase-1 quorum
 * must intersect every phase-2 quorum (section 3); quorums of the same phase need not intersect. Majorities satisfy
 * this. A system with disjoint quorums is *unsafe*, but is allowed so that users can watch two values get chosen.
 *
 * All functions are pure. Any superset of a quorum is a quorum. `voters` is ascending, without duplicates; other nodes
 * are ignored.
 */
import { shownNames } from '#util/names.ts';
import { nameOf, NODES_MAX, type NodeId } from '../actors.ts';
import { integerField, listField, mismatch, objectField } from '../fields.ts';
import { ProtocolError } from '../protocol-error.ts';

export type Phase = 1 | 2;

/**
 * Defines which sets of voters are quorums. Any system other than `majority` can become invalid when the membership
 * changes.
 */
export type QuorumSystem =
  | { readonly type: 'majority' }
  /** Any `phase1` voters in phase 1, and any `phase2` voters in phase 2 (*simple quorums*). */
  | { readonly type: 'counted'; readonly phase1: number; readonly phase2: number }
  /**
   * The voters fill a grid of `rows` × `columns`, row by row, ascending. One full row is a phase-1 quorum, one full
   * column a phase-2 quorum: every row intersects every column (the paper's *grid quorums*).
   */
  | { readonly type: 'grid'; readonly rows: number; readonly columns: number }
  /**
   * Any voters whose total weight reaches the phase's threshold (Gifford, *Weighted Voting for Replicated Data*). The
   * default weight is 1.
   */
  | {
      readonly type: 'weighted';
      readonly weights: { readonly [node: NodeId]: number };
      readonly phase1: number;
      readonly phase2: number;
    }
  | {
      readonly type: 'sets';
      readonly phase1: readonly (readonly NodeId[])[];
      readonly phase2: readonly (readonly NodeId[])[];
    };

export const WEIGHT_MAX = 99;
export const SETS_MAX = 32;
const SETS_SHOWN = 3;

export function hasQuorums(config: unknown): config is { readonly quorum: QuorumSystem } {
  return typeof config === 'object' && config !== null && 'quorum' in config;
}

export function quorumsIn(config: unknown): QuorumSystem {
  return hasQuorums(config) ? config.quorum : ((config as Stated | null)?.statedQuorum ?? { type: 'majority' });
}

interface Stated {
  readonly statedQuorum?: QuorumSystem;
}

export function hasStatedQuorums(config: unknown): boolean {
  return (config as Stated | null)?.statedQuorum !== undefined;
}

/** Adds the quorums that a user's program has stated during the run. They are no setting, so nothing can edit them. */
export function withStatedQuorums(config: unknown, { phase1, phase2 }: Record<'phase1' | 'phase2', number>): Stated {
  return { ...(config as object), statedQuorum: { type: 'counted', phase1, phase2 } };
}

export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Whether `present` contains a quorum of the phase. Called for every vote, so it must be fast. */
export function isQuorum(
  system: QuorumSystem,
  phase: Phase,
  voters: readonly NodeId[],
  present: readonly NodeId[],
): boolean {
  return isQuorumMask(system, phase, voters, maskOf(present));
}

/** Like `isQuorum`, with `present` as a bit mask (1 << node). */
export function isQuorumMask(system: QuorumSystem, phase: Phase, voters: readonly NodeId[], present: number): boolean {
  switch (system.type) {
    case 'majority':
      return countIn(voters, present) >= majorityOf(voters.length);
    case 'counted':
      return countIn(voters, present) >= (phase === 1 ? system.phase1 : system.phase2);
    case 'grid':
      return hasLine(system, phase, voters, present);
    case 'weighted':
      return weightIn(system.weights, voters, present) >= (phase === 1 ? system.phase1 : system.phase2);
    case 'sets':
      return (phase === 1 ? system.phase1 : system.phase2).some((set) =>
        set.every((node) => isIn(node, present) && voters.includes(node)),
      );
  }
}

export function isSatisfiable(system: QuorumSystem, phase: Phase, voters: readonly NodeId[]): boolean {
  return isQuorum(system, phase, voters, voters);
}

/** Whether every phase-1 quorum intersects every phase-2 quorum (*Flexible Paxos*, section 3). */
export function isSafe(system: QuorumSystem, voters: readonly NodeId[]): boolean {
  if (system.type === 'majority') return true;
  if (system.type === 'counted') return system.phase1 + system.phase2 > voters.length;
  return findSplit(system, voters) === null;
}

export interface DisjointPair {
  readonly phase1: readonly NodeId[];
  readonly phase2: readonly NodeId[];
}

/** Returns a minimal pair of disjoint phase-1 and phase-2 quorums, or `null` if there is none. */
export function disjointPair(system: QuorumSystem, voters: readonly NodeId[]): DisjointPair | null {
  if (isSafe(system, voters)) return null;
  const split = findSplit(system, voters);
  if (split === null) return null;
  const others = voters.filter((node) => !split.includes(node));
  return {
    phase1: smallestQuorum(system, 1, voters, split)!,
    phase2: smallestQuorum(system, 2, voters, others)!,
  };
}

/** Finds a phase-1 quorum whose complement is a phase-2 quorum; `null` if there is none. */
function findSplit(system: QuorumSystem, voters: readonly NodeId[]): readonly NodeId[] | null {
  const all = maskOf(voters);
  for (const mask of subsets(voters)) {
    if (isQuorumMask(system, 1, voters, mask) && isQuorumMask(system, 2, voters, all & ~mask)) {
      return nodesIn(voters, mask);
    }
  }
  return null;
}

/** Returns up to `max` minimal quorums within `among`, ordered by size and then by node. */
export function minimalQuorums(
  system: QuorumSystem,
  phase: Phase,
  voters: readonly NodeId[],
  max: number,
  among: readonly NodeId[] = voters,
): readonly (readonly NodeId[])[] {
  const quorums: (readonly NodeId[])[] = [];
  if (!isQuorum(system, phase, voters, among)) return quorums;
  const nodes = voters.filter((node) => among.includes(node));
  for (const mask of subsets(nodes)) {
    if (quorums.length >= max) break;
    if (isMinimal(system, phase, voters, mask)) quorums.push(nodesIn(nodes, mask));
  }
  return quorums;
}

function isMinimal(system: QuorumSystem, phase: Phase, voters: readonly NodeId[], mask: number): boolean {
  if (!isQuorumMask(system, phase, voters, mask)) return false;
  return voters.every((node) => !isIn(node, mask) || !isQuorumMask(system, phase, voters, mask & ~bit(node)));
}

/** Returns a smallest quorum within `reachable`, ascending, or `null` if there is none. */
export function smallestQuorum(
  system: QuorumSystem,
  phase: Phase,
  voters: readonly NodeId[],
  reachable: readonly NodeId[],
): readonly NodeId[] | null {
  return minimalQuorums(system, phase, voters, 1, reachable)[0] ?? null;
}

/** Returns the fewest additional voters that `reachable` needs for a quorum; `null` if no quorum is possible. */
export function missingFor(
  system: QuorumSystem,
  phase: Phase,
  voters: readonly NodeId[],
  reachable: readonly NodeId[],
): readonly NodeId[] | null {
  const others = voters.filter((node) => !reachable.includes(node));
  for (const mask of subsets(others)) {
    if (isQuorumMask(system, phase, voters, maskOf(reachable) | mask)) return nodesIn(others, mask);
  }
  return null;
}

/** Returns how many arbitrary voters can fail while a quorum remains; −1 if no quorum is possible. */
export function failuresSurvived(system: QuorumSystem, phase: Phase, voters: readonly NodeId[]): number {
  const all = maskOf(voters);
  // Subsets come smallest first, so this finds the fewest failures that leave no quorum.
  for (const failed of subsets(voters)) {
    if (!isQuorumMask(system, phase, voters, all & ~failed)) return countIn(voters, failed) - 1;
  }
  return voters.length;
}

/**
 * Whether a quorum system is valid for a new membership: each phase has a quorum, and the phases intersect.
 * Intersection is not required if the system was already unsafe for the voters `before`, since the user chose that.
 */
export function holdsFor(
  system: QuorumSystem,
  voters: readonly NodeId[],
  before: readonly NodeId[] | null = null,
): boolean {
  if (!isSatisfiable(system, 1, voters) || !isSatisfiable(system, 2, voters)) return false;
  return (before !== null && !isSafe(system, before)) || isSafe(system, voters);
}

/** Describes a phase's quorums: `any 4 of 5`; `a full row, 3 of 6`; `a weight of 4 of 7`; `{n1, n2} or {n3}`. */
export function describePhase(system: QuorumSystem, phase: Phase, voters: readonly NodeId[]): string {
  const count = voters.length;
  switch (system.type) {
    case 'majority':
      return `any ${majorityOf(count)} of ${count}`;
    case 'counted':
      return `any ${phase === 1 ? system.phase1 : system.phase2} of ${count}`;
    case 'grid':
      return phase === 1 ? `a full row, ${system.columns} of ${count}` : `a full column, ${system.rows} of ${count}`;
    case 'weighted': {
      const total = weightIn(system.weights, voters, maskOf(voters));
      return `a weight of ${phase === 1 ? system.phase1 : system.phase2} of ${total}`;
    }
    case 'sets': {
      const sets = phase === 1 ? system.phase1 : system.phase2;
      return sets.length <= SETS_SHOWN ? sets.map(describeSet).join(' or ') : `one of ${sets.length} sets`;
    }
  }
}

/** Describes both phases: `any 3 of 5 in both phases`; `phase 1: any 4 of 5, phase 2: any 2 of 5`. */
export function describeQuorums(system: QuorumSystem, voters: readonly NodeId[]): string {
  const [phase1, phase2] = [describePhase(system, 1, voters), describePhase(system, 2, voters)];
  return phase1 === phase2 ? `${phase1} in both phases` : `phase 1: ${phase1}, phase 2: ${phase2}`;
}

export function describeSet(nodes: readonly NodeId[]): string {
  return `{${nodes.map(nameOf).join(', ')}}`;
}

/**
 * Checks a quorum system from a file or the window. Unsafe systems are allowed on purpose (`isSafe`); unsatisfiable
 * ones are not. If `voters` is `null` (unknown), only systems that fit no cluster are rejected.
 * @param field path of the field that holds it, for the error: `config.quorum`.
 * @param voter the protocol's word for a voter, for errors
 * @throws ProtocolError naming the field that is wrong.
 */
export function checkQuorum(
  field: string,
  given: unknown,
  voters: readonly NodeId[] | null,
  voter = 'voter',
): QuorumSystem {
  if (given === undefined) return { type: 'majority' };
  const { type } = objectField(field, given, null);
  switch (type) {
    case 'majority':
      objectField(field, given, ['type']);
      return { type };
    case 'counted': {
      const { phase1, phase2 } = objectField(field, given, ['type', 'phase1', 'phase2']);
      return {
        type,
        ...checkThresholds(field, phase1, phase2, voters?.length ?? NODES_MAX, `the number of ${voter}s`),
      };
    }
    case 'grid':
      return checkGrid(field, given, voters, voter);
    case 'weighted':
      return checkWeighted(field, given, voters, voter);
    case 'sets': {
      const { phase1, phase2 } = objectField(field, given, ['type', 'phase1', 'phase2']);
      return {
        type,
        phase1: checkSets(`${field}.phase1`, phase1, voters, voter),
        phase2: checkSets(`${field}.phase2`, phase2, voters, voter),
      };
    }
    default:
      throw new ProtocolError(`${field}.type`, mismatch('"majority", "counted", "grid", "weighted" or "sets"', type));
  }
}

function checkThresholds(
  field: string,
  phase1: unknown,
  phase2: unknown,
  max: number,
  what: string,
): { readonly phase1: number; readonly phase2: number } {
  return {
    phase1: integerField(`${field}.phase1`, phase1, 1, max, ` (${what})`),
    phase2: integerField(`${field}.phase2`, phase2, 1, max, ` (${what})`),
  };
}

function checkGrid(field: string, given: unknown, voters: readonly NodeId[] | null, voter: string): QuorumSystem {
  const fields = objectField(field, given, ['type', 'rows', 'columns']);
  const rows = integerField(`${field}.rows`, fields.rows, 1, NODES_MAX, '');
  const columns = integerField(`${field}.columns`, fields.columns, 1, NODES_MAX, '');
  const cells = rows * columns;
  if (voters === null ? cells > NODES_MAX : cells !== voters.length) {
    const there = voters === null ? `there are at most ${NODES_MAX}` : `there are ${voters.length}`;
    throw new ProtocolError(field, `${rows} rows of ${columns} make ${cells} places for ${voter}s; ${there}`);
  }
  return { type: 'grid', rows, columns };
}

function checkWeighted(field: string, given: unknown, voters: readonly NodeId[] | null, voter: string): QuorumSystem {
  const fields = objectField(field, given, ['type', 'weights', 'phase1', 'phase2']);
  const named = objectField(`${field}.weights`, fields.weights ?? {}, null);
  const weights: Record<NodeId, number> = {};
  // List every voter's weight, so that equivalent systems have identical data.
  for (const node of voters ?? []) weights[node] = 1;
  for (const [name, weight] of Object.entries(named)) {
    const node = checkNode(`${field}.weights.${name}`, /^\d+$/.test(name) ? Number(name) : name, voters, voter);
    weights[node] = integerField(`${field}.weights.${name}`, weight, 0, WEIGHT_MAX, '');
  }
  const total = voters === null ? NODES_MAX * WEIGHT_MAX : weightIn(weights, voters, maskOf(voters));
  if (total === 0) throw new ProtocolError(`${field}.weights`, `at least one ${voter} must weigh something`);
  const thresholds = checkThresholds(field, fields.phase1, fields.phase2, total, `the weight of all ${voter}s`);
  return { type: 'weighted', weights, ...thresholds };
}

function checkSets(
  field: string,
  given: unknown,
  voters: readonly NodeId[] | null,
  voter: string,
): readonly (readonly NodeId[])[] {
  return listField(field, given, SETS_MAX).map((set, i) => {
    const nodes = listField(`${field}.${i}`, set, NODES_MAX).map((node, j) =>
      checkNode(`${field}.${i}.${j}`, node, voters, voter),
    );
    return [...new Set(nodes)].sort((a, b) => a - b);
  });
}

function checkNode(field: string, given: unknown, voters: readonly NodeId[] | null, voter: string): NodeId {
  if (typeof given === 'string' && shownNames().length > 0)
    throw new ProtocolError(field, `must be one of ${shownNames().join(', ')}, and appear once`);
  const node = integerField(field, given, 1, NODES_MAX, ' (a node)');
  if (voters !== null && !voters.includes(node)) throw new ProtocolError(field, `${nameOf(node)} is no ${voter}`);
  return node;
}

function hasLine(
  { rows, columns }: QuorumSystem & { type: 'grid' },
  phase: Phase,
  voters: readonly NodeId[],
  present: number,
): boolean {
  if (voters.length !== rows * columns) return false;
  const lines = phase === 1 ? rows : columns;
  for (let line = 0; line < lines; line++) {
    if (
      voters.every(
        (node, at) => (phase === 1 ? Math.floor(at / columns) : at % columns) !== line || isIn(node, present),
      )
    ) {
      return true;
    }
  }
  return false;
}

function countIn(voters: readonly NodeId[], mask: number): number {
  let count = 0;
  for (const node of voters) if (isIn(node, mask)) count++;
  return count;
}

function weightIn(weights: { readonly [node: NodeId]: number }, voters: readonly NodeId[], mask: number): number {
  let weight = 0;
  for (const node of voters) if (isIn(node, mask)) weight += weights[node] ?? 1;
  return weight;
}

/** Yields every subset of the nodes as a bit mask, ordered by size and then by node. */
function* subsets(nodes: readonly NodeId[]): Generator<number> {
  for (let size = 0; size <= nodes.length; size++) yield* subsetsOf(nodes, size, 0, 0);
}

function* subsetsOf(nodes: readonly NodeId[], size: number, from: number, mask: number): Generator<number> {
  if (size === 0) {
    yield mask;
    return;
  }
  for (let at = from; at <= nodes.length - size; at++)
    yield* subsetsOf(nodes, size - 1, at + 1, mask | bit(nodes[at]!));
}

function bit(node: NodeId): number {
  return 1 << node;
}

function isIn(node: NodeId, mask: number): boolean {
  return (mask & bit(node)) !== 0;
}

function maskOf(nodes: readonly NodeId[]): number {
  let mask = 0;
  for (const node of nodes) mask |= bit(node);
  return mask;
}

function nodesIn(nodes: readonly NodeId[], mask: number): readonly NodeId[] {
  return nodes.filter((node) => isIn(node, mask));
}
