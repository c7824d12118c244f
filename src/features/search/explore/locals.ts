/**
 * Interned local states: a node and the set of all its outputs so far. Transitions are computed once by a real step,
 * then cached (`step` is deterministic: rule 3 of the protocol contract). A global state is one ID per node, since the
 * messages in flight are the other nodes' outputs.
 */
import { ProtocolError, type NodeId } from '#protocols/kit/protocol.ts';
import { labelInput, labelText, renamedCore, renamedSaying, type SearchLabel } from './labels.ts';
import type { PropertyViolation, SearchModel, StepAction, ObservedOutput } from '#protocols/kit/proofs/model.ts';
import { canonical, type Renaming } from '#protocols/kit/proofs/renaming.ts';
import { unstartedNode, takeStep, type NodeCore, type CrashPlace, type StepResult } from './steps.ts';
import { StringInterner, PairMap, WordRows } from './tables.ts';

export interface Transition {
  readonly label: number;
  /** The ID of the resulting local state. */
  readonly target: number;
  /** The crash point within the step, if any. */
  readonly crash: CrashPlace | null;
  /** Whether the transition counts against the crash limit. */
  readonly costs: boolean;
  readonly broken: PropertyViolation | null;
}

interface CachedStep {
  readonly number: number;
  readonly core: number;
  /** The ID of the set of outputs that the step produced. */
  readonly said: number;
  readonly moments: readonly StepAction[];
  readonly places: readonly CrashPlace[];
}

/** Seeds tried for a step that draws random numbers, enough to cover its few choices. */
const SEEDS = 16;
/** Upper bounds on labels and on crash points per step, used to pack cache keys. */
const LABELS_MAX = 2 ** 16;
const PLACES_MAX = 2 ** 6;
/** A node with a short log serialises to fewer characters than this. */
const SMALL_CORE_LENGTH = 4_000;

const NONE: readonly Transition[] = [];
const NOTHING: readonly CachedStep[] = [];
const UNKNOWN = -1;

export class Locals {
  readonly model: SearchModel;
  readonly labels: SearchLabel[] = [];
  /** For each local state: its evidence ID, its output set ID and its crash count. */
  readonly evidence: number[] = [];
  readonly said: number[] = [];
  readonly crashes: number[] = [];
  readonly tellings: unknown[] = [];
  /** The characters serialised beyond those of small states, which measures what long logs have cost. */
  bulk = 0;
  /** Words per receiver in a row of `open`. */
  width = 1;
  /** For each output set and receiver, a bitset of the messages that can arrive. */
  open: WordRows;
  /**
   * For each local state, bitsets of the messages that change nothing (`idle`), and of those for which a mid-step crash
   * reaches no new state (`steady`).
   */
  idle: WordRows;
  steady: WordRows;
  readonly #numbers = new PairMap();
  readonly #unions = new PairMap();
  readonly #tellers = new PairMap();
  readonly #judged = new PairMap();
  readonly #verdicts: (PropertyViolation | null)[] = [null];
  readonly #labelNames = new StringInterner();
  readonly #coreNames = new StringInterner();
  readonly #cores: NodeCore[] = [];
  readonly #diskNames = new StringInterner();
  readonly #disks: number[] = [];
  #dones = 0;
  readonly #coreOf: number[] = [];
  readonly #saidNames = new StringInterner();
  /** Labels in ascending order. */
  readonly #saidSets: (readonly number[])[] = [];
  readonly #toldNames = new StringInterner();
  /** `#bits` maps a label to its bit in its receiver's bitset; `#messages` is the inverse, per receiver. */
  readonly #bits: number[] = [];
  readonly #messages: number[][];
  readonly #steps = new Map<number, readonly CachedStep[]>();
  readonly #turns = new Map<Renaming, { readonly cores: Map<number, number>; readonly said: Map<number, number> }>();
  readonly #delivered = new PairMap();
  readonly #struck = new PairMap();
  readonly #many: (readonly Transition[])[] = [];
  readonly #own: (readonly Transition[] | undefined)[] = [];
  readonly #crash: number;
  readonly #start: number;

  constructor(model: SearchModel) {
    this.model = model;
    this.#messages = model.nodes.map(() => []);
    this.open = new WordRows(model.nodes.length);
    this.idle = new WordRows(1);
    this.steady = new WordRows(1);
    this.#crash = this.label({ type: 'crash' });
    this.#start = this.label({ type: 'start' });
  }

