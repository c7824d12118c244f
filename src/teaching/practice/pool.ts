/** Collects the questions that the states of seeded runs allow, and plays more runs when they run low. */
import { givenKitOf, givenReach } from '../../engine/cluster/given.ts';
import { electable, exactOutcomes } from '../../explore/exact/analysis.ts';
import { RunMoment } from '../../explore/moment.ts';
import type { GivenState } from '../../kit/given.ts';
import type { ExactAnswers, PracticeKit, PracticeScene } from '../../kit/practice.ts';
import { parseScenario } from '../../scenario/parse.ts';
import type { Scenario } from '../../scenario/schema.ts';
import { scenarioRun } from '../../scenario/start.ts';
import { assert } from '../../util/assert.ts';
import { nextItem, nextUint32, type Random } from '../../util/random.ts';
import { offersOf, type Offer } from './balance.ts';
import { HOP_US, statesOfRun } from './runs.ts';

/** A question is picked from this many different ones, unless finding them takes more than `STATES_MAX` states. */
const POOL_SIZE = 12;
const STATES_MAX = 60;
/** No seed is known to come near this many states without a single new question. */
const STATES_LIMIT = 50_000;

export interface Candidate {
  readonly offer: Offer;
  readonly nodes: number;
  readonly given: GivenState;
  /** Questions from one run look alike, so a set takes only one of them. */
  readonly run: number;
}

interface DrawnState {
  readonly run: number;
  readonly scene: Omit<PracticeScene, 'isNew'>;
}

export class QuestionPool {
  readonly #kit: PracticeKit;
  readonly #random: Random;
  readonly #scenario: Scenario;
  readonly #source = this.#drawStates();
  readonly #states: DrawnState[] = [];
  /** For each kind of question, its candidates and the number of states that it has looked at. */
  readonly #kinds: { candidates: Candidate[]; seen: number }[];
  readonly #askedKeys = new Set<string>();
  readonly #askedRuns = new Set<number>();

  /** @param cluster the fields of a scenario */
  constructor(cluster: object, kit: PracticeKit, random: Random) {
    const fields = { synod: 1, title: 'Practice', ...cluster, network: { latency: HOP_US } };
    this.#scenario = parseScenario(JSON.stringify(fields), 'practice');
    this.#kit = kit;
    this.#random = random;
    this.#kinds = kit.kinds.map(() => ({ candidates: [], seen: 0 }));
  }

  candidates(kind: number): readonly Candidate[] {
    return this.#kinds[kind]!.candidates;
  }

  /** Looks at further states until there are enough questions of the kind to pick from. Yields after each. */
  *fill(kind: number): Generator<void> {
    const own = this.#kinds[kind]!;
    const keys = new Set(own.candidates.map(({ offer }) => offer.question.key));
    const isNew = (key: string) => !keys.has(key) && !this.#askedKeys.has(key);
    for (let looked = 0; keys.size < (looked < STATES_MAX ? POOL_SIZE : 1); looked++) {
      assert(looked < STATES_LIMIT, 'the runs give enough different questions');
      const { run, scene } = (this.#states[own.seen++] ??= this.#source.next().value);
      if (this.#askedRuns.has(run)) continue;
      for (const offer of this.#kit.kinds[kind]!({ ...scene, isNew }).flatMap(offersOf)) {
        keys.add(offer.question.key);
        own.candidates.push({ offer, nodes: scene.nodes.length, given: scene.state, run });
      }
      yield;
    }
  }

  take({ offer: { question }, run }: Candidate): void {
    this.#askedKeys.add(question.key);
    this.#askedRuns.add(run);
    for (const kind of this.#kinds)
      kind.candidates = kind.candidates.filter((one) => one.run !== run && one.offer.question.key !== question.key);
  }

  /** Every state comes from a run, but a file cannot show that. If the search cannot either, loading gives a warning. */
  isKnownReachable({ nodes, given }: Candidate): boolean {
    return givenReach(scenarioRun({ ...this.#scenario, nodes, given }, 1).header).type === 'reachable';
  }

  *#drawStates(): Generator<DrawnState, never> {
    const [kit, random] = [this.#kit, this.#random];
    for (let run = 0; ; run++) {
      const scenario = { ...this.#scenario, nodes: nextItem(random, kit.sizes) };
      const { header } = scenarioRun(scenario, nextUint32(random));
      for (const disks of statesOfRun(header, kit, givenKitOf(header.protocol), random)) {
        const state = kit.present(disks, header.nodes, random);
        if (state === null) break;
        yield { run, scene: { nodes: header.nodes, state, exact: analysisOf({ ...scenario, given: state }), random } };
      }
    }
  }
}

/** Analyses a cluster that starts from the state, and not the run that led to it: the student sees only the disks. */
function analysisOf(scenario: Scenario): ExactAnswers {
  let started: RunMoment | undefined;
  function moment(): RunMoment {
    if (started !== undefined) return started;
    started = RunMoment.at({ header: scenarioRun(scenario, 1).header, journal: [], end: { at: 0, seq: 0 } });
    started.cluster.runUntil(1);
    return started;
  }
  return {
    outcomes(slot) {
      const analysis = exactOutcomes(moment(), slot);
      // The student reasons about the protocol, so the answer must not depend on this implementation.
      if ('outside' in analysis || analysis.paper !== null) return null;
      const { outcomes } = analysis;
      return { known: outcomes.filter(({ free }) => !free), isFree: outcomes.some(({ free }) => free) };
    },
    electable() {
      const nodes = electable(moment());
      return 'outside' in nodes ? null : nodes;
    },
  };
}
