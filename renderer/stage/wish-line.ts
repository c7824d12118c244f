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
export function wishLine({ wish, instead }: Pick<NodeCard, 'wish' | 'instead'>, form: Form): WishLine {
  const { usual, tight } = LETTERS[form];
  if (instead === '') {
    const before = form === 'full' || WORD + wish.length <= usual ? WORD : 0;
    return { word: before > 0, tight: before + wish.length > usual, own: '', asked: shortened(wish, tight - before) };
  }
  const both = wish.length + ARROW + instead.length;
  const word = form === 'full' && WORD + both <= tight;
  const room = tight - ARROW;
  const asked = shortened(instead, Math.max(Math.ceil(room / 2), room - wish.length));
  return { word, tight: (word ? WORD : 0) + both > usual, own: shortened(wish, room - [...asked].length), asked };
}
