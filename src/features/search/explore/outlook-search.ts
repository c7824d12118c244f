/**
 * Searches breadth-first from a state until a value is decided. A request and its reply are delivered as one
 * transition. This misses no outcome: if the reply is lost, the request has only restricted what the replying node may
 * do, and a late reply is equivalent to a late request.
 */
import { Visited } from '../spec/visited.ts';
import type { Locals } from './locals.ts';
import type { SearchStep } from './search.ts';

/**
 * @param next the successor state, valid only during the call
 * @param evidenceChanged whether the evidence may have changed, so that a value may be decided
 */
type OutlookVisitor = (steps: readonly SearchStep[], next: Int32Array, evidenceChanged: boolean) => void;

/** Large states end a call of `advance` early, so that the search can still be cancelled. */
const PIECE_BULK = 500_000;

export class OutlookSearch {
  readonly #locals: Locals;
  readonly #initial: Int32Array;
  readonly #statesMax: number;
  readonly #visited: Visited;
  readonly #current: Int32Array;
  readonly #next: Int32Array;
  #found: { readonly state: number; readonly value: string } | null = null;
  #expanded = 0;

  constructor(locals: Locals, start: readonly number[], statesMax: number) {
    this.#locals = locals;
    this.#initial = Int32Array.from(start);
    this.#statesMax = statesMax;
    this.#visited = new Visited(start.length);
    this.#current = new Int32Array(start.length);
    this.#next = new Int32Array(start.length);
    this.#visited.add(this.#initial, -1);
  }

  get size(): number {
    return this.#visited.size;
  }

  get value(): string | null {
    return this.#found?.value ?? null;
  }

  /** Expands up to `states` states. Returns false when the search is finished. */
  advance(states: number): boolean {
    const bulkMax = this.#locals.bulk + PIECE_BULK;
    for (let left = states; left > 0 && this.#hasMore && this.#locals.bulk < bulkMax; left--) {
      const from = this.#expanded++;
      this.#visited.read(from, this.#current);
      this.#successors(this.#current, (_, next, evidenceChanged) => {
        const state = this.size;
        if (this.#found !== null || this.#visited.number(next, from) < state || !evidenceChanged) return;
        const value = this.#decidedIn(next);
        if (value !== null) this.#found = { state, value };
      });
    }
    return this.#hasMore;
  }

  get #hasMore(): boolean {
    return this.#found === null && this.#expanded < this.size && this.size < this.#statesMax;
  }

  way(): readonly SearchStep[] {
    const chain: number[] = [];
    for (let at = this.#found?.state ?? 0; at > 0; at = this.#visited.parent(at)) chain.push(at);
    const state = Int32Array.from(this.#initial);
    const wanted = new Int32Array(state.length);
    return chain.reverse().flatMap((number) => {
      this.#visited.read(number, wanted);
      let found: readonly SearchStep[] | null = null;
      this.#successors(state, (steps, next) => {
        if (found === null && next.every((local, place) => local === wanted[place])) found = steps;
      });
      if (found === null) throw new Error('a visited state could not be reached again');
      state.set(wanted);
      return found as readonly SearchStep[];
    });
  }

  #decidedIn(state: Int32Array): string | null {
    const { model, tellings, evidence } = this.#locals;
    return model.properties.state([...state].map((local) => tellings[evidence[local]!]))?.check ?? null;
  }

  #successors(state: Int32Array, visit: OutlookVisitor): void {
    const locals = this.#locals;
    for (let place = 0; place < state.length; place++) {
      const local = state[place]!;
      for (const { label, target, costs } of locals.own(local))
        if (!costs) this.#step(state, { place, label, crash: null }, target, visit);
      for (const said of state) {
        for (let word = 0; word < locals.width; word++) {
          let bits =
            locals.open.words[(locals.said[said]! * state.length + place) * locals.width + word]! &
            ~locals.idle.words[local * locals.width + word]!;
          for (; bits !== 0; bits &= bits - 1) {
            const label = locals.message(place, word * 32 + 31 - Math.clz32(bits & -bits));
            const encoded = locals.deliver(local, label);
            if (encoded === local) continue;
            for (const target of encoded >= 0 ? [encoded] : locals.decodeTransitions(encoded).map((one) => one.target))
              this.#step(state, { place, label, crash: null }, target, visit);
          }
        }
      }
    }
  }

  #step(state: Int32Array, step: SearchStep, target: number, visit: OutlookVisitor): void {
    const next = this.#next;
    next.set(state);
    next[step.place] = target;
    const answers = this.#answer(next, step, state[step.place]!);
    const { evidence } = this.#locals;
    const evidenceChanged = evidence[state[step.place]!] !== evidence[target];
    if (answers.length === 0 && !evidenceChanged && this.#isPhaseOneMessage(step)) return;
    visit(answers.length === 0 ? [step] : [step, ...answers], next, evidenceChanged || answers.length > 0);
  }

  /**
   * Whether the step delivers a phase-1 message. If the message gets no answer, it only restricts what its receiver may
   * do later, so the search can skip it.
   */
  #isPhaseOneMessage({ label: number }: SearchStep): boolean {
    const { model, labels } = this.#locals;
    const label = labels[number]!;
    return label.type === 'message' && model.protocol.messages[label.kind]!.family === 'phase1';
  }

  #answer(next: Int32Array, { place, label }: SearchStep, before: number): readonly SearchStep[] {
    const { model, labels, said, open, width } = this.#locals;
    const asked = labels[label]!;
    const asker = asked.type === 'message' ? model.nodes.indexOf(asked.from) : -1;
    if (asker < 0 || asker === place) return [];
    const [old, now] = [before, next[place]!].map((local) => (said[local]! * next.length + asker) * width);
    const answers: number[] = [];
    for (let word = 0; word < width; word++) {
      for (let bits = open.words[now! + word]! & ~open.words[old! + word]!; bits !== 0; bits &= bits - 1) {
        answers.push(this.#locals.message(asker, word * 32 + 31 - Math.clz32(bits & -bits)));
      }
    }
    return answers.flatMap((answer): SearchStep[] => {
      const encoded = this.#locals.deliver(next[asker]!, answer);
      if (encoded === next[asker]) return [];
      next[asker] = encoded >= 0 ? encoded : this.#locals.decodeTransitions(encoded)[0]!.target;
      return [{ place: asker, label: answer, crash: null }];
    });
  }
}
