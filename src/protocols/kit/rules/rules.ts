/**
 * Builds a full protocol from a few rules. Suits protocols without clients that keep one record and one timer per slot.
 * This module handles message encoding (JSON), state, settings, requests, timers and restarts.
 */
import { configuredBy } from '../config/describe.ts';
import type { SettingTable } from '../config/table.ts';
import { integerField, mismatch, objectField } from '../fields.ts';
import { createPaged, forkPaged, getPaged, latestPaged, pagedEntries } from '#util/paged.ts';
import {
  ProtocolError,
  TEXT_LENGTH_MAX,
  nameOf,
  type Effect,
  type Json,
  type MessageKind,
  type NodeId,
  type Protocol,
  type Saved,
  type NodeView,
} from '../protocol.ts';
import { replyWith } from '../reply.ts';
import { Turn, type RulesState } from './turn.ts';

const SLOT_MAX = 1_000_000_000;
const SHOWN_MAX = 100;

export type RulesConfig = RulesState<unknown>['config'];
type RulesRequest =
  | { readonly type: 'propose'; readonly slot: number; readonly value: string }
  | { readonly type: 'configure'; readonly config: RulesConfig };

export interface RulesMessage {
  readonly type: string;
  readonly slot: number;
}

/** The definition of a simple protocol. `Slot` is a server's state for one slot: immutable plain data. */
export interface Rules<Slot, Message extends RulesMessage> {
  readonly name: string;
  readonly title: string;
  readonly meaning: string;
  readonly slotName: string;
  /** The message kinds. Each `name` must equal the `type` of its messages. */
  readonly messages: readonly MessageKind[];
  /** The settings, which must all be numbers. */
  readonly settings: SettingTable<RulesConfig>;
  proposers(nodes: readonly NodeId[]): readonly NodeId[];
  roles(index: number): readonly string[];
  /** Returns the duration of a slot's timer, µs. */
  patience(config: RulesConfig): number;
  /** Handles a request to propose a value. @returns the reason for refusing, or an empty string on success */
  propose(turn: Turn<Slot, Message>, value: string): string;
  onMessage(turn: Turn<Slot, Message>, from: NodeId, message: Message): void;
  onTimer(turn: Turn<Slot, Message>, known: Slot): void;
  decided(known: Slot): string | null;
  /**
   * Describes what the server is waiting for in a slot, or returns ''. A waiting slot's timer is set again on restart.
   */
  waitText(known: Slot, nodes: readonly NodeId[]): string;
  describe(message: Message): string;
}

export function protocolFromRules<Slot, Message extends RulesMessage>(
  rules: Rules<Slot, Message>,
): Protocol<RulesState<Slot>, Message, RulesConfig, RulesRequest> {
  const { name, title, meaning, slotName, messages, settings } = rules;
  const configured = configuredBy(settings);

  function request(given: unknown): RulesRequest {
    const { type, slot, value, config: next } = objectField('request', given, ['type', 'slot', 'value', 'config']);
    if (type === 'configure') return { type, config: settings.check(next) };
    if (type !== 'propose') throw new ProtocolError('request.type', mismatch('"propose" or "configure"', type));
    if (typeof value !== 'string' || value === '' || value.length > TEXT_LENGTH_MAX) {
      throw new ProtocolError('request.value', `must be text with 1 to ${TEXT_LENGTH_MAX} characters`);
    }
    return { type, slot: integerField('request.slot', slot, 1, SLOT_MAX, ''), value };
  }

  function start(stored: readonly Saved[], turnAt: (slot: number) => Turn<Slot, Message>): void {
    for (const { key, value } of stored) {
      const [turn, known] = [turnAt(Number(key)), value as Slot];
      const decided = rules.decided(known);
      turn.keep(known);
      if (decided !== null) turn.decide(decided);
      if (rules.waitText(known, turn.nodes) !== '') turn.setTimer();
    }
  }

  function view({ node, nodes, slots: records }: RulesState<Slot>): NodeView {
    const slots = latestPaged(records, SHOWN_MAX)
      .reverse()
      .map((slot) => {
        const known = getPaged(records, slot)!;
        const value = rules.decided(known);
        return { slot, ...known, chosen: value === null ? null : { value } };
      });
    const status = slots.map((slot) => rules.waitText(slot, nodes)).find((text) => text !== '') ?? 'idle';
    return { roles: rules.roles(nodes.indexOf(node)), leading: false, status, slots };
  }

  return {
    name,
    title,
    meaning,
    slotName,
    messages,
    clients: 0,
    membership: false,
    leaders: false,
    ...configured,
    fields: Object.fromEntries(
      Object.entries(configured.fields).map(([field, what]) => [
        field,
        what.charAt(0).toLowerCase() + what.slice(1).replace(/\.$/, ''),
      ]),
    ),
    proposers: (_, nodes) => rules.proposers(nodes),
    init: ({ node, nodes, config: first }) => ({ node, nodes, config: first, slots: createPaged() }),
    fork: (state) => ({ ...state, slots: forkPaged(state.slots) }),
    step(state, input) {
      const out: Effect<Message>[] = [];
      const turnAt = (slot: number): Turn<Slot, Message> => new Turn(state, slot, rules.patience(state.config), out);
      if (input.type === 'start') start(input.stored, turnAt);
      else if (input.type === 'message') rules.onMessage(turnAt(input.message.slot), input.from, input.message);
      else if (input.type === 'timer')
        rules.onTimer(turnAt(Number(input.name)), getPaged(state.slots, Number(input.name))!);
      else if (input.type === 'broken') return out;
      else if (input.request.type === 'propose') {
        const { slot, value } = input.request;
        const refusal = rules.propose(turnAt(slot), value);
        const reply =
          refusal === ''
            ? replyWith('done', `has begun ${slotName} ${slot}`, { slot, value })
            : replyWith('refused', refusal);
        out.push({ type: 'reply', id: input.id, reply });
      } else {
        state.config = input.request.config;
        out.push({ type: 'reply', id: input.id, reply: replyWith('done', 'uses the new configuration') });
      }
      return out;
    },
    view,
    memory: ({ slots }) =>
      Object.fromEntries([...pagedEntries(slots)].map(([slot, known]) => [slot, { ...known } as Json])),
    disk: (stored) => Object.fromEntries(stored.map(({ key, value }) => [key, value])),
    kindOf: ({ type }) => messages.findIndex((kind) => kind.name === type),
    encode: (message, writer) => writer.text(JSON.stringify(message)),
    decode: (_, reader) => JSON.parse(reader.text()) as Message,
    request,
    propose: (slot, value) => ({ type: 'propose', slot, value }),
    configure: (next) => ({ type: 'configure', config: next }),
    describe: rules.describe,
    describeRequest: (asked) =>
      asked.type === 'propose' ? `propose "${asked.value}" in ${slotName} ${asked.slot}` : 'change the configuration',
    describeSaved: ({ key, value }) => `${slotName} ${key}: ${JSON.stringify(value)}`,
    timers: (_, highest) => Array.from({ length: highest }, (_, i) => String(i + 1)),
    describeTimer: (timer) => `waiting for answers in ${slotName} ${timer}`,
  };
}

export function namesOf(nodes: readonly NodeId[]): string {
  return nodes.map(nameOf).join(', ');
}
