/**
 * Finds a slot's decision point by bisection: the first moment from which no other outcome is found. It can precede the
 * deciding vote, but is proven only from that vote on. Bisection works because an impossible outcome stays impossible.
 */
import type { RunPlace } from '#cluster/setup/run.ts';
import { Refusal } from '#util/refusal.ts';
import { witnessOf } from './can-change.ts';
import { changesBefore } from './changes.ts';
import { exactOutcomes } from './exact/analysis.ts';
import { Witnesses } from './exact/witnesses.ts';
import { futureFinding } from './future-finding.ts';
import type { DecisionRequest, Job, JobUpdate, JobResult } from '../job.ts';
import { RunMoment, type Decided } from './moment.ts';
import { futureFrom, replayOutcomePath, shortestPath, stateBudget, type StateBudget } from './outlook.ts';
import { keepingTcp } from './over-tcp.ts';
import { outlookFrom } from '../explore/outlook.ts';
import { prefixAt, withSlotHistory } from '../explore/replay-path.ts';
import { trials, type Witness } from './trials.ts';

/**
 * Returns the decision point in the counts `seq` and `at`, and yields a continuation with another outcome from the last
 * moment that has one. If the budget runs out, the result is incomplete and gives the deciding vote.
 * @throws Refusal if the slot is undecided, or its decision is not final
 */
export function* decisionJob(request: DecisionRequest): Job {
  const { slot, statesMax } = request;
  const present = RunMoment.at(request.from);
  const { breach } = present;
  if (breach !== null) throw new Refusal(`no decision is final: ${breach}`);
  if (present.world.chosen.get(slot)?.isGiven)
    throw new Refusal('it was decided before the run began, in the given state');
  let changes = changesBefore(withSlotHistory(request.from), slot);
  const { value } = changes;
  const round = present.decided(slot)[0]?.entry?.round;
  /** Changes are counted back from the deciding vote, which is 0. */
  const placeAt = (back: number): RunPlace => changes.places.at(-1 - back)!;
  const resultAt = (back: number, complete: boolean): JobResult => {
    const counts = [
      { name: 'seq', value: placeAt(back).seq },
      { name: 'at', value: placeAt(back).at },
    ];
    return { progress: { done: null, counts }, complete, sometimes: [] };
  };
  // Invariant: another outcome is still possible after the change `open`, and no longer after the change `shut`.
  let [open, shut] = [Infinity, 0];
  for (let back = 1; open - shut > 1; back *= 2) {
    if (open === Infinity)
      while (back >= changes.places.length && changes.earlier !== null) changes = changesBefore(changes.earlier, slot);
    // Search backwards first: the decision point is usually at or just before the deciding vote.
    const at = open === Infinity ? Math.min(back, changes.places.length - 1) : Math.ceil((open + shut) / 2);
    if (at === shut) break;
    const budget = stateBudget(statesMax);
    const other = yield* findOtherOutcome(placeAt(at), true, budget);
    if (other === null && budget.left <= 0) return resultAt(0, false);
    if (other !== null) open = at;
    else shut = at;
  }
  // Prefer an example with an already requested value to one with a new value.
  for (const anew of open === Infinity ? [] : [false, true]) {
    const other = yield* findOtherOutcome(placeAt(open), anew, stateBudget(statesMax));
    if (other === null) continue;
    const start = prefixAt(changes.from, placeAt(open));
    const { future } = start.header.transport === 'tcp' ? keepingTcp(RunMoment.at(start), slot, other) : other;
    yield {
      type: 'finding',
      finding: futureFinding(future.cluster, other.free ? 'free' : 'decided', slot, other.value),
    };
    break;
  }
  return resultAt(shut, true);

  /** Searches for a continuation with another outcome. Null with an exhausted budget is inconclusive. */
  function* findOtherOutcome(end: RunPlace, anew: boolean, budget: StateBudget): Generator<JobUpdate, Witness | null> {
    const start = prefixAt(changes.from, end);
    const moment = RunMoment.at(start);
    if (moment.decided(slot).length > 0) return null;
    const { progress } = resultAt(0, false);
    const isOther = (one: Decided): boolean =>
      one.value !== value || (round !== undefined && one.entry?.round !== round);
    const exact = exactOutcomes(moment, slot);
    if ('outcomes' in exact) {
      const others = exact.outcomes.filter((one) => (one.free ? anew : isOther(one)));
      if (others.length === 0) return null;
      const ways = new Witnesses(moment, slot);
      for (const other of others) {
        const witness = ways.to(other).find(isOther);
        if (witness !== undefined) return witness;
        yield { type: 'progress', progress };
      }
    }
    for (const witness of trials(moment, slot, anew)) {
      if (witness !== null && isOther(witness)) return witness;
      yield { type: 'progress', progress };
    }
    try {
      const { cluster, events } = futureFrom(start, anew);
      const way = yield* shortestPath(cluster, slot, { besides: [value], anew, events }, budget, () => progress);
      if (way === null) return null;
      const isFree = anew || outlookFrom(cluster, slot, { events }).fresh.includes(way.value);
      const finding = replayOutcomePath(way, start, slot, isFree);
      const witness = finding && witnessOf(moment, finding);
      if (witness !== null) return witness;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
    budget.left = 0;
    return null;
  }
}
