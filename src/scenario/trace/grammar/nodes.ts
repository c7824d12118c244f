/** Reads NODES: names, ranges, roles, `all` and `except`. A role selects or is checked, and a count is never a node. */
import { actorNamed, type NodeId } from '#protocols/kit/protocol.ts';
import { numberDoubt } from '#cluster/setup/names.ts';
import type { Role } from './roster.ts';
import { anyOf, type Cursor, type Rule } from './rules.ts';
import { EVERYONE, isKeyword, NOBODY, SELF } from '#cluster/step-syntax/vocabulary.ts';
import { CLOSING, COMMA, OPENING, quoteInput } from '#cluster/step-syntax/words.ts';

type Nodes = readonly NodeId[];

/** Returns what `all` stands for. */
export type Everyone = (cursor: Cursor) => Nodes;

const NUMERALS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven'];
const VAGUE = ['majority', 'minority', 'quorum', 'some', 'any', 'most', 'others', 'they', ...NUMERALS];
const JOINERS = 'and|only|the|then|just';

const isNumber = (key: string): boolean => /^\d+$/.test(key);

export function nodes(field: 'from' | 'to', everyone: Everyone = ({ roster }) => roster.scope.nodes): Rule {
  return (cursor) => {
    const list = readList(cursor, everyone(cursor));
    return list !== false && cursor.take(0, { [field]: list, listEnd: cursor.at });
  };
}

/** Returns the node that a word names, and warns if it is a number that could mean another. */
export function namedNode(cursor: Cursor, text = cursor.word().text): NodeId | null {
  const node = cursor.roster.node(text);
  if (node !== null) doubtNumber(cursor, text);
  return node;
}

/** Warns if a node's number could mean another. @param round is set if the number ends a rank */
export function doubtNumber(cursor: Cursor, text: string, round?: string): void {
  const message = numberDoubt(text, cursor.roster.scope.names, round);
  if (message !== null && !cursor.found.doubts?.some((doubt) => doubt.message === message)) cursor.warn({ message });
}

/** A single node, where `and` leads to something other than the next of a list. */
export function oneNode(field: 'from' | 'to'): Rule {
  return (cursor) => {
    const node = namedNode(cursor);
    return node !== null && cursor.take(1, { [field]: [node] });
  };
}

/** One side of a partition. */
export const group: Rule = (cursor) => {
  const { groups = [] } = cursor.found;
  const all = cursor.roster.scope.nodes;
  const isRest = cursor.roster.node(cursor.word().text) === null && cursor.match('the rest|rest|the others|others');
  const list = isRest ? all.filter((node) => !groups.flat().includes(node)) : readList(cursor, all);
  return list !== false && list.length > 0 && cursor.take(0, { groups: [...groups, list], listEnd: cursor.at });
};

