/**
 * Tells prose from a step that cannot be read. Skipping a step would grade an answer that nobody gave, so a doubtful
 * line counts as a step.
 */
import { closestName } from '#util/spelling.ts';
import { FORMS } from './forms.ts';
import { withoutLabel } from './labels.ts';
import { readingIn, STEP_LENGTH_MAX } from './parse.ts';
import { Roster, type StepScope } from './roster.ts';
import { Cursor } from './rules.ts';
import { EVERYONE, isKeyword, LEAD_INS, MESSAGE_NOUNS } from '#cluster/step-syntax/vocabulary.ts';
import { wordsOf, type Word } from '#cluster/step-syntax/words.ts';

const REMARK_LABEL =
  /^(?:names?|authors?|students?|group|team|partners?|date|course|title|task|goal|question|hw|homework|explanation|notes?|reason(?:ing)?|remarks?|comments?|why|result|conclusion|idea|summary|ps)$/;
/** Words that begin a reason or a consequence. */
const CONNECTIVE = /^(?:because|since|so|therefore|thus|hence|which|why|although|if|whether|how)$/;
/** Words that tell how things are, or what did not happen. */
const STATIVE =
  /^(?:never|not|no|still|already|has|have|had|was|were|would|could|must|should|cannot|\w+n['’]t|holds?|keeps?|knows?|lacks?|remains?|stays?|thinks?|believes?|needs?)$/;
/** Verbs that the forms read without `verb`, and so do not report. */
const MORE_VERBS = ['becomes', 'asked', 'asks', 'puts', 'writes', 'reads', 'appends', 'chosen'];
/** A wrong or doubled name. `a`, `I` and `Q1` have other uses. */
const NAME_LIKE = /^(?![aIiQ])([A-Za-z])\1?\d{0,2}$/;
/** Words for a write or a value, and for what can become of one. */
const VALUE_NOUN = /^(?:writes?|entry|entries|values?|commands?|operations?|updates?|keys?|data)$/;
const FATE =
  /^(?:lost|gone|overwritten|replaced|dropped|discarded|committed|chosen|decided|learned|adopted|accepted|survives?)$/;
const PASSIVE = /^(?:is|are|was|were|be|been|gets?|got)$/;
/** Words for what a step acts on, besides the names of nodes, roles and messages. */
const STEP_NOUN =
  /^(?:messages?|requests?|repl(?:y|ies)|responses?|answers?|acks?|votes?|heartbeats?|links?|network|partition)$/;
/** Quotes, tags, emphasis, table borders and colour codes, none of which must hide a step. */
const MARKUP = /<\/?[a-z]+\/?>|\\[a-z]+|\p{Cc}(?:\[[\d;]*m)?|["“”„‘«»`*_$\\]|^\s*['|]|['’|]\s*$/gu;
const LIST_MARK = /^\s*(?:step\s*\d|\(?\d{1,3}[.):]\s|[-*•–]\s)/i;
/** A step's verb is among its first words, and few steps are longer than this. */
const [VERB_REACH, REPAIR_WORDS_MAX] = [4, 14];
const WORD_LENGTH_MAX = 30;

export class ProseFinder {
  readonly #roster: Roster;
  readonly #node: Word;
  /** The verbs that can follow a node, and all verbs. */
  readonly #nodeVerbs: readonly string[];
  readonly #verbs: readonly string[];
  /** The verbs, and the other words of the forms' examples. */
  readonly #known: readonly string[];

  constructor(scope: StepScope) {
    const roster = (this.#roster = new Roster(scope));
    this.#node = wordsOf(roster.name(roster.proposers[0] ?? 1))[0]!;
    this.#nodeVerbs = [...verbsAfter([this.#node], roster), ...MORE_VERBS];
    this.#verbs = [...this.#nodeVerbs, ...verbsAfter([], roster)];
    const used = FORMS.flatMap(({ examples }) => examples.join(' ').match(/[a-z]{2,}/g) ?? []);
    this.#known = [...new Set([...this.#verbs, ...used])];
  }

  /**
   * @param at the index of a row that cannot be read
   * @param steps the indexes of the rows that were read
   */
  isProse(rows: readonly string[], at: number, steps: ReadonlySet<number>): boolean {
    const markOf = (row = '') => LIST_MARK.exec(row)?.[0].replace(/\d+/, '1');
    const mark = markOf(rows[at]);
    const isListed =
      mark !== undefined && [at - 1, at + 1].some((next) => steps.has(next) && markOf(rows[next]) === mark);
    if (isListed || /^[\s-]*\{/.test(rows[at]!)) return false;
    const words = this.#wordsIn(rows[at]!);
    if (words.length === 0) return true;
    if (this.#isAboutValue(words, rows)) return true;
    const colon = words.findIndex(({ before }, index) => index > 0 && before.includes(':'));
    if (REMARK_LABEL.test(words[0]!.key) && colon > 0) return !this.#isNearStep(words.slice(colon));
    const hasLabel = colon > 0 && !words.slice(0, colon).some((word) => this.#isNode(word));
    const parts = hasLabel ? [words, words.slice(colon)] : [words];
    if (parts.some((part) => this.#isNearStep(part))) return false;
    return isUnderHeading(rows, at, steps) || !parts.some((part) => this.#tellsAction(part));
  }

  #wordsIn(row: string): Word[] {
    const plain = row
      .slice(0, STEP_LENGTH_MAX)
      .replace(/\p{Cf}/gu, '')
      .replace(MARKUP, ' ');
    const [bare] = withoutLabel(plain, (word) => this.#roster.node(word) !== null);
    const words = wordsOf(bare!);
    return LEAD_INS.includes(words[0]?.key ?? '') ? words.slice(1) : words;
  }

  /** In prose, a number is a number, and `a` is an article. */
  #isNode({ text }: Word): boolean {
    return !/^(?:\d+|a)$/.test(text) && this.#roster.node(text) !== null;
  }

  /** Whether the words tell of a write or a value, name no node and no message, and are not one repair from a step. */
  #isAboutValue(words: readonly Word[], rows: readonly string[]): boolean {
    const roster = this.#roster;
    const keys = rows.flatMap((row) => row.slice(0, STEP_LENGTH_MAX).match(/\w+(?=\s*=)/g) ?? []);
    const isValue = ({ text, key }: Word): boolean => keys.includes(text) || VALUE_NOUN.test(key);
    const namesActor = (word: Word, at: number): boolean => {
      const { key } = word;
      const name = { ...word, text: word.text.replace(/['’]s$/, '') };
      if (this.#isNode(name)) return true;
      if (isValue(word)) return false;
      const isMessage = roster.kind(key) !== undefined || wordLike(word, roster.kinds) !== undefined;
      // In `all writes`, `all` is not the nodes, and in `is accepted`, `accepted` is not a message.
      const isAll = EVERYONE.includes(key) && words[at + 1]?.key !== 'time' && !isValue(words[at + 1] ?? word);
      const isFate = FATE.test(key) && at > 0 && words[at - 1]!.key !== 'the';
      const isActor = NAME_LIKE.test(name.text) || isAll || roster.role(key) !== undefined;
      return isActor || (isMessage && !isFate) || STEP_NOUN.test(key) || MESSAGE_NOUNS.includes(key);
    };
    const first = words[0]!;
    const lacksSubject = this.#verbs.includes(first.key) && !/^(?:put|writes?)$/.test(first.key);
    if (lacksSubject || /^\d/.test(first.key) || words.some(namesActor)) return false;
    const tellsFate = words.slice(1).some(({ key }) => FATE.test(key));
    // Where values are single words, only what becomes of one shows that it is a value.
    const isBareValue = roster.hasPhases && tellsFate && words.some(({ key }) => PASSIVE.test(key));
    if (!isBareValue && !words.some(isValue)) return false;
    // With a node as its subject, any `… is lost` would be near a step.
    return tellsFate ? !this.#isMistyped(words) && !this.#hasDamagedRank(words) : !this.#isNearStep(words);
  }

  /** Whether the words are a step but for the number of their rank or the `in` before it, too short to be respelled. */
  #hasDamagedRank(words: readonly Word[]): boolean {
    if (words.length > REPAIR_WORDS_MAX) return false;
    const trials = words.flatMap(({ key }, at) => (key.length <= 3 ? [words.toSpliced(at, 1, ...wordsOf(' in'))] : []));
    return [...trials, [...words, ...wordsOf(' 1')]].some((trial) => readingIn(trial, this.#roster));
  }

  /** Whether the words are a step once one of them is replaced by a similar word of the grammar, or split in two. */
  #isMistyped(words: readonly Word[]): boolean {
    if (words.length > REPAIR_WORDS_MAX) return false;
    const isKnown = (text: string): boolean =>
      this.#known.includes(text.toLowerCase()) || this.#roster.node(text.replace(/['’]s$/, '')) !== null;
    return words.some((word, at) => {
      const { text } = word;
      if (text.length > WORD_LENGTH_MAX || this.#isNode(word)) return false;
      const halves = Array.from({ length: text.length }, (_, cut) =>
        [cut, cut + 1].map((rest) => [text.slice(0, cut), text.slice(rest)]),
      ).flat();
      const repairs = [
        ...this.#known.filter(
          (known) => Math.abs(known.length - text.length) <= 1 && closestName(known, [text]) !== undefined,
        ),
        ...halves.filter((two) => two.every(isKnown)).map((two) => two.join(' ')),
      ];
      return repairs.some((repair) =>
        readingIn(words.toSpliced(at, 1, ...wordsOf(word.before + repair)), this.#roster),
      );
    });
  }

  /** Whether the words are a step after one repair: of their tense, their subject or their spelling. */
  #isNearStep(words: readonly Word[]): boolean {
    if (words.length > REPAIR_WORDS_MAX) return false;
    const trials = [
      words.filter(({ key }) => key !== 'has' && key !== 'have'),
      words.with(0, this.#node),
      [this.#node, ...words],
      [...words, this.#node],
      [this.#node, ...wordsOf(' is asked to'), ...words],
    ];
    return trials.some((trial) => readingIn(trial, this.#roster)) || this.#isMistyped(words);
  }

  /** Whether the first clause says that somebody does something, or continues the line before. */
  #tellsAction(words: readonly Word[]): boolean {
    const cut = words.findIndex(({ key }) => CONNECTIVE.test(key));
    const clause = cut < 0 ? words : words.slice(0, cut);
    const isNode = (word: Word): boolean => this.#isNode(word) || EVERYONE.includes(word.key);
    const nodes = clause.filter(isNode);
    const [subject] = clause;
    if (subject === undefined) return false;
    // A wrong name is still a subject.
    const hasSubject = this.#isNode(subject) || NAME_LIKE.test(subject.text) || /^(?:\d\d?|a)$/.test(subject.text);
    const isFiller = ({ key }: Word): boolean => key !== 'that' && (isKeyword(key) || key === 'by' || key === 'are');
    const start = clause.findIndex((word, at) => !(at === 0 && hasSubject) && !isNode(word) && !isFiller(word));
    if (start < 0) return nodes.length > 0;
    const next = clause[start]!;
    const isAboutLink = clause.some(({ key }) => key === 'reach' || key === 'hear');
    const isStative = !isAboutLink && clause.some(({ key }) => STATIVE.test(key));
    const isDirected = clause.some(
      (word, at) => isNode(word) && /^(?:to|by|with|from|→)$/.test(clause[at - 1]?.key ?? ''),
    );
    if (isStative && !(hasSubject && this.#nodeVerbs.includes(next.key)))
      return isDirected && !clause.some(({ key }) => /^(?:never|not|no|\w+n['’]t)$/.test(key));
    const tellsChoice = clause.slice(0, 3).some(({ key }) => key === 'chosen' || key === 'decided');
    if (isDirected || tellsChoice) return true;
    const hasVerb = clause.slice(0, VERB_REACH).some(({ key }) => this.#verbs.includes(key));
    if (hasSubject) {
      // As in `A short answer` and `3 May`.
      const isDeterminer = start === 1 && /^(?:a|\d+)$/.test(subject.key) && !/(?:s|ed|ly)$/.test(next.key);
      if (isDeterminer)
        return hasVerb || isAboutLink || nodes.length > 1 || wordLike(next, this.#nodeVerbs) !== undefined;
      return cut < 0 || wordLike(next, this.#nodeVerbs) !== undefined;
    }
    const hasActor =
      nodes.length > 0 ||
      clause.some(({ key, text }) => NAME_LIKE.test(text) || this.#roster.role(key) || this.#roster.kind(key));
    if (hasVerb && hasActor) return true;
    const verbAfter = (at: number): string => clause.slice(at + 1).find(({ key }) => key !== 'is')?.key ?? '';
    // As in `In the very end, B crashes`.
    return clause.some(
      (word, at) =>
        this.#isNode(word) && (this.#nodeVerbs.includes(verbAfter(at)) || this.#isNearStep(clause.slice(at))),
    );
  }
}

/** Returns the first word of each verb phrase that the forms expect after these words. */
function verbsAfter(words: readonly Word[], roster: Roster): string[] {
  const cursor = new Cursor(words, roster, false);
  for (const rule of FORMS.flatMap(({ spellings }) => spellings)) cursor.match(rule);
  const verbs = cursor.missedVerbs
    .flatMap(({ at, phrases }) => (at === words.length ? phrases.split('|') : []))
    .map((phrase) => phrase.replace(/^(?:(?:is|are|was|then|no|longer) )+/, '').split(' ')[0]!);
  return [...new Set(verbs)].filter((verb) => !['to', 'answer'].includes(verb));
}

/** Returns the word of the list that was typed, or mistyped. */
function wordLike({ key }: Word, list: readonly string[]): string | undefined {
  if (list.includes(key)) return key;
  return key.length < 3
    ? undefined
    : closestName(
        key,
        list.filter((word) => word.length <= key.length + 1),
      );
}

/** Whether a row comes after the last step, and under a line such as `Explanation:`. */
function isUnderHeading(rows: readonly string[], at: number, steps: ReadonlySet<number>): boolean {
  return rows
    .slice(Math.max(...steps) + 1, at)
    .some((row) => /^[\s#*]*(?:explanation|reasoning|reason|why|conclusion)[\s*]*(?:[:?]|$)/i.test(row));
}
