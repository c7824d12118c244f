import type { ChosenWorld, World } from '#cluster/world/world.ts';
import {
  isAborted,
  rankPhrase,
  readable,
  slotWord as slotWordOf,
  type Face,
  type ShownRank,
} from '#protocols/kit/face/face.ts';
import { nameOf, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { swapText, textOfOperation, wordOf } from '#protocols/log-service/command.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import { commandIn } from '#protocols/log-service/read-command.ts';
import { capital } from '#util/format.ts';
import { graphemesOf, shortened } from '#util/graphemes.ts';

export { isAborted, rankPhrase, readable, shortened };

export function slotWord(protocol: Pick<AnyProtocol, 'name' | 'slotName'>, count = 1): string {
  return slotWordOf(faceOf(protocol), protocol, count);
}

export function chosenWord(protocol: Pick<AnyProtocol, 'name' | 'slotName'>, count = 1): string {
  if (faceOf(protocol).entries !== undefined) return slotWord(protocol, count);
  return count === 1 ? 'value' : 'values';
}

export function decisionsText(protocol: Pick<AnyProtocol, 'name' | 'slotName'>): string {
  return capital(`${faceOf(protocol).words.chosen} ${chosenWord(protocol, 2)}`);
}

/** Returns the words of `rankPhrase` that precede the term number, which is shown separately as a tag. */
export function beforeRank(rank: ShownRank, before: 'with' | 'in'): string {
  return rankPhrase(rank, before).slice(0, -rank.text.length);
}

/** A plain word can start a sentence without quotation marks. */
export function isPlainWord(value: string): boolean {
  return /^[a-z]+( [a-z]+)?$/.test(value);
}

/** Whether a value is short enough for a one-line headline. */
export function isBrief(value: string): boolean {
  return /^[\w -]{1,12}$/.test(value);
}

export function fateOf(face: Face, value: string): { readonly value: string; readonly fate: string } {
  return face.outcome?.(value) ?? { value, fate: face.words.chosen };
}

/**
 * Returns ` in instance 2` if slots are decided independently. Without it, a second decision would seem to overturn the
 * first.
 */
export function inSlotText(
  protocol: Pick<AnyProtocol, 'name' | 'slotName' | 'leaders'>,
  { slot, rank }: Pick<ChosenWorld, 'slot' | 'rank'>,
): string {
  return slot > 1 && rank !== null && !protocol.leaders ? ` in ${slotWord(protocol)} ${slot}` : '';
}

export function withoutClient(face: Face, value: string): string {
  const command = commandIn(face, value);
  return command?.type === 'operation' ? textOfOperation(command.operation) : readable(face, value);
}

const assignment = ({ key, value }: { key: string; value: string }, sign = ' = '): string =>
  wordOf(key) + sign + wordOf(value);

/** Like `withoutClient`, and a `put` is just `x = 1`. */
export function bareCommand(face: Face, value: string): string {
  const command = commandIn(face, value);
  return command?.type === 'operation' && command.operation.type === 'put'
    ? assignment(command.operation)
    : withoutClient(face, value);
}

/** Returns a command without its client and verb, such as `x=1`, or `#3: x=1` in transaction 3. */
export function briefCommand(face: Face, value: string): string {
  if (face.isOpaque) return face.briefValue?.(value) ?? readable(face, value);
  const command = commandIn(face, value);
  if (command?.type === 'members') return command.old ? 'joint' : `members: ${command.members.length}`;
  if (command?.type !== 'operation') return value;
  const { client, operation } = command;
  switch (operation.type) {
    case 'begin':
      return `${nameOf(client)} begin`;
    case 'put':
      return assignment(operation, '=');
    case 'write':
      return `#${operation.transaction}: ${assignment(operation, '=')}`;
    case 'cas':
      return swapText(operation);
    default:
      return textOfOperation(operation);
  }
}

function operationClause(operation: Operation): string {
  switch (operation.type) {
    case 'begin':
      return 'begins a transaction';
    case 'commit':
      return `ends transaction ${operation.transaction}`;
    case 'abort':
      return `aborts transaction ${operation.transaction}`;
    case 'write':
      return `writes ${assignment(operation)}`;
    case 'put':
      return `sets ${assignment(operation)}`;
    case 'get':
      return `reads ${wordOf(operation.key)}`;
    case 'cas':
      return `tries to swap ${swapText(operation)}`;
  }
}

/** A client's command as a clause (`c2 ends transaction 2`); `null` for any other value. */
export function commandClause(face: Face, value: string): string | null {
  const command = commandIn(face, value);
  return command?.type === 'operation' ? `${nameOf(command.client)} ${operationClause(command.operation)}` : null;
}

export function isMembershipChange({ protocol }: Pick<World, 'protocol'>, value: string): boolean {
  return protocolNamed(protocol).sortOf?.(value) === 'members';
}

/** Shortens a text with `…` in the middle: long values differ at their end as often as at their start. */
export function abridged(text: string, most: number): string {
  const letters = graphemesOf(text);
  const end = Math.floor((most - 1) / 2);
  return letters.length > most ? `${shortened(text, most - end)}${letters.slice(-end).join('').trimStart()}` : text;
}

/**
 * Drops the common prefix of two values that would look the same in `letters` letters, at a word boundary if one is
 * near.
 */
export function withoutSameStart(one: string, other: string, letters: number): [string, string] {
  const [a, b] = [graphemesOf(one), graphemesOf(other)];
  let same = 0;
  while (same < Math.min(a.length, b.length) - 1 && a[same] === b[same]) same++;
  if (same < letters - 1) return [one, other];
  const earliest = same - Math.max(0, letters - 3);
  const word = a.lastIndexOf(' ', same - 1) + 1;
  const from = word >= earliest ? word : earliest;
  // With fewer than four letters, an ellipsis at both ends would leave room for only one letter.
  const dots = letters < 4 && Math.max(a.length, b.length) - from >= letters ? '' : '…';
  return [dots + a.slice(from).join(''), dots + b.slice(from).join('')];
}
