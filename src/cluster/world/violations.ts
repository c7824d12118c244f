/**
 * Tells a violation in plain words. One mistake usually fails several checks, so a step's violations have one telling:
 * what the node did, which rule forbids it, and what followed. The names of the checks are no part of it.
 */
import { slotWord, type Breach } from '#protocols/kit/face/face.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { clientHarms } from '#protocols/kit/proofs/harm.ts';
import { violationText, violatorIn } from '#protocols/violation-text.ts';
import { nameOf, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { stepAt, type StepHistory } from './place.ts';
import type { RunPlace } from '../setup/run.ts';

type Named = Pick<AnyProtocol, 'name'>;
type Found = Pick<Violation, 'check' | 'text'>;

export interface Telling<V> {
  /** The violation that tells the mistake best. It is `harm` if no other one does. */
  readonly cause: V;
  /** The first violation that users of the service suffer from; `null` if there is none. */
  readonly harm: V | null;
  /** What the node did, as a sentence. */
  readonly action: string;
  /** The rule that forbids it, as a clause; `null` if the protocol has no words for the check. */
  readonly rule: string | null;
  /** The whole telling, in up to three sentences. */
  readonly text: string;
}

const UNREADABLE: Breach = {
  headline: 'A record or a message cannot be read',
  rule: 'a node saves and sends only what others can read',
};

export function breachOf(protocol: Named, check: string): Breach | undefined {
  return check === 'WellFormed' ? UNREADABLE : (clientHarms[check] ?? faceOf(protocol).breaches?.[check]);
}

/** Returns the first violation that users of the service suffer from. */
export function harmIn<V extends Found>(protocol: Named, violations: readonly V[]): V | null {
  return violations.find(({ check }) => breachOf(protocol, check)?.kind === 'harm') ?? null;
}

/** Returns the violations of the same step By hand as `one`, or else of the same instant. */
export function foundWith<V extends RunPlace>(history: StepHistory, violations: readonly V[], one: V): V[] {
  const step = stepAt(history, one.seq + 1);
  return violations.filter(({ at, seq }) => at === one.at && stepAt(history, seq + 1) === step);
}

export const ruleSentence = (rule: string): string => `That breaks the rule that ${rule}.`;
export const harmSentence = ({ text }: Found): string => `As a result, ${violationText(text)}.`;

/** @param violations those of one step, in order; at least one */
export function tellViolations<V extends Found>(protocol: Named, violations: readonly V[]): Telling<V> {
  const harm = harmIn(protocol, violations);
  const cause = violations.find(({ check }) => breachOf(protocol, check)?.kind === undefined) ?? harm ?? violations[0]!;
  const action = `${capital(violationText(cause.text))}.`;
  const rule = breachOf(protocol, cause.check)?.rule ?? null;
  const sentences = [action, rule && ruleSentence(rule), harm && harm !== cause && harmSentence(harm)];
  return { cause, harm, action, rule, text: sentences.filter(Boolean).join(' ') };
}

/** Says what broke, in a short sentence without a full stop. */
export function breachHeadline(
  protocol: Named & Pick<AnyProtocol, 'slotName'>,
  { check, slot, text }: Found & Pick<Violation, 'slot'>,
): string {
  const node = violatorIn(text);
  return (breachOf(protocol, check)?.headline ?? 'A rule is broken')
    .replace('{node}', () => (node === null ? 'A server' : nameOf(node)))
    .replace('{slot}', `${slotWord(faceOf(protocol), protocol)} ${slot}`);
}

/**
 * Tells violations in one sentence, for a view that has the facts elsewhere: the cause and the harm.
 * @param violations at least one
 */
export function breachSentence(
  protocol: Parameters<typeof breachHeadline>[0],
  violations: readonly Parameters<typeof breachHeadline>[1][],
): string {
  const { cause, harm } = tellViolations(protocol, violations);
  const clauses = violations.flatMap((one) => {
    const template = breachOf(protocol, one.check)?.headline;
    if ((one !== cause && one !== harm) || template === undefined) return [];
    const text = breachHeadline(protocol, one);
    return template.startsWith('{node}') && violatorIn(one.text) !== null
      ? text
      : `${text[0]!.toLowerCase()}${text.slice(1)}`;
  });
  return `A rule was broken${clauses.length > 0 ? `: ${clauses.join(', and ')}` : ''}.`;
}
