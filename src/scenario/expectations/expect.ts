import { whyUnchecked } from '#protocols/program/availability.ts';
import { whyNotChecked } from '#protocols/program/checks/unchecked.ts';
import { isProgram, DECIDING_PROGRAM, PROGRAM } from '#protocols/program/config.ts';
import { LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import { createRecheck, violationKey, type Recheck, type RecheckState } from '#cluster/checks/recheck.ts';
import { VIOLATIONS_MAX } from '#cluster/checks/monitor.ts';
import { ENGINE_FORGETS_NOTHING } from '#protocols/kit/engine.ts';
import { Observer } from '#cluster/script/conditions.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader, RunPlace } from '#cluster/setup/run.ts';
import type { DatedExpectation, ExpectationState } from '#cluster/replay/timeline.ts';
import { isClient, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import type { ObservedRun, ObserverState } from '#cluster/script/observer-state.ts';
import { checksNotRun } from '#cluster/checks/not-run.ts';
import { whyNotEvaluated } from './evaluated.ts';
import {
  coversHistory,
  isAboutAnyCheck,
  isAboutLinearizability,
  type Expectation,
  type ExpectationSubject,
} from './expectations.ts';
import { Evidence, type EvidenceState } from '../judge/evidence.ts';
import { HistoryJudge, type HistoryVerdict } from '../judge/history-verdict.ts';
import { plural } from '#util/plural.ts';
import { timeText } from '#util/format.ts';
import { TRACE_UNTIL } from '#protocols/kit/trace.ts';
import { stepsToEnd, withProposedWrites } from '../trace/trace.ts';
import { isAboutValues, strayHint, unplacedValues } from '../warnings/stray-proposal.ts';

export interface Expected {
  readonly list: readonly Expectation[];
  /** Events at or after this virtual time (µs) are ignored. */
  readonly until: number;
  readonly run: ObservedRun;
  /** Where a lesson's step begins. Earlier events are evidence, but do not count. @default the start of the run */
  readonly start?: RunPlace;
  /** If the script ends By hand: the number of steps from which the run is judged wherever it stands. */
  readonly finalStep?: number;
  /** The values that the script proposes without a slot. @default none */
  readonly unplaced?: readonly (string | null)[];
}

export function expectedOf(written: readonly Expectation[], until: number, header: RunHeader): Expected {
  const { script, ...run } = header;
  const list = withProposedWrites(written, header);
  const unplaced = unplacedValues(script);
  const finalStep = stepsToEnd(script);
  return { list, until, run, ...(finalStep !== null && { finalStep }), ...(unplaced.length > 0 && { unplaced }) };
}

function ruleOf({ subject, within, after }: Expectation): Pick<DatedExpectation, 'rule'> {
  if (subject.type !== 'occurs' || subject.pattern.type !== 'violated' || subject.pattern.check === null) return {};
  const mustHold = subject.max === 0;
  const isCounted = !mustHold && (subject.min !== 1 || subject.max !== null);
  return isCounted ? {} : { rule: { check: subject.pattern.check, mustHold, within, after } };
}

interface ExpectationCase {
  readonly expectation: Expectation;
  state: ExpectationState['state'];
  why: string;
  /** The virtual time at which the expectation was decided, µs. */
  since: number;
  /** The place at which it was decided, if that was By hand. */
  seq?: number;
  /** Occurrences of the `after` condition so far. */
  anchors: number;
  /** When the expectation's time window opened, µs. */
  opensAt: number;
  /** The number of events by then. */
  opensSeq: number;
  /** The last instant of the expectation's time window, µs; null until the window opens. */
  deadline: number | null;
  /** Occurrences of the subject within the window, and the time of the last, µs. */
  occurred: number;
  lastAt: number;
  /** The number of the step in which it last occurred By hand; otherwise 0. */
  lastStep: number;
  /** What there was to judge, if the condition needs anything. */
  basis?: string;
  /** The verdict on the clients' history, if `why` or the warning tells it. */
  toldHistory?: string;
  remark?: Pick<ExpectationState, 'restsOn' | 'warning'>;
}

export interface JudgeState {
  readonly observer: ObserverState;
  readonly cases: readonly ExpectationCase[];
  readonly known: ReadonlyMap<NodeId, ReadonlyMap<number, string>>;
  readonly chosen: ReadonlySet<number>;
  readonly history: HistoryJudge | null;
  readonly evidence: EvidenceState;
  readonly steps: number;
  readonly isByHand: boolean;
  readonly place: RunPlace;
  readonly isInStep: boolean;
  readonly hint: string | null;
  readonly recheck: RecheckState | undefined;
  readonly violated: ReadonlySet<string>;
}

/** The events after which all nodes may know more than before. Every running node knows once the last ignorant one is down. */
const CHANGES_KNOWLEDGE: ReadonlySet<RunEvent['type']> = new Set(['chosen', 'decided', 'apply', 'crash', 'removed']);

export class ExpectationJudge {
  private readonly until: number;
  private readonly protocol: string;
  private readonly hasClients: boolean;
  private readonly recordsFirsts: boolean;
  private readonly observer: Observer;
  private readonly cases: readonly ExpectationCase[];
  private open: ExpectationCase[];
  /** For each running node and slot, the value that the node knows to be chosen. */
  private readonly known = new Map<NodeId, Map<number, string>>();
  private readonly chosen = new Set<number>();
  /** The client history; recorded only if linearizability may be judged. */
  private readonly history: HistoryJudge | null;
  private readonly evidence: Evidence;
  private readonly start: RunPlace | undefined;
  private readonly finalStep: number;
  private steps = 0;
  isByHand = false;
  private isInStep: boolean;
  private now: number;
  private seq: number;
  private isConcluded = false;
  private readonly hintAt: (event: RunEvent) => string | null;
  private hint: string | null;
  private readonly moment: (us: number) => string;
  /** Finds the violations that the run's events leave out; `null` if there are none, or no expectation needs them. */
  private readonly recheck: Recheck | null;
  /** The violations so far, by `violationKey`; kept only with `recheck`. */
  private readonly violated: Set<string>;
  /** The checks that a program's reports allowed; `null` if unknown, since the events do not show them. */
  reportChecks: readonly string[] | null = null;

  /**
   * @param from a result of `save` for the same expectations
   * @param moment formats the moments in verdicts
   */
  constructor(
    { list, until, run, start, finalStep = Infinity, unplaced }: Expected,
    protocol: AnyProtocol,
    from?: JudgeState,
    moment = timeText,
  ) {
    this.moment = moment;
    // A trace without `until` has no end of its own: the user may add steps, or let it run.
    this.until = finalStep < Infinity && until === TRACE_UNTIL ? Infinity : until;
    this.now = from?.place.at ?? 0;
    this.seq = from?.place.seq ?? 0;
    this.isInStep = from?.isInStep ?? false;
    this.protocol = protocol.name;
    this.hasClients = run.clients > 0;
    this.recordsFirsts = run.engine >= ENGINE_FORGETS_NOTHING;
    this.hintAt = (event) => (unplaced === undefined ? null : strayHint(event, protocol, unplaced));
    this.hint = from?.hint ?? null;
    this.finalStep = finalStep;
    this.start = start;
    this.evidence = new Evidence(list, protocol, run, from?.evidence);
    this.steps = from?.steps ?? 0;
    this.isByHand = from?.isByHand ?? false;
    this.observer = new Observer(protocol, run, from?.observer);
    for (const [node, slots] of from?.known ?? []) this.known.set(node, new Map(slots));
    for (const slot of from?.chosen ?? []) this.chosen.add(slot);
    this.cases =
      from?.cases.map((one) => ({ ...one })) ??
      list.map((expectation) => ({
        expectation,
        state: 'open',
        why: '',
        since: 0,
        anchors: 0,
        opensAt: start?.at ?? 0,
        opensSeq: start?.seq ?? 0,
        deadline: expectation.after === null ? this.deadlineFrom(start?.at ?? 0, expectation) : null,
        occurred: 0,
        lastAt: 0,
        lastStep: 0,
      }));
    const needsHistory = list.some(coversHistory);
    this.history = needsHistory ? (from?.history?.fork() ?? new HistoryJudge(run, protocol.name === PROGRAM)) : null;
    this.recheck = list.some(namesCheck)
      ? createRecheck(run, protocol, from?.recheck, list.some(looksBeyondFirst))
      : null;
    this.violated = new Set(from?.violated);
    for (const one of this.cases) {
      const why = whyNotEvaluated(one.expectation, protocol, run.clients, checksNotRun(run));
      if (why === null) continue;
      one.state = 'not-evaluated';
      one.why = why;
    }
    this.open = this.cases.filter(({ state }) => state === 'open');
  }

  save(): JudgeState {
    const known = new Map([...this.known].map(([node, slots]) => [node, new Map(slots)]));
    const cases = this.cases.map((one) => ({ ...one }));
    return {
      observer: this.observer.save(),
      cases,
      known,
      chosen: new Set(this.chosen),
      history: this.history?.fork() ?? null,
      evidence: this.evidence.save(),
      steps: this.steps,
      isByHand: this.isByHand,
      place: { at: this.now, seq: this.seq },
      isInStep: this.isInStep,
      hint: this.hint,
      recheck: this.recheck?.save(),
      violated: new Set(this.violated),
    };
  }

  /** Every event of the run must be passed, in order. */
  take(event: RunEvent): void {
    if (this.open.length === 0) return;
    if (event.seq < (this.start?.seq ?? 0)) return this.recall(event);
    this.end(event.at);
    if (event.at >= this.until) return;
    this.seq = event.seq + 1;
    if (event.type === 'handStep' || event.type === 'handDone') this.isInStep = event.type === 'handStep';
    if ((event.type === 'handStep' && !event.step.joins) || event.type === 'handRefused') this.steps++;
    if (event.type === 'byHand') this.isByHand = event.on;
    if (event.type === 'handRefused' || event.type === 'handStuck')
      for (const one of this.open) this.decide(one, 'not-evaluated', `the trace stopped at step ${this.steps}`);
    this.dropDecided();
    this.hint ??= this.hintAt(event);
    for (const corrected of this.corrected(event)) {
      const isNew = this.isNew(corrected);
      // A recorded violation has just been found again, so it is no further step that breaks the rule.
      if (!isNew && corrected === event) continue;
      if (isNew) this.observe(corrected);
      for (const one of this.open) if (isNew || countsRepeats(one)) this.evaluateEvent(one, corrected);
      this.dropDecided();
    }
  }

  /**
   * Processes an event from before the period that is judged. The event updates what is known about the run, but does
   * not count towards any expectation.
   */
  private recall(event: RunEvent): void {
    for (const corrected of this.corrected(event)) if (this.isNew(corrected)) this.observe(corrected);
  }

  /** Follows an event with the violations that it reveals. */
  private corrected(event: RunEvent): readonly RunEvent[] {
    if (this.recheck === null) return [event];
    const found = this.recheck.take(event).map((one) => ({ ...one, type: 'violation' as const }));
    // A run that records all first violations has them in their own place, after the rest of their step.
    const isRecorded = this.recordsFirsts && this.violated.size < VIOLATIONS_MAX;
    return [event, ...(isRecorded ? found.filter((one) => this.violated.has(violationKey(one))) : found)];
  }

  /** False for a violation of a check that has failed in that slot before. Call once for each event. */
  private isNew(event: RunEvent): boolean {
    if (this.recheck === null || event.type !== 'violation') return true;
    const isNew = !this.violated.has(violationKey(event));
    this.violated.add(violationKey(event));
    return isNew;
  }

  private observe(event: RunEvent): void {
    this.observer.take(event);
    this.learn(event);
    this.history?.take(event);
    this.evidence.take(event);
  }

  /** Settles expectations whose window closed before `at` (µs). All earlier events must have been passed. */
  end(at: number): void {
    this.now = Math.max(this.now, at);
    this.isConcluded = false;
    for (const one of this.open) {
      if (one.deadline !== null ? one.deadline < at : at >= this.until) this.settle(one);
    }
    this.dropDecided();
  }

  /** Like `end`, but also judges a run without an end of its own as if it ended at `at` (µs). It may still continue. */
  conclude(at: number): void {
    this.end(at);
    this.isConcluded = true;
  }

  /** Whether the run is judged where it stands, although it has not reached `until`. */
  private get isTimeStopped(): boolean {
    if (this.isByHand) return !this.isInStep && this.steps >= this.finalStep;
    return this.isConcluded && this.until === Infinity;
  }

  /** Settles copies of the open cases of a standing run, because a further step can change their verdicts. */
  private judged(): readonly ExpectationCase[] {
    if (!this.isTimeStopped) return this.cases;
    return this.cases.map((one) => {
      if (one.state !== 'open') return one;
      const copy = { ...one, deadline: one.deadline === null ? null : this.now };
      this.settle(copy, this.now);
      return copy;
    });
  }

  states(): ExpectationState[] {
    return this.judged().map((one) => this.stateOf(one));
  }

  /** Whether the state of an expectation already tells this verdict on the clients' history. */
  tellsHistory(verdict: string): boolean {
    return this.judged().some(({ toldHistory }) => toldHistory === verdict);
  }

  /** How far each expectation has come. */
  progress(): readonly Readonly<Pick<ExpectationCase, 'occurred' | 'deadline' | 'lastStep'>>[] {
    return this.cases;
  }

  dated(): DatedExpectation[] {
    return this.judged().map((one) => ({
      ...this.stateOf(one),
      since: one.since,
      ...(one.seq && { seq: one.seq }),
      ...ruleOf(one.expectation),
    }));
  }

  /** A check of a program's reports that found nothing meets an expectation only if it had something to check. */
  private stateOf({ expectation: { text, subject }, state, why, occurred, remark }: ExpectationCase): ExpectationState {
    const check = subject.type === 'occurs' && subject.pattern.type === 'violated' ? subject.pattern.check : null;
    const isSilent = isProgram(this.protocol) && state === 'met' && occurred === 0;
    const lack = isSilent ? whyNotChecked(check, this.reportChecks) : null;
    return lack === null ? { text, state, why, ...remark } : { text, state: 'not-evaluated', why: lack };
  }

  /** `until` is exclusive, while the end of a `within` window is inclusive. */
  private deadlineFrom(at: number, { within }: Expectation): number {
    return Math.min(this.until - 1, within === null ? Infinity : at + within);
  }

  private evaluateEvent(one: ExpectationCase, event: RunEvent): void {
    const { subject, after, text } = one.expectation;
    const opens = one.deadline === null;
    if (opens) {
      // The window opens after this event, so the event itself does not count.
      if (after === null) return;
      one.anchors += this.observer.countIn(after.pattern, event);
      if (one.anchors < after.count) return;
      one.opensAt = event.at;
      one.opensSeq = event.seq + 1;
      one.deadline = this.deadlineFrom(event.at, one.expectation);
      // Knowledge is a state, which may hold from the window's first moment.
      if (subject.type !== 'all-know') return;
    }
    const times = subject.type === 'occurs' ? this.observer.countIn(subject.pattern, event, text) : 0;
    const allKnow =
      subject.type === 'all-know' && (opens || CHANGES_KNOWLEDGE.has(event.type)) && this.allKnow(subject);
    if (times === 0 && !allKnow) return;
    one.occurred += Math.max(1, times);
    one.lastAt = event.at;
    one.lastStep = this.isByHand ? this.steps : 0;
    const { min, max } = boundsOf(subject);
    if (max !== null && one.occurred > max) {
      const allowed = max === 1 ? 'once' : `${max} times`;
      this.decide(
        one,
        'broken',
        max === 0 ? happened(one, this.moment) : `${happened(one, this.moment)}, more than ${allowed}`,
      );
    } else if (max === null && one.occurred >= min) this.decide(one, 'met', happened(one, this.moment));
    if (one.state !== 'open') one.since = event.at;
  }

  /** Decides an expectation whose window has closed. */
  private settle(one: ExpectationCase, until = this.until): void {
    one.since = one.deadline ?? until;
    this.decideAtEnd(one, until);
    const absent = one.state === 'broken' ? this.evidence.whyAbsent(one.expectation) : null;
    if (absent !== null) one.remark = { warning: `cannot be met, because ${absent}` };
    if (one.state === 'met' && boundsOf(one.expectation.subject).max !== null) one.remark = this.groundsOf(one, until);
  }

  /** Says what a limit that has held up to `end` (µs) rests on, or else why it proves less than it seems to. */
  private groundsOf(one: ExpectationCase, end: number) {
    const { expectation, occurred, opensAt, basis } = one;
    const { within, after } = expectation;
    const found = this.evidence.weigh(expectation, occurred);
    const closes = Math.min(end, opensAt + (within ?? Infinity));
    if (found.lack !== undefined)
      return { warning: `${closes < end ? `ends at ${this.moment(closes)}, and up to then ` : ''}${found.lack}` };
    const watched = timeText(rounded(closes - opensAt));
    if (within === null ? this.until < Infinity && this.until - 1 > end : opensAt + within > end) {
      const ending = this.isByHand ? 'By hand, where no time passes' : `at ${this.moment(end)}`;
      return { warning: `was watched for only ${watched}, because the ${this.start ? 'step' : 'run'} ends ${ending}` };
    }
    if (basis !== undefined) return { restsOn: basis };
    if (this.start !== undefined && this.seq === 0 && end <= this.start.at + 1)
      return { warning: 'tests nothing, because no time passes in this step: give it "for" or "until"' };
    const span = !this.isByHand
      ? `for ${watched}`
      : after === null
        ? `for ${plural(this.steps, 'step')}`
        : `to step ${this.steps}`;
    return { restsOn: [found.basis, `watched ${span}`].filter(Boolean).join('; ') };
  }

  private decideAtEnd(one: ExpectationCase, until: number): void {
    if (isAboutLinearizability(one.expectation)) return this.judgeHistory(one);
    const { subject, after, within } = one.expectation;
    if (isAboutAnyCheck(one.expectation) && this.countWrongReplies(one)) return;
    if (this.protocol === PROGRAM && subject.type === 'occurs' && one.occurred === 0) {
      const { pattern } = subject;
      // For a user's program, an expectation about any violation also covers linearizability. Most programs report no
      // commits, so linearizability is their only check.
      if (isAboutAnyCheck(one.expectation) && !hasWindow(one.expectation)) return this.judgeHistory(one);
      const why = whyUnchecked({ protocol: this.protocol, chosenCount: this.chosen.size });
      if (why !== null && ['violated', 'conflict'].includes(pattern.type))
        return this.decide(one, 'not-evaluated', why);
    }
    if (this.protocol === DECIDING_PROGRAM && subject.type === 'occurs' && one.occurred === 0) {
      const { pattern } = subject;
      const isAboutAgreement =
        pattern.type === 'conflict' || (pattern.type === 'violated' && pattern.check === 'Agreement');
      const isIdle = isAboutAgreement || (isAboutAnyCheck(one.expectation) && this.reportChecks?.length === 0);
      const why = isIdle ? whyUnchecked({ protocol: this.protocol, chosenCount: this.chosen.size }) : null;
      if (why !== null) return this.decide(one, 'not-evaluated', why);
    }
    const { min } = boundsOf(subject);
    const end =
      this.isByHand || until === TRACE_UNTIL
        ? 'the last step'
        : this.moment(one.deadline === until - 1 || one.deadline === null ? until : one.deadline);
    if (one.deadline === null) {
      const seen = after!.count > 1 ? ` (${one.anchors} of ${after!.count} times)` : '';
      this.decide(one, 'broken', `the condition after "after" had not come true by ${end}${seen}`);
    } else if (one.occurred >= min) {
      this.decide(
        one,
        'met',
        one.occurred === 0 ? `it did not happen${within === null ? '' : ` by ${end}`}` : happened(one, this.moment),
      );
    } else {
      const times = min > 1 ? `it had happened only ${one.occurred} of ${min} times` : 'it had not happened';
      this.decide(one, 'broken', `${times} by ${end}`);
    }
  }

  /** Counts a history that went wrong within the window as one violation. @returns whether that decides the case */
  private countWrongReplies(one: ExpectationCase): boolean {
    if (!this.hasClients || one.deadline === null) return false;
    const { verdict, why } = this.history!.verdict();
    const { min, max } = boundsOf(one.expectation.subject);
    if (verdict === 'unknown') this.decide(one, 'not-evaluated', why);
    else if (verdict !== 'violation' || (one.opensSeq > 0 && this.history!.isViolatedBefore(one.opensSeq)))
      return false;
    else this.decide(one, ++one.occurred >= min && one.occurred <= (max ?? Infinity) ? 'met' : 'broken', why);
    one.toldHistory = verdict;
    return true;
  }

  /** Checks the client history for linearizability at the end of the scenario. */
  private judgeHistory(one: ExpectationCase): void {
    const { subject, after, within } = one.expectation;
    if (after !== null || within !== null)
      return this.decide(one, 'not-evaluated', `${LINEARIZABILITY} is judged when the run is over`);
    const { verdict, operations, why } = this.historyVerdictFor(one);
    one.toldHistory = verdict;
    if (verdict === 'unknown' || operations.invoked === 0) return this.decide(one, 'not-evaluated', why);
    const { min, max } = boundsOf(subject);
    if (verdict === 'none')
      return this.decide(one, min > 0 && this.protocol !== PROGRAM ? 'broken' : 'not-evaluated', why);
    const isMet = verdict === 'violation' ? max !== 0 : min === 0;
    this.decide(one, isMet ? 'met' : 'broken', why);
    one.basis = `${operations.answered} of ${plural(operations.invoked, 'operation')} answered`;
  }

  /**
   * Decides the expectations about linearizability at once if the replies so far violate it, since no later reply can
   * repair that. The search is too slow to follow every reply.
   */
  checkReplies(): void {
    const waiting = this.open.filter(({ expectation }) => this.hasClients && coversHistory(expectation));
    for (const one of waiting) {
      if (this.historyVerdictFor(one).verdict !== 'violation') continue;
      const { min, max } = boundsOf(one.expectation.subject);
      if (isAboutLinearizability(one.expectation)) this.judgeHistory(one);
      else if (one.occurred + 1 >= (max === null ? min : max + 1)) this.countWrongReplies(one);
    }
    this.dropDecided();
  }

  /** An expectation that names linearizability judges that, even if the run promises less. */
  private historyVerdictFor({ expectation }: ExpectationCase): HistoryVerdict {
    return isAboutLinearizability(expectation) ? this.history!.linearizability() : this.history!.verdict();
  }

  private decide(one: ExpectationCase, state: 'met' | 'broken' | 'not-evaluated', why: string): void {
    const hint = state === 'broken' && isAboutValues(one.expectation.subject) ? this.hint : null;
    one.state = state;
    if (this.isByHand) one.seq = this.seq;
    one.why = hint === null ? why : `${why}. ${hint}`;
  }

  private dropDecided(): void {
    if (this.open.some(({ state }) => state !== 'open')) this.open = this.open.filter(({ state }) => state === 'open');
  }

  private learn(event: RunEvent): void {
    for (const { slot } of this.observer.news) this.chosen.add(slot);
    if (event.type === 'start' && !isClient(event.node)) this.known.set(event.node, new Map());
    else if (event.type === 'crash' || event.type === 'removed') this.known.delete(event.node);
    else if ('node' in event) {
      for (const { slot, value } of this.observer.learnedIn(event)) {
        this.chosen.add(slot);
        this.known.get(event.node!)?.set(slot, value);
      }
    }
  }

  private allKnow({ nodes, slot, value }: Extract<ExpectationSubject, { type: 'all-know' }>): boolean {
    const slots = slot === null ? [...this.chosen] : [slot];
    const { observer } = this;
    const knowers = nodes ?? [...this.known.keys()];
    if (slots.length === 0 || knowers.length === 0) return false;
    return knowers.every((node) => {
      const known = this.known.get(node);
      if (known === undefined) return false;
      // A value without a slot may be in any slot.
      if (value !== null && slot === null) return [...known.values()].some((one) => observer.names(value, one));
      // Nodes that have learned different values do not all know what is chosen.
      const first = this.known.get(knowers[0]!)!;
      return slots.every(
        (one) =>
          known.has(one) &&
          (value === null ? known.get(one) === first.get(one) : observer.names(value, known.get(one)!)),
      );
    });
  }
}

/** Whether the first violation of each check, which every run reports, is not enough to judge the expectation. */
function looksBeyondFirst({ subject, after }: Expectation): boolean {
  return after !== null && subject.type === 'occurs' && ['violated', 'conflict'].includes(subject.pattern.type);
}

/** A window that opens late has seen no earlier violation, so the first in it counts even if its check has failed before. */
function countsRepeats({ expectation: { subject, after }, deadline, occurred }: ExpectationCase): boolean {
  const isWatching = after !== null && deadline !== null && occurred === 0;
  return isWatching && subject.type === 'occurs' && subject.pattern.type === 'violated';
}

function namesCheck({ subject, after }: Expectation): boolean {
  const types = [subject.type === 'occurs' ? subject.pattern.type : null, after?.pattern.type];
  return types.includes('violated') || types.includes('conflict');
}

const hasWindow = ({ after, within }: Expectation): boolean => after !== null || within !== null;

function boundsOf(subject: ExpectationSubject): { readonly min: number; readonly max: number | null } {
  return subject.type === 'occurs' ? subject : { min: 1, max: null };
}

function happened({ occurred, lastAt, lastStep }: ExpectationCase, moment: (us: number) => string): string {
  const at = lastStep > 0 ? `in step ${lastStep}` : `at ${moment(rounded(lastAt))}`;
  return occurred === 1 ? `it happened ${at}` : `it happened for the ${ordinal(occurred)} time ${at}`;
}

/** Rounds to the millisecond, as the displayed clock does. */
function rounded(us: number): number {
  return us < 1000 ? us : Math.round(us / 1000) * 1000;
}

function ordinal(count: number): string {
  const last = count % 100 >= 11 && count % 100 <= 13 ? 0 : count % 10;
  return `${count}${['th', 'st', 'nd', 'rd'][last] ?? 'th'}`;
}
