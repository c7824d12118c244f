/**
 * A lin-kv client. Programs do not deduplicate requests, so it never sends one twice: after a timeout it gives the
 * operation up, and continues in a new session of the history.
 */
import { CLIENT_FIRST, nameOf, type Input, type Json, type NodeId, type NodeView } from '../kit/protocol.ts';
import { replyWith } from '../kit/reply.ts';
import { samplePause } from '../log-service/client/load.ts';
import {
  describeOperation,
  describeResult,
  USER_SESSION_FIRST,
  SESSIONS_PER_INCARNATION,
} from '../log-service/operation.ts';
import type { ObservedResult } from '../log-service/operation.ts';
import { createRandom, nextInteger, type Random } from '#util/random.ts';
import type { ProgramConfig } from './config.ts';
import { excerpt, type JsonFields } from './json-text.ts';
import { answerOf, requestBody, requestTypes, type KvOperation } from './lin-kv.ts';
import { kindFor, type ProgramEffects, type ProgramMessage } from './messages.ts';
import { callerName, serverName, serversOf, type Setup } from './names.ts';
import type { ProgramPort } from './port.ts';
import { OWN_TIMER } from './server-state.ts';

export type ProgramRequest =
  | { readonly type: 'operate'; readonly operation: KvOperation; readonly server?: NodeId }
  | { readonly type: 'configure'; readonly config: ProgramConfig };

export const NEXT = `${OWN_TIMER}next operation `;
export const TIMEOUT = `${OWN_TIMER}timeout `;

/** Sets the timeout, in round trips. Maelstrom's clients also wait for ten one-way latencies. */
const ROUND_TRIPS = 5;
const PAUSE_MIN_US = 1000;
/** Number of sessions and values that one incarnation of a client can use before they overlap the next one's. */
const IDS_PER_INCARNATION = 1_000_000;
const WAITING_SHOWN = 8;

interface PendingKvOperation {
  readonly operation: KvOperation;
  readonly server: NodeId;
  /** The ID of the user's request; `null` for generated load. */
  readonly request: number | null;
}

/** One client in Maelstrom's sense. Callers from `USER_SESSION_FIRST` on send the user's requests. */
interface Caller {
  readonly name: string;
  readonly session: number;
  /** The latest `msg_id`. It counts from 1, because Go's library reads 0 as absent. */
  readonly sequence: number;
  readonly pending: PendingKvOperation | null;
}

export interface ProgramClientState {
  readonly setup: Setup;
  config: ProgramConfig;
  readonly random: Random;
  readonly callers: Map<number, Caller>;
  /** The last value seen for each key, which the next cas expects. */
  readonly seen: Map<string, string>;
  written: number;
  answered: number;
  /** Operations that failed or were given up. A client with several servers moves to the next after each. */
  failed: number;
}

interface ClientTurn {
  readonly state: ProgramClientState;
  readonly port: ProgramPort;
  readonly out: ProgramEffects;
}

export function initClient(setup: Setup): ProgramClientState {
  const { config, seed } = setup;
  const random = createRandom(seed);
  return { setup, config, random, callers: new Map(), seen: new Map(), written: 0, answered: 0, failed: 0 };
}

export function forkClient(state: ProgramClientState): ProgramClientState {
  return { ...state, random: [...state.random], callers: new Map(state.callers), seen: new Map(state.seen) };
}

export function stepClient(
  state: ProgramClientState,
  input: Input<ProgramMessage, ProgramRequest>,
  port: ProgramPort,
): ProgramEffects {
  const turn: ClientTurn = { state, port, out: [] };
  if (input.type === 'start') startLoad(turn);
  else if (input.type === 'message') onReply(turn, input.from, input.message);
  else if (input.type === 'request') onRequest(turn, input.id, input.request);
  else if (input.type === 'timer' && input.name.startsWith(NEXT)) next(turn, Number(input.name.slice(NEXT.length)));
  else if (input.type === 'timer' && input.name.startsWith(TIMEOUT)) {
    const n = Number(input.name.slice(TIMEOUT.length));
    abandon(turn, n, `no reply from ${nameOf(state.callers.get(n)!.pending!.server)}`);
  }
  return turn.out;
}

