/**
 * *Can it still change?* Looks for every outcome that is still possible in a slot: by searching all futures from the
 * moment that is shown or, where there are too many, by playing some of them. No Electron in here, so that it can be
 * tested.
 */
import { CommandError } from '../../src/cluster/command-error.ts';
import type { SessionInfo } from '../../src/cluster/frames.ts';
import { RUN_TITLE_MAX } from '../../src/cluster/run-file/schema.ts';
import type {
  Decision,
  Delay,
  Disaster,
  FutureAnswer,
  FutureOutcome,
  FutureQuestion,
} from '../../src/contract/futures.ts';
import type { BegunRun, ExploreRequest, Finding, JobRequest, JobResult } from '../../src/explore/job.ts';
import { ONLY } from '../../src/explore/outlook.ts';
import { Refusal } from '../../src/protocol/refusal.ts';
import { faceOf } from '../../src/protocols/kits.ts';
import { disasterOf, explorableHere } from '../../src/protocols/proofs.ts';
import type { ClusterService } from './cluster-service.ts';
import type { StartJob } from './lab.ts';
import { verdictOn } from './runs.ts';

/** The search of all futures is given up after so many states, or so long, ms. */
const STATES_MAX = 400_000;
const SEARCH_MS = 20_000;
/** Of each of the searches for a decision, which nobody waits for. */
const DECISION_STATES_MAX = 200_000;
/** Futures that are played as a sample. */
const FUTURES = 120;
const SEED = 1;
const DISASTER_STATES_MAX = 150_000;
/** As long as anybody watches. */
const ADVERSARY_STEPS = 30;
/** What their runs are opened by, in the place of a value. No value begins so: texts are trimmed. */
const DISASTER = ' disaster';
const ADVERSARY = ' adversary';
const OTHERWISE = ' otherwise';

interface FuturesParts {
  readonly service: ClusterService;
  readonly startJob: StartJob;
  /** Cores of this machine. */
  readonly cores: number;
}

export class Futures {
  readonly #parts: FuturesParts;
  #asking: AbortController | null = null;
  #deciding: AbortController | null = null;
  /** A run for each outcome of the last answer. */
  #found = new Map<string, Finding>();

  constructor(parts: FuturesParts) {
    this.#parts = parts;
  }

