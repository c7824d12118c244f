/** Matches a line against the forms. If none fits, the one that came furthest explains why. */
import type { TraceStep } from '#protocols/kit/trace.ts';
import { faceOf } from '#protocols/kits.ts';
import { Refusal } from '#util/refusal.ts';
import { closestName } from '#util/spelling.ts';
import { noPhasesText } from '#cluster/by-hand/obstacles.ts';
import type { Roster } from './roster.ts';
import type { Form } from './form.ts';
import { FORMS } from './forms.ts';
import { causeOf } from './log-forms.ts';
import { withoutLabel } from './labels.ts';
import { Cursor, end, optional, type Found } from './rules.ts';
import { isKeyword, LEAD_INS } from '#cluster/step-syntax/vocabulary.ts';
import { CLOSING, quoteInput, joinWords, withoutFullStop, wordsOf, type Word } from '#cluster/step-syntax/words.ts';
import { whyBadRequest } from '#cluster/by-hand/request-step.ts';

export const STEP_LENGTH_MAX = 2000;

/** A step that cannot be read. The message says what is wrong, and gives the nearest form. */
export class StepError extends Refusal {
  constructor(message: string) {
    super(message);
    this.name = 'StepError';
  }
}

export interface Reading {
  readonly step: TraceStep;
  readonly found: Found;
}

interface Trial {
  readonly form: Form;
  readonly cursor: Cursor;
}

const leadIn = optional((cursor) => cursor.roster.node(cursor.word().text) === null, LEAD_INS.join('|'));

/**
 * @param seeksStray whether an error looks for a stray word, which means reading the line several times
 * @throws StepError
 */
export function parseStep(line: string, roster: Roster, seeksStray = true): Reading {
  if (line.length > STEP_LENGTH_MAX) throw new StepError(`a step has at most ${STEP_LENGTH_MAX} characters`);
  const result = matchLine(line, roster);
  if (!Array.isArray(result)) return readingOf(result);
  // A # that touches a word is part of it, as in C#, unless the step only reads with a comment there.
  const comment = /(?<=\S)#(?!\d)[^"]*$/.exec(line);
  const shorter = comment === null ? [] : matchLine(line.slice(0, comment.index), roster);
  if (Array.isArray(shorter)) throw new StepError(explain(result, roster, seeksStray));
  shorter.cursor.warn({ message: `${quoteInput(comment![0])} was read as a comment. Put a space before the #` });
  return readingOf(shorter);
}

/** Returns the trial that matches, or all that failed. */
function matchLine(line: string, roster: Roster): Trial | Trial[] {
  const failed: Trial[] = [];
  // The forms of other protocols come last, and only serve to explain a refusal.
  const forms = FORMS.toSorted((a, b) => Number(isAvailable(b, roster)) - Number(isAvailable(a, roster)));
  const candidates = withoutLabel(line, (word) => roster.node(word) !== null).map(wordsOf);
  for (const words of candidates)
    // Lists with commas come first, so that `A, B talk` reads the same if a node is called Talk.
    for (const isLoose of [false, true])
      for (const form of forms)
        for (const spelling of form.spellings) {
          const cursor = new Cursor(words, roster, isLoose);
          if (cursor.match([leadIn, spelling, end]) && (isLoose || isAvailable(form, roster))) return { form, cursor };
          // In `7 crashes`, taking 7 for a label leads nowhere, and the error is about 7.
          if (words === candidates[0] || cursor.failure.at > 0) failed.push({ form, cursor });
        }
  return failed;
}

function isAvailable(form: Form, roster: Roster): boolean {
  if (form.isRequest && roster.requests !== undefined) return true;
  return form.needs === undefined || (form.needs === 'log' ? roster.log !== undefined : roster.hasPhases);
}

function usualForms(roster: Roster): Form[] {
  return FORMS.filter((form) => form.isUsual && (roster.log ? form.needs === 'log' : isAvailable(form, roster)));
}