function startLoad(turn: ClientTurn): void {
  const { config, callers } = turn.state;
  for (let n = 1; n <= config.load.sessions; n++) if (!callers.get(n)?.pending) pause(turn, n);
}

function pause({ state, out }: ClientTurn, n: number): void {
  const after = Math.max(PAUSE_MIN_US, samplePause(state.random, state.config.load));
  out.push({ type: 'setTimer', name: NEXT + n, after });
}

function onRequest(turn: ClientTurn, id: number, request: ProgramRequest): void {
  const { state, out } = turn;
  const reply = (...words: Parameters<typeof replyWith>): void => {
    out.push({ type: 'reply', id, reply: replyWith(...words) });
  };
  const name = nameOf(state.setup.node);
  if (request.type === 'configure') {
    state.config = request.config;
    startLoad(turn);
    return reply('done', `${name} uses the new configuration`);
  }
  const { operation, server = serverOf(state) } = request;
  if (!state.setup.nodes.includes(server)) return reply('refused', `there is no ${nameOf(server)}`);
  let n = USER_SESSION_FIRST;
  while (state.callers.get(n)?.pending) n++;
  if (n === SESSIONS_PER_INCARNATION) return reply('retry', `${name} waits for too many replies`);
  invoke(turn, n, { operation, server, request: id });
}

function serverOf({ setup, failed }: ProgramClientState): NodeId {
  const servers = serversOf(setup, setup.node);
  return servers[failed % servers.length]!;
}

function next(turn: ClientTurn, n: number): void {
  const { state, port } = turn;
  if (n > state.config.load.sessions) return;
  const server = serverOf(state);
  // Wait until the server's process has started, so that its start-up time does not lower its answer rate.
  if (port.shared.starting.has(server)) pause(turn, n);
  else invoke(turn, n, { operation: sampleOperation(state), server, request: null });
}

function sampleOperation(state: ProgramClientState): KvOperation {
  const { random, setup, seen } = state;
  const { keys, hot, reads, swaps } = state.config.load;
  const key = String(keys === 1 || nextInteger(random, 0, 99) < hot ? 1 : nextInteger(random, 2, keys));
  const share = nextInteger(random, 0, 99);
  if (share < reads) return { type: 'get', key };
  // No value is written twice, so a read tells which write it saw.
  const count = (setup.incarnation - 1) * IDS_PER_INCARNATION + state.written++;
  const value = String(count * setup.clients.length + setup.node - CLIENT_FIRST + 1);
  const expected = share < reads + swaps ? seen.get(key) : undefined;
  return expected === undefined ? { type: 'put', key, value } : { type: 'cas', key, expected, value };
}

function invoke({ state, port, out }: ClientTurn, n: number, pending: PendingKvOperation): void {
  const { setup, callers, config } = state;
  const { operation, server } = pending;
  const life = setup.incarnation - 1;
  const before = callers.get(n);
  const name = callerName(setup.node, life * SESSIONS_PER_INCARNATION + n - 1);
  const session = before?.session ?? (life * IDS_PER_INCARNATION + 1) * SESSIONS_PER_INCARNATION + n;
  const sequence = (before?.sequence ?? 0) + 1;
  callers.set(n, { name, session, sequence, pending });
  const type = requestTypes[operation.type];
  const body = requestBody(operation, sequence);
  const message = { kind: kindFor(type, false), type, src: name, dest: serverName(setup, server), body, isOnce: true };
  out.push(
    { type: 'invoke', session, sequence, operation: JSON.stringify(operation) },
    { type: 'send', to: server, message },
    {
      type: 'setTimer',
      name: TIMEOUT + n,
      after: Math.max(config.clientTimeout, Math.ceil(ROUND_TRIPS * port.roundTrip)),
    },
  );
}