  /** What is asked next calls off what was asked before. @throws GivenUpError when it was called off */
  async ask(question: FutureQuestion): Promise<FutureAnswer> {
    this.cancel();
    const { service, cores } = this.#parts;
    const asking = (this.#asking = new AbortController());
    const from = await this.#runAt(question);
    this.#found = new Map();
    return service.tasks.run('Looking at what can still happen', async ({ progress, signal }) => {
      signal.addEventListener('abort', () => asking.abort(), { once: true });
      // One core is left to the cluster and the window, and one searches; the others play futures meanwhile.
      const playing = linked(asking.signal);
      const others = cores - 2;
      const early = others > 0 ? this.#sample(from, question, others, playing.signal, progress) : null;
      const searched = await this.#search(from, question, asking.signal, (done) => progress(done / 2));
      if (searched.basis !== 'sample') playing.abort();
      const sample = await (searched.basis === 'sample'
        ? (early ?? this.#sample(from, question, 1, playing.signal, progress))
        : early);
      if (asking.signal.aborted)
        throw new CommandError('the run continued, so the answer would have been about another moment');
      if (searched.basis !== 'sample' || sample === null) return searched;
      const rare = searched.outcomes.filter(({ value }) => !sample.outcomes.some((one) => one.value === value));
      return { ...searched, looked: sample.looked, outcomes: [...sample.outcomes, ...rare] };
    });
  }

  /** When the last other outcome of the slot became impossible. Nobody waits for it: any question calls it off. */
  async decision({ slot }: Pick<FutureQuestion, 'slot'>): Promise<Decision> {
    this.#deciding?.abort();
    const deciding = (this.#deciding = new AbortController());
    const from = await this.#runAt({ place: null });
    const request: JobRequest = {
      type: 'decision',
      protocol: from.header.protocol,
      from,
      slot,
      statesMax: DECISION_STATES_MAX,
    };
    const { result, findings } = await this.#run(request, deciding.signal);
    if (deciding.signal.aborted) throw new CommandError('something else was asked');
    const [seq, at] = result.progress.counts.map(({ value }) => value);
    const [otherwise] = findings;
    if (otherwise !== undefined) this.#found.set(OTHERWISE, otherwise);
    return {
      slot,
      seq: seq!,
      at: at!,
      exact: result.complete,
      otherwise: otherwise?.violation.text ?? '',
      free: otherwise?.violation.check === 'free',
    };
  }

  /** How soon two values can be chosen, after something else was found to be wrong. */
  async disaster({ place, slot }: Pick<FutureQuestion, 'place' | 'slot'>): Promise<Disaster> {
    const from = await this.#runAt({ place });
    const { protocol, mutant = null, nodes } = from.header;
    if (!explorableHere.includes(protocol)) return { steps: 0, impossible: false };
    const asking = (this.#asking = new AbortController());
    const request: ExploreRequest = {
      ...{
        type: 'explore',
        protocol,
        mutant,
        nodes: nodes.length,
        proposers: nodes.length,
        values: 2,
        rounds: 1,
        crashes: 1,
      },
      ...{
        statesMax: DISASTER_STATES_MAX,
        symmetry: false,
        reduction: true,
        from,
        only: [disasterOf(protocol)],
        ...(slot > 0 && { slot }),
      },
    };
    const { result, findings } = await this.#run(request, asking.signal);
    const found = findings[0];
    if (found !== undefined) this.#found.set(DISASTER, found);
    return {
      steps: found === undefined ? 0 : Math.max(1, stepsOf(found, from)),
      impossible: found === undefined && result.complete,
    };
  }

  /** Keeps more than one outcome possible for as long as it can. */
  async adversary({ place, slot }: Pick<FutureQuestion, 'place' | 'slot'>): Promise<Delay> {
    this.cancel();
    const asking = (this.#asking = new AbortController());
    const from = await this.#runAt({ place });
    return this.#parts.service.tasks.run('Playing the adversary', async ({ progress, signal }) => {
      signal.addEventListener('abort', () => asking.abort(), { once: true });
      const request: JobRequest = {
        type: 'adversary',
        protocol: from.header.protocol,
        from,
        slot,
        steps: ADVERSARY_STEPS,
      };
      const { result, findings } = await this.#run(request, asking.signal, progress);
      if (findings[0] !== undefined) this.#found.set(ADVERSARY, findings[0]);
      return { steps: result.progress.counts[0]?.value ?? 0, beaten: !result.complete };
    });
  }

  cancel(): null {
    this.#asking?.abort();
    this.#deciding?.abort();
    this.#asking = this.#deciding = null;
    return null;
  }

  /** The run in which this was chosen becomes the run that goes on, paused at its end. */
  async open(value: string): Promise<SessionInfo> {
    const finding = this.#found.get(value);
    if (finding === undefined) throw new CommandError('this future is no longer at hand; ask again');
    const { run, end } = finding;
    const title = titleOf(value, finding);
    return this.#parts.service.open('Opening the future', {
      ...{ run, end, title },
      expected: null,
      path: null,
      branches: null,
      edited: true,
      judge: (loaded) => verdictOn(loaded, { digest: null, marks: [], readOnly: '' }),
    });
  }

  /** The run up to the moment that is shown. */
  async #runAt({ place }: Pick<FutureQuestion, 'place'>): Promise<BegunRun> {
    const { service } = this.#parts;
    service.mustBeSavable();
    const { run, end } = await service.snapshot();
    if (place === null) return { ...run, end, settled: true };
    const journal = run.journal.filter(({ seq, at }) => seq < place.seq || (seq === place.seq && at <= place.at));
    return { header: run.header, journal, end: place, settled: true };
  }

