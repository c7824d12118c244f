/** The combinators of a parsing expression grammar over words. The first alternative that matches wins. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { StepRank } from '#protocols/kit/trace.ts';
import type { Roster } from './roster.ts';
import { quoteInput, type Word } from '#cluster/step-syntax/words.ts';

/** A warning about a step that was read. One with a `value` is void if another step names the same value. */
export interface Doubt {
  readonly message: string;
  readonly value?: string;
}

/** What the rules have read so far. */
export interface Found {
  /** The subject, or the senders of a message. */
  readonly from?: readonly NodeId[];
  readonly to?: readonly NodeId[];
  /** In place of `to`: all other servers, whichever they are when the step is played. */
  readonly isToAll?: true;
  /** The nodes that the line calls leaders. */
  readonly leaders?: readonly NodeId[];
  readonly operation?: object;
  readonly groups?: readonly (readonly NodeId[])[];
  readonly message?: string;
  readonly nth?: number;
  readonly rank?: StepRank;
  readonly value?: string;
  readonly slot?: number;
  /** The rank of the vote that a promise reports; `null` for no vote. */
  readonly reported?: StepRank | null;
  readonly erased?: true;
  /** A link is meant only from `from` to `to`. */
  readonly oneWay?: true;
  /** The value has neither quotes nor a word that introduces it. */
  readonly isBare?: true;
  /** The line says that a node sends or receives the message, which may have happened already. */
  readonly isNarrated?: true;
  /** The line counts nodes where it must name them. Only a failure has this. */
  readonly isVague?: true;
  /** The word that identifies the form has been read. */
  readonly hasVerb?: true;
  /** The position after the latest list of nodes. */
  readonly listEnd?: number;
  readonly doubts?: readonly Doubt[];
}

/** The furthest point at which a rule failed. */
export interface ParseFailure {
  readonly at: number;
  readonly found: Found;
  readonly problem?: string | undefined;
}

/** A text lists phrases, as in `crashes|goes down`. An array is a sequence. */
export type Rule = string | readonly Rule[] | ((cursor: Cursor) => boolean);

const phraseCache = new Map<string, string[][]>();

/** Returns the words of each phrase, the longest phrase first. */
function phrasesIn(rule: string): string[][] {
  let phrases = phraseCache.get(rule);
  if (phrases === undefined) {
    phrases = rule.split('|').map((phrase) => phrase.split(' '));
    phrases.sort((a, b) => b.length - a.length);
    phraseCache.set(rule, phrases);
  }
  return phrases;
}

export class Cursor {
  at = 0;
  found: Found = {};
  failure: ParseFailure = { at: 0, found: {} };
  /** The verbs that were expected and not found, for suggestions. */
  readonly missedVerbs: { readonly at: number; readonly phrases: string }[] = [];
  readonly words: readonly Word[];
  readonly roster: Roster;
  /** Whether a space alone may separate the nodes of a list. */
  readonly isLoose: boolean;

  constructor(words: readonly Word[], roster: Roster, isLoose: boolean) {
    this.words = words;
    this.roster = roster;
    this.isLoose = isLoose;
  }

  /** Outside the line, returns an empty word. */
  word(ahead = 0): Word {
    return this.words[this.at + ahead] ?? { text: '', key: '', before: '', inBrackets: false };
  }

  get isAtEnd(): boolean {
    return this.at >= this.words.length;
  }

  get quoted(): string {
    return quoteInput(this.word().text);
  }

  /** Applies a rule. If it fails, nothing is consumed. */
  match(rule: Rule): boolean {
    if (typeof rule === 'string') {
      const phrase = phrasesIn(rule).find((keys) => keys.every((key, ahead) => this.word(ahead).key === key));
      this.at += phrase?.length ?? 0;
      return phrase !== undefined;
    }
    const { at, found } = this;
    if (typeof rule === 'function' ? rule(this) : rule.every((part) => this.match(part))) return true;
    this.at = at;
    this.found = found;
    return false;
  }

  /** Consumes `count` words, and records what they say. */
  take(count: number, found: Found = {}): true {
    this.at += count;
    this.found = { ...this.found, ...found };
    return true;
  }

  warn(doubt: Doubt): true {
    return this.take(0, { doubts: [...(this.found.doubts ?? []), doubt] });
  }

  /** Records why the current word does not fit. The first reason at the furthest word is kept. */
  fail(problem?: string, more?: Found): false {
    const { at, found, failure } = this;
    if (at > failure.at || (at === failure.at && failure.problem === undefined))
      this.failure = { at, found: more ? { ...found, ...more } : found, problem };
    return false;
  }
}

export function either(...rules: Rule[]): Rule {
  return (cursor) => rules.some((rule) => cursor.match(rule));
}

export function optional(...sequence: Rule[]): Rule {
  return either(sequence, []);
}

/** Matches the rules in any order, until none does. Each must consume a word. */
export function anyOf(...rules: Rule[]): Rule {
  const one = either(...rules);
  return (cursor) => {
    while (!cursor.isAtEnd && cursor.match(one));
    return true;
  };
}

/** Matches only while a field is unset, so that no word overwrites another. */
export function once(field: keyof Found, ...sequence: Rule[]): Rule {
  return (cursor) => cursor.found[field] === undefined && cursor.match(sequence);
}

export function has(field: keyof Found): Rule {
  return ({ found }) => found[field] !== undefined;
}

export function set(found: Found): Rule {
  return (cursor) => cursor.take(0, found);
}

/** The phrases that identify a form. An error after them shows that form. */
export function verb(...lists: string[]): Rule {
  const phrases = lists.join('|');
  return (cursor) => {
    const isThere = cursor.match(phrases);
    if (isThere) cursor.take(0, { hasVerb: true });
    else cursor.missedVerbs.push({ at: cursor.at, phrases });
    // If the next rule fails without a reason, the error belongs here.
    cursor.fail();
    return isThere;
  };
}

export const inBrackets: Rule = (cursor) => cursor.word().inBrackets;

export const end: Rule = (cursor) => cursor.isAtEnd || cursor.fail();
