/** Tells what a job has found in plain words, for the lab and the terminal alike. */
import { breachHeadline, ruleSentence, tellViolations } from '#cluster/world/violations.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { protocolNamed } from '#protocols/kits.ts';

export interface FindingText {
  /** What broke, in a short sentence without a full stop. */
  readonly headline: string;
  /** What a node did, as a sentence. */
  readonly action: string;
  /** The sentence about the rule that forbids it; empty if there are no words for the check. */
  readonly rule: string;
  /** The further lines of a program's finding, which say what led to it. */
  readonly details: readonly string[];
}

export function violationText(
  protocol: string,
  { check, slot, text }: Pick<Violation, 'check' | 'slot' | 'text'>,
  ownHeadline?: string,
): FindingText {
  const [first = '', ...details] = text.split('\n');
  const machine = protocolNamed(protocol);
  const { action, rule } = tellViolations(machine, [{ check, text: first.replace(/\.$/, '') }]);
  const headline = ownHeadline ?? breachHeadline(machine, { check, slot, text });
  const sentence = rule === null ? '' : ruleSentence(rule);
  // A program's explanation may state the rule itself.
  return { headline, action, rule: sentence, details: details[0] === sentence ? details.slice(1) : details };
}

/** The one sentence that names the checks, as `--only` and `expect` take them. */
export function failedChecksText(checks: readonly string[]): string {
  const names = [...new Set(checks)];
  return `The ${names.length === 1 ? 'check' : 'checks'} that failed: ${names.join(', ')}.`;
}
