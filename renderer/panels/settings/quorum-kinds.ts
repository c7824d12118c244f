import { ProtocolError, type NodeId } from '#protocols/kit/protocol.ts';
import {
  checkQuorum,
  describePhase,
  describeSet,
  disjointPair,
  failuresSurvived,
  majorityOf,
  minimalQuorums,
  SETS_MAX,
  type Phase,
  type QuorumSystem,
} from '#protocols/kit/votes/quorum.ts';

type QuorumKind = QuorumSystem['type'];
export type WeightedQuorums = Extract<QuorumSystem, { type: 'weighted' }>;
export type GridQuorums = Extract<QuorumSystem, { type: 'grid' }>;
export type ExplicitQuorums = Extract<QuorumSystem, { type: 'sets' }>;

export const quorumKinds: readonly { readonly value: QuorumKind; readonly label: string; readonly hint: string }[] = [
  { value: 'majority', label: 'Majority', hint: 'more than half' },
  { value: 'counted', label: 'Counted', hint: 'any set of a given size' },
  { value: 'grid', label: 'Grid', hint: 'rows and columns' },
  { value: 'weighted', label: 'Weighted', hint: 'some votes count more' },
  { value: 'sets', label: 'Explicit sets', hint: 'a list of quorums' },
];

/** Conversion to explicit sets keeps at most this many per phase, so that the list stays readable. */
const CONVERTED_SETS_MAX = 10;

/** Converts a system to the closest valid one of another kind. */
export function convertQuorums(system: QuorumSystem, kind: QuorumKind, voters: readonly NodeId[]): QuorumSystem {
  if (system.type === kind) return system;
  const [phase1, phase2] = sizesOf(system, voters);
  switch (kind) {
    case 'majority':
      return { type: 'majority' };
    case 'counted':
      return { type: 'counted', phase1, phase2 };
    case 'grid':
      return gridsOf(voters.length)[0]!;
    case 'weighted':
      return { type: 'weighted', weights: Object.fromEntries(voters.map((node) => [node, 1])), phase1, phase2 };
    case 'sets': {
      const setsOf = (phase: Phase) => minimalQuorums(system, phase, voters, CONVERTED_SETS_MAX);
      return { type: 'sets', phase1: setsOf(1), phase2: setsOf(2) };
    }
  }
}

/** Returns the system if it is valid for these voters, otherwise a default of the same kind. */
export function fitQuorumsToVoters(system: QuorumSystem, voters: readonly NodeId[]): QuorumSystem {
  try {
    return checkQuorum('quorum', system, voters);
  } catch (error) {
    if (error instanceof ProtocolError) return convertQuorums({ type: 'majority' }, system.type, voters);
    throw error;
  }
}

function sizesOf(system: QuorumSystem, voters: readonly NodeId[]): readonly [number, number] {
  const size = (phase: Phase) => minimalQuorums(system, phase, voters, 1)[0]?.length ?? majorityOf(voters.length);
  return [size(1), size(2)];
}

/** Returns every grid that the voters fill exactly, the squarest first. */
export function gridsOf(voters: number): readonly GridQuorums[] {
  const grids: GridQuorums[] = [];
  for (let rows = 1; rows <= voters; rows++) {
    if (voters % rows === 0) grids.push({ type: 'grid', rows, columns: voters / rows });
  }
  const longest = ({ rows, columns }: GridQuorums) => Math.max(rows, columns);
  return grids.sort((a, b) => longest(a) - longest(b) || a.rows - b.rows);
}

