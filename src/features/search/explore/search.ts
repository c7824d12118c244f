/**
 * Exhaustive breadth-first search of a small scope: every message is delivered early, late, twice or never, and timers
 * and crashes occur at any moment. A violation is found by a shortest path.
 *
 * Uses per-node *sleep sets* (Godefroid, *Partial-Order Methods for the Verification of Concurrent Systems*, chapter
 * 5). Steps of different nodes commute, because a sent message is never withdrawn. Once a node's steps are expanded
 * from a state, the node *sleeps* after another node's step, unless that step sent it a new message. Every state is
 * still reached by a shortest path: a state revisited with fewer sleeping nodes is expanded again for the woken ones.
 */
import { Visited } from '../spec/visited.ts';
import { Refusal } from '#util/refusal.ts';
import { EXPLORE_NODES_MAX } from '../job.ts';
import type { PropertyViolation, SearchModel } from '#protocols/kit/proofs/model.ts';
import { Locals } from './locals.ts';
import type { CrashPlace } from './steps.ts';
import { Symmetry } from './symmetry.ts';

export interface ExploreSearchOptions {
  readonly crashes: number;
  readonly statesMax: number;
  readonly symmetry: boolean;
  readonly reduction: boolean;
}

export interface ExploreProgress {
  readonly distinct: number;
  /** Transitions taken, plus one for the initial state. Excludes deliveries that change nothing. */
  readonly generated: number;
  readonly depth: number;
  readonly frontier: number;
  /** Memory used by the visited set and the lookup tables. */
  readonly bytes: number;
  readonly locals: number;
}

export interface SearchStep {
  /** The node's index. */
  readonly place: number;
  readonly label: number;
  readonly crash: CrashPlace | null;
}

export interface ViolationPath {
  readonly broken: PropertyViolation;
  /** The path from the initial state; the last step causes the violation. */
  readonly steps: readonly SearchStep[];
}

type TransitionVisitor = (
  place: number,
  label: number,
  crash: CrashPlace | null,
  target: number,
  broken: PropertyViolation | null,
) => void;

const SLEEP_PAGE_BITS = 16;
const SLEEP_PAGE = 1 << SLEEP_PAGE_BITS;

export class DatagramSearch {
  readonly locals: Locals;
  readonly initial: Int32Array;
  readonly #model: SearchModel;
  readonly #options: ExploreSearchOptions;
  readonly #symmetry: Symmetry | null;
  readonly #visited: Visited;
  /** The combinations of evidence that have been checked. The checks read nothing else, and many states share one. */
  readonly #checked: Visited;
  /** For each state, a bitset of its sleeping nodes. */
  readonly #sleep: Uint8Array[] = [];
  /** States to expand again, and their woken nodes. */
  readonly #again: { readonly state: number; readonly nodes: number }[] = [];
  readonly #current: Int32Array;
  readonly #next: Int32Array;
  readonly #evidence: Int32Array;
  readonly #tellings: unknown[];
  readonly #all: number;
  #expanded = 0;
  #generated = 1;
  #depth = 0;
  #levelEnd = 1;
  #limited = false;
  #found: { readonly broken: PropertyViolation; readonly from: number; readonly step: SearchStep } | null = null;
  #seen = 0;
  readonly #allSeenMask: number;
  #from = -1;
  #asleep = 0;
  #done = 0;

  constructor(
    model: SearchModel,
    options: ExploreSearchOptions,
    locals = new Locals(model),
    start?: readonly number[],
  ) {
    const count = model.nodes.length;
    if (count > EXPLORE_NODES_MAX) throw new Refusal(`a search has at most ${EXPLORE_NODES_MAX} nodes, not ${count}`);
    this.#model = model;
    this.#options = options;
    this.locals = locals;
    this.initial = Int32Array.from(start ?? model.nodes.map((node) => locals.initial(node)));
    this.#visited = new Visited(count);
    this.#checked = new Visited(count);
    this.#evidence = new Int32Array(count);
    this.#current = new Int32Array(count);
    this.#next = new Int32Array(count);
    this.#tellings = new Array<unknown>(count);
    this.#all = (1 << count) - 1;
    this.#allSeenMask = 2 ** model.properties.sometimes.length - 1;
    this.#symmetry = options.symmetry && model.symmetric ? new Symmetry(locals, this.initial) : null;
    const first = Int32Array.from(this.initial);
    this.#symmetry?.canonicalize(first, 0);
    this.#visited.add(first, -1);
    this.#setSleep(0, 0);
    this.#checkState(this.initial);
  }

  get progress(): ExploreProgress {
    const { size, bytes } = this.#visited;
    return {
      distinct: size,
      generated: this.#generated,
      depth: this.#depth,
      frontier: size - this.#expanded,
      bytes: bytes + this.#checked.bytes + this.#sleep.length * SLEEP_PAGE + this.locals.bytes,
      locals: this.locals.size,
    };
  }

