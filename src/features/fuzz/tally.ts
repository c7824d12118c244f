import { checksOfSort, programSort, type ProgramSort } from '#protocols/program/checks/unchecked.ts';
import type { JobProgress, JobResult } from '#features/search/job.ts';
import type { FuzzRequest } from './job.ts';
import type { ExecutedRun } from './execute.ts';
import { coverageName, hasClients, successes, TRAFFIC_READ, type ProgramTarget } from './program/target.ts';

export const RUNS = 'runs';
export const EVENTS = 'events';
export const VIOLATIONS = 'violations';
export const LIVE = 'runs in which everything asked for was done after healing';
export const HISTORIES = 'histories checked';
export const UNKNOWN = 'histories given up';
export const OPERATIONS = 'operations';
export const ANSWERED = 'answered';
export const WARNED = 'runs with warnings';

type FuzzCounters = readonly { readonly name: string; readonly of: (executed: ExecutedRun) => number }[];

const counters: FuzzCounters = [
  { name: RUNS, of: () => 1 },
  { name: EVENTS, of: ({ end }) => end.seq },
  { name: VIOLATIONS, of: ({ violation }) => Number(violation !== null) },
  { name: LIVE, of: ({ live }) => Number(live === true) },
  { name: HISTORIES, of: ({ history }) => Number(history !== 'none') },
  { name: UNKNOWN, of: ({ history }) => Number(history === 'unknown') },
];

const programCounters: FuzzCounters = [
  ...counters,
  { name: OPERATIONS, of: ({ answered }) => answered!.invoked },
  { name: ANSWERED, of: ({ answered }) => answered!.answered },
  { name: WARNED, of: ({ warnings }) => Number(warnings!.length > 0) },
];

const sometimes: readonly { readonly name: string; readonly meaning: string; readonly types: readonly string[] }[] = [
  { name: 'chosen', meaning: 'A node learns what is chosen.', types: ['chosen', 'decided'] },
  { name: 'crash', meaning: 'A node crashes.', types: ['crash'] },
  { name: 'lost', meaning: 'A packet is lost.', types: ['lost'] },
  { name: 'duplicate', meaning: 'A packet arrives twice.', types: ['duplicate'] },
  { name: 'parted', meaning: 'The network is partitioned, or a link is cut.', types: ['partition', 'cut'] },
  { name: 'slow disk', meaning: 'A save takes time until it is durable.', types: ['synced'] },
];

/** For a program, the checks that its reports allowed, and the kinds of request that succeeded. */
const programSometimes = (program: ProgramTarget, sort: ProgramSort): typeof sometimes => [
  ...checksOfSort(sort).map(({ name }) => ({
    name: coverageName(name),
    meaning: `The program's reports allow the check of ${name}.`,
    types: [],
  })),
  ...(hasClients(program) ? successes : []).map(({ kind, name }) => ({
    name,
    meaning: `A ${kind} request succeeds.`,
    types: [],
  })),
  { name: TRAFFIC_READ, meaning: 'The messages differ enough for the plan to aim its faults.', types: [] },
];

export class FuzzTally {
  private readonly counters: FuzzCounters;
  private readonly program: ProgramTarget | undefined;
  private sometimes: typeof sometimes;
  private readonly counts: number[];
  private readonly seen = new Set([TRAFFIC_READ]);

  constructor({ program }: Pick<FuzzRequest, 'program'> = {}) {
    this.counters = program ? programCounters : counters;
    this.program = program;
    this.sometimes = program ? programSometimes(program, programSort(program, { checked: [] })) : sometimes;
    this.counts = this.counters.map(() => 0);
  }

  add(executed: ExecutedRun): void {
    this.counters.forEach(({ of }, index) => (this.counts[index]! += of(executed)));
    if (executed.sort && executed.sort !== 'store') this.sometimes = programSometimes(this.program!, executed.sort);
    for (const check of executed.checked ?? []) this.seen.add(coverageName(check));
    for (const { kind, name } of successes) if (executed.unserved?.includes(kind) === false) this.seen.add(name);
    const missing = this.sometimes.filter(({ name, types }) => types.length > 0 && !this.seen.has(name));
    if (missing.length === 0) return;
    for (const event of executed.events()) {
      for (const { name, types } of missing) if (types.includes(event.type)) this.seen.add(name);
    }
  }

  noteOpaqueTraffic(): void {
    this.seen.delete(TRAFFIC_READ);
  }

  progress(runs: number): JobProgress {
    const counts = this.counters.map(({ name }, index) => ({ name, value: this.counts[index]! }));
    return { done: this.counts[0]! / runs, counts };
  }

  result(runs: number): JobResult {
    return {
      progress: this.progress(runs),
      complete: this.counts[0] === runs,
      sometimes: this.sometimes.map(({ name, meaning }) => ({ name, meaning, seen: this.seen.has(name) })),
    };
  }
}

export function sumOf(all: readonly JobProgress[], runs: number): JobProgress {
  const counts = all[0]!.counts.map(({ name }) => ({
    name,
    value: all.reduce((sum, one) => sum + countIn(one, name), 0),
  }));
  return { done: counts[0]!.value / runs, counts };
}

export function countIn({ counts }: JobProgress, name: string): number {
  return counts.find((count) => count.name === name)?.value ?? 0;
}

export function mergedSometimes(results: readonly JobResult[]): JobResult['sometimes'] {
  // A program's list grows once a run has shown its labels.
  const longest = results.reduce((a, b) => (b.sometimes.length > a.sometimes.length ? b : a));
  return longest.sometimes.map(({ name, meaning }) => {
    const seen = results.some((result) => result.sometimes.some((one) => one.name === name && one.seen));
    return { name, meaning, seen };
  });
}
