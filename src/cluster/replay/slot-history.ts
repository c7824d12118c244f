/** Keeps the few past events that the searches of a slot's future read, so that they can start from a checkpoint. */
import type { AnyProtocol, Saved } from '#protocols/kit/protocol.ts';
import type { RunEvent } from '../events/events.ts';
import type { World } from '../world/world.ts';

/** Bounds the memory of a very long run: some hours of a cluster of five. */
const CHOICES_MAX = 20_000;

interface KeptEvent {
  readonly event: RunEvent;
  /** The slots that the event is about. */
  readonly slots: readonly number[];
}

/** Newest first. A list, so that checkpoints share it. */
type Choices = { readonly event: RunEvent; readonly count: number; readonly before: Choices } | null;

/** Immutable. */
export interface SlotHistory {
  readonly given: readonly RunEvent[];
  /** The requests and saves about undecided slots, oldest first, under keys that tell repeats from news. */
  readonly open: ReadonlyMap<string, KeptEvent>;
  /** The first reports of chosen entries, if the protocol has a log. */
  readonly choices: Choices;
}

export class SlotHistorian {
  readonly #protocol: AnyProtocol;
  readonly #open: Map<string, KeptEvent>;
  #given: readonly RunEvent[];
  #choices: Choices;

  constructor(protocol: AnyProtocol, saved?: SlotHistory) {
    this.#protocol = protocol;
    this.#open = new Map(saved?.open);
    this.#given = saved?.given ?? [];
    this.#choices = saved?.choices ?? null;
  }

  take(event: RunEvent): void {
    if (event.type === 'given') this.#given = [...this.#given, event];
    else if (event.type === 'request') this.#takeRequest(event);
    else if (event.type === 'save') this.#takeSave(event);
    else if (event.type === 'chosen' && this.#protocol.votes?.log) this.#takeChoice(event);
  }

  /** Forgets the events about decided slots. @param world the state after the last event taken */
  save(world: World): SlotHistory {
    for (const [key, { slots }] of this.#open) {
      if (!slots.some((slot) => isOpen(world, slot))) this.#open.delete(key);
      // Any later save can be the adoption of a history that holds this entry.
      else if (this.#protocol.votes?.log) break;
    }
    return { given: this.#given, open: new Map(this.#open), choices: this.#choices };
  }

  #takeChoice(event: RunEvent): void {
    const count = (this.#choices?.count ?? 0) + 1;
    if (count <= CHOICES_MAX) this.#choices = { event, count, before: this.#choices };
  }

  #takeRequest(event: Extract<RunEvent, { type: 'request' }>): void {
    const { propose } = this.#protocol;
    if (propose === null) return;
    const body = JSON.parse(event.body) as { readonly [field: string]: unknown };
    // Each protocol has its own name for a request's slot.
    for (const [field, value] of Object.entries(propose(-1, '') as object))
      if (value === -1 && typeof body[field] === 'number') this.#keep(event.body, event, [body[field]]);
  }

  #takeSave(event: Extract<RunEvent, { type: 'save' }>): void {
    const { votes } = this.#protocol;
    if (votes === undefined) return;
    if (votes.log === undefined) {
      for (const record of event.records) {
        const slot = votes.slotOf(record);
        if (slot === 0) continue;
        // A stalled slot is saved again with every promise, but its votes rarely change.
        const vote = record.value === null ? null : votes.voteOf(record);
        this.#keep(JSON.stringify([event.node, slot, vote]), { ...event, records: [record] }, [slot]);
      }
    } else if (votes.log.historyOf !== undefined) {
      const adopted = (record: Saved) => (record.value === null ? undefined : votes.log!.historyOf!(record)?.slot);
      const slots = event.records.flatMap((record) => adopted(record) ?? (votes.slotOf(record) || []));
      if (slots.length > 0) this.#keep(String(event.seq), event, slots);
    }
  }

  #keep(key: string, event: RunEvent, slots: readonly number[]): void {
    if (!this.#open.has(key)) this.#open.set(key, { event, slots });
  }
}

/** Whether the history that belongs to this world has all of the slot's events. */
export function isOpen({ chosen, forgottenUpTo }: World, slot: number): boolean {
  return slot > forgottenUpTo && !chosen.has(slot);
}

/** Returns the requests and votes of a slot that is open, oldest first, after the given state. */
export function eventsAbout({ given, open }: SlotHistory, world: World, slot: number): RunEvent[] {
  const kept = [...open.values()].filter(({ slots }) => world.votes?.log || slots.includes(slot));
  return [...given, ...kept.map(({ event }) => event)];
}

export function hasAllChoices({ choices }: SlotHistory): boolean {
  return (choices?.count ?? 0) < CHOICES_MAX;
}

/** Returns the reports of chosen entries, oldest first, after the given state. */
export function choicesIn({ given, choices }: SlotHistory): RunEvent[] {
  const events: RunEvent[] = [];
  for (let one = choices; one !== null; one = one.before) events.push(one.event);
  return [...given, ...events.reverse()];
}
