/** The rules for ROUND, VALUE, MESSAGE and the slot of a step. */
import { TEXT_LENGTH_MAX } from '#protocols/kit/protocol.ts';
import { STEP_ROUND_MAX } from '#protocols/kit/trace.ts';
import { didYouMean } from '#util/spelling.ts';
import { STEP_SLOT_MAX } from '#cluster/step-syntax/step-schema.ts';
import { doubtNumber, namedNode } from './nodes.ts';
import { anyOf, either, once, optional, type Cursor, type Rule } from './rules.ts';
import {
  FILLERS,
  isKeyword,
  isRemark,
  MESSAGE_NOUNS,
  PREPOSITIONS,
  RANK_WORDS,
  SLOT_WORDS,
} from '#cluster/step-syntax/vocabulary.ts';
import { CLOSING, COMMA, OPENING, quoteInput, joinWords, type Word } from '#cluster/step-syntax/words.ts';

const preposition = optional('in|with|at|for', optional('the|its'));
const afterSpace: Rule = (cursor) => cursor.word().before.trim() === '';
/** Tells `v=1` and `v 1` from the pair `(v, 1)`. */
const noComma: Rule = (cursor) => !COMMA.test(cursor.word().before) && !CLOSING.test(cursor.word().before);
const assigned: Rule = (cursor) => /[=:]/.test(cursor.word().before);

export const filler: Rule = FILLERS.join('|');

/** In `P1 sends A prepare`, A is a node. */
export const article = optional(
  (cursor) => cursor.word().text !== 'A' || cursor.roster.node('A') === null || !/\p{Ll}/u.test(cursor.word(-1).text),
  'a|an|the|its|their',
);

export const slot = once(
  'slot',
  preposition,
  (cursor) => cursor.match(SLOT_WORDS.join('|')) || cursor.match(cursor.roster.protocol.slotName),
  (cursor) => {
    const number = Number(cursor.word().key);
    if (Number.isInteger(number) && number >= 1 && number <= STEP_SLOT_MAX) return cursor.take(1, { slot: number });
    const other = cursor.isAtEnd ? '' : `, not ${cursor.quoted}`;
    return cursor.fail(`the ${cursor.word(-1).text} must be a whole number from 1${other}`);
  },
);

export function roundRangeText(round: number | string): string {
  return `a round is a number from 1 to ${STEP_ROUND_MAX.toLocaleString('en')}, not ${round}`;
}

const RANK = /^#?(-?\d+)(?:\.(.+))?$/;

/** Reads `3`, `3.1` or `3.P1`. */
function rankNumber(field: 'rank' | 'reported'): Rule {
  return (cursor) => {
    const [, digits, owner] = RANK.exec(cursor.word().key) ?? [];
    if (digits === undefined) return false;
    const round = Number(digits);
    if (round < 0 || round > STEP_ROUND_MAX) return cursor.fail(roundRangeText(digits));
    if (owner === undefined) return cursor.take(1, { [field]: { round } });
    const node = cursor.roster.scope.nodes.find((one) => String(one) === owner) ?? cursor.roster.node(owner);
    if (node === null) return cursor.fail(`${cursor.word().text} must end in the number of a node`);
    doubtNumber(cursor, owner, digits);
    return cursor.take(1, { [field]: { round, node } });
  };
}

/** Whether the current word follows a list of nodes, where it is more likely a mistyped node than anything else. */
function followsList({ at, found, words }: Cursor): boolean {
  return found.listEnd !== undefined && words.slice(found.listEnd, at).every(({ key }) => FILLERS.includes(key));
}

const rankWord = RANK_WORDS.join('|');
const rankVariable = either(['n|b', noComma], ['id|r|rnd|bal|seq|num|proposalid|proposal_id', assigned]);
const rankMark = either(
  [preposition, rankWord, anyOf(rankWord, 'id'), optional(rankVariable)],
  rankVariable,
  ['with|at|in', rankVariable, assigned],
  'in',
  (cursor) => !followsList(cursor) || OPENING.test(cursor.word().before) || cursor.match(assigned),
);

