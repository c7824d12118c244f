/**
 * Breadth-first search of a specification's reachable states, so every counterexample is a shortest one. It counts like
 * the model checker TLC: `generated` includes the initial state, duplicates and stuttering steps; `depth` counts
 * states.
 */
import type {
  Inspected,
  Invariant,
  Sink,
  Specification,
  PackedState,
  StepProperty,
} from '#protocols/kit/spec/specification.ts';
import { Visited } from './visited.ts';

export interface SpecSearchOptions {
  /** The search gives up after this many states. @default limited only by memory */
  readonly states?: number;
  /** The names of the properties to check. @default all */
  readonly properties?: readonly string[];
  /**
   * Treats states that differ only in the names of servers and values as one state, since no property can distinguish
   * them. @default false
   */
  readonly symmetry?: boolean;
}

export interface SpecSearchProgress {
  readonly distinct: number;
  readonly generated: number;
  /** The current search depth in states, including the initial state. */
  readonly depth: number;
  readonly frontier: number;
  readonly bytes: number;
}

/** A violated property and a shortest counterexample. */
interface SpecViolation {
  readonly property: string;
  readonly meaning: string;
  /** The actions from the initial state; the last one violates the property. */
  readonly trace: readonly string[];
  readonly state: Inspected;
}

export interface SpecSearchOutcome extends SpecSearchProgress {
  /** Whether all states were searched; false after a violation or at the limit. */
  readonly complete: boolean;
  readonly violation: SpecViolation | null;
}

const PROGRESS_STATES = 20_000;
const STATES_MAX = 2 ** 31 - 2;

export class SpecSearch {
  readonly #spec: Specification;
  readonly #limit: number;
  readonly #invariants: readonly Invariant[];
  readonly #steps: readonly StepProperty[];
  readonly #visited: Visited;
  readonly #current: PackedState;
  readonly #sink: Sink;
  /** Maps a state to the one state that represents all of its renamings. */
  readonly #standIn: (state: PackedState) => PackedState;
  #expanded = 0;
  #generated = 1;
  #depth = 1;
  /** The index of the first visited state that is deeper than the current search depth. */
  #levelEnd = 1;
  #limited = false;
  #violation: SpecViolation | null = null;

  constructor(spec: Specification, { states = STATES_MAX, properties, symmetry = false }: SpecSearchOptions = {}) {
    const wanted = ({ name }: { readonly name: string }): boolean =>
      properties === undefined || properties.includes(name);
    this.#spec = spec;
    this.#limit = states;
    this.#invariants = spec.invariants.filter(wanted);
    this.#steps = spec.steps.filter(wanted);
    this.#visited = new Visited(spec.words);
    this.#standIn = symmetry ? canonicalizer(spec) : (state) => state;
    this.#current = new Int32Array(spec.words);
    const next = new Int32Array(spec.words);
    this.#sink = {
      next,
      step: (_, ways) => this.#step(ways, next),
      stutter: (ways) => {
        this.#generated += ways;
      },
    };
    const initial = spec.initial();
    this.#visited.add(initial, -1);
    const broken = this.#invariants.find((invariant) => !invariant.holds(initial));
    if (broken !== undefined) this.#report(broken, { trace: [], state: initial });
  }

  get progress(): SpecSearchProgress {
    const { size, bytes } = this.#visited;
    return { distinct: size, generated: this.#generated, depth: this.#depth, frontier: size - this.#expanded, bytes };
  }

  get outcome(): SpecSearchOutcome {
    const { progress } = this;
    return { ...progress, complete: progress.frontier === 0 && !this.#stopped, violation: this.#violation };
  }

  get #stopped(): boolean {
    return this.#violation !== null || this.#limited;
  }

  /**
   * Expands up to `states` states.
   * @returns whether the search is unfinished
   */
  advance(states: number): boolean {
    for (let left = states; left > 0; left--) {
      if (this.#stopped || this.#expanded === this.#visited.size) return false;
      if (this.#expanded === this.#levelEnd) {
        this.#depth++;
        this.#levelEnd = this.#visited.size;
      }
      this.#visited.read(this.#expanded, this.#current);
      for (const step of this.#steps) step.begin(this.#current);
      this.#spec.successors(this.#current, this.#sink);
      this.#expanded++;
    }
    return true;
  }

  #step(ways: number, next: PackedState): void {
    if (this.#stopped) return;
    this.#generated += ways;
    for (const step of this.#steps) if (!step.holds(next)) return this.#break(step, next);
    if (!this.#visited.add(this.#standIn(next), this.#expanded)) return;
    for (const invariant of this.#invariants) if (!invariant.holds(next)) return this.#break(invariant, next);
    this.#limited = this.#visited.size >= this.#limit;
  }

  #break(property: Invariant | StepProperty, next: PackedState): void {
    this.#report(property, this.#traceTo(this.#expanded, next));
  }

  #report({ name, meaning }: Invariant | StepProperty, { trace, state }: SpecTrace): void {
    this.#violation = { property: name, meaning, trace, state: this.#spec.inspect(state) };
    // The violating state lies one step deeper than the states that were being expanded, so take the depth from the
    // trace.
    this.#depth = trace.length + 1;
  }

  /**
   * Reconstructs the actions that lead to state `index` and then to `last`. Only states are stored, so each action has
   * to be searched for.
   */
  #traceTo(index: number, last: PackedState): SpecTrace {
    const { words } = this.#spec;
    const places = [this.#standIn(last).slice()];
    for (let at = index; this.#visited.parent(at) >= 0; at = this.#visited.parent(at)) {
      const place = new Int32Array(words);
      this.#visited.read(at, place);
      places.push(place);
    }
    const trace: string[] = [];
    let state = this.#spec.initial();
    for (const place of places.reverse()) {
      const step = stepTo(this.#spec, state, place, this.#standIn);
      trace.push(this.#spec.describe(step.action, state));
      ({ state } = step);
    }
    return { trace, state };
  }
}

interface SpecTrace {
  readonly trace: readonly string[];
  readonly state: PackedState;
}

/** Returns a function that maps a state to its lexicographically least renaming. */
function canonicalizer({ words, renamings = [] }: Specification): (state: PackedState) => PackedState {
  const [renamed, least] = [new Int32Array(words), new Int32Array(words)];
  return (state) => {
    least.set(state);
    for (const rename of renamings) {
      rename(state, renamed);
      if (isLess(renamed, least)) least.set(renamed);
    }
    return least;
  };
}

function isLess(one: PackedState, other: PackedState): boolean {
  for (let word = 0; word < one.length; word++) if (one[word] !== other[word]) return one[word]! < other[word]!;
  return false;
}

function stepTo(
  spec: Specification,
  before: PackedState,
  orbit: PackedState,
  canonical: (state: PackedState) => PackedState,
): { readonly action: number; readonly state: PackedState } {
  let found: { readonly action: number; readonly state: PackedState } | null = null;
  const next = new Int32Array(spec.words);
  spec.successors(before, {
    next,
    step(action) {
      if (found === null && canonical(next).every((word, at) => word === orbit[at]))
        found = { action, state: next.slice() };
    },
    stutter: () => undefined,
  });
  return found!;
}

export function search(
  spec: Specification,
  options: SpecSearchOptions & { readonly onProgress?: (progress: SpecSearchProgress) => void } = {},
): SpecSearchOutcome {
  const running = new SpecSearch(spec, options);
  while (running.advance(PROGRESS_STATES)) options.onProgress?.(running.progress);
  return running.outcome;
}
