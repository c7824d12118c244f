/**
 * Finds a slot's decision point by bisection: the first moment from which no other outcome is found. It can precede the
 * deciding vote, but is proven only from that vote on. Bisection works because an impossible outcome stays impossible.
 */
import { readEvents } from '#cluster/events/event-log.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { applyEvent, createUnshownWorld } from '#cluster/world/world.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { Refusal } from '#util/refusal.ts';
import { runUpTo, stepAt } from '#cluster/world/place.ts';
import { witnessOf } from './can-change.ts';
import { exactOutcomes } from './exact/analysis.ts';
import { Witnesses } from './exact/witnesses.ts';
import { futureFinding } from './future-finding.ts';
import type { DecisionRequest, Job, JobUpdate, JobResult } from '../job.ts';
import { RunMoment, type Decided } from './moment.ts';
import { futureFrom, replayOutcomePath, shortestPath, stateBudget, type StateBudget } from './outlook.ts';
import { keepingTcp } from './over-tcp.ts';
import { outlookFrom, valueAsked } from '../explore/outlook.ts';
import { FIRST_LOG_MARK } from '../explore/replay-path.ts';
import { trials, type Witness } from './trials.ts';

/**
 * Returns the decision point in the counts `seq` and `at`, and yields a continuation with another outcome from the last
 * moment that has one. If the budget runs out, the result is incomplete and gives the deciding vote.
 * @throws Refusal if the slot is undecided, or its decision is not final
 */
export function* decisionJob({ from, slot, statesMax }: DecisionRequest): Job {
  const present = RunMoment.at(from);
  const { breach } = present;
  if (breach !== null) throw new Refusal(`no decision is final: ${breach}`);
  if (present.world.chosen.get(slot)?.isGiven)
    throw new Refusal('it was decided before the run began, in the given state');
  const { value, places } = changesBefore(present, slot);
  const round = present.decided(slot)[0]?.entry?.round;
  const last = places.length - 1;
  const resultAt = (at: number, complete: boolean): JobResult => {
    const counts = [
      { name: 'seq', value: places[at]!.seq },
      { name: 'at', value: places[at]!.at },
    ];
    return { progress: { done: null, counts }, complete, sometimes: [] };
  };
  // Invariant: another outcome is still possible after `places[open]`, and no longer possible after `places[shut]`.
  let [open, shut] = [-1, last];
  for (let back = 1; shut - open > 1; back *= 2) {
    // Search backwards first: the decision point is usually at or just before the deciding vote.
    const at = open < 0 ? Math.max(0, last - back) : (open + shut) >> 1;
    const budget = stateBudget(statesMax);
    const other = yield* findOtherOutcome(places[at]!, true, budget);
    if (other === null && budget.left <= 0) return resultAt(last, false);
    if (other !== null) open = at;
    else shut = at;
  }
  // Prefer an example with an already requested value to one with a new value.
  for (const anew of open < 0 ? [] : [false, true]) {
    const other = yield* findOtherOutcome(places[open]!, anew, stateBudget(statesMax));
    if (other === null) continue;
    const start = { ...runUpTo(from, places[open]!), settled: true };
    const { future } = from.header.transport === 'tcp' ? keepingTcp(RunMoment.at(start), slot, other) : other;
    yield {
      type: 'finding',
      finding: futureFinding(future.cluster, other.free ? 'free' : 'decided', slot, other.value),
    };
    break;
  }
  return resultAt(shut, true);

  /** Searches for a continuation with another outcome. Null with an exhausted budget is inconclusive. */
  function* findOtherOutcome(end: RunPlace, anew: boolean, budget: StateBudget): Generator<JobUpdate, Witness | null> {
    const start = { ...runUpTo(from, end), settled: true };
    const moment = RunMoment.at(start);
    if (moment.decided(slot).length > 0) return null;
    const { progress } = resultAt(last, false);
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
      const cluster = futureFrom(start);
      const way = yield* shortestPath(cluster, slot, { besides: [value], anew }, budget, () => progress);
      if (way === null) return null;
      const finding = replayOutcomePath(way, start, slot, anew || outlookFrom(cluster, slot).fresh.includes(way.value));
      const witness = finding && witnessOf(moment, finding);
      if (witness !== null) return witness;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
    budget.left = 0;
    return null;
  }
}

function changesBefore(
  { cluster: { scheduler } }: RunMoment,
  slot: number,
): { readonly value: string; readonly places: readonly RunPlace[] } {
  const packed = scheduler.log.since(FIRST_LOG_MARK);
  if (packed === null) throw new Refusal('the run is too long: its first events are no longer in memory');
  const { protocol, header } = scheduler;
  const world = createUnshownWorld(header);
  const places: RunPlace[] = [];
  let isAsked = protocol.propose === null;
  for (const event of readEvents(packed)) {
    isAsked ||= valueAsked(event, protocol, slot) !== null;
    applyEvent(world, event);
    if (
      !isAsked ||
      (event.type !== 'save' && event.type !== 'synced' && event.type !== 'given') ||
      isClient(event.node)
    )
      continue;
    // The user is told a time or a step, so one place for each is enough.
    const last = places.at(-1);
    if (last?.at === event.at && stepAt(world, last.seq) === stepAt(world, world.seq)) places.pop();
    places.push({ at: event.at, seq: event.seq + 1 });
    const chosen = world.chosen.get(slot);
    if (chosen !== undefined && chosen.seq <= event.seq) return { value: chosen.value, places };
  }
  const chosen = world.chosen.get(slot);
  if (chosen === undefined) throw new Refusal('nothing is decided in this slot');
  // No save decided the outcome, so the decision itself is the last moment. This happens when a transaction is presumed
  // aborted.
  return { value: chosen.value, places: [...places, { at: chosen.at, seq: chosen.seq + 1 }] };
}