/** Reads the owner in `n=(3, P1)` and in `((3, P1), red)`. */
const pairedOwner: Rule = (cursor) => {
  const [round, next] = [cursor.word(-1), cursor.word(1)];
  const isNamed = /=\s*[(<⟨]/.test(round.before) && cursor.word(-2).key !== 'proposal';
  const isNested = /\(\s*[(<⟨]/.test(round.before) && next.inBrackets;
  const node = namedNode(cursor);
  const isLast = cursor.word().inBrackets && (next.text === '' || CLOSING.test(next.before));
  return (isNamed || isNested) && isLast && node !== null && cursor.take(1, { rank: { node, ...cursor.found.rank! } });
};

export const rank = once('rank', rankMark, rankNumber('rank'), optional(pairedOwner));
export const reportedRank = once(
  'reported',
  optional('from'),
  either(['na|n_a|vrnd|accepted_n', assigned], rankMark),
  rankNumber('reported'),
);

/** In an accept without another value, the `b` of `b 1` or `b=1` may be meant as one. */
export const doubtLetter: Rule = (cursor) => {
  const { words, found } = cursor;
  const at = words.findIndex(
    ({ key }, index) =>
      ['b', 'r'].includes(key) &&
      /^[\s=]+$/.test(words[index + 1]?.before ?? '') &&
      words[index + 1]!.key === String(found.rank?.round),
  );
  if (at < 0 || found.value !== undefined) return true;
  return cursor.warn({
    message: `${quoteInput(joinWords(words.slice(at, at + 2)))} was read as the round. Write the number alone, or put a value in quotes`,
  });
};

/** `proposal` without a number, as in `sends accept for its proposal`. */
export const rankNoun = once('rank', preposition, rankWord);

/** Punctuation, arrows, ticks and bullets are no values. An emoji is one. */
function canBeValue({ key, text }: Word): boolean {
  if (key === '') return text !== '';
  return !['→', '←'].includes(key) && /[\p{L}\p{N}\p{Sc}\p{Cs}⊥⊤∅★♠-♧\u{1F300}-\u{1FAFF}]/u.test(text);
}

/** Returns the number of words of the value here: two for `x=1`, and none if there is no value. */
function valueLength(cursor: Cursor): number {
  if (!canBeValue(cursor.word())) return 0;
  const next = cursor.word(1);
  return /^\s*:?=\s*$/.test(next.before) && canBeValue(next) && !isKeyword(next.key) ? 2 : 1;
}

const STRAY_SIGN = /^[^\p{L}\p{N}\p{So}\p{Sc}_⊥⊤∅](?!\d)|[-–—.…?*~/\\^•✓✔✗✘]$/u;

function takeValue(cursor: Cursor, length: number, isDoubtful = false): boolean {
  if (length === 0) return cursor.fail(cursor.isAtEnd ? undefined : `${cursor.quoted} is not a value`);
  // Packets cannot carry a lone surrogate.
  const value = joinWords(cursor.words.slice(cursor.at, cursor.at + length))
    .trim()
    .replace(/\p{Surrogate}/gu, '\uFFFD');
  if (value === '' || value.length > TEXT_LENGTH_MAX)
    return cursor.fail(`a value has 1 to ${TEXT_LENGTH_MAX} characters`);
  if (cursor.word().key !== '' && (isDoubtful || STRAY_SIGN.test(value)))
    cursor.warn({ value, message: `${quoteInput(value)} was read as the value. If it is one, put it in quotes` });
  return cursor.take(length, { value });
}

const oneValue: Rule = (cursor) => !PREPOSITIONS.includes(cursor.word().key) && takeValue(cursor, valueLength(cursor));

/** After `for`, a value may have several words. One of them may also be a stray word, hence the warning. */
const longValue: Rule = (cursor) => {
  const isPart = (word: Word): boolean =>
    /^\p{L}/u.test(word.key) && !isKeyword(word.key) && cursor.roster.node(word.text) === null;
  const continues = (ahead: number): boolean =>
    isPart(cursor.word(ahead)) &&
    cursor.word(ahead).before.trim() === '' &&
    !cursor.word(ahead + 1).before.includes('=');
  let length = 1;
  while (continues(length)) length++;
  return length > 1 && /^[\p{L}\p{N}]/u.test(cursor.word().key) && takeValue(cursor, length, true);
};

const valueVariable = either(
  ['v|val|va|v_a|vval|accepted_v', assigned],
  ['v', noComma, (cursor) => !isKeyword(cursor.word().key)],
);

/** A value that a word introduces: `for red`, `with value red`, `v=red`. */
export const namedValue = once(
  'value',
  either(
    [preposition, 'value|value is|value of', either([valueVariable, oneValue], oneValue)],
    [preposition, valueVariable, oneValue],
    ['for', either(longValue, oneValue)],
  ),
);

/** A value that only its place identifies. @param isDoubtful whether the word may well be something else */
export function bareValue(isDoubtful: (cursor: Cursor) => boolean = () => false): Rule {
  return once('value', (cursor) => {
    const { key, inBrackets, before } = cursor.word();
    const length = valueLength(cursor);
    const endsPair = inBrackets && COMMA.test(before) && !cursor.word(1).inBrackets;
    const startsPair = OPENING.test(before) && cursor.word(1).inBrackets && RANK.test(cursor.word(1).key);
    const isMisplaced = (isKeyword(key) && !endsPair) || (followsList(cursor) && !startsPair && key !== '');
    // A rank that was refused must not pass for a value.
    const isBadRank = RANK.test(key) && cursor.found.rank === undefined && cursor.failure.at === cursor.at;
    if (length === 0 || isMisplaced || (isBadRank && cursor.failure.problem !== undefined)) return false;
    if (key !== '') cursor.take(0, { isBare: true });
    return takeValue(cursor, length, isDoubtful(cursor) || (length === 2 && key === 'n'));
  });
}

/** The value of a message. A word after its brackets, as in `accept(1) fails`, is probably a remark. */
export const carriedValue = bareValue((cursor) => {
  const { text, before, inBrackets } = cursor.word();
  return isRemark(text) || /['’]s$/.test(text) || (CLOSING.test(before) && (!inBrackets || OPENING.test(before)));
});

/** A prepare carries no value, so only `(1, red)` is clear without `for`. `(1, P1)` and `(1, 4)` may be ranks. */
export const bareWantedValue = bareValue((cursor) => {
  const { text, before, inBrackets } = cursor.word();
  const isPaired = inBrackets && (COMMA.test(before) || cursor.word(1).inBrackets);
  return !isPaired || isRemark(text) || cursor.roster.node(text) !== null;
});

/** Consumes words that have a place in a sentence but none in the step, and says so. */
export function unchecked(...sequence: Rule[]): Rule {
  return (cursor) => {
    const { at, found } = cursor;
    cursor.found = {};
    if (!cursor.match(sequence)) return false;
    cursor.found = found;
    const text = quoteInput(joinWords(cursor.words.slice(at, cursor.at)));
    return cursor.warn({ message: `${text} is not checked. Leave it out, or put it after a #` });
  };
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth'];

export const ordinal = optional(optional('oldest'), (cursor) => {
  const { key } = cursor.word();
  const nth = Number(/^([1-9]\d{0,5})(?:st|nd|rd|th)$/.exec(key)?.[1] ?? ORDINALS.indexOf(key) + 1);
  return cursor.take(Math.min(nth, 1), nth > 1 ? { nth } : {});
});

export const messageNoun = optional(afterSpace, MESSAGE_NOUNS.join('|'));

/** The name of a message. @param only the kinds that fit; by default all */
export function kind(...only: string[]): Rule {
  const name: Rule = (cursor) => {
    const { roster } = cursor;
    // Without a verb or an owner before it, no message need be meant here.
    const isExpected = cursor.found.hasVerb || /['’]s$/.test(cursor.word(-1).key);
    if (cursor.isAtEnd) return cursor.fail(isExpected ? 'the message is missing' : undefined);
    const [{ text }, next] = [cursor.word(), cursor.word(1)];
    // A user's program names its own messages, but `A cannot reach C` is about a link.
    if (roster.protocol.labelOf !== undefined && !(roster.hasPhases && only.length > 0))
      return text !== '' && !/^can(not|['’]t)?$/i.test(text) && cursor.take(1, { message: text, hasVerb: true });
    const isCompound = /^\p{L}{2}/u.test(next.key) && next.before.trim() === '';
    const joined = isCompound ? roster.kind(`${text} ${next.text}`) : undefined;
    // In `accept ed`, the second word is a value.
    const message =
      only.length > 0 && roster.kind(text) !== undefined ? roster.kind(text) : (joined ?? roster.kind(text));
    if (message === undefined) {
      if (only.length > 0) cursor.missedVerbs.push({ at: cursor.at, phrases: only.join('|') });
      if (!isExpected) return false;
      return cursor.fail(
        `${cursor.quoted} is not a message; there are ${roster.kinds.join(', ')}${didYouMean(text, roster.kinds)}`,
      );
    }
    if (only.length > 0 && !only.includes(message)) return false;
    return cursor.take(message === joined ? 2 : 1, { message, hasVerb: true });
  };
  return [name, messageNoun];
}
