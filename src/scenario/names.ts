/** Lets a scenario call its servers by its own `names`, by turning each name back into n1, n2, … */
import { nameOf } from '#kit/protocol.ts';
import { VOTERS_FIELD } from '#protocols/roles.ts';
import { matchName } from '#util/spelling.ts';
import { isPlain, type Plain } from './units.ts';

/** The fields that hold nodes, alone or in lists. */
const NODE_FIELDS = new Set(
  'node beside from to server nodes groups add remove proposers nonVoting'.split(' ').concat(VOTERS_FIELD),
);
const NESTING_FIELDS = new Set(['commands', 'links', 'regions', 'client', 'request', 'settings']);

/** Returns `A, B, C` as a list, and anything else unchanged. */
function listed(value: unknown): unknown {
  return typeof value === 'string' ? value.split(/[\s,;]+/).filter((part) => part !== '') : value;
}

function idOf(name: string, names: readonly string[]): string {
  const found = matchName(name, names);
  return found === undefined ? name : nameOf(names.indexOf(found) + 1);
}

/** Returns the names of a file that has not been validated yet. `nodes: [A, B, C]` also names the servers. */
function namesIn({ names, nodes }: Plain): readonly string[] | null {
  const given = listed(names ?? (Array.isArray(nodes) ? nodes : undefined));
  return Array.isArray(given) && given.length > 0 && given.every((name) => typeof name === 'string') ? given : null;
}

/** Returns a file's fields with n1, n2, … wherever a field holds a node. Steps and conditions keep their names. */
export function withNodeIds(file: object): object {
  const names = isPlain(file) ? namesIn(file) : null;
  if (names === null) return file;
  const { nodes, ...fields } = file as Plain;
  const inNodes = (value: unknown): unknown => {
    if (typeof value === 'string') return idOf(value, names);
    return Array.isArray(value) ? value.map(inNodes) : inFields(value);
  };
  const inFields = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(inFields);
    if (!isPlain(value)) return value;
    const replaced = ([key, inner]: [string, unknown]) => {
      if (NODE_FIELDS.has(key)) return [key, inNodes(key === VOTERS_FIELD ? listed(inner) : inner)];
      return [key, NESTING_FIELDS.has(key) ? inFields(inner) : inner];
    };
    return Object.fromEntries(Object.entries(value).map(replaced));
  };
  const isCount = nodes !== undefined && !(Array.isArray(nodes) && fields.names === undefined);
  return {
    ...(inFields(fields) as Plain),
    ...(isPlain(fields.given) && { given: givenWithIds(fields.given, names) }),
    names,
    nodes: isCount ? nodes : names.length,
  };
}

function givenWithIds(given: Plain, names: readonly string[]): Plain {
  const inRanks = (value: unknown, key: string): unknown => {
    if (isPlain(value)) return Object.fromEntries(Object.entries(value).map(([own, one]) => [own, inRanks(one, own)]));
    return typeof value === 'string' && key !== 'value' ? withRankOwners(value, names) : value;
  };
  const servers = Object.entries(given).map(([name, state]) => [idOf(name, names), inRanks(state, '')] as const);
  // A server that is listed under both of its names stays as written, so that it is reported.
  return new Set(servers.map(([id]) => id)).size < servers.length ? given : Object.fromEntries(servers);
}

/** Turns `3.P1` into `3.4`. */
function withRankOwners(text: string, names: readonly string[]): string {
  return text.replace(/\b(\d+)\.(\p{L}[^\s,]*)/gu, (whole, round: string, owner: string) => {
    const found = matchName(owner, names);
    return found === undefined ? whole : `${round}.${names.indexOf(found) + 1}`;
  });
}

/** Maps a path in the result of `withNodeIds` to the path in the file. */
export function pathInFile(file: object, path: readonly PropertyKey[]): readonly PropertyKey[] {
  const names = isPlain(file) ? namesIn(file) : null;
  if (names === null) return path;
  const { given, names: own } = file as Plain;
  const [field, inner, ...rest] = path;
  if (field === 'names' && own === undefined) return ['nodes', ...path.slice(1)];
  const key = field === 'given' && isPlain(given) && Object.keys(given).find((one) => idOf(one, names) === inner);
  return key ? [field, key, ...rest] : path;
}

const NAME = String.raw`[^\s,"]+`;
const VERB =
  'learn(?:s|ed)?|leads|promise[sd]|enters|vote[sd]|accepts|accepted|crashes|restarts|saves|refused|is refused|applies|joins|leaves';
/** Quoted text, the nodes before a verb, or the node after a preposition. */
const NODE_PLACES = new RegExp(
  String.raw`"[^"]*"|(?<!\S)((?:${NAME}(?:,? and |, ))*${NAME})(?= (?:${VERB})\b)|(?<=\b(?:from|to) )(${NAME})|(?<=\bvotes? for )(${NAME})`,
  'giu',
);

/**
 * Replaces the names in a condition, but only where it can have a node: a value may be called like one.
 * @param hasElections whether servers vote for each other, rather than for values
 */
export function conditionWithIds(text: string, names: readonly string[] | undefined, hasElections: boolean): string {
  if (names === undefined) return text;
  const replaced = text.replace(NODE_PLACES, (whole, subjects?: string, object?: string, candidate?: string) => {
    if (subjects !== undefined) return subjects.replace(/[^\s,]+/g, (name) => idOf(name, names));
    return object !== undefined || (candidate !== undefined && hasElections) ? idOf(whole, names) : whole;
  });
  return replaced.replace(/"[^"]*"|[^"]+/g, (part) => (part.startsWith('"') ? part : withRankOwners(part, names)));
}
