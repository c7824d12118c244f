/**
 * Translates a comparison's shared script for each protocol. Faults need no translation; for a log, a proposal becomes
 * a client's write.
 */
import { actorNamed, CLIENT_FIRST, isClient, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { matchName } from '#util/spelling.ts';
import { namesIn } from '../names.ts';
import { isPlain, type Plain } from '../units.ts';

const KEY = 'x';

interface Untranslated {
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

interface Translated {
  readonly given: Plain;
  readonly problems: readonly Untranslated[];
}

export function translateShared(protocol: AnyProtocol, shared: Plain): Translated {
  const problems: Untranslated[] = [];
  const { clients, commands, ...rest } = shared;
  const given: { [field: string]: unknown } = { ...rest };
  if (clients !== undefined && protocol.clients > 0) given.clients = clients;
  if (protocol.clients === 0 && Array.isArray(rest.regions)) {
    given.regions = rest.regions.map((region: unknown) =>
      isPlain(region) && Array.isArray(region.nodes) ? { ...region, nodes: region.nodes.filter(isNoClient) } : region,
    );
  }
  if (protocol.clients === 0 && Array.isArray(rest.links))
    given.links = rest.links.map((link: unknown) => (isPlain(link) ? linkWithoutClients(link) : link));
  if (Array.isArray(commands)) {
    given.commands = commands.map((command: unknown, index) => {
      if (!isPlain(command)) return command;
      const translated = commandFor(protocol, command, namesIn(shared) ?? []);
      if (typeof translated !== 'string') return translated;
      problems.push({ path: ['commands', index], message: translated });
      return command;
    });
  } else if (commands !== undefined) given.commands = commands;
  return { given, problems };
}

/** Returns the protocol's equivalent of a command, or an error message. Nodes may be names or numbers. */
export function commandFor(protocol: AnyProtocol, command: Plain, names: readonly string[] = []): Plain | string {
  switch (command.type) {
    case 'propose':
      return protocol.propose === null ? operationFor(protocol, command, names) : command;
    case 'request': {
      const { request } = command;
      if (protocol.clients > 0 || !isPlain(request) || request.type !== 'operate') return command;
      return `is for a client, and ${protocol.title} has none: write "type: propose" with a value, which every protocol understands`;
    }
    case 'partition':
      return protocol.clients > 0 ? command : { ...command, groups: withoutClients(command.groups) };
    case 'link':
      return protocol.clients > 0 ? command : linkWithoutClients(command);
    default:
      return command;
  }
}

function operationFor(
  { title }: AnyProtocol,
  { node, value, slot, type: _, priority: _priority, ...when }: Plain,
  names: readonly string[],
): Plain | string {
  if (value === undefined) return `must have a value: ${title} has no default value`;
  if (slot !== undefined) return 'must leave the slot out: in a log the leader decides where a value goes';
  const server = typeof node === 'string' ? (actorNamed(node) ?? node) : node;
  // Pass on only a specific server. If the command names the leader, the client finds the leader itself.
  const isSpecific = typeof server === 'number' || matchName(String(node), names) !== undefined;
  // Among names it stays as typed, since a name wins over an ID and a number may get a warning.
  const first = isSpecific ? { server: names.length > 0 ? node : server } : {};
  const operation = { type: 'put', key: KEY, value: String(value) };
  return { ...when, type: 'request', node: CLIENT_FIRST, request: { type: 'operate', operation, ...first } };
}

function withoutClients(groups: unknown): unknown {
  if (!Array.isArray(groups)) return groups;
  const left = groups.map((group: unknown) => (Array.isArray(group) ? group.filter(isNoClient) : group));
  return left.filter((group) => !Array.isArray(group) || group.length > 0);
}

/** An end with only clients stays as written, so that it is reported. */
function linkWithoutClients(link: Plain): Plain {
  const ends = ['from', 'to'].flatMap((field) => {
    const end = link[field];
    return Array.isArray(end) && end.some(isNoClient) ? [[field, end.filter(isNoClient)] as const] : [];
  });
  return { ...link, ...Object.fromEntries(ends) };
}

function isNoClient(node: unknown): boolean {
  const number = typeof node === 'string' ? actorNamed(node) : node;
  return typeof number !== 'number' || !isClient(number);
}
