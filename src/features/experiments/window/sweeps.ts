import { CommandError } from '#cluster/commands/command-error.ts';
import { sweepColumns } from '../compare/columns.ts';
import type { SweepSetup, ExperimentOutput, ExperimentResults } from './contract.ts';
import { TIME_MAX_US, timeUs } from '#scenario/quantity.ts';
import { withShown, type SweepSpec } from '#scenario/sweep.ts';
import { sweepCsv, measuresWith } from '../sweep/csv.ts';
import { gridOf, SweepError } from '../sweep/grid.ts';
import { SEEDS_DEFAULT, UNTIL_DEFAULT } from '../sweep/limits.ts';
import { recordPiece, runCount, sweepPlan, type SweepResults } from '../sweep/results.ts';
import { variablesOf } from '../sweep/settings.ts';
import type { SweptCluster, Sweep } from '../sweep/sweep.ts';
import { sweepScenario } from '../sweep/write.ts';
import { unplayed } from '../compare/many-runs.ts';
import { decide, type Conclusion } from '#scenario/judge/verdict.ts';
import { sameJson } from '#util/json.ts';
import type { BackgroundJob } from './background-job.ts';
import type { Files } from '#session/files/files.ts';
import type { OpenComparisonOptions } from './open-comparison.ts';
import { timeText } from '#util/format.ts';

export interface SweepStore {
  /** Returns the results so far, which may be none. */
  load(sweep: Sweep): Promise<SweepResults>;
  store(results: SweepResults): Promise<void>;
}

export interface SweepBase {
  readonly title: string;
  readonly starts: readonly SweptCluster[];
  readonly until: number;
  readonly spec: SweepSpec | null;
  readonly about: string;
}

/** The heartbeats to run after the last command, enough for several elections. */
const HEARTBEATS = 60;
/** How often results are written to the cache, which limits the work lost in a crash. */
const STORE_INTERVAL_MS = 10_000;
const OUTDATED = 'The commands of the comparison have changed since this sweep. Run it again to include them.';

/**
 * Returns the default length of a sweep's runs, µs: the length in the comparison's file, or else long enough to show
 * the effect of the last command.
 */
export function defaultRunLength(
  { until, sweep, saved }: OpenComparisonOptions,
  starts: readonly SweptCluster[],
  now: number,
): number {
  const last = Math.max(
    0,
    ...starts.flatMap(({ header }) => header.script ?? []).map((one) => ('at' in one ? one.at : 0)),
  );
  const written = saved === undefined || sweep !== undefined ? (until ?? (sweep && UNTIL_DEFAULT)) : undefined;
  if (written !== undefined && (last < written || now <= written)) return written;
  const heartbeat = Math.max(...starts.map(({ header }) => (header.config as { heartbeat?: number }).heartbeat ?? 1e6));
  return Math.ceil(Math.max(now, last + HEARTBEATS * heartbeat) / 1e6) * 1e6;
}

export class Sweeps {
  onStart: (spec: SweepSpec, until: number) => void = () => {};
  readonly #job: BackgroundJob;
  readonly #cache: SweepStore;
  readonly #base: () => Promise<SweepBase>;
  #current: { readonly results: SweepResults; readonly spec: SweepSpec; readonly base: SweepBase } | null = null;
  #isOutdated = false;
  /** Counts cancellations, so that a sweep that is still loading can detect one. */
  #cancels = 0;

  constructor(job: BackgroundJob, cache: SweepStore, base: () => Promise<SweepBase>) {
    this.#job = job;
    this.#cache = cache;
    this.#base = base;
  }

  async setup(): Promise<SweepSetup> {
    const { starts, until, spec } = await this.#base();
    this.#isOutdated = !sameJson(starts, this.#current?.base.starts ?? starts);
    const all = starts.flatMap(({ header }) => variablesOf(header));
    const settings = all
      .filter(({ name }, i) => all.findIndex((other) => other.name === name) === i)
      .map(({ name, label, suggested }) => ({ name, label, suggested }));
    const commands = Math.max(...starts.map(({ header }) => header.script?.length ?? 0));
    return { settings, spec, until: timeText(until), commands };
  }

  async start({ spec, until: length }: ExperimentOutput<'sweep:start'>): Promise<string | null> {
    const until = timeUs(length) ?? timeUs(`${length} s`) ?? 0;
    if (until < 1 || until > TIME_MAX_US) return 'the run length must be a time such as 30 s, up to 24 h';
    const base = await this.#base();
    const { title, starts } = base;
    let sweep: Sweep;
    try {
      sweep = gridOf(
        { title, starts, until, seed: starts[0]!.header.seed, seeds: spec.seeds ?? SEEDS_DEFAULT },
        spec.vary,
      );
    } catch (error) {
      if (error instanceof SweepError) return error.message;
      throw error;
    }
    void this.cancel();
    const cancels = this.#cancels;
    const results = await this.#cache.load(sweep);
    if (cancels !== this.#cancels) return null;
    this.#current = { results, spec, base };
    this.#isOutdated = false;
    this.onStart(spec, until);
    return this.resume();
  }

  resume(): null {
    const { results } = this.#started;
    const total = runCount(results.sweep);
    let storedAt = performance.now();
    return this.#job.start(sweepPlan(results.sweep, { from: results.runs, to: total }), ({ index, result }) => {
      results.addMeasured(index, result.measured[0]!);
      if (results.runs < total && performance.now() - storedAt < STORE_INTERVAL_MS) return;
      storedAt = performance.now();
      void this.#cache.store(results);
    });
  }

  /** Resolves when the results so far are on disk. */
  async cancel(): Promise<null> {
    this.#cancels++;
    this.#job.cancel();
    if (this.#current !== null) await this.#cache.store(this.#current.results);
    return null;
  }

  state(measure: string, beside?: string): ExperimentResults['sweep:state'] {
    const [column, second] = [measure, beside].map((name) => sweepColumns.find(({ id }) => id === name));
    if (column === undefined) throw new CommandError(`there is no measure “${measure}”`);
    const report = this.#current && this.#current.results.report(column, second);
    return {
      ...this.#job.state,
      conclusion: this.#conclusion(),
      report: report && this.#isOutdated ? { ...report, warnings: [OUTDATED, ...report.warnings] } : report,
    };
  }

  #conclusion(): Conclusion | null {
    if (this.#current === null || this.#job.state.running) return null;
    const { results } = this.#current;
    const { failures, gaps, passed } = results.verdict();
    const left = unplayed(results.runs, runCount(results.sweep), 'runs');
    return decide({ failures, gaps: [...left, ...gaps] }, {}, passed, null);
  }

  open({ point, seed }: ExperimentOutput<'sweep:open'>): Promise<ExperimentResults['sweep:open']> {
    const { sweep } = this.#started.results;
    if (point >= sweep.cells.length) throw new CommandError('the sweep has no such point');
    return this.#job.open(recordPiece(sweep, point, seed));
  }

  save(
    { as, ...shown }: ExperimentOutput<'sweep:save'>,
    files: Pick<Files, 'saveTable' | 'saveScenarioText'>,
  ): Promise<string | null> {
    const { results, spec, base } = this.#started;
    const { title, until } = results.sweep;
    if (as === 'csv')
      return files.saveTable(title, 'csv', sweepCsv(results, measuresWith(results, shown.measure, shown.beside)));
    return files.saveScenarioText(title, sweepScenario(base, withShown(spec, shown), until));
  }

  clear(): Promise<null> {
    const stored = this.cancel();
    this.#current = null;
    return stored;
  }

  get #started() {
    if (this.#current === null) throw new CommandError('no sweep has been started');
    return this.#current;
  }
}