  get size(): number {
    return this.#coreOf.length;
  }

  get stepped(): number {
    return this.#steps.size;
  }

  /** Memory used by the tables, excluding the few local states themselves. */
  get bytes(): number {
    const tables = [
      this.open,
      this.idle,
      this.steady,
      this.#delivered,
      this.#struck,
      this.#numbers,
      this.#unions,
      this.#tellers,
      this.#judged,
    ];
    return tables.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  core(local: number): NodeCore {
    return this.#cores[this.#coreOf[local]!]!;
  }

  sayings(local: number): ObservedOutput[] {
    return this.#sayings(this.said[local]!);
  }

  message(to: number, bit: number): number {
    return this.#messages[to]![bit]!;
  }

  label(label: SearchLabel): number {
    const number = this.#labelNames.number(labelText(label, this.model));
    if (number < this.labels.length) return number;
    this.labels.push(label);
    this.#bits.push(-1);
    if (label.type === 'message' && label.open && label.from !== label.to) {
      const messages = this.#messages[this.model.nodes.indexOf(label.to)]!;
      this.#bits[number] = messages.length;
      messages.push(number);
      if (messages.length > this.width * 32) this.#widen();
    }
    return number;
  }

  /** Interns a local state and returns its ID. @param said labels of its outputs */
  add(core: NodeCore, said: readonly number[]): number {
    return this.#add(this.#addCore(core), this.#addSaid(said));
  }

  /** The local state of a freshly started node, after its timers have fired until they emit nothing new. */
  initial(node: NodeId): number {
    let local = this.add(unstartedNode(node), []);
    local = this.#transitions(local, this.#start, null)[0]!.target;
    for (let before = -1; before !== local;) {
      before = local;
      for (const name of this.core(local).timers) {
        for (const { target } of this.#transitions(local, this.label({ type: 'timer', name }), null)) {
          if (this.#coreOf[local] !== this.#coreOf[target]) continue;
          // All the timers can fire one after another, so collect the outputs of all of them.
          local = this.#add(this.#coreOf[local]!, this.#union(this.said[local]!, this.said[target]!));
        }
      }
    }
    return local;
  }

  /** Returns the local state after a delivery (`local` if nothing changes), or a negative code for `decodeTransitions`. */
  deliver(local: number, label: number): number {
    const known = this.#delivered.get(local, label, UNKNOWN);
    if (known !== UNKNOWN) return known;
    const found = this.#encoded(this.#transitions(local, label, null), local);
    if (found === local) this.#mark(this.idle, local, label);
    this.#delivered.set(local, label, found);
    return found;
  }

  /** Like `deliver`, for a crash during the delivery. */
  deliverWithCrash(local: number, label: number): number {
    const known = this.#struck.get(local, label, UNKNOWN);
    if (known !== UNKNOWN) return known;
    const found = this.#encoded(this.#struckBy(local, label), local);
    if (found === local) this.#mark(this.steady, local, label);
    this.#struck.set(local, label, found);
    return found;
  }

  /** Decodes a negative result of `deliver`: several transitions, or one with a crash or violation. */
  decodeTransitions(encoded: number): readonly Transition[] {
    return this.#many[-encoded - 2]!;
  }

  own(local: number): readonly Transition[] {
    return (this.#own[local] ??= this.#ownOf(local));
  }

  renamed(local: number, renaming: Renaming): number {
    let turned = this.#turns.get(renaming);
    if (turned === undefined) this.#turns.set(renaming, (turned = { cores: new Map(), said: new Map() }));
    const [core, said] = [this.#coreOf[local]!, this.said[local]!];
    let toCore = turned.cores.get(core);
    if (toCore === undefined)
      turned.cores.set(core, (toCore = this.#addCore(renamedCore(this.#cores[core]!, this.model, renaming))));
    let toSaid = turned.said.get(said);
    if (toSaid === undefined) {
      toSaid = this.#addSaid(
        this.#sayings(said).map((saying) => this.label(renamedSaying(saying, this.model, renaming))),
      );
      turned.said.set(said, toSaid);
    }
    return this.#add(toCore, toSaid);
  }

  #ownOf(local: number): readonly Transition[] {
    const core = this.core(local);
    if (core.state === null) return this.#transitions(local, this.#start, null);
    const labels = core.timers.map((name) => this.label({ type: 'timer', name }));
    for (const ask of this.model.asks(core.node, core.state)) labels.push(this.label({ type: 'request', ask }));
    const plain = labels.flatMap((label) => this.#transitions(local, label, null));
    const crashes = [this.#crashed(local), ...labels.flatMap((label) => this.#struckBy(local, label))];
    return [...plain, ...distinct(crashes)].filter(({ target, broken }) => target !== local || broken !== null);
  }

  #crashed(local: number): Transition {
    const [crashed] = this.#transitions(local, this.#crash, null);
    if (crashed === undefined) throw new ProtocolError('slot', 'the logs go on too far past it; search a later one');
    return crashed;
  }

  /** Transitions with a crash inside the step, omitting those equivalent to a crash before it. */
  #struckBy(local: number, label: number): readonly Transition[] {
    if (this.core(local).state === null) return NONE;
    const { target } = this.#crashed(local);
    const [whole] = this.#outcomes(this.#coreOf[local]!, label, null);
    if (whole === undefined) return NONE;
    const struck = whole.places.flatMap((place) => this.#transitions(local, label, place));
    return distinct(struck.filter((transition) => transition.target !== target || transition.broken !== null));
  }

  #transitions(local: number, label: number, crash: CrashPlace | null): readonly Transition[] {
    const transitions: Transition[] = [];
    for (const done of this.#outcomes(this.#coreOf[local]!, label, crash)) {
      const target = this.#add(done.core, this.#union(this.said[local]!, done.said));
      const broken = this.#verdict(local, done);
      transitions.push({ label, target, crash, costs: crash !== null || label === this.#crash, broken });
    }
    return transitions.length > 1 ? distinct(transitions) : transitions;
  }

  /** Checks the properties that apply to single steps, given what the node has output and saved before this step. */
  #verdict(local: number, { number, moments }: CachedStep): PropertyViolation | null {
    const evidence = this.evidence[local]!;
    const known = this.#judged.get(evidence, number, UNKNOWN);
    if (known !== UNKNOWN) return this.#verdicts[known]!;
    const { node, disk, crashes } = this.core(local);
    const broken = this.model.properties.step(node, this.tellings[evidence], disk, crashes, moments);
    this.#judged.set(evidence, number, broken === null ? 0 : this.#verdicts.push(broken) - 1);
    return broken;
  }

  /** Returns the distinct results of a step over its random choices, omitting those that exceed the search's bounds. */
  #outcomes(core: number, label: number, crash: CrashPlace | null): readonly CachedStep[] {
    const place = crash === null ? 0 : 1 + crash.input * 2 + (crash.point === 'after-save' ? 1 : 0);
    const key = (core * LABELS_MAX + label) * PLACES_MAX + place;
    const known = this.#steps.get(key);
    if (known !== undefined) return known;
    const given = this.labels[label]!;
    // A node that is down ignores input.
    if (this.#cores[core]!.state === null && given.type !== 'start') return NOTHING;
    const outcomes = [takeStep(this.model, this.#cores[core]!, labelInput(given), 0, crash)];
    // Only this timer makes a random choice that matters; other draws only set delays.
    if (given.type === 'timer' && given.name === this.model.catchUpTimer) {
      for (let seed = 1; seed < SEEDS; seed++)
        outcomes.push(takeStep(this.model, this.#cores[core]!, labelInput(given), seed, crash));
    }
    const within = outcomes.filter((outcome) => this.model.within(outcome.core.state));
    const done = within.map((outcome) => this.#done(outcome, given, this.#cores[core]!.node));
    const fresh = done.filter(
      ({ core, said }, at) => done.findIndex((other) => other.core === core && other.said === said) === at,
    );
    this.#steps.set(key, fresh);
    return fresh;
  }

  #done(outcome: StepResult, given: SearchLabel, from: NodeId): CachedStep {
    const { places } = outcome;
    // For a request, also record its value as an output, so that the properties know which values were requested.
    const asked: StepAction[] =
      given.type === 'request' ? [{ type: 'said', saying: { type: 'asked', from, value: given.ask.value } }] : [];
    const moments = [...asked, ...outcome.moments];
    const said = moments.flatMap((moment) => (moment.type === 'said' ? [this.label(moment.saying)] : []));
    return { number: this.#dones++, core: this.#addCore(outcome.core), said: this.#addSaid(said), moments, places };
  }

  #encoded(transitions: readonly Transition[], local: number): number {
    const real = transitions.filter(({ target, broken }) => target !== local || broken !== null);
    if (real.length === 0) return local;
    const [first] = real;
    if (real.length === 1 && first!.broken === null && first!.crash === null) return first!.target;
    this.#many.push(real);
    return -this.#many.length - 1;
  }

  #mark(rows: WordRows, local: number, label: number): void {
    const bit = this.#bits[label]!;
    rows.words[local * rows.width + (bit >> 5)]! |= 1 << (bit & 31);
  }

  #sayings(said: number): ObservedOutput[] {
    return this.#saidSets[said]!.map((label) => this.labels[label] as ObservedOutput);
  }

  #add(core: number, said: number): number {
    const known = this.#numbers.get(core, said, UNKNOWN);
    if (known !== UNKNOWN) return known;
    const number = this.size;
    this.#numbers.set(core, said, number);
    this.#coreOf.push(core);
    this.said.push(said);
    this.crashes.push(this.#cores[core]!.crashes);
    this.idle.ensureRow(number);
    this.steady.ensureRow(number);
    this.evidence.push(this.#internEvidence(core, said));
    return number;
  }

  #internEvidence(core: number, said: number): number {
    const known = this.#tellers.get(this.#disks[core]!, said, UNKNOWN);
    if (known !== UNKNOWN) return known;
    const { node, disk } = this.#cores[core]!;
    const { evidence, key } = this.model.properties.evidence(node, this.#sayings(said), disk);
    const number = this.#toldNames.number(key);
    if (number === this.tellings.length) this.tellings.push(evidence);
    this.#tellers.set(this.#disks[core]!, said, number);
    return number;
  }

  #addCore(core: NodeCore): number {
    const text = canonical(core, this.model.words);
    this.bulk += Math.max(0, text.length - SMALL_CORE_LENGTH);
    const number = this.#coreNames.number(text);
    if (number < this.#cores.length) return number;
    this.#cores.push(core);
    this.#disks.push(this.#diskNames.number(`${core.node} ${JSON.stringify(core.disk)}`));
    return number;
  }

  /** @param known labels in ascending order, to which those of `said` are added */
  #addSaid(said: readonly number[], known: readonly number[] = []): number {
    const set = known.slice();
    // A step outputs only a few labels, so inserting them is faster than sorting.
    for (const label of said) {
      const at = set.findLastIndex((other) => other <= label);
      if (at < 0 || set[at] !== label) set.splice(at + 1, 0, label);
    }
    const number = this.#saidNames.number(set.join());
    if (number < this.#saidSets.length) return number;
    this.#saidSets.push(set);
    this.#open(number);
    return number;
  }

  #union(a: number, b: number): number {
    if (this.#saidSets[b]!.length === 0) return a;
    const known = this.#unions.get(a, b, UNKNOWN);
    if (known !== UNKNOWN) return known;
    const union = this.#addSaid(this.#saidSets[b]!, this.#saidSets[a]);
    this.#unions.set(a, b, union);
    return union;
  }

  #open(said: number): void {
    const { nodes } = this.model;
    this.open.ensureRow(said);
    for (const label of this.#saidSets[said]!) {
      const bit = this.#bits[label]!;
      const saying = this.labels[label]!;
      if (bit < 0 || saying.type !== 'message') continue;
      const at = (said * nodes.length + nodes.indexOf(saying.to)) * this.width + (bit >> 5);
      this.open.words[at]! |= 1 << (bit & 31);
    }
  }

  #widen(): void {
    this.width *= 2;
    this.idle = this.idle.widened(this.width);
    this.steady = this.steady.widened(this.width);
    this.open = new WordRows(this.model.nodes.length * this.width);
    for (let said = 0; said < this.#saidSets.length; said++) this.#open(said);
  }
}

/** Removes duplicates: for each target state, keeps one transition without a violation and one with a violation. */
function distinct(transitions: readonly Transition[]): readonly Transition[] {
  return transitions.filter(
    ({ target, broken }, at) =>
      transitions.findIndex((other) => other.target === target && (other.broken === null) === (broken === null)) === at,
  );
}
