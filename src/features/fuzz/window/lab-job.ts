import type { LabFinding, LabKind, LabUpdate, LabRequest, LabState } from './contract.ts';
import { findingText } from '../finding-text.ts';
import type { Finding, JobUpdate, JobProgress, JobResult } from '#features/search/job.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import { withNames } from '#util/names.ts';
import { namedText } from '#protocols/kit/named-text.ts';

/** Further findings are only counted: a broken protocol fails in nearly every run. */
export const FINDINGS_MAX = 100;

const RATE_WINDOW_MS = 3000;

const NO_PROGRESS: JobProgress = { done: null, counts: [] };

export class LabJob {
  readonly id: number;
  readonly request: LabRequest;
  launch: AllowedLaunch | undefined;
  readonly controller = new AbortController();
  /** Oldest first. IDs are unique until the app quits. */
  readonly findings: { readonly id: number; readonly finding: Finding }[] = [];
  /** The smallest version so far of a finding that is being shrunk. */
  draft: Finding | null = null;
  #state: LabState = 'running';
  #why = '';
  #found = 0;
  #progress = NO_PROGRESS;
  #complete = false;
  #sometimes: JobResult['sometimes'] = [];
  #endedAt: number | null = null;
  readonly #startedAt: number;
  readonly #now: () => number;
  readonly #samples: { readonly at: number; readonly value: number }[] = [];

  /** @param now wall ms */
  constructor(id: number, request: LabRequest, now: () => number) {
    this.id = id;
    this.request = request;
    this.#now = now;
    this.#startedAt = now();
  }

  get kind(): LabKind {
    return this.request.type;
  }

  get running(): boolean {
    return this.#state === 'running';
  }

  /** Records progress or a finding. @returns whether a finding was kept under the ID `number` */
  record(news: JobUpdate, number: number): boolean {
    if (news.type === 'progress') this.#recordProgress(news.progress);
    else this.draft = news.type === 'draft' ? news.finding : null;
    if (news.type !== 'finding' || ++this.#found > FINDINGS_MAX) return false;
    this.findings.push({ id: number, finding: news.finding });
    return true;
  }

  /** @param why one sentence; empty if the user cancelled */
  cancel(why: string): void {
    if (!this.running || this.controller.signal.aborted) return;
    this.#why = why;
    this.controller.abort();
  }

  end(result: JobResult): void {
    this.#recordProgress(result.progress);
    this.#sometimes = result.sometimes;
    this.#complete = result.complete;
    this.#finish(this.controller.signal.aborted ? 'cancelled' : 'over');
  }

  /** An error after cancellation does not count as a failure. */
  fail(error: unknown): void {
    if (this.controller.signal.aborted) return this.#finish('cancelled');
    this.#why = error instanceof Error ? error.message : String(error);
    this.#finish('failed');
  }

  /** Returns the job's status, with the findings from index `from` on. */
  status(from: number): LabUpdate {
    return {
      job: this.id,
      kind: this.kind,
      request: this.request,
      state: this.#state,
      why: this.#why,
      elapsed: (this.#endedAt ?? this.#now()) - this.#startedAt,
      progress: this.#progress,
      rate: this.#rate(),
      complete: this.#complete,
      sometimes: this.#sometimes,
      found: this.#found,
      from,
      findings: this.findings.slice(from).map(toLabFinding),
    };
  }

  #finish(state: LabState): void {
    this.#state = state;
    this.#endedAt = this.#now();
  }

  #recordProgress(progress: JobProgress): void {
    this.#progress = progress;
    const value = progress.counts[0]?.value;
    if (value === undefined) return;
    const at = this.#now();
    // A piece that starts again after a failure takes its count back, which is no negative rate.
    if (value < (this.#samples.at(-1)?.value ?? 0)) this.#samples.length = 0;
    this.#samples.push({ at, value });
    while (this.#samples.length > 2 && at - this.#samples[0]!.at > RATE_WINDOW_MS) this.#samples.shift();
  }

  /** Returns the job's progress per second: the recent rate while it runs, and the average once it has finished. */
  #rate(): number | null {
    const [first, last] = [this.#samples[0], this.#samples.at(-1)];
    if (first === undefined || last === undefined) return null;
    const since = this.running && first !== last ? first : { at: this.#startedAt, value: 0 };
    const until = this.#endedAt ?? last.at;
    return until > since.at ? ((last.value - since.value) * 1000) / (until - since.at) : null;
  }
}

function toLabFinding({ id, finding }: { readonly id: number; readonly finding: Finding }): LabFinding {
  const { violation, seed, size, before, scenario } = finding;
  const { check, slot } = violation;
  const { names, protocol } = finding.run.header;
  const { headline, action, rule, details } = withNames(names, () => findingText(protocol, violation));
  const text = [`${action} ${rule}`.trim(), ...withNames(names, () => details.map((line) => namedText(line)))].join(
    '\n',
  );
  const kinds = ['text', ...details.map((_, i) => finding.lines?.at(i - details.length)?.kind ?? 'text')] as const;
  return { id, headline, violation: { check, slot, text }, kinds, seed, size, before, testable: scenario !== null };
}
