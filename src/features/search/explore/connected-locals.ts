/**
 * Interned local states of servers with connections (`channels: 'ordered'`). Each message is delivered at most once, so
 * a local state holds only the server and the values it reported as chosen. Transitions are computed once by a real
 * step, then cached.
 */
import type { PropertyViolation, SearchModel, ObservedOutput } from '#protocols/kit/proofs/model.ts';
import { canonical } from '#protocols/kit/proofs/renaming.ts';
import { labelInput, labelText, type SearchLabel, type Labelled } from './labels.ts';
import { takeStep, type NodeCore, type CrashPlace, type StepResult } from './steps.ts';
import { StringInterner } from './tables.ts';

type ChosenOutput = Extract<ObservedOutput, { type: 'chosen' }>;

export interface LocalReaction {
  /** The ID of the resulting local state. */
  readonly target: number;
  /** For each receiver, the IDs (indexes into `labels`) of the messages sent to it, in order. */
  readonly sent: readonly (readonly number[])[];
  /** Indexes of the receivers whose messages were lost in the server's crash; they see a broken connection. */
  readonly lost: readonly number[];
  /** Crash points in the step that could change its result. */
  readonly places: readonly CrashPlace[];
  readonly broken: PropertyViolation | null;
}

interface Local {
  readonly core: NodeCore;
  readonly chosen: readonly ChosenOutput[];
}

export class ConnectedLocals implements Labelled {
  readonly model: SearchModel;
  readonly labels: SearchLabel[] = [];
  /**
   * For each local state, an index into `tellings`, which holds the data that the checked properties need about that
   * state.
   */
  readonly evidence: number[] = [];
  readonly tellings: unknown[] = [];
  readonly #locals: Local[] = [];
  readonly #names = new StringInterner();
  readonly #labelNames = new StringInterner();
  readonly #toldNames = new StringInterner();
  /** For each local state, the inputs that need no message. */
  readonly #own: (readonly number[] | undefined)[] = [];
  /**
   * `#reactions` caches a server's reaction by local state and input; `#struck` does the same for steps with a crash.
   * Null means that the step exceeds the search's bounds.
   */
  readonly #reactions: Map<number, LocalReaction | null>[] = [];
  readonly #struck = new Map<string, LocalReaction | null>();
  readonly #talks: (boolean | undefined)[] = [];

  constructor(model: SearchModel) {
    this.model = model;
  }

  get size(): number {
    return this.#locals.length;
  }

  core(local: number): NodeCore {
    return this.#locals[local]!.core;
  }

  label(label: SearchLabel): number {
    const number = this.#labelNames.number(labelText(label, this.model));
    if (number === this.labels.length) this.labels.push(label);
    return number;
  }

  /** Interns a local state and returns its ID. @param said this server's outputs */
  add(core: NodeCore, said: readonly ObservedOutput[]): number {
    const chosen = learnedIn(said);
    const facts = chosen.map(({ slot, value, rank }) => `${slot} ${rank.round} ${value}`).sort();
    const number = this.#names.number(`${canonical(core, this.model.words)} ${facts.join()}`);
    if (number < this.size) return number;
    this.#locals.push({ core, chosen });
    const { evidence, key } = this.model.properties.evidence(core.node, chosen, core.disk);
    const told = this.#toldNames.number(key);
    if (told === this.tellings.length) this.tellings.push(evidence);
    this.evidence.push(told);
    return number;
  }

  /** The labels of inputs that need no message: timers and requests, or a start if the server is down. */
  own(local: number): readonly number[] {
    return (this.#own[local] ??= this.#ownOf(this.core(local)));
  }

  #ownOf({ node, state, timers }: NodeCore): readonly number[] {
    if (state === null) return [this.label({ type: 'start' })];
    const { agreement, fires } = this.model;
    const asks = this.model.asks(node, state).map((ask) => this.label({ type: 'request', ask }));
    const alone = timers.filter(
      (name) => fires?.(name) !== false && name !== agreement?.again && name !== agreement?.settle,
    );
    return [...alone.map((name) => this.label({ type: 'timer', name })), ...asks];
  }

  isNegotiation(label: number): boolean {
    return (this.#talks[label] ??= this.#isNegotiation(this.labels[label]!));
  }

  #isNegotiation(label: SearchLabel): boolean {
    return label.type === 'message' && this.model.agreement?.isNegotiation(label.message) === true;
  }

  /**
   * Returns a server's reaction to an input, or null if the step exceeds the search's bounds. @param crash a crash
   * point within the step
   */
  react(local: number, label: number, crash: CrashPlace | null = null): LocalReaction | null {
    if (crash !== null) {
      const key = `${local} ${label} ${crash.input} ${crash.point}`;
      const known = this.#struck.get(key);
      const reaction = known === undefined ? this.#reactionTo(local, label, crash) : known;
      this.#struck.set(key, reaction);
      return reaction;
    }
    const known = (this.#reactions[local] ??= new Map()).get(label);
    const reaction = known === undefined ? this.#reactionTo(local, label, null) : known;
    this.#reactions[local].set(label, reaction);
    return reaction;
  }

  #reactionTo(local: number, label: number, crash: CrashPlace | null): LocalReaction | null {
    const { core, chosen } = this.#locals[local]!;
    const outcome = takeStep(this.model, core, labelInput(this.labels[label]!), 0, crash);
    if (!this.model.within(outcome.core.state)) return null;
    const said = outcome.moments.flatMap((moment) => (moment.type === 'said' ? [moment.saying] : []));
    const broken = this.model.properties.step(
      core.node,
      this.tellings[this.evidence[local]!],
      core.disk,
      core.crashes,
      outcome.moments,
    );
    return {
      target: this.add(outcome.core, [...chosen, ...said]),
      ...this.#sentIn(outcome),
      places: outcome.places,
      broken,
    };
  }

  #sentIn({ core: { node }, moments }: StepResult): Pick<LocalReaction, 'sent' | 'lost'> {
    const { nodes } = this.model;
    const lost = new Set<number>();
    const sent: number[][] = nodes.map(() => []);
    for (const moment of moments) {
      if (moment.type === 'start') {
        // Messages sent before the crash are lost with their connections.
        for (const [place, labels] of sent.entries()) if (labels.splice(0).length > 0) lost.add(place);
      }
      if (moment.type !== 'said' || moment.saying.type !== 'message' || moment.saying.to === node) continue;
      const { saying } = moment;
      sent[nodes.indexOf(saying.to)]?.push(this.label(saying));
    }
    return { sent, lost: [...lost] };
  }
}

/** Returns each chosen value once. The quorum is dropped, since it matters only in the step that reports it. */
function learnedIn(said: readonly ObservedOutput[]): readonly ChosenOutput[] {
  const facts = new Map<string, ChosenOutput>();
  for (const fact of said) {
    if (fact.type !== 'chosen') continue;
    const key = `${fact.slot} ${fact.value}`;
    if (!facts.has(key)) facts.set(key, fact.quorum.length === 0 ? fact : { ...fact, quorum: [] });
  }
  return [...facts.values()];
}
