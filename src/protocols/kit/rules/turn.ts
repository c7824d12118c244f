import { getPaged, setPaged, type Paged } from '#util/paged.ts';
import type { Effect, Json, NodeId } from '../protocol.ts';

export interface RulesState<Slot> {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  config: { readonly [field: string]: number };
  readonly slots: Paged<Slot>;
}

export class Turn<Slot, Message> {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  readonly config: RulesState<Slot>['config'];
  readonly slot: number;
  private readonly slots: Paged<Slot>;
  private readonly patience: number;
  private readonly out: Effect<Message>[];

  /** @param patience duration of the slot's timer, µs */
  constructor(
    { node, nodes, config, slots }: RulesState<Slot>,
    slot: number,
    patience: number,
    out: Effect<Message>[],
  ) {
    this.node = node;
    this.nodes = nodes;
    this.config = config;
    this.slot = slot;
    this.slots = slots;
    this.patience = patience;
    this.out = out;
  }

  get known(): Slot | undefined {
    return getPaged(this.slots, this.slot);
  }

  /** Updates the slot's state in memory only; a crash loses the update. */
  keep(known: Slot): void {
    setPaged(this.slots, this.slot, known);
  }

  /** Updates the slot's state durably. Later messages leave only once the state is on disk. */
  save(known: Slot): void {
    this.keep(known);
    this.out.push({ type: 'save', records: [{ key: String(this.slot), value: { ...known } as Json }] });
  }

  send(to: readonly NodeId[], message: Message): void {
    for (const node of to) this.out.push({ type: 'send', to: node, message });
  }

  decide(value: string): void {
    this.out.push({ type: 'decided', slot: this.slot, value });
  }

  setTimer(): void {
    this.out.push({ type: 'setTimer', name: String(this.slot), after: this.patience });
  }

  cancelTimer(): void {
    this.out.push({ type: 'cancelTimer', name: String(this.slot) });
  }
}
