import {
  isClient,
  type Effect,
  type Input,
  type Json,
  type NodeId,
  type NodeSetup,
  type Protocol,
  type NodeView,
} from '../kit/protocol.ts';
import {
  clientTimers,
  forkClient,
  initClient,
  memoryOfClient,
  stepClient,
  viewClient,
  type ClientInput,
  type LogClientState,
} from './client/client.ts';
import type { ClientConfig } from './client/config.ts';
import { sortOf } from './command.ts';

interface Servers<State, Message, Config, Request> {
  init(setup: NodeSetup<Config>): State;
  fork(state: State): State;
  /** Mutates `state`, and appends the effects to `out`. */
  step(state: State, input: Input<Message, Request>, out: Effect<Message>[]): void;
  view(state: State): NodeView;
  memory(state: State): Json;
  /** The server's timer names. Numbered timers run from 1 to `highest`. */
  timers(highest: number): readonly string[];
}

type SharedMembers =
  | 'clients'
  | 'leaders'
  | 'proposers'
  | 'init'
  | 'fork'
  | 'step'
  | 'view'
  | 'memory'
  | 'timers'
  | 'propose'
  | 'sortOf';

const CLIENTS = 2;

export function serveLog<State extends { readonly node: NodeId }, Message, Config extends ClientConfig, Request>(
  servers: Servers<State, Message, Config, Request>,
): Pick<Protocol<State | LogClientState, Message, Config, Request>, SharedMembers> {
  const isClientState = (state: State | LogClientState): state is LogClientState => isClient(state.node);
  return {
    clients: CLIENTS,
    leaders: true,
    proposers: (_, nodes) => nodes,
    init: (setup) => (isClient(setup.node) ? initClient(setup) : servers.init(setup)),
    fork: (state) => (isClientState(state) ? forkClient(state) : servers.fork(state)),
    step(state, input) {
      // A client receives only client messages and requests.
      if (isClientState(state)) return stepClient(state, input as ClientInput) as Effect<Message>[];
      const out: Effect<Message>[] = [];
      servers.step(state, input, out);
      return out;
    },
    view: (state) => (isClientState(state) ? viewClient(state) : servers.view(state)),
    memory: (state) => (isClientState(state) ? memoryOfClient(state) : servers.memory(state)),
    timers: (node, highest) => (isClient(node) ? clientTimers(highest) : servers.timers(highest)),
    propose: null,
    sortOf,
  };
}
