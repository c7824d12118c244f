import type { ExploreRequest } from '#features/search/job.ts';
import { explorable } from '#protocols/proofs.ts';
import { exploreJob } from '#features/search/explore/explore-job.ts';
import { mutants } from '#protocols/kits.ts';
import type { Mutant } from '#protocols/kit/mutants/mutant.ts';
import { hunt, HUNTS } from '../../support/protocols/mutant-hunt.ts';
import { median } from '../row.ts';

const RUNS_MAX = 5_000;
const CONTROL_RUNS = 500;
const STATES_MAX = 30_000;

const SCOPE = {
  ...{ nodes: 3, proposers: 2, values: 2, rounds: 2, crashes: 1, statesMax: STATES_MAX },
  ...{ symmetry: true, reduction: true, from: null },
} as const;

export interface MutantFigures {
  readonly mutant: Mutant;
  /** The number of seeds in which each check failed first, most frequent first. */
  readonly checks: readonly (readonly [name: string, seeds: number])[];
  /** Seeds that caught the mutant. For a control, `runs` counts runs without a violation. */
  readonly seeds: number;
  readonly runs: { readonly median: number; readonly most: number };
  readonly explored: Explored | null;
}

export interface Explored {
  readonly states: number;
  readonly depth: number;
  /** The check that failed, or `null` if none did. */
  readonly check: string | null;
  readonly complete: boolean;
}

export function* measureMutants(list: readonly Mutant[] = mutants): Generator<MutantFigures> {
  for (const mutant of list) yield mutant.control === true ? controlFigures(mutant) : figuresOf(mutant);
}

function figuresOf(mutant: Mutant): MutantFigures {
  const hunts = Array.from({ length: HUNTS }, (_, number) => hunt(mutant, number, RUNS_MAX));
  const checks = new Map<string, number>();
  for (const { found } of hunts) {
    if (found !== null) checks.set(found.violation.check, (checks.get(found.violation.check) ?? 0) + 1);
  }
  const runs = hunts.map((one) => one.runs);
  return {
    mutant,
    checks: [...checks].sort((a, b) => b[1] - a[1]),
    seeds: hunts.filter(({ found }) => found !== null).length,
    runs: { median: median(runs), most: Math.max(...runs) },
    explored: explore(mutant),
  };
}

function controlFigures(mutant: Mutant): MutantFigures {
  const { runs, found } = hunt(mutant, 0, CONTROL_RUNS);
  const checks = found === null ? [] : ([[found.violation.check, 1]] as const);
  return {
    mutant,
    checks,
    seeds: checks.length,
    runs: { median: runs, most: runs },
    explored: explore(mutant),
  };
}

function explore({ protocol, name }: Mutant): Explored | null {
  if (!explorable.includes(protocol)) return null;
  const request: ExploreRequest = { type: 'explore', protocol, mutant: name, ...SCOPE };
  let check: string | null = null;
  for (const job = exploreJob(request); ;) {
    const { done, value } = job.next();
    if (done === true) {
      const count = (wanted: string): number => value.progress.counts.find((one) => one.name === wanted)!.value;
      return { states: count('distinct states'), depth: count('depth'), check, complete: value.complete };
    }
    if (value.type === 'finding') check = value.finding.violation.check;
  }
}