/** Any server may reply, because a request may have been forwarded. */
function onReply(turn: ClientTurn, from: NodeId, { dest, body: json }: ProgramMessage): void {
  const { state, port, out } = turn;
  const complain = (what: string): void => {
    out.push({ type: 'note', text: `got ${what} from ${nameOf(from)}: ${excerpt(json)}` });
    port.warn(from, 'reply', `sent ${dest} ${what}: ${excerpt(json)}`);
  };
  const body = JSON.parse(json) as JsonFields;
  const id = body.in_reply_to;
  if (typeof id !== 'number') return complain('a reply without a number in in_reply_to');
  const found = [...state.callers].find(([, { name }]) => name === dest);
  if (found === undefined) return;
  const [n, { sequence, pending }] = found;
  if (id < 1 || id > sequence) return complain('a reply whose in_reply_to matches no request');
  if (pending === null || id !== sequence) return;
  out.push({ type: 'cancelTimer', name: TIMEOUT + n });
  const answer = answerOf(pending.operation, body, json);
  if (answer.type === 'malformed') complain(answer.why);
  if (answer.type === 'malformed' || answer.type === 'indefinite')
    abandon(turn, n, `${nameOf(from)} sent ${answer.why}`);
  else finish(turn, n, from, answer as ObservedResult);
}

function finish(turn: ClientTurn, n: number, from: NodeId, answer: ObservedResult): void {
  const { state, out } = turn;
  const caller = state.callers.get(n)!;
  const { operation, request } = caller.pending!;
  const hasFailed = answer.type === 'did-not-happen';
  state.callers.set(n, { ...caller, pending: null });
  if (hasFailed) state.failed++;
  else state.answered++;
  if (answer.type === 'value' && /^-?\d+$/.test(answer.value ?? '')) state.seen.set(operation.key, answer.value!);
  if (operation.type !== 'get' && (answer.type === 'done' || answer.type === 'swapped'))
    state.seen.set(operation.key, operation.value);
  out.push({ type: 'return', session: caller.session, sequence: caller.sequence, result: JSON.stringify(answer) });
  if (request === null) return pause(turn, n);
  const text = `${describeOperation(operation)}: ${describeResult(answer)} (answered by ${nameOf(from)})`;
  out.push({
    type: 'reply',
    id: request,
    reply: replyWith(hasFailed ? 'retry' : 'done', text, { data: { ...answer } }),
  });
}

function abandon(turn: ClientTurn, n: number, why: string): void {
  const { state, out } = turn;
  const caller = state.callers.get(n)!;
  const { session, sequence } = caller;
  const { operation, request } = caller.pending!;
  state.callers.set(n, { ...caller, session: session + SESSIONS_PER_INCARNATION, pending: null });
  state.failed++;
  out.push({ type: 'abandon', session, sequence, why });
  if (request === null) return pause(turn, n);
  const text = `${describeOperation(operation)}: outcome unknown, ${why}`;
  out.push({ type: 'reply', id: request, reply: replyWith('unknown', text) });
}

export function viewClient({ callers, answered }: ProgramClientState): NodeView {
  const waiting = [...callers.values()].flatMap(({ session, sequence, pending }) => {
    if (pending === null) return [];
    const { operation, server } = pending;
    return [{ session, sequence, text: describeOperation(operation), server, attempts: 1, pinned: true }];
  });
  const count = waiting.length;
  return {
    roles: [],
    leading: false,
    status: count === 0 ? 'waits for nothing' : `waits for ${count} ${count === 1 ? 'answer' : 'answers'}`,
    slots: [],
    client: { waiting: waiting.slice(0, WAITING_SHOWN), waitingCount: count, done: answered },
  };
}

export function memoryOfClient(state: ProgramClientState): Json {
  const { answered, failed, callers } = state;
  const sessions = [...callers.values()].map(({ name, sequence, pending }) => [
    name,
    { operations: sequence, waiting: pending && describeOperation(pending.operation) },
  ]);
  return { server: nameOf(serverOf(state)), answered, failed, sessions: Object.fromEntries(sessions) as Json };
}
