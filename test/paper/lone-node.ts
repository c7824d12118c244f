import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { Effect, Input, NodeId, Protocol, Saved } from '#protocols/kit/protocol.ts';

/** One node of any protocol, without checks around it; the test is the network. */
export class LoneNode<State, Message extends { readonly type: string }, Config, Request> {
  state!: State;
  readonly #protocol: Protocol<State, Message, Config, Request>;
  readonly #node: NodeId;
  readonly #nodes: readonly NodeId[];
  readonly #config: Config;
  readonly #disk = new Map<string, Saved>();
  #incarnation = 0;

  constructor(protocol: Protocol<State, Message, Config, Request>, node: NodeId, count: number, config: object = {}) {
    this.#protocol = protocol;
    this.#node = node;
    this.#nodes = Array.from({ length: count }, (_, i) => i + 1);
    this.#config = protocol.config(config, this.#nodes);
    this.restarts();
  }

  receives(from: NodeId, message: Message): Effect<Message>[] {
    return this.takes({ type: 'message', from, message });
  }

  fires(name: string): Effect<Message>[] {
    return this.takes({ type: 'timer', name });
  }

  asked(request: object): Effect<Message>[] {
    return this.takes({ type: 'request', id: 1, request: this.#protocol.request(request) });
  }

  restarts(): Effect<Message>[] {
    const [node, nodes, config, incarnation] = [this.#node, this.#nodes, this.#config, ++this.#incarnation];
    this.state = this.#protocol.init({
      engine: ENGINE_VERSION,
      node,
      nodes,
      peers: nodes,
      clients: [],
      incarnation,
      config,
      seed: 1,
    });
    return this.takes({ type: 'start', stored: [...this.#disk.values()] });
  }

  takes(input: Input<Message, Request>): Effect<Message>[] {
    const effects = [...this.#protocol.step(this.state, input)];
    for (const record of effects.flatMap((effect) => (effect.type === 'save' ? effect.records : []))) {
      if (record.value === null) this.#disk.delete(record.key);
      else this.#disk.set(record.key, record);
    }
    return effects;
  }
}

/** The saves, messages and decisions among the effects, in order. A message stands for its type. */
export function outline(effects: readonly Effect<{ readonly type: string }>[]): string[] {
  return effects.flatMap((effect) => {
    if (effect.type === 'send') return effect.message.type;
    if (effect.type === 'decided') return `decided ${effect.value}`;
    return effect.type === 'save' || effect.type === 'chosen' ? effect.type : [];
  });
}

export function messagesIn<Message>(effects: readonly Effect<Message>[]): Message[] {
  return effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
}
