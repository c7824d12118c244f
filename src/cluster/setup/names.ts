/** The names that a scenario gives its servers, such as an exam's A, B and P1. */
import * as z from 'zod';
import {
  actorNamed,
  CLIENT_FIRST,
  isClient,
  idOf,
  NODES_MAX,
  ProtocolError,
  type NodeId,
} from '#protocols/kit/protocol.ts';
import { protocols } from '#protocols/kits.ts';
import { matchName } from '#util/spelling.ts';
import { EVERYONE, isKeyword, NOBODY, SELF, wordKey } from '../step-syntax/vocabulary.ts';

const NAME_LENGTH_MAX = 16;

export const namesSchema = z.array(z.string().trim().min(1).max(NAME_LENGTH_MAX)).min(1).max(NODES_MAX);

interface Named {
  readonly protocol: string;
  readonly nodes: readonly NodeId[];
  readonly clients: number;
  readonly names?: readonly string[] | undefined;
}

/** Whether a name is another server's ID, as N1 is in [N0, N1, N2]. Typed text then means the name. */
export function hidesIds(names: readonly string[] = []): boolean {
  return names.some((name, at) => {
    const node = actorNamed(name.toLowerCase());
    return node !== null && !isClient(node) && node !== at + 1;
  });
}

/**
 * A bare number counts the nodes from 1. Returns a warning if it also ends another node's name, as 1 does among R0 and R1.
 * @param round is set if the number ends a rank, such as `3.1`
 */
export function numberDoubt(typed: string, names: readonly string[] = [], round?: string): string | null {
  const read = /^\d+$/.test(wordKey(typed)) ? names[Number(wordKey(typed)) - 1] : undefined;
  // Among A, B and P1, a number for A has always passed --strict.
  if (read === undefined || !/\d$/.test(wordKey(read))) return null;
  const alike = names.filter((name) => Number(/\d+$/.exec(wordKey(name))?.[0]) === Number(wordKey(typed)));
  if (alike.length === 0 || alike.includes(read)) return null;
  const whole = (node: string): string => (round === undefined ? node : `${round}.${node}`);
  return `"${whole(typed)}" was read as ${whole(read)}, because a bare number counts the nodes from 1. Write ${[read, ...alike].map(whole).join(' or ')}`;
}

export function hasDoubtfulNumbers(names: readonly string[] = []): boolean {
  return names.some((_, at) => numberDoubt(String(at + 1), names) !== null);
}

/** Returns the header's `names` field. @throws ProtocolError unless each server has one unmistakable word as its name */
export function validateNames({ protocol, nodes, clients, names }: Named): { readonly names?: readonly string[] } {
  if (names === undefined) return {};
  // Further names are for servers that join later.
  const mayGrow = protocols.some(({ name, membership }) => name === protocol && membership);
  if (mayGrow ? names.length < nodes.length : names.length !== nodes.length)
    throw new ProtocolError('names', `must name each of the ${nodes.length} nodes, but has ${names.length} names`);
  for (const [at, name] of names.entries()) {
    const refuse = (why: string): never => {
      throw new ProtocolError(`names.${at}`, `${JSON.stringify(name)} ${why}`);
    };
    const key = name.toLowerCase();
    const other = actorNamed(key) ?? at + 1;
    if (!/^\p{L}[\p{L}\p{N}\p{M}_′'-]*$/u.test(name)) refuse('must be one word that begins with a letter, such as P1');
    if (isKeyword(name) || [...EVERYONE, ...NOBODY, ...SELF, 'leader', 'follower', 'any'].includes(key))
      refuse('is a word of steps or conditions; pick another name');
    if (matchName(name, names.slice(0, at)) !== undefined) refuse('appears twice');
    if (isClient(other) && other < CLIENT_FIRST + clients)
      refuse(`would stand for ${idOf(at + 1)} and for ${idOf(other)}; pick another name`);
  }
  return { names };
}
