/** What a node wants, in one line that stays on its island. Pure. */
import { shortened } from '../model/words.ts';
import type { NodeCard } from './cards.ts';
import type { Form } from './look.ts';

/** Letters that have room in the line (plate.css), and in smaller type. */
const LETTERS: Record<Form, { readonly usual: number; readonly tight: number }> = {
  full: { usual: 17, tight: 20 },
  medium: { usual: 12, tight: 14 },
  small: { usual: 10, tight: 10 },
  tiny: { usual: 10, tight: 10 },
};
/** The same in a presentation, where type is never smaller. */
const LETTERS_LARGE: Record<Form, number> = { full: 20, medium: 12, small: 8, tiny: 8 };
/** Letters of a value that a badge on the rim shows at least. */
const BADGE = 8;
const WORD = 'wants '.length;
const ARROW = ' → '.length;

interface WishLine {
  /** It begins with the word. */
  readonly word: boolean;
  /** In smaller type. */
  readonly tight: boolean;
  /** What is struck out; empty for nothing. */
  readonly own: string;
  readonly asked: string;
}

/** A long line is set smaller; then two values lose the word; then they are cut short. */
export function wishLine({ wish, instead, values = '' }: Pick<NodeCard, 'wish' | 'instead' | 'values'>, form: Form, large = false): WishLine {
  const tight = large ? LETTERS_LARGE[form] : LETTERS[form].tight;
  const usual = Math.min(tight, LETTERS[form].usual);
  if (instead === '') {
    const before = form === 'full' || WORD + wish.length <= usual ? WORD : 0;
    return { word: before > 0, tight: before + wish.length > usual, own: '', asked: shortened(distinct(wish, values, tight - before), tight - before) };
  }
  const both = wish.length + ARROW + instead.length;
  const word = form === 'full' && WORD + both <= tight;
  const room = tight - ARROW;
  const [own, other] = both > tight ? withoutSameStart(wish, instead, Math.floor(room / 2)) : [wish, instead];
  const asked = shortened(other, Math.max(Math.ceil(room / 2), room - own.length));
  return { word, tight: (word ? WORD : 0) + both > usual, own: shortened(own, room - [...asked].length), asked };
}

/** Of a value that is too long for so many letters, the part that tells it from the others on the stage. */
export function distinct(value: string, values: NodeCard['values'] = '', letters = BADGE): string {
  if (value.length <= letters) return value;
  const parts = values.split('\n').flatMap((other) => (other === value ? [] : [withoutSameStart(value, other, letters)[0]]));
  return parts.reduce((least, part) => (part.length < least.length ? part : least), value);
}

/** Two values that would look the same in so many letters, from where they differ: from the start of that word, if it is near. */
function withoutSameStart(one: string, other: string, letters: number): [string, string] {
  const [a, b] = [[...one], [...other]];
  let same = 0;
  while (same < Math.min(a.length, b.length) - 1 && a[same] === b[same]) same++;
  if (same < letters - 1) return [one, other];
  const earliest = same - Math.max(0, letters - 3);
  const word = a.lastIndexOf(' ', same - 1) + 1;
  const from = word >= earliest ? word : earliest;
  // Dots at both ends would leave room for one letter.
  const dots = letters < 4 && Math.max(a.length, b.length) - from >= letters ? '' : '…';
  return [dots + a.slice(from).join(''), dots + b.slice(from).join('')];
}