function unavailableText(form: Form, found: Found, roster: Roster): string {
  if (form.needs === 'phases' && roster.log === undefined) return noPhasesText(roster.protocol);
  const problem = `${roster.protocol.title} has no such step`;
  const isProposal = form.isRequest && roster.protocol.labelOf !== undefined;
  const forms = isProposal ? FORMS.filter(({ syntax }) => syntax === 'NODE proposes VALUE') : usualForms(roster);
  return withForms(problem, forms, found, roster);
}

/** Explains a line such as `B votes for A`, which tells a result. */
function resultText(words: readonly Word[], roster: Roster): string | undefined {
  const isResult = ({ key, text }: Word, at: number): boolean =>
    causeOf(key) !== undefined &&
    roster.node(text) === null &&
    (roster.node(words[at - 1]?.text ?? '') !== null || ['is', 'are'].includes(words[at - 1]?.key ?? ''));
  const word = roster.log && words.find(isResult);
  return (
    word &&
    `${quoteInput(word.text)} is a result, which the servers decide. Write its cause, such as ${causeOf(word.key)}, and check it under "expect"`
  );
}

function readingOf({ form, cursor: { found, roster, words } }: Trial): Reading {
  if (!isAvailable(form, roster))
    throw new StepError(resultText(words, roster) ?? unavailableText(form, found, roster));
  const refuse = (problem: string): never => {
    const read = found.doubts?.map(({ message }) => `. ${message}`).join('') ?? '';
    throw new StepError(withForms(problem + read, [form], found, roster));
  };
  // Without undefined fields, a typed step equals the same step from a file or a click.
  const step = { ...form.step({ ...found, roster, refuse }), leaders: found.leaders };
  const fields = Object.entries(step).filter(([, value]) => value !== undefined);
  const read = Object.fromEntries(fields) as TraceStep;
  const why =
    roster.requests && (read.type === 'operate' || read.type === 'propose') && whyBadRequest(roster.requests, read);
  if (why) throw new StepError(why);
  return { step: read, found };
}

function explain(trials: readonly Trial[], roster: Roster, seeksStray: boolean): string {
  const unread = ({ cursor }: Trial): number => cursor.words.length - cursor.failure.at;
  const least = Math.min(...trials.map(unread));
  const score = ({ form, cursor: { failure } }: Trial): number =>
    4 * Number(failure.found.hasVerb === true) +
    2 * Number(isAvailable(form, roster)) +
    Number(failure.problem !== undefined);
  const furthest = trials.filter((trial) => unread(trial) === least).sort((a, b) => score(b) - score(a));
  const { form, cursor } = furthest[0]!;
  const { found, problem } = cursor.failure;
  if (cursor.words.length === 0) return 'the step is empty';
  cursor.at = cursor.failure.at;
  const available = furthest.filter((trial) => isAvailable(trial.form, roster));
  const meant = misspeltForm(available, cursor);
  const whole = trials.at(-1)!.cursor;
  const strays = seeksStray
    ? [...new Set((whole.words === cursor.words ? [cursor] : [cursor, whole]).flatMap(strayWords))]
    : [];
  const naming = (text: string): string => {
    // Without its second word, "a majority" would be the node A.
    const others = strays.filter((stray) => !text.includes(found.isVague ? stray.slice(1) : stray));
    return others.length === 0 ? text : sentences(text, `The line can be read without ${others.join(' or ')}`);
  };
  const result = found.hasVerb && isAvailable(form, roster) ? undefined : resultText(cursor.words, roster);
  if (result !== undefined && strays.length === 0) return result;
  const part = seeksStray ? readablePart(cursor, strays) : undefined;
  if (part !== undefined) return part;
  if (found.hasVerb && !isAvailable(form, roster))
    return `${naming(unexpected(cursor))}, and ${unavailableText(form, found, roster)}`;
  if (found.hasVerb) return withForms(naming(problem ?? unexpected(cursor)), [meant ?? form], found, roster);
  const isProse = seeksStray && meant === undefined && strays.length === 0 && !found.isVague && isRemarkLine(cursor);
  const orRemark = (text: string): string =>
    isProse ? sentences(text, 'If the line is a remark, put a # before it') : text;
  if (problem !== undefined && meant === undefined) return orRemark(naming(problem));
  const what = cursor.isAtEnd ? 'the verb is missing' : `${cursor.quoted} is not a verb of a step`;
  const after = found.value === undefined ? '' : `, after the value ${quoteInput(found.value)}`;
  return withForms(orRemark(naming(what + after)), meant === undefined ? usualForms(roster) : [meant], found, roster);
}

