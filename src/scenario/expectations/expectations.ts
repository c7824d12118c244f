/** Parses expectations such as `never two values` or `n5 learns within 5 s after heal`. expect.ts evaluates them. */
import type { Pattern } from '#cluster/script/patterns.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import {
  conditionForms,
  ConditionError,
  formPattern,
  formsLike,
  nodeOf,
  withIds,
  quotesText,
  readCondition,
} from './conditions.ts';
import type { Occurrence, ConditionVocabulary } from './conditions.ts';
import { looksExact } from './exact-expectations.ts';
import { TIME_MAX_US, timeUs } from '../quantity.ts';
import { ambiguity } from '#util/spelling.ts';
import type { PlacedRemark } from '#cluster/run-file/error.ts';

export type ExpectationSubject =
  /** The pattern occurs `min` to `max` times; a null `max` is unbounded. */
  | { readonly type: 'occurs'; readonly pattern: Pattern; readonly min: number; readonly max: number | null }
  /**
   * All `nodes` know at the same time that `value` is chosen in `slot`. Null means every running node, any value, and
   * every decided slot.
   */
  | {
      readonly type: 'all-know';
      readonly nodes: readonly NodeId[] | null;
      readonly slot: number | null;
      readonly value: string | null;
    };

export interface Expectation {
  /** Says, with the line, that the file gives it nothing to judge. It is shown on opening, and decides no verdict. */
  readonly forewarning?: PlacedRemark;
  /** The expectation as written in the file. */
  readonly text: string;
  readonly subject: ExpectationSubject;
  /** The condition that opens the time window; null opens it at the start of the run. */
  readonly after: Occurrence | null;
  /** The window's length, µs; null lasts to the end of the scenario. */
  readonly within: number | null;
}

export const expectationForms: readonly string[] = [
  'never CONDITION',
  'nothing chosen',
  'n1 learns nothing',
  'CONDITION',
  'at least, at most or exactly N CONDITION',
  'everyone learns [VALUE] [in instance N]',
  'n1, n2 and n3 learn [VALUE] [in instance N]',
];

const NEVER = /^never (.+)$/i;
const TIME = String.raw`(\.?\d[\d., ]*[a-zµ\u03bc]+(?: ?\d[\d.,]* ?[a-z]+)?)`;

const singleSpaced = (text: string): string => text.trim().replace(/\s+/g, ' ');

/** Returns `two values` for `never two values`; `null` for other forms, such as a fact about a node called Never. */
export function readForbidden(given: string, vocabulary: ConditionVocabulary): string | null {
  const text = singleSpaced(given);
  return NEVER.test(withIds(text, vocabulary)) ? (NEVER.exec(text)?.[1] ?? null) : null;
}

/** @throws ConditionError */
export function readExpectation(given: string, vocabulary: ConditionVocabulary): Expectation {
  const text = singleSpaced(given);
  const inner = { ...vocabulary, hasIds: true };
  const { rest, after, within } = readBounds(withIds(text, vocabulary), inner);
  const expectation = { text, subject: readSubject(rest, text, { ...inner, whole: true }), after, within };
  if (isAboutLinearizability(expectation) && (after !== null || within !== null) && vocabulary.saved !== true) {
    throw new ConditionError(
      `${LINEARIZABILITY} is judged when the run is over: leave out "within", "before" and "after"`,
    );
  }
  return expectation;
}

export function isAboutLinearizability({ subject }: Expectation): boolean {
  return subject.type === 'occurs' && subject.pattern.type === 'violated' && subject.pattern.check === LINEARIZABILITY;
}

/** Whether it is about `a check violated`, which covers the check of what clients saw. */
export function isAboutAnyCheck({ subject }: Expectation): boolean {
  return subject.type === 'occurs' && subject.pattern.type === 'violated' && subject.pattern.check === null;
}

export const coversHistory = (one: Expectation): boolean => isAboutLinearizability(one) || isAboutAnyCheck(one);

/** Returns the servers and clients that an expectation waits for. */
export function nodesNamedIn({ subject, after }: Expectation): NodeId[] {
  const named = (pattern: Pattern): (NodeId | null)[] => [
    'node' in pattern ? pattern.node : null,
    'from' in pattern ? pattern.from : null,
    'to' in pattern ? pattern.to : null,
  ];
  const own = subject.type === 'occurs' ? named(subject.pattern) : (subject.nodes ?? []);
  return [...own, ...(after === null ? [] : named(after.pattern))].filter((node) => node !== null);
}

function readBounds(
  text: string,
  vocabulary: ConditionVocabulary,
): { readonly rest: string; readonly after: Occurrence | null; readonly within: number | null } {
  const bounded = RegExp(`^(.+?)(?: (within|before) ${TIME})?(?: after (.+))?$`, 'i').exec(text);
  if (bounded === null) return { rest: text, after: null, within: null };
  const [, rest, word, time, anchor] = bounded;
  if (word?.toLowerCase() === 'before' && anchor !== undefined) {
    throw new ConditionError('"before" counts from the beginning; after something it is "within"');
  }
  return {
    rest: rest!,
    after: anchor === undefined ? null : readCondition(anchor, vocabulary),
    within: time === undefined ? null : timeOf(time),
  };
}