export function countedPresets(
  voters: number,
): readonly { readonly system: QuorumSystem; readonly label: string; readonly meaning: string }[] {
  const presets = [
    { phase1: voters - 1, phase2: 2, meaning: 'Two votes choose a value; a new leader needs all nodes but one.' },
    {
      phase1: 2,
      phase2: voters - 1,
      meaning: 'Two promises make a leader; a value needs the votes of all nodes but one.',
    },
    { phase1: voters, phase2: 1, meaning: 'One vote chooses a value; a new leader needs every node.' },
    ...(voters % 2 === 0
      ? [
          {
            phase1: voters / 2 + 1,
            phase2: voters / 2,
            meaning: 'With an even number of nodes, half is enough for phase 2.',
          },
        ]
      : []),
  ];
  const seen = new Set<string>();
  return presets.flatMap(({ phase1, phase2, meaning }) => {
    const label = `(${phase1}, ${phase2})`;
    if (Math.min(phase1, phase2) < 1 || Math.max(phase1, phase2) > voters || seen.has(label)) return [];
    seen.add(label);
    return [{ system: { type: 'counted', phase1, phase2 }, label, meaning } as const];
  });
}

export function totalWeightOf({ weights }: WeightedQuorums, voters: readonly NodeId[]): number {
  return voters.reduce((sum, node) => sum + (weights[node] ?? 1), 0);
}

/** Sets a node's weight and clamps the thresholds to the new total. Ignores a change that would make the total zero. */
export function withWeight(
  system: WeightedQuorums,
  voters: readonly NodeId[],
  node: NodeId,
  weight: number,
): WeightedQuorums {
  const next = { ...system, weights: { ...system.weights, [node]: weight } };
  const total = totalWeightOf(next, voters);
  if (total === 0) return system;
  return { ...next, phase1: Math.min(next.phase1, total), phase2: Math.min(next.phase2, total) };
}

export function toggleQuorumMember(sets: ExplicitQuorums, phase: Phase, index: number, node: NodeId): ExplicitQuorums {
  const set = sets[`phase${phase}`][index]!;
  const next = set.includes(node) ? set.filter((one) => one !== node) : [...set, node].sort((a, b) => a - b);
  return next.length === 0
    ? sets
    : withSets(
        sets,
        phase,
        sets[`phase${phase}`].map((one, i) => (i === index ? next : one)),
      );
}

/** Adds the set of all voters, which intersects every other set. Does nothing at `SETS_MAX`. */
export function addQuorumSet(sets: ExplicitQuorums, phase: Phase, voters: readonly NodeId[]): ExplicitQuorums {
  const before = sets[`phase${phase}`];
  return before.length >= SETS_MAX ? sets : withSets(sets, phase, [...before, voters]);
}

export function removeQuorumSet(sets: ExplicitQuorums, phase: Phase, index: number): ExplicitQuorums {
  const before = sets[`phase${phase}`];
  return before.length === 1
    ? sets
    : withSets(
        sets,
        phase,
        before.filter((_, i) => i !== index),
      );
}

function withSets(sets: ExplicitQuorums, phase: Phase, next: readonly (readonly NodeId[])[]): ExplicitQuorums {
  return phase === 1 ? { ...sets, phase1: next } : { ...sets, phase2: next };
}

export interface QuorumMeaning {
  readonly phases: readonly { readonly phase: Phase; readonly quorum: string; readonly survives: string }[];
  readonly safe: boolean;
  readonly verdict: string;
}

export function explainQuorumSystem(system: QuorumSystem, voters: readonly NodeId[]): QuorumMeaning {
  const pair = disjointPair(system, voters);
  return {
    phases: ([1, 2] as const).map((phase) => ({
      phase,
      quorum: describePhase(system, phase, voters),
      survives: survivalText(failuresSurvived(system, phase, voters)),
    })),
    safe: pair === null,
    verdict:
      pair === null
        ? 'Every phase-1 quorum overlaps every phase-2 quorum.'
        : `Phase 1 ${describeSet(pair.phase1)} and phase 2 ${describeSet(pair.phase2)} do not overlap: two values can be chosen.`,
  };
}

function survivalText(failures: number): string {
  if (failures < 0) return 'impossible with these nodes';
  if (failures === 0) return 'tolerates no failures';
  return `tolerates any ${failures === 1 ? 'one failure' : `${failures} failures`}`;
}
