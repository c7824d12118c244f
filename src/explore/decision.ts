/**
 * The decision: the moment at which the last other outcome of a slot became impossible. That can be long before anybody
 * knows, and even before a quorum has voted. What has become impossible stays so, whence it is found by searching from
 * a few moments.
 */
import { readEvents } from '../cluster/event-log.ts';
import type { Place } from '../cluster/run.ts';
import { applyEvent, createWorld } from '../cluster/world.ts';
import { isClient } from '../protocol/protocol.ts';
import { Refusal } from '../protocol/refusal.ts';
import { protocolOf } from '../protocols/kits.ts';
import type { BegunRun, DecisionRequest, Job, JobNews, JobResult } from './job.ts';
import { futureFrom, playedOut, shortestWay, type Budget, type Way } from './outlook.ts';
import { valueAsked } from './search/outlook.ts';
import { BEGINNING, startFrom } from './search/replay-path.ts';

/** So many moments before the deciding vote are looked at. */
const PLACES_MAX = 256;

/**
 * Tells the place as `seq` and `at`, and a future in which it goes otherwise, from the last moment at which one could.
 * Complete: it is the decision; otherwise there were too many futures, and it is the deciding vote.
 */
export function* decisionJob({ from, slot, statesMax }: DecisionRequest): Job {
  const { value, places } = changesBefore(from, slot);
  const last = places.length - 1;
  const told = (at: number, complete: boolean): JobResult => {
    const counts = [
      { name: 'seq', value: places[at]!.seq },
      { name: 'at', value: places[at]!.at },
    ];
    return { progress: { done: null, counts }, complete, sometimes: [] };
  };
  // Between the two: after the first something else is still possible, and after the second nothing is.
  let [open, shut] = [-1, last];
  for (let back = 1; shut - open > 1; back *= 2) {
    // Most often it is the deciding vote, or shortly before.
    const at = open < 0 ? Math.max(0, last - back) : (open + shut) >> 1;
    const budget: Budget = { left: statesMax, looked: 0 };
    const other = yield* somethingElse(places[at]!, true, budget);
    if (other === null && budget.left <= 0) return told(last, false);
    if (other !== null) open = at;
    else shut = at;
  }
  // Rather by what somebody wanted than by something new.
  for (const anew of open < 0 ? [] : [false, true]) {
    const other = yield* somethingElse(places[open]!, anew, { left: statesMax, looked: 0 });
    if (other === null) continue;
    yield { type: 'finding', finding: playedOut(other, startAt(places[open]!), slot, anew) };
    break;
  }
  return told(shut, true);

  function somethingElse(end: Place, anew: boolean, budget: Budget): Generator<JobNews, Way | null> {
    return shortestWay(
      futureFrom(startAt(end)),
      slot,
      { besides: [value], anew },
      budget,
      () => told(last, false).progress,
    );
  }

  function startAt(end: Place): BegunRun {
    const journal = from.journal.filter(
      (entry) => entry.seq < end.seq || (entry.seq === end.seq && entry.at <= end.at),
    );
    return { header: from.header, journal, end, settled: true };
  }
}

/**
 * Right after each step in which a server has saved something, from when the slot was first asked about to the deciding
 * vote.
 */
function changesBefore(from: BegunRun, slot: number): { readonly value: string; readonly places: readonly Place[] } {
  const { scheduler } = startFrom(from.header, from);
  const packed = scheduler.log.since(BEGINNING);
  if (packed === null) throw new Refusal('the run is so long that its first events are no longer in memory');
  const protocol = protocolOf(from.header);
  const world = createWorld(from.header);
  const places: Place[] = [];
  let isAsked = protocol.propose === null;
  for (const event of readEvents(packed)) {
    isAsked ||= valueAsked(event, protocol, slot) !== null;
    applyEvent(world, event);
    if (!isAsked || (event.type !== 'save' && event.type !== 'synced') || isClient(event.node)) continue;
    if (places.at(-1)?.at === event.at) places.pop();
    places.push({ at: event.at, seq: event.seq + 1 });
    const chosen = world.chosen.get(slot);
    if (chosen !== undefined && chosen.seq <= event.seq)
      return { value: chosen.value, places: places.slice(-PLACES_MAX) };
  }
  throw new Refusal('nothing is decided there');
}