  /** Looks at every future; a `sample` is still to be taken. */
  async #search(
    from: BegunRun,
    { slot }: FutureQuestion,
    signal: AbortSignal,
    progress: (done: number) => void,
  ): Promise<FutureAnswer> {
    const patience = linked(signal);
    const timer = setTimeout(() => patience.abort(), SEARCH_MS);
    const found: Finding[] = [];
    const request: JobRequest = { type: 'outlook', protocol: from.header.protocol, from, slot, statesMax: STATES_MAX };
    try {
      const { result } = await this.#run(request, patience.signal, progress, found);
      // What is found again is nearer.
      for (const finding of found) this.#found.set(finding.violation.text, finding);
      const ways = [...new Set(found.map(({ violation }) => violation.text))].map((value): FutureOutcome => {
        const finding = this.#found.get(value)!;
        return { value, free: finding.violation.check === 'free', steps: stepsOf(finding, from), share: 0 };
      });
      const decided = result.sometimes.map(({ name }): FutureOutcome => ({
        value: name,
        free: false,
        steps: 0,
        share: 0,
      }));
      const outcomes = [...decided, ...ways];
      const looked = result.progress.counts[0]?.value ?? 0;
      const why = patience.signal.aborted
        ? 'to look at all of them takes too long'
        : `there are more than ${looked.toLocaleString('en')} states to look at`;
      const basis = result.complete
        ? 'all'
        : outcomes.length > 1
          ? 'found'
          : result.sometimes[0]?.meaning === ONLY
            ? 'settled'
            : 'sample';
      return { basis, why, looked, outcomes };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      return { basis: 'sample', why: error.message, looked: 0, outcomes: [] };
    } finally {
      clearTimeout(timer);
    }
  }

  async #sample(
    from: BegunRun,
    { slot }: FutureQuestion,
    threads: number,
    signal: AbortSignal,
    progress: (done: number) => void,
  ): Promise<Pick<FutureAnswer, 'looked' | 'outcomes'>> {
    const each = Math.ceil(FUTURES / threads);
    const counts = new Map<string, number>();
    const pieces = Array.from({ length: threads }, (_, i) => SEED + i * each);
    await Promise.all(
      pieces.map(async (seed) => {
        const request: JobRequest = {
          type: 'futures',
          protocol: from.header.protocol,
          from,
          slot,
          futures: each,
          seed,
          first: seed === SEED,
        };
        const { result, findings } = await this.#run(request, signal, progress);
        // A shortest way is better to look at.
        for (const finding of findings)
          if (!this.#found.has(finding.violation.text)) this.#found.set(finding.violation.text, finding);
        for (const { name, value } of result.progress.counts) counts.set(name, (counts.get(name) ?? 0) + value);
      }),
    );
    const looked = each * threads;
    const outcomes = [...counts].map(([value, count]): FutureOutcome => ({
      value,
      free: false,
      steps: 0,
      share: count / looked,
    }));
    return { looked, outcomes: outcomes.sort((a, b) => b.share - a.share) };
  }

  async #run(
    request: JobRequest,
    signal: AbortSignal,
    told: (done: number) => void = () => {},
    findings: Finding[] = [],
  ): Promise<{ readonly result: JobResult; readonly findings: readonly Finding[] }> {
    const onNews: Parameters<StartJob>[1]['onNews'] = (news) => {
      if (news.type === 'finding') findings.push(news.finding);
      else if (news.progress.done !== null) told(news.progress.done);
    };
    return { result: await this.#parts.startJob(request, { threads: 1, onNews, signal }), findings };
  }
}

function titleOf(value: string, { run, violation }: Finding): string {
  const { words, readableValue } = faceOf({ name: run.header.protocol });
  if (value === ADVERSARY) return 'A future that stays open';
  if (value === DISASTER) return `A future in which two values are ${words.chosen}`;
  const what =
    value === ''
      ? 'nothing'
      : violation.check === 'free'
        ? 'something else'
        : (readableValue?.(violation.text) ?? violation.text);
  return `A future in which ${what} is ${words.chosen}`.slice(0, RUN_TITLE_MAX);
}

/** Aborted with another, or by itself. */
function linked(signal: AbortSignal): AbortController {
  const controller = new AbortController();
  signal.addEventListener('abort', () => controller.abort(), { once: true });
  return controller;
}

/** How many packets and timers are brought by hand on the way. */
function stepsOf({ run }: Finding, from: BegunRun): number {
  const isStep = ({ command, refused }: (typeof run.journal)[number]): boolean => {
    if (refused === true || (command.type === 'packet' && command.action !== 'deliver')) return false;
    return ['packet', 'fire', 'request', 'propose'].includes(command.type);
  };
  return run.journal.slice(from.journal.length).filter(isStep).length;
}
