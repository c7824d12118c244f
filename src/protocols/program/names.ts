import { CLIENT_FIRST, CLIENTS_MAX, isClient, type NodeId, type NodeSetup } from '../kit/protocol.ts';
import { PROGRAM, type ProgramConfig } from './config.ts';

export type Setup = NodeSetup<ProgramConfig>;

export const INIT_CLIENT = 'c0';
/** The destination to which a program sends its timer, storage and report messages. */
export const SYNOD = 'synod';

export function serverName({ config }: Setup, node: NodeId): string {
  return `n${node - 1 + config.firstName}`;
}

/** A Maelstrom client has one request in progress, so each of a client's callers has a name: c1, c9, c17 and so on. */
export function callerName(client: NodeId, caller: number): string {
  return `c${client - CLIENT_FIRST + 1 + CLIENTS_MAX * caller}`;
}

/** Returns the actor that a name on the wire stands for; `null` if the run has none. */
export function actorAt({ config, nodes, clients }: Setup, name: string): NodeId | null {
  if (!/^[nc](0|[1-9]\d{0,11})$/.test(name)) return null;
  const number = Number(name.slice(1));
  return (name.startsWith('n') ? nodes[number - config.firstName] : clients[(number - 1) % CLIENTS_MAX]) ?? null;
}

/** Returns the servers that a client sends requests to, its usual one first. Every server gets a client. */
export function serversOf({ nodes, clients }: Pick<Setup, 'nodes' | 'clients'>, client: NodeId): NodeId[] {
  const count = Math.min(nodes.length, clients.length);
  return nodes.filter((_, index) => index % count === (client - CLIENT_FIRST) % count);
}

/**
 * Returns the clients to put with these servers in a partition, so that both sides get requests; none for built-in
 * protocols.
 */
export function companionsOf(protocol: string, actors: readonly NodeId[], servers: readonly NodeId[]): NodeId[] {
  if (protocol !== PROGRAM) return [];
  const nodes = actors.filter((node) => !isClient(node)).sort((a, b) => a - b);
  const clients = actors.filter(isClient);
  return clients.filter((client) => servers.includes(serversOf({ nodes, clients }, client)[0]!));
}