/** The sender in `P1's accept` or `proposer 1's accept`. */
export const owner: Rule = (cursor) => {
  const role = cursor.roster.role(cursor.word().key);
  if (role !== undefined) cursor.take(1);
  const name = /^(.+)['’]s$/i.exec(cursor.word().text)?.[1];
  if (name === undefined) return false;
  const from = readMember(cursor, role, name) || failAtNode(cursor, name);
  return from !== false && cursor.take(0, { from });
};

function readList(cursor: Cursor, everyone: Nodes): Nodes | false {
  const list: NodeId[] = [];
  let end = cursor.at;
  let role: Role | undefined;
  for (;;) {
    cursor.match(anyOf([() => !isName(cursor), JOINERS]));
    if (list.length === 0 && cursor.match(`${NOBODY.join('|')}|no one`)) return [];
    if (list.length > 0 && !isName(cursor) && cursor.match('except|except for|but')) {
      const spared = readList(cursor, everyone);
      return spared && [...new Set(list)].filter((node) => !spared.includes(node));
    }
    if (list.length > 0 && cursor.at === end && !continuesList(cursor)) break;
    // In "proposers 1 and 2", the role holds for both numbers.
    if (!isNumber(cursor.word().key)) role = undefined;
    const start = cursor.at;
    const item = readItem(cursor, everyone, role);
    if (item === false) break;
    for (const { key } of cursor.words.slice(start, cursor.at)) role ??= cursor.roster.role(key);
    list.push(...item);
    cursor.match(roleAfter(item));
    end = cursor.at;
  }
  const isExpected = cursor.at > end || COMMA.test(cursor.word().before);
  if (list.length === 0 || (isExpected && !isKeyword(cursor.word().key))) failAtNode(cursor);
  cursor.at = end;
  return list.length > 0 && [...new Set(list)];
}

function isName(cursor: Cursor, ahead = 0): boolean {
  const { text, key } = cursor.word(ahead);
  return !isNumber(key) && cursor.roster.node(text) !== null;
}

/** A colon or a bracket ends a list, and so does `b=1`. Without a comma, a number beside a name is something else. */
function continuesList(cursor: Cursor): boolean {
  const { before, key } = cursor.word();
  const isPair = OPENING.test(before) && isNumber(key) !== isNumber(cursor.word(-1).key);
  if (/[}\]].*[{[]/.test(before)) return false;
  if (before.includes(':') || isPair || cursor.word(1).before.includes('=')) return false;
  if (COMMA.test(before)) return true;
  if (!cursor.isLoose || OPENING.test(before) || CLOSING.test(before)) return false;
  return isNumber(key) === isNumber(cursor.word(-1).key) && cursor.roster.node(cursor.word().text) !== null;
}

/** `A (learner)` repeats a role that A must have. */
function roleAfter(item: Nodes): Rule {
  return (cursor) => {
    const role = cursor.roster.role(cursor.word().key);
    const isAside = OPENING.test(cursor.word().before) && !isName(cursor);
    return role !== undefined && isAside && haveRole(cursor, item, role) && cursor.take(1);
  };
}

function readItem(cursor: Cursor, everyone: Nodes, earlier: Role | undefined): Nodes | false {
  const { roster, found } = cursor;
  const subject = found.from ?? found.to;
  if (subject?.length === 1 && cursor.match(SELF.join('|'))) return subject;
  if (!isName(cursor) && cursor.match(`${EVERYONE.join('|')}|every|each`)) return readAll(cursor, everyone);
  const isBoth = !isName(cursor) && cursor.match('both|both the');
  const { key, text } = cursor.word();
  const next = cursor.word(1);
  const isCounted = roster.role(next.key) !== undefined || ['of', 'more', 'other', ...VAGUE].includes(next.key);
  if ((isNumber(key) || key === 'a') && isCounted && next.before.trim() === '' && !isName(cursor, 1))
    return cursor.take(1) && failAtCount(cursor, `${text} ${next.text}`);
  if (VAGUE.includes(key) && !isName(cursor)) return failAtCount(cursor, text);
  const role = roster.role(key);
  if (role === undefined) return readMember(cursor, earlier);
  const joined = next.key === '' ? null : roster.node(key + next.key);
  if (joined !== null) return cursor.take(2) && [joined];
  if (isName(cursor)) return readMember(cursor, undefined);
  cursor.take(1);
  const isFollowed = isName(cursor) || /^#?\d/.test(next.key) || rangeOf(cursor, role, next.text) !== false;
  if (isFollowed && !COMMA.test(next.before)) return readMember(cursor, role);
  const holders = holdersOf(cursor, role, everyone);
  if (holders === false) return false;
  const fits = isBoth ? holders.length === 2 : key.endsWith('s') || holders.length === 1;
  return fits ? holders : failAtCount(cursor, isBoth ? `both ${text}` : text, holders);
}

/** Reads what follows `all`, as in `all three learners (A, B, C)`. */
function readAll(cursor: Cursor, everyone: Nodes): Nodes | false {
  cursor.match('of the|the');
  const { key, text, before } = cursor.word();
  const isCount = before.trim() === '' && (isNumber(key) || NUMERALS.includes(key)) && cursor.take(1);
  const role = cursor.roster.role(cursor.word().key);
  const all = role === undefined ? everyone : cursor.take(1) && holdersOf(cursor, role, everyone);
  if (all === false) return false;
  if (isCount && all.length !== (Number(key) || NUMERALS.indexOf(key) + 1))
    return cursor.fail(`${quoteInput(text)} is not the number of ${cursor.roster.list(all)}`);
  if (!isName(cursor) || COMMA.test(cursor.word().before)) return all;
  cursor.match(() => {
    const listed = readList(cursor, everyone);
    return listed && listed.length === all.length && listed.every((node) => all.includes(node));
  });
  const isOther = cursor.isLoose && isName(cursor);
  return isOther ? cursor.fail(`"all" are ${cursor.roster.list(all)}: leave out "all" or ${cursor.quoted}`) : all;
}

function holdersOf(cursor: Cursor, role: Role, everyone: Nodes): Nodes | false {
  if (role.isGeneral) return everyone;
  return role.holders ?? cursor.fail(`${quoteInput(cursor.word(-1).text)} can be any server: name the node`);
}

/** Reads a node or a range. After a role, a number counts among those who have it. */
function readMember(cursor: Cursor, role: Role | undefined, text = cursor.word().text): Nodes | false {
  const node = nodeOf(cursor, role, text);
  const found = node === false ? rangeOf(cursor, role, text) : [node];
  return found && (role === undefined || haveRole(cursor, found, role)) && cursor.take(1) && found;
}

function nodeOf(cursor: Cursor, role: Role | undefined, text: string): NodeId | false {
  if (role === undefined || !/^#?\d+$/.test(text)) return namedNode(cursor, text) ?? false;
  const meant = cursor.roster.numbered(role, Number(text.replace('#', '')));
  if (meant.length === 1) return meant[0]!;
  return failAtCount(cursor, `${role.name} ${text}`, meant.length > 1 ? meant : (role.holders ?? undefined));
}

/** Reads `A2-A5` or `n1..n3`. */
function rangeOf(cursor: Cursor, role: Role | undefined, text: string): Nodes | false {
  const ends = text.split(/[-–…]|\.{2,3}/);
  if (ends.length !== 2) return false;
  // The second end of `A1-3` is A3.
  if (isNumber(ends[1]!) && /\d$/.test(ends[0]!)) ends[1] = ends[0]!.replace(/\d+$/, ends[1]!);
  const [first, last] = ends.map((end) => nodeOf(cursor, role, end));
  const range = first && last ? cursor.roster.actors.filter((node) => node >= first && node <= last) : [];
  return range.length > 0 && range;
}

function haveRole(cursor: Cursor, list: Nodes, { name, holders, isGeneral }: Role): boolean {
  if (isGeneral) return true;
  // Only the run knows who leads.
  if (holders === null) return cursor.take(0, { leaders: [...new Set([...(cursor.found.leaders ?? []), ...list])] });
  const others = list.filter((node) => !holders.includes(node));
  const { roster } = cursor;
  return (
    others.length === 0 ||
    cursor.fail(`${quoteInput(name)} is the role of ${roster.list(holders)}, not of ${roster.list(others)}`)
  );
}

function failAtCount(cursor: Cursor, typed: string, among = cursor.roster.scope.nodes): false {
  return cursor.fail(`${quoteInput(typed)} does not say which of ${cursor.roster.list(among)}: use their names`, {
    isVague: true,
  });
}

function failAtNode(cursor: Cursor, text = cursor.word().text): false {
  if (cursor.isAtEnd) return cursor.fail(`a node is missing after ${quoteInput(cursor.word(-1).text)}`);
  if (/^\$.+\$$/.test(text)) return cursor.fail(`${quoteInput(text)} is TeX: write names and rounds as plain text`);
  const hint = actorNamed(text.toLowerCase()) === null ? '. "names" lists the nodes' : '';
  return cursor.fail(`${quoteInput(text)} is not a node; there are ${cursor.roster.list(cursor.roster.actors)}${hint}`);
}
