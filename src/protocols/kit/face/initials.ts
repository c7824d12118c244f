import { shownNames } from '#util/names.ts';
import type { NodeId } from '../actors.ts';

const LETTERS_MAX = 3;

/** Ways to shorten a name, best first: Server1 to S1, Alice to Al, nodeA to nA. */
const FORMS: readonly ((letters: readonly string[], node: NodeId) => string)[] = [
  (letters) => letters[0]! + (/\d{1,2}$/.exec(letters.join(''))?.[0] ?? letters[1]!),
  (letters) => letters[0]! + letters.at(-1)!,
  (letters) => letters.slice(0, LETTERS_MAX).join(''),
  (letters, node) => `${letters[0]}·${node}`,
];

/** Returns a server's name in so few letters that it fits a small disc and differs from the others; `null` without one. */
export function initialsOf(node: NodeId): string | null {
  if (node > shownNames().length) return null;
  const names = shownNames().map((name) => name.match(/\P{M}\p{M}*/gu)!);
  const choices = FORMS.map((form) =>
    names.map((letters, at) => (letters.length <= LETTERS_MAX ? letters.join('') : form(letters, at + 1))),
  );
  return choices.find((all) => new Set(all).size === all.length)![node - 1] ?? null;
}
