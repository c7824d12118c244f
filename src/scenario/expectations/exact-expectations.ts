/**
 * Parses expectations about every future of a state, such as `red can be chosen` or `entry 2 is safe`. No single run
 * can decide them, so only lessons have them: teaching/lesson/exact-judge.ts asks the exact analysis.
 */
import type { NamedRank } from '#cluster/script/patterns.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { ConditionError, formPattern, nodeOf, readCondition, withIds, type ConditionVocabulary } from './conditions.ts';

/** A slot's outcome, named by its value or by the rank that created the entry. Both are null for any outcome. */
export interface NamedOutcome {
  readonly slot: number;
  readonly value: string | null;
  readonly entry: NamedRank | null;
}

export type ExactSubject =
  | ({ readonly type: 'possible' | 'safe' } & NamedOutcome)
  /** The slot can still get a value that nobody has proposed. */
  | { readonly type: 'free'; readonly slot: number }
  | { readonly type: 'electable'; readonly nodes: readonly NodeId[] }
  /** Some run reaches the given state, perhaps with other fields for one server: `log 1 1 3 and term 4`. */
  | { readonly type: 'reachable'; readonly change: { readonly node: NodeId; readonly fields: string } | null };

export interface ExactExpectation {
  /** The expectation as written in the file. */
  readonly text: string;
  readonly subject: ExactSubject;
  /** False for a negation. For several nodes, it applies to each. */
  readonly holds: boolean;
}

export const exactForms: readonly string[] = [
  'VALUE can be chosen [in instance N]',
  'VALUE cannot be chosen [in instance N]',
  'a new value can be chosen [in instance N]',
  'no new value can be chosen [in instance N]',
  'entry N of RANK can be committed',
  'entry N of RANK cannot be committed',
  'entry N [of RANK] is safe',
  'entry N [of RANK] is not safe',
  'n1 and n2 can be elected',
  'n1 and n2 cannot be elected',
  'the given state can arise [if n1 has FIELD VALUE]',
  'the given state cannot arise [if n1 has FIELD VALUE]',
];

const CAN = String.raw`(can|cannot|can not|can['’]t|can never|can no longer)(?: still)? be`;
const ELECTABLE = RegExp(`^(n\\d+(?:(?:,|,? and) n\\d+)*) ${CAN} elected$`, 'i');
const FREE = RegExp(`^(a|no) new (?:value|command|entry) ${CAN} CHOSEN(?: in SLOT (\\d+))?$`);
const POSSIBLE = RegExp(`^(.+) ${CAN} CHOSEN( in SLOT \\d+)?$`);
const SAFE = /^(SLOT \d+(?: of \S+ \S+)?) is (not |un)?safe$/;
const ARISES = /^(?:the|this) (?:given )?state (can|cannot|can not|can['’]t) arise(?: if (n\d+) has (.+))?$/i;
const BOUNDED = / (?:within|before|after) .+$/i;

/** Whether the text speaks of what can happen, and not of what does. Quoted values and replies may say anything. */
export function looksExact(text: string): boolean {
  const own = text.replace(/\s+/g, ' ').replace(/"[^"]*"| answer(?:s?|ed) .*/gi, '');
  return RegExp(` ${CAN} | is (?:not |un)?safe\\b| state .+ arise\\b`, 'i').test(own);
}

/** @throws ConditionError */
export function readExactExpectation(given: string, vocabulary: ConditionVocabulary): ExactExpectation {
  const text = given.trim().replace(/\s+/g, ' ');
  const [plain, inner] = [withIds(text, vocabulary), { ...vocabulary, hasIds: true }];
  const read = readSubject(plain, inner);
  if (read !== null) return { text, ...read };
  if (readSubject(plain.replace(BOUNDED, ''), inner) !== null)
    throw new ConditionError(`${JSON.stringify(text)} is about every future: leave out "within", "before" and "after"`);
  throw new ConditionError(`${JSON.stringify(text)} is not an expectation. Write one of ${exactForms.join(' · ')}`);
}

function readSubject(text: string, vocabulary: ConditionVocabulary): Omit<ExactExpectation, 'text'> | null {
  const match = (form: RegExp) => formPattern(form, vocabulary).exec(text);
  const isCan = (word: string) => word.toLowerCase() === 'can';

  const arises = ARISES.exec(text);
  if (arises !== null) {
    const change = arises[2] === undefined ? null : { node: nodeOf(arises[2], vocabulary)!, fields: arises[3]! };
    return { subject: { type: 'reachable', change }, holds: isCan(arises[1]!) };
  }
  const electable = ELECTABLE.exec(text);
  if (electable !== null) {
    const nodes = electable[1]!.match(/n\d+/gi)!.map((name) => nodeOf(name, vocabulary)!);
    return { subject: { type: 'electable', nodes }, holds: isCan(electable[2]!) };
  }
  const free = match(FREE);
  if (free !== null) {
    const { slot } = outcomeOf(`slot ${free[3] ?? 1} chosen`, vocabulary)!;
    return { subject: { type: 'free', slot }, holds: (free[1]!.toLowerCase() === 'a') === isCan(free[2]!) };
  }
  const possible = match(POSSIBLE);
  if (possible !== null) {
    const outcome = outcomeOf(`${possible[1]!.replace(/^a (?=no-op$)/i, '')} chosen${possible[3] ?? ''}`, vocabulary);
    if (outcome === null || (outcome.value === null && outcome.entry === null)) return null;
    return { subject: { type: 'possible', ...outcome }, holds: isCan(possible[2]!) };
  }
  const safe = match(SAFE);
  const outcome = safe && outcomeOf(`${safe[1]} chosen`, vocabulary);
  return outcome && { subject: { type: 'safe', ...outcome }, holds: safe![2] === undefined };
}

/** Reads the outcome that a condition such as `red chosen in instance 2` names. Without a slot, it is the first. */
function outcomeOf(condition: string, vocabulary: ConditionVocabulary): NamedOutcome | null {
  try {
    const { pattern, count } = readCondition(condition, vocabulary);
    if (pattern.type !== 'chosen' || pattern.rank !== undefined || count !== 1) return null;
    return { slot: pattern.slot ?? 1, value: pattern.value, entry: pattern.entry ?? null };
  } catch (error) {
    if (error instanceof ConditionError && error.matchesNoForm) return null;
    throw error;
  }
}
