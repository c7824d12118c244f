/**
 * Words a stored reply, violation or crash for a person to read. Such a text is digested, and cannot change. Any of them
 * can quote a request, a member or a record, so the numbers of sessions and disks are taken out only here.
 */
import { usesReleasedWording } from '#util/released-wording.ts';
import { namedText } from './named-text.ts';

export type Rewordings = readonly (readonly [pattern: RegExp, words: string])[];

const QUOTED = /("(?:[^"\\]|\\.)*")/;
const REQUEST = String.raw`\b(c\d+)\.\d+#\d+`;
const OPERATION = String.raw` (?=(?:begin|write|commit|abort|get|put|cas)\b)`;
const QUOTED_COMMAND = RegExp(`^"${REQUEST}${OPERATION}`);

const BOOKKEEPING: Rewordings = [
  [RegExp(`${REQUEST}${OPERATION}`, 'g'), '$1’s '],
  [RegExp(`${REQUEST}(?= was given| already had| had been given)`, 'g'), '$1'],
  [RegExp(REQUEST, 'g'), 'a request of $1'],
  [/\b(n\d+)@\d+/g, '$1 (new disk)'],
  [/\boperation \d+ of this session was over before operation \d+/, 'the client has already made a later request'],
  [/\ba disk (?:of incarnation|from start) \d+(?:, a member’s|, of a member)?/, 'the record of its new disk'],
];

function plainValue(quoted: string): string {
  return quoted.startsWith('"members ')
    ? quoted.replaceAll(/@\d+/g, ' (new disk)')
    : quoted.replace(QUOTED_COMMAND, '"$1: ');
}

/**
 * Like `namedText`, but also without bookkeeping. The user's values, which are quoted, stay as they are.
 * @param more further rewordings of the text between the quotations
 */
export function plainText(text: string, more: Rewordings = []): string {
  if (usesReleasedWording()) return namedText(text);
  const reworded = (part: string): string =>
    [...more, ...BOOKKEEPING].reduce((own, [pattern, words]) => own.replace(pattern, words), part);
  const parts = text.split(QUOTED).map((part, at) => (at % 2 === 0 ? reworded(part) : part));
  const firstOf = new Map<string, string>();
  const distinct = (quoted: string): string => {
    const plain = plainValue(quoted);
    if (!firstOf.has(plain)) firstOf.set(plain, quoted);
    // Two requests of one client can differ in their numbers alone.
    return firstOf.get(plain) === quoted || !QUOTED_COMMAND.test(quoted) ? plain : `${plain} (another request)`;
  };
  // A quoted change of members is recognised by its stored form, so it is named first.
  return namedText(parts.join('')).replaceAll(RegExp(QUOTED, 'g'), distinct);
}
