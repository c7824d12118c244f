/** Lists the moments at which a slot's possible outcomes can have changed: the saves before its decision. */
import type { SlotCheckpoint } from '#cluster/replay/slot-checkpoints.ts';
import type { RunPlace } from '#cluster/setup/run.ts';
import { stepAt } from '#cluster/world/place.ts';
import { applyEvent, forkWorld } from '#cluster/world/world.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { Refusal } from '#util/refusal.ts';
import { valueAsked } from '../explore/outlook.ts';
import { checkpointOf, replayedEvents, replayStart } from '../explore/replay-path.ts';
import type { RunPrefix } from '../job.ts';
import { worldAtStart } from './moment.ts';

/** The number of events between the checkpoints that are added on the way, and how many of them are kept. */
const SPACING_EVENTS = 500;
const ADDED_MAX = 8;

export interface SlotChanges {
  readonly value: string;
  /** Oldest first. The last is the decision. */
  readonly places: readonly RunPlace[];
  /** If there may be places before the checkpoint, the same run without that checkpoint. */
  readonly earlier: RunPrefix | null;
  /** The same run, with checkpoints shortly before the decision. */
  readonly from: RunPrefix;
}

/**
 * @param from a run whose checkpoints precede the decision, and have the slot's earlier events
 * @throws Refusal if the slot is undecided
 */
export function changesBefore(from: RunPrefix, slot: number): SlotChanges {
  const [cluster, world] = [replayStart(from), worldAtStart(from)];
  const { protocol } = cluster.scheduler;
  const places: RunPlace[] = [];
  let added: SlotCheckpoint[] = [];
  const start = checkpointOf(from);
  const past = [...(start?.past ?? [])];
  let isAsked = protocol.propose === null || past.some((event) => valueAsked(event, protocol, slot) !== null);
  const earlier = isAsked && start ? { ...from, checkpoints: from.checkpoints!.filter((one) => one !== start) } : null;
  const resultOf = (value: string): SlotChanges => {
    return { value, places, earlier, from: { ...from, checkpoints: [...(from.checkpoints ?? []), ...added] } };
  };
  for (const events of replayedEvents(cluster, from)) {
    for (const event of events) {
      isAsked ||= valueAsked(event, protocol, slot) !== null;
      applyEvent(world, event);
      if (event.type === 'save' || event.type === 'request' || event.type === 'given') past.push(event);
      if (!isAsked || (event.type !== 'save' && event.type !== 'synced' && event.type !== 'given')) continue;
      if (isClient(event.node)) continue;
      // The user is told a time or a step, so one place for each is enough.
      const last = places.at(-1);
      if (last?.at === event.at && stepAt(world, last.seq) === stepAt(world, world.seq)) places.pop();
      places.push({ at: event.at, seq: event.seq + 1 });
      const chosen = world.chosen.get(slot);
      if (chosen !== undefined && chosen.seq <= event.seq) return resultOf(chosen.value);
    }
    const { seq } = world;
    if (seq - (added.at(-1)?.seq ?? 0) < SPACING_EVENTS) continue;
    const next = { at: cluster.now, seq, cluster: cluster.checkpoint(), world: forkWorld(world), past: [...past] };
    added = [...added, next].slice(-ADDED_MAX);
  }
  const chosen = world.chosen.get(slot);
  if (chosen === undefined) throw new Refusal('nothing is decided in this slot');
  // No save decided the outcome, so the decision itself is the last moment. This happens when a transaction is presumed
  // aborted.
  places.push({ at: chosen.at, seq: chosen.seq + 1 });
  return resultOf(chosen.value);
}