function readSubject(rest: string, text: string, vocabulary: ConditionVocabulary): ExpectationSubject {
  const never = NEVER.exec(rest);
  if (never !== null) {
    const occurrence = readInner(never[1]!, text, vocabulary);
    return times(occurrence, 0, occurrence.count - 1);
  }
  const nothing = formPattern(/^nothing (CHOSEN)(?: in (SLOT \d+))?( in \w+ [\d.]+)?$/, vocabulary).exec(rest);
  if (nothing !== null)
    return times(readInner(`${nothing[2] ?? ''} ${nothing[1]}${nothing[3] ?? ''}`, text, vocabulary), 0, 0);
  const ignorant = /^(n\d+) learns nothing(.*)$/i.exec(rest);
  if (ignorant !== null) return times(readInner(`${ignorant[1]} learns${ignorant[2]}`, text, vocabulary), 0, 0);
  const counted = /^(at least|at most|exactly) (\d+ .+)$/i.exec(rest);
  if (counted !== null) {
    const read = readInner(counted[2]!, text, vocabulary);
    const number = /^\d+/.exec(counted[2]!)![0];
    // In `at most 3 chosen`, the number counts slots. It is not a value.
    const occurrence =
      read.pattern.type === 'chosen' && read.pattern.value === number
        ? { pattern: { ...read.pattern, value: null }, count: Number(number) }
        : read;
    const { count } = occurrence;
    const bound = counted[1]!.toLowerCase();
    return times(occurrence, bound === 'at most' ? 0 : count, bound === 'at least' ? null : count);
  }
  const everyone = /^everyone learns(.*)$/i.exec(rest);
  if (everyone !== null) return allKnow(null, everyone[1]!, text, vocabulary);
  const several = /^(n\d+(?:, n\d+)*,? and n\d+) learn((?: .*)?)$/i.exec(rest);
  if (several !== null) {
    const nodes = several[1]!.split(/,? and |, /i).map((name) => nodeOf(name, vocabulary)!);
    return allKnow(nodes, several[2]!, text, vocabulary);
  }
  const occurrence = readInner(rest, text, vocabulary);
  return times(occurrence, occurrence.count, null);
}

function times({ pattern }: Occurrence, min: number, max: number | null): ExpectationSubject {
  return { type: 'occurs', pattern, min, max };
}

function allKnow(
  nodes: readonly NodeId[] | null,
  what: string,
  text: string,
  vocabulary: ConditionVocabulary,
): ExpectationSubject {
  const { pattern } = readInner(`a node learns${what}`, text, vocabulary);
  if (pattern.type !== 'learns') throw unreadable(text);
  return { type: 'all-know', nodes, slot: pattern.slot, value: pattern.value };
}

function readInner(inner: string, text: string, vocabulary: ConditionVocabulary): Occurrence {
  try {
    return readCondition(inner, vocabulary);
  } catch (error) {
    if (error instanceof ConditionError && error.matchesNoForm) throw unreadable(text);
    throw error;
  }
}

function unreadable(text: string): ConditionError {
  if (looksExact(text))
    return new ConditionError(
      `${JSON.stringify(text)} is about every future, so one run cannot show it. Put it in a step of a lesson, or ask synod why`,
    );
  const [, word, time] = / (within|before) (\d[^"]*?)(?: after .*)?$/.exec(text) ?? [];
  if (time !== undefined)
    return new ConditionError(
      `after "${word}" comes a time with its unit, such as "5 s" or "500 ms", not ${JSON.stringify(time)}`,
    );
  return new ConditionError(
    `${JSON.stringify(text)} is not an expectation. ${quotesText(text)}Write, for example, ${formsLike(text, [...expectationForms, ...conditionForms])}; ` +
      'or one of them with "within 5 s", "before 5 s" or "after CONDITION" at its end',
    true,
  );
}

function timeOf(text: string): number {
  const us = timeUs(text);
  if (us !== null && us <= TIME_MAX_US) return us;
  const cause = ambiguity(JSON.stringify(text));
  if (cause !== null) throw new ConditionError(cause);
  throw new ConditionError(`a time up to 24 h such as "2 s" or "500 ms" was expected, not ${JSON.stringify(text)}`);
}

export function warningsBeforeRun(list: readonly Expectation[] = []): string[] {
  return list.flatMap(({ forewarning }) => forewarning?.text ?? []);
}

export function expectsViolation(subject: ExpectationSubject): boolean {
  if (subject.type !== 'occurs' || subject.min === 0) return false;
  return subject.pattern.type === 'violated' || subject.pattern.type === 'conflict';
}
