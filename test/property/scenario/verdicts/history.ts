/**
 * What happened in a run, as plain lists, read from its events and disks. It shares nothing with the conditions; the
 * ledger counts the votes.
 */
import type { RunEvent } from '#cluster/events/events.ts';
import { isClient, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import type { EventOf } from '../../view/claims/ledger.ts';
import type { AuditScene } from '../../view/claims/scene.ts';

export interface Moment {
  readonly seq: number;
  readonly at: number;
}

export type Choice = Moment & { slot: number; value: string; rank?: Rank; entry?: Rank };
export type Learning = Moment & { node: NodeId; slot: number; value: string };
export type Write = Moment & { node: NodeId; record: Saved; before: Saved | undefined };

export class History {
  readonly scene: AuditScene;
  readonly events: readonly RunEvent[];
  /** Every quorum, also for a value that an earlier one chose. */
  readonly quorums: readonly Choice[];
  readonly choices: readonly Choice[];
  readonly learnings: readonly Learning[];
  /** The moments at which a slot gets a further value, chosen or learned. */
  readonly conflicts: readonly Choice[];
  /** Each record when its disk reports it saved, with the record that it replaces. */
  readonly writes: Write[] = [];
  readonly disks = new Map<NodeId, PlainDisk>();
  readonly #handEvents: readonly RunEvent[];

  constructor(scene: AuditScene) {
    const { events, decided } = scene.ledger;
    this.scene = scene;
    this.events = events;
    this.#handEvents = this.of('byHand', 'handStep');
    const told = this.of('chosen', 'decided');
    this.quorums =
      scene.protocol.votes === undefined
        ? told.map(({ seq, at, slot, value }) => ({ seq, at, slot, value }))
        : decided.map(({ seq, by, entry: { slot, value, rank } }) => {
            return { seq, at: events[seq]!.at, slot, value, rank: by.rank, entry: rank };
          });
    this.choices = firstOfEachValue(this.quorums);
    const taken = firstOfEachValue([...this.quorums, ...told].sort((a, b) => a.seq - b.seq));
    this.conflicts = taken.filter((one, i) => taken.slice(0, i).some(({ slot }) => slot === one.slot));
    const installed = this.of('apply').flatMap(({ seq, at, node, from, to, by }) =>
      Array.from({ length: by === 'snapshot' ? to - from + 1 : 0 }, (_, i) => from + i).flatMap((slot) => {
        const first = [...this.choices, ...told].find((one) => one.slot === slot && one.seq < seq);
        return first === undefined ? [] : { seq, at, node, slot, value: first.value };
      }),
    );
    this.learnings = [...told, ...installed].sort((a, b) => a.seq - b.seq);
    for (const event of events) this.#followDisk(event);
  }

  of<Type extends RunEvent['type']>(...types: Type[]): EventOf<Type>[] {
    return this.events.filter((event): event is EventOf<Type> => types.includes(event.type as Type));
  }

  /** The number of the step By hand in which an event happened. */
  stepOf(seq: number): number | undefined {
    const before = this.#handEvents.filter((event) => event.seq <= seq);
    if (!before.findLast(({ type }) => type === 'byHand')?.on) return undefined;
    return before.filter(({ type }) => type === 'handStep').length;
  }

  restarts(): EventOf<'start'>[] {
    const lives = this.of('start', 'crash', 'removed');
    return this.of('start').filter(
      ({ node, seq }) => lives.findLast((one) => one.node === node && one.seq < seq)?.type === 'crash',
    );
  }

  /** Each time that a node begins to lead or, without leaders, asks for votes. */
  leads(): (Moment & { node: NodeId; rank: Rank | undefined })[] {
    const { protocol } = this.scene;
    if (protocol.leaders) return this.of('lead').filter(({ on }) => on);
    const asking = protocol.messages.findIndex(({ family }) => family === 'phase2');
    return this.of('send')
      .filter(({ kind }) => kind === asking)
      .map((send) => ({ ...send, rank: this.scene.decode(send).ballot as Rank | undefined }));
  }

  /** The moments at which the network stops being whole, or becomes whole again. */
  turns(toWhole: boolean): Moment[] {
    let [islands, cuts] = [1, [] as EventOf<'cut'>['links']];
    return this.of('partition', 'added', 'removed', 'cut', 'mend').filter((event) => {
      const wasWhole = islands === 1 && cuts.length === 0;
      if ('groups' in event) islands = event.groups.length;
      if (event.type === 'cut') cuts = [...cuts, ...event.links];
      if (event.type === 'removed') cuts = cuts.filter(({ from, to }) => from !== event.node && to !== event.node);
      if (event.type === 'mend')
        cuts = cuts.filter(({ from, to }) => !event.links.some((link) => link.from === from && link.to === to));
      return wasWhole !== toWhole && (islands === 1 && cuts.length === 0) === toWhole;
    });
  }

  /** Each membership change when a node first knows it. A server with an erased disk joins again. */
  changes(): (Moment & { joining: NodeId[]; leaving: NodeId[] })[] {
    const { nodes, nonVoting = [] } = this.scene.header;
    let last = { seq: -1, slot: 0, members: nodes.filter((node) => !nonVoting.includes(node)) as readonly NodeId[] };
    return this.of('members').flatMap((change) => {
      const before = last;
      if (change.slot <= before.slot) return [];
      last = change;
      const wasErased = (node: NodeId): boolean =>
        this.of('start').some(
          (one) => one.node === node && one.disk === 'erased' && before.seq < one.seq && one.seq < change.seq,
        );
      return {
        ...change,
        joining: change.members.filter((node) => !before.members.includes(node) || wasErased(node)),
        leaving: before.members.filter((node) => !change.members.includes(node)),
      };
    });
  }

  /** The events after which `holds` is true of what each running server knows, and of the slots decided so far. */
  whileKnown(holds: (known: Map<NodeId, Map<number, string>>, slots: Set<number>) => boolean): Moment[] {
    const [known, slots] = [new Map<NodeId, Map<number, string>>(), new Set<number>()];
    const [choices, learnings] = [[...this.choices].sort((a, b) => a.seq - b.seq), [...this.learnings]];
    return this.events.filter((event) => {
      if (event.type === 'start' && !isClient(event.node)) known.set(event.node, new Map());
      if (event.type === 'crash' || event.type === 'removed') known.delete(event.node);
      while (choices[0]?.seq === event.seq) slots.add(choices.shift()!.slot);
      while (learnings[0]?.seq === event.seq) {
        const { node, slot, value } = learnings.shift()!;
        known.get(node)?.set(slot, value);
        slots.add(slot);
      }
      return holds(known, slots);
    });
  }

  #followDisk(event: RunEvent): void {
    if (!('node' in event)) return;
    const { seq, at, node } = event;
    const disk = this.disks.get(node) ?? this.disks.set(node, new PlainDisk()).get(node)!;
    const sync = (records: readonly Saved[]): void => {
      const before = disk.contents();
      for (const record of records) this.writes.push({ seq, at, node, record, before: before.get(record.key) });
      disk.write(records);
    };
    if (event.type === 'given') disk.saves.push(event.records, []);
    if (event.type === 'removed') this.disks.delete(node);
    if (event.type === 'crash') [disk.waiting, disk.cached] = [[], []];
    if (event.type === 'start') disk.restart(event.disk);
    if (event.type === 'fault' && event.fault === 'slow-disk') disk.isSlow = Number(event.settings.sync) > 0;
    if (event.type === 'fault' && event.fault === 'lying-disk') disk.lies = event.settings.lies === 'yes';
    if (event.type === 'synced') sync(disk.waiting.shift() ?? []);
    if (event.type !== 'save') return;
    if (disk.isSlow || disk.waiting.length > 0) disk.waiting.push(event.records);
    else sync(event.records);
  }
}

