/** The small words that the grammar, the printer and the check of names share. */
import { protocols, faceOf } from '#protocols/kits.ts';

export const EVERYONE = ['all', 'everyone', 'everybody'];
export const NOBODY = ['nobody', 'none'];
export const SELF = ['itself', 'self', 'herself', 'himself'];
export const PREPOSITIONS = ['to', 'with', 'from', 'in', 'at', 'for'];
export const SLOT_WORDS = ['instance', 'slot'];
export const RANK_WORDS = [
  ...new Set(['round', 'number', 'proposal', ...protocols.map((protocol) => faceOf(protocol).words.rank)]),
].filter((word) => word !== '');
/** Words that a sentence needs and a step does not. */
export const FILLERS = ['the', 'its', 'request', 'requests', 'message', 'messages', 'only', 'again', 'and', 'of'];
/** These may follow the name of a message: `accept msg`. */
export const MESSAGE_NOUNS = ['msg', 'msgs', 'req', 'rpc', 'packet', 'packets'];
/** How slides write that there is no value. */
export const NO_VALUE_WORDS = ['nothing', 'none', 'null', 'nil', '⊥', '∅', 'ø', '-', '–', '—', '_'];
export const LEAD_INS = ['then', 'now', 'later', 'next', 'finally', 'meanwhile', 'so'];

/** No node can have one of these names. Saved files may use any other, so this set must not grow. */
const KEYWORDS = new Set([
  ...['value', 'timer', 'that', 'is', 'chosen'],
  ...PREPOSITIONS,
  ...SLOT_WORDS,
  ...RANK_WORDS,
  ...FILLERS,
]);

export function wordKey(text: string): string {
  return text.normalize('NFKC').toLowerCase();
}

export function isKeyword(text: string): boolean {
  return KEYWORDS.has(wordKey(text));
}

const REMARK = new RegExp(
  `^(?:${LEAD_INS.join('|')}|late|early|also|too|just|back|out|twice|not|never|it|lost|dropped|delayed|\\p{L}{4,}ly)$`,
  'u',
);

/** Whether a word is more likely a remark on a message than its value, as in `sends accept late`. */
export function isRemark(text: string): boolean {
  return REMARK.test(wordKey(text)) || MESSAGE_NOUNS.includes(wordKey(text));
}