  /** True if every state was visited without a violation. */
  get complete(): boolean {
    return !this.#stopped && this.#expanded === this.#visited.size;
  }

  get sometimes(): readonly boolean[] {
    const { sometimes } = this.#model.properties;
    const seen = (bit: number): boolean => ((this.#seen >> bit) & 1) === 1;
    const ofAny = this.#symmetry?.whole === true && sometimes.some(({ ofValue }, bit) => ofValue === true && seen(bit));
    return sometimes.map(({ ofValue }, bit) => seen(bit) || (ofValue === true && ofAny));
  }

  /** The number of states that the search would have visited without symmetry reduction. */
  get unfolded(): number {
    const state = new Int32Array(this.initial.length);
    let sum = 0;
    for (let at = 0; at < this.#visited.size; at++) {
      this.#visited.read(at, state);
      sum += this.#symmetry?.orbit(state) ?? 1;
    }
    return sum;
  }

  get #stopped(): boolean {
    return this.#found !== null || this.#limited;
  }

  /** Expands up to `states` states. Returns false when the search is finished. */
  advance(states: number): boolean {
    for (let left = states; left > 0; left--) {
      if (this.#stopped || this.#expanded === this.#visited.size) return false;
      if (this.#expanded === this.#levelEnd) {
        this.#depth++;
        this.#levelEnd = this.#visited.size;
      }
      const state = this.#expanded++;
      this.#expand(state, this.#all & ~this.#sleepOf(state));
      for (let more = this.#again.pop(); more !== undefined && !this.#stopped; more = this.#again.pop()) {
        this.#expand(more.state, more.nodes);
      }
    }
    return true;
  }

  /** Returns the violation with a shortest path, or null if none was found. */
  found(): ViolationPath | null {
    if (this.#found === null) return null;
    const { broken, from, step } = this.#found;
    const chain: number[] = [];
    for (let at = from; at >= 0; at = this.#visited.parent(at)) chain.push(at);
    chain.reverse();
    const steps: SearchStep[] = [];
    const state = Int32Array.from(this.initial);
    for (const next of chain.slice(1)) steps.push(this.#stepTo(state, next));
    // Recompute the last step: under symmetry, this state may be a renaming of the stored one.
    return { broken: this.#last(state, broken, step, steps), steps };
  }

  #expand(state: number, nodes: number): void {
    this.#from = state;
    this.#asleep = this.#sleepOf(state);
    this.#done = 0;
    this.#visited.read(state, this.#current);
    this.#successors(this.#current, nodes, this.#visit);
  }

  readonly #visit: TransitionVisitor = (place, label, crash, target, broken) => {
    if (this.#stopped) return;
    this.#generated++;
    if (broken !== null) {
      this.#found = { broken, from: this.#from, step: { place, label, crash } };
      return;
    }
    const nodes = this.#options.reduction ? this.#stillAsleep(place, this.#current[place]!, target) : 0;
    const next = this.#successor(place, target);
    const asleep = this.#symmetry?.canonicalize(next, nodes) ?? nodes;
    const size = this.#visited.size;
    const state = this.#visited.number(next, this.#from);
    if (state < size) {
      if (this.#options.reduction) this.#wake(state, asleep);
      return;
    }
    this.#setSleep(state, asleep);
    if (this.#hasNewEvidence(place, target)) {
      const wrong = this.#checkState(this.#successor(place, target));
      if (wrong !== null) this.#found = { broken: wrong, from: this.#from, step: { place, label, crash } };
    }
    this.#limited = this.#visited.size >= this.#options.statesMax;
  };

  /** Returns the current state with one node's local state replaced, in a buffer that the next call reuses. */
  #successor(place: number, target: number): Int32Array {
    const next = this.#next;
    // For a few words, a loop is several times faster than `set`.
    for (let at = 0; at < next.length; at++) next[at] = this.#current[at]!;
    next[place] = target;
    return next;
  }

  /** Whether the successor's evidence has not been checked yet. It counts as checked afterwards. */
  #hasNewEvidence(place: number, target: number): boolean {
    const { evidence } = this.locals;
    const current = this.#current;
    if (evidence[target] === evidence[current[place]!]) return false;
    for (let at = 0; at < current.length; at++) this.#evidence[at] = evidence[at === place ? target : current[at]!]!;
    return this.#checked.add(this.#evidence, -1);
  }

  #stillAsleep(place: number, before: number, after: number): number {
    const asleep = (this.#asleep | this.#done) & ~(1 << place);
    const { said, open, width } = this.locals;
    if (asleep === 0 || said[before] === said[after]) return asleep;
    const count = this.initial.length;
    let still = 0;
    for (let node = 0; node < count; node++) {
      if (((asleep >> node) & 1) === 0) continue;
      const a = (said[before]! * count + node) * width;
      const b = (said[after]! * count + node) * width;
      let same = true;
      for (let word = 0; word < width && same; word++) same = open.words[a + word] === open.words[b + word];
      if (same) still |= 1 << node;
    }
    return still;
  }

  #wake(state: number, asleep: number): void {
    const before = this.#sleepOf(state);
    if ((before & ~asleep) === 0) return;
    this.#setSleep(state, before & asleep);
    if (state < this.#expanded) this.#again.push({ state, nodes: before & ~asleep });
  }

  #sleepOf(state: number): number {
    return this.#sleep[state >> SLEEP_PAGE_BITS]![state & (SLEEP_PAGE - 1)]!;
  }

  #setSleep(state: number, nodes: number): void {
    (this.#sleep[state >> SLEEP_PAGE_BITS] ??= new Uint8Array(SLEEP_PAGE))[state & (SLEEP_PAGE - 1)] = nodes;
  }

  #checkState(state: Int32Array): PropertyViolation | null {
    const { properties } = this.#model;
    const { tellings, evidence } = this.locals;
    for (let place = 0; place < state.length; place++) this.#tellings[place] = tellings[evidence[state[place]!]!];
    if (this.#seen !== this.#allSeenMask) this.#seen |= properties.seen(this.#tellings);
    return properties.state(this.#tellings);
  }

  /** Visits every transition of the nodes in the bitset `nodes`, except no-ops. */
  #successors(state: Int32Array, nodes: number, visit: TransitionVisitor): void {
    const { locals } = this;
    const count = state.length;
    let crashes = 0;
    for (let place = 0; place < count; place++) crashes += locals.crashes[state[place]!]!;
    const may = crashes < this.#options.crashes;
    for (let place = 0; place < count; place++) {
      if (((nodes >> place) & 1) === 0) continue;
      const local = state[place]!;
      for (const { label, target, crash, costs, broken } of locals.own(local)) {
        if (may || !costs) visit(place, label, crash, target, broken);
      }
      for (let other = 0; other < count; other++) {
        if (other === place) continue;
        const said = locals.said[state[other]!]!;
        for (let word = 0; word < locals.width; word++) {
          this.#deliveries(place, local, said * count + place, word, may, visit);
        }
      }
      this.#done |= 1 << place;
    }
  }

  #deliveries(place: number, local: number, row: number, word: number, may: boolean, visit: TransitionVisitor): void {
    const { locals } = this;
    const open = locals.open.words[row * locals.width + word]!;
    let bits = open & ~locals.idle.words[local * locals.width + word]!;
    for (; bits !== 0; bits &= bits - 1) {
      const label = locals.message(place, word * 32 + 31 - Math.clz32(bits & -bits));
      this.#emit(place, local, label, locals.deliver(local, label), visit);
    }
    if (!may) return;
    bits = open & ~locals.steady.words[local * locals.width + word]!;
    for (; bits !== 0; bits &= bits - 1) {
      const label = locals.message(place, word * 32 + 31 - Math.clz32(bits & -bits));
      this.#emit(place, local, label, locals.deliverWithCrash(local, label), visit);
    }
  }

  #emit(place: number, local: number, label: number, encoded: number, visit: TransitionVisitor): void {
    if (encoded === local) return;
    if (encoded >= 0) {
      visit(place, label, null, encoded, null);
      return;
    }
    for (const { target, crash, broken } of this.locals.decodeTransitions(encoded))
      visit(place, label, crash, target, broken);
  }

  /**
   * Finds the step from `state` to the visited state with index `next`, or to a symmetric equivalent of it. Applies the
   * step to `state` in place.
   */
  #stepTo(state: Int32Array, next: number): SearchStep {
    const [wanted, candidate] = [new Int32Array(state.length), new Int32Array(state.length)];
    this.#visited.read(next, wanted);
    let step: SearchStep | null = null;
    let reached = -1;
    this.#successors(state, this.#all, (place, label, crash, target, broken) => {
      if (step !== null || broken !== null) return;
      candidate.set(state);
      candidate[place] = target;
      this.#symmetry?.canonicalize(candidate, 0);
      if (!candidate.every((local, at) => local === wanted[at])) return;
      step = { place, label, crash };
      reached = target;
    });
    if (step === null) throw new Error('a visited state could not be reached again');
    state[(step as SearchStep).place] = reached;
    return step;
  }

  #last(state: Int32Array, broken: PropertyViolation, usual: SearchStep, steps: SearchStep[]): PropertyViolation {
    let found: { readonly step: SearchStep; readonly broken: PropertyViolation } | null = null;
    const next = new Int32Array(state.length);
    this.#successors(state, this.#all, (place, label, crash, target, wrong) => {
      if (found?.step.place === usual.place && found.step.label === usual.label) return;
      next.set(state);
      next[place] = target;
      const now = wrong ?? this.#checkState(next);
      if (now?.check === broken.check) found = { step: { place, label, crash }, broken: now };
    });
    if (found === null) throw new Error('the violation could not be reproduced');
    const { step, broken: now } = found as { readonly step: SearchStep; readonly broken: PropertyViolation };
    steps.push(step);
    return now;
  }
}