/** A disk as the list of its saves. */
class PlainDisk {
  saves: (readonly Saved[])[] = [];
  /** What a lying disk has reported but not written. */
  cached: Saved[] = [];
  waiting: (readonly Saved[])[] = [];
  isSlow = false;
  lies = false;
  /** Whether the last save can still be lost. */
  #isFresh = false;

  write(records: readonly Saved[]): void {
    if (this.lies) return void this.cached.push(...records);
    this.saves.push(this.cached.splice(0), records);
    this.#isFresh = true;
  }

  restart(how: EventOf<'start'>['disk']): void {
    if (how === 'erased') this.saves = [];
    if (!how.startsWith('last') || !this.#isFresh) return;
    this.#isFresh = false;
    const last = this.saves.pop() ?? [];
    const torn = last.length >> 1;
    if (how === 'last-torn' && last.length > 0)
      this.saves.push([...last.slice(0, torn), { key: last[torn]!.key, value: null }]);
  }

  contents(): Map<string, Saved> {
    const latest = new Map([...this.saves.flat(), ...this.cached].map((record) => [record.key, record]));
    return new Map([...latest].filter(([, { value }]) => value !== null));
  }
}

function firstOfEachValue<One extends Choice>(all: readonly One[]): One[] {
  return all.filter((one) => all.find(({ slot, value }) => slot === one.slot && value === one.value) === one);
}