/** Whether a line has several words, and would be no step even if its unknown word were a node. */
function isRemarkLine({ words, failure: { at }, roster }: Cursor): boolean {
  if (words.length < 2 || at >= words.length || /['’]s$/.test(words[0]!.key)) return false;
  const asNode = (node: number) => words.with(at, { ...words[at]!, text: roster.name(node), key: '' });
  return ![roster.voters[0], roster.proposers[0]].some((node) => node && readingIn(asNode(node), roster));
}

const CLAUSE_WORDS = ['→', '-', '–', '—', 'and', 'but', 'so', 'because', 'before', 'after', 'then', 'which'];

/** Explains a line that is a step with a heading before it or a clause after it, as the lines of course notes are. */
function readablePart({ words, failure, roster }: Cursor, strays: readonly string[]): string | undefined {
  const isStep = (part: readonly Word[]): boolean => {
    const reading = readingIn(part, roster);
    return reading !== undefined && !reading.found.doubts?.some(({ value }) => value !== undefined);
  };
  const colon = words.findIndex(({ before }, at) => at > 1 && before.includes(':'));
  if (strays.length === 0 && colon > 0 && isStep(words.slice(colon)) && !isStep(words.slice(0, colon)))
    return `${quoteInput(joinWords(words.slice(0, colon)))} is no part of a step. Leave it out, or move it behind a # at the end`;
  const failed = words[failure.at];
  // A mistyped name or number has a better explanation.
  if (failed === undefined || (failure.problem !== undefined && !/^\p{Ll}{3,}$|\.$/u.test(failed.text)))
    return undefined;
  if (failure.found.isVague) return undefined;
  for (let cut = Math.min(failure.at + 1, words.length - 1); cut >= Math.max(2, failure.at - 1); cut--) {
    const [last, first] = [words[cut - 1]!, words[cut]!];
    const isClause = /[:;([]/.test(first.before) || CLAUSE_WORDS.includes(first.key) || last.text.endsWith('.');
    const rest = quoteInput(joinWords(words.slice(cut, cut + 2)));
    const isRemark = cut === failure.at && /\s[([]/.test(first.before);
    if (!isClause || CLAUSE_WORDS.includes(last.key) || (strays.length > 0 && !(isRemark && cut === words.length - 1)))
      continue;
    const start = withoutFullStop(words.slice(0, cut));
    if (isStep(start))
      return `the step ends before ${rest}. A line holds one step: give the rest its own line, or put it after a #`;
    const refusals: string[] = [];
    if (CLOSING.test(first.before)) readingIn(start, roster, refusals);
    if (refusals.length > 0) return `the words from ${rest} on belong after a #. Before them, ${refusals[0]}`;
  }
  const isAside = strays.length === 0 && words.every(({ inBrackets }) => inBrackets);
  return isAside
    ? `${quoteInput(failed.text)} has no place in a step. If the line is a remark, put a # before it`
    : undefined;
}

/** How far from a parse failure to look for a stray word, in words. `A, → B, C crash` fails only at the verb. */
const STRAY_REACH = 5;

/** Returns, in quotes, the words near the cursor without which the line would match a form. */
function strayWords({ words, failure: { at }, roster }: Cursor): string[] {
  return words.flatMap((word, index) => {
    const isKnown = isKeyword(word.key) || roster.node(word.text) !== null;
    if (isKnown || Math.abs(index - at) > STRAY_REACH) return [];
    const length = words[index + 1]?.before.includes('=') ? 2 : 1;
    const rest = words
      .toSpliced(index, length)
      .map((one, place) => (place === index ? { ...one, before: word.before } : one));
    return readingIn(rest, roster) ? quoteInput(joinWords(words.slice(index, index + length))) : [];
  });
}

/** Returns how some words of a line would read by themselves. @param refusals receives why a form that fits is refused */
export function readingIn(words: readonly Word[], roster: Roster, refusals: string[] = []): Reading | undefined {
  for (const form of FORMS.filter((one) => isAvailable(one, roster)))
    for (const rule of form.spellings) {
      const cursor = new Cursor(words, roster, false);
      try {
        if (cursor.match([leadIn, rule, end])) return readingOf({ form, cursor });
      } catch (error) {
        // A form can match and still be refused, as `P1 prepares` is for its missing round.
        if (!(error instanceof StepError)) throw error;
        refusals.push(error.message);
      }
    }
  return undefined;
}

/** Names the word before too: either of the two may be the stray one. */
function unexpected(cursor: Cursor): string {
  const previous = quoteInput(cursor.word(-1).text);
  const { value, listEnd } = cursor.failure.found;
  if (cursor.isAtEnd) {
    const words = Array.from({ length: cursor.at }, (_, back) => cursor.word(-back - 1).text);
    const dash = words.find((text) => /^[-–—─]+$/.test(text));
    const hint = dash === undefined ? '' : `. If ${quoteInput(dash)} begins an arrow, its receivers are missing`;
    return `the step is incomplete after ${previous}${hint}`;
  }
  const isStep =
    cursor.roster.node(cursor.word().text) !== null &&
    /[,;.]|and|then/.test(cursor.word().before + cursor.word(-1).key);
  const reasons = [
    `${cursor.quoted} is not expected after ${previous}`,
    value !== undefined &&
      listEnd !== cursor.at &&
      !isKeyword(cursor.word().key) &&
      `The value is ${quoteInput(value)}`,
    isStep && 'A line holds one step',
    cursor.word().inBrackets && 'A remark goes after a #',
  ];
  return reasons.filter((reason) => reason !== false).join('. ');
}

/** Returns the form whose verb is closest to the word at which the trials failed. */
function misspeltForm(trials: readonly Trial[], cursor: Cursor): Form | undefined {
  const verbsOf = ({ cursor: { missedVerbs, failure } }: Trial): string[] =>
    missedVerbs.flatMap(({ at, phrases }) => (at === failure.at ? phrases.split('|') : []));
  const { key } = cursor.word();
  if (!/^\p{L}{3}/u.test(key)) return undefined;
  const verbs = [...new Set(trials.flatMap(verbsOf))];
  const near = closestName(key, verbs) ?? closestName(key + cursor.word(1).key, verbs);
  return trials.find((trial) => verbsOf(trial).includes(near!))?.form;
}

/** Appends the forms, each with a subject that can take that step. */
function withForms(problem: string, forms: readonly Form[], { from = [] }: Found, roster: Roster): string {
  if (roster.scope.isPartTyped) return problem;
  const shown = forms.map(({ syntax }) => {
    const able = syntax.includes('ROUND') ? roster.proposers : roster.actors;
    const node = able.find((one) => one === from[0]) ?? able[0] ?? 1;
    const own = syntax.replace('term N', `${faceOf(roster.protocol).words.rank} N`);
    return `"${own.replace(/^NODE /, `${roster.name(node)} `)}"`;
  });
  return sentences(problem, `Write ${shown.join(' or ')}`);
}

function sentences(first: string, second: string): string {
  return `${first}${first.endsWith('?') ? '' : '.'} ${second}`;
}
