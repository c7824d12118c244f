/** A client's state. None of it is durable: a crashed client forgets its pending operations. */
import { nameOf } from '#protocols/kit/protocol.ts';
import type { Effect, NodeId, NodeSetup } from '#protocols/kit/protocol.ts';
import { USER_SESSION_FIRST, SESSIONS_PER_INCARNATION } from '../operation.ts';
import type { Operation, ReadMode } from '../operation.ts';
import { createRandom, nextItem } from '#util/random.ts';
import type { ClientConfig } from './config.ts';
import type { LoadState, TransactionPlan } from './load.ts';
import type { ClientMessage } from '../messages/client-messages.ts';
import { byDistance, type HomeState } from './nearest.ts';

export interface PendingOperation {
  readonly operation: Operation;
  /** The read mode of a get; `null` for the servers' configured mode. */
  readonly reads: ReadMode | null;
  /** The ID of the user's request; 0 for generated load. */
  readonly request: number;
  readonly named: NodeId | null;
  /** Whether only the server that the user named may answer. */
  readonly pinned: boolean;
  readonly server: NodeId;
  readonly attempts: number;
  /** The number of redirects followed since the last timeout. */
  readonly redirects: number;
  /** With `load.nearest`: the last attempt that a server turned down, which shows that the server is alive. */
  readonly declined?: number;
}

/** A session runs one operation at a time. Immutable, so that forks can share it. */
export interface ClientSession {
  /** The last operation's sequence number; 0 for none. */
  readonly sequence: number;
  readonly pending: PendingOperation | null;
  readonly plan: TransactionPlan | null;
}

export interface LogClientState extends LoadState, HomeState {
  readonly engine: number;
  readonly node: NodeId;
  readonly incarnation: number;
  config: ClientConfig;
  /** The servers that the client knows, ascending. */
  servers: readonly NodeId[];
  /** The presumed leader, or a server that forwards to the leader. */
  leader: NodeId;
  /** Keyed by the session's number within this incarnation. */
  readonly sessions: Map<number, ClientSession>;
  /** The sessions that await a response, oldest first. */
  waiting: readonly number[];
  /** The highest applied index that a response has reported, in any session. */
  lastSeen: number;
  /** Present once a step has asked this client for an operation, until the run leaves By hand. */
  hand?: { readonly sessions: readonly number[]; readonly transactions: readonly number[] };
}

export type ClientEffects = Effect<ClientMessage>[];

export function initClient(setup: NodeSetup<ClientConfig>): LogClientState {
  const { engine, node, incarnation, config, peers } = setup;
  const random = createRandom(setup.seed);
  const name = incarnation === 1 ? nameOf(node) : `${nameOf(node)}.${incarnation}`;
  return {
    engine,
    node,
    incarnation,
    config,
    servers: peers,
    leader: nextItem(random, peers),
    nearest: byDistance(setup),
    random,
    prefix: `${name}-`,
    turn: [setup.clients.indexOf(node) + 1, setup.clients.length],
    written: 0,
    seen: new Map(),
    sessions: new Map(),
    waiting: [],
    done: 0,
    lastSeen: 0,
  };
}

export function forkClient(state: LogClientState): LogClientState {
  return { ...state, random: [...state.random], seen: new Map(state.seen), sessions: new Map(state.sessions) };
}

const NO_SESSION: ClientSession = { sequence: 0, pending: null, plan: null };

export function sessionOf(state: LogClientState, n: number): ClientSession {
  return state.sessions.get(n) ?? NO_SESSION;
}

/** Converts a session's number within this incarnation to its global number. */
export function numberOf(state: LogClientState, n: number): number {
  return state.incarnation * SESSIONS_PER_INCARNATION + n;
}

/** The inverse of `numberOf`; `null` for a session of another incarnation. */
export function ownSession(state: LogClientState, number: number): number | null {
  const n = number - state.incarnation * SESSIONS_PER_INCARNATION;
  return n >= 0 && n < SESSIONS_PER_INCARNATION ? n : null;
}

export function freeSession(state: LogClientState): number | null {
  for (let n = USER_SESSION_FIRST; n < SESSIONS_PER_INCARNATION; n++) if (!sessionOf(state, n).pending) return n;
  return null;
}
