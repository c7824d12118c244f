/**
 * Identity of an actor: a server, from 1 to 15, shown as `n1` … `n15`; or a client, from 16 to 23, shown as `c1` …
 * `c8`. Both are threads with a state, an inbox and timers, and packets to and from either go over the same faulty
 * network.
 */
export type NodeId = number;

export const NODES_MIN = 1;
export const NODES_MAX = 15;

export const CLIENTS_MAX = 8;
export const CLIENT_FIRST = NODES_MAX + 1;
export const ACTORS_MAX = NODES_MAX + CLIENTS_MAX;
const ID_RANGE = 32;

/** Combines a number and an actor into one key, for maps and sets. Keys sort by the number first. */
export function keyWithActor(number: number, actor: NodeId): number {
  return number * ID_RANGE + actor;
}

export function isClient(node: NodeId): boolean {
  return node >= CLIENT_FIRST;
}

export function nameOf(node: NodeId): string {
  return isClient(node) ? `c${node - CLIENT_FIRST + 1}` : `n${node}`;
}

/** Parses a name such as `n3` or `c1`; `null` if the name is not valid. */
export function actorNamed(name: string): NodeId | null {
  const [, letter, digits] = /^([nc])([1-9]\d?)$/.exec(name) ?? [];
  const number = Number(digits);
  if (letter === 'n') return number <= NODES_MAX ? number : null;
  return letter === 'c' && number <= CLIENTS_MAX ? CLIENT_FIRST + number - 1 : null;
}
