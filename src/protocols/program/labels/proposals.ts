/** Requests to a program that decides values, and its answers. */
import { nameOf } from '#protocols/kit/protocol.ts';
import { replyWith } from '#protocols/kit/reply.ts';
import { excerpt, membersOf, type JsonFields } from '../json-text.ts';
import { INIT_CLIENT, serverName } from '../names.ts';
import type { PuppetTurn } from '../turn.ts';
import type { Envelope } from '../server-state.ts';
import { labelEffect, quotedValue } from './label.ts';
import { valueOf } from './read-labels.ts';

export interface ProposeRequest {
  readonly type: 'propose';
  readonly instance: number;
  readonly value: string;
}

/** `init` has the `msg_id` 1. */
const ID_OFFSET = 2;

/** Returns the message for the program; `null` if the request is refused. */
export function openProposal({ state, out }: PuppetTurn, id: number, request: ProposeRequest): Envelope | null {
  const { setup, paxos } = state;
  const { instance, value } = request;
  const instances = setup.config.instances!;
  if (instance > instances) {
    const why = instances === 0 ? 'proposes by itself, and takes no requests' : `knows no instance after ${instances}`;
    out.push({ type: 'reply', id, reply: replyWith('refused', `the program ${why}`) });
    return null;
  }
  paxos.open = [...paxos.open, { id, slot: instance, value }];
  const body = JSON.stringify({ type: 'propose', msg_id: id + ID_OFFSET, instance, value });
  return { src: INIT_CLIENT, dest: serverName(setup, setup.node), body };
}

/** Handles the program's answer to a proposal. @returns what is wrong with it, or `null` */
export function closeProposal({ state, out }: PuppetTurn, fields: JsonFields, json: string): string | null {
  const { paxos, setup } = state;
  if (typeof fields.in_reply_to !== 'number') return 'a reply without a number in in_reply_to';
  const open = paxos.open.find(({ id }) => id + ID_OFFSET === fields.in_reply_to);
  // It may be answered twice, or after a restart.
  if (open === undefined) return null;
  const { id, slot } = open;
  if (fields.type === 'error') {
    const text = `${nameOf(setup.node)} gave the proposal up: ${excerpt(json)}`;
    out.push({ type: 'reply', id, reply: replyWith('unknown', text) });
  } else if (fields.type === 'propose_ok' && 'value' in fields) {
    const value = valueOf(membersOf(json).get('value')!);
    const instead = value === open.value ? '' : `, not ${quotedValue(open.value)}`;
    const text = `${quotedValue(value)} is chosen in instance ${slot}${instead}`;
    out.push(labelEffect({ is: 'learned', instance: String(slot), slot, value }));
    out.push({ type: 'reply', id, reply: replyWith('done', text, { slot, value }) });
  } else return 'a reply that is neither propose_ok with a value nor an error';
  paxos.open = paxos.open.filter((one) => one !== open);
  return null;
}
