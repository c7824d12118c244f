/** What the outcome of a program's run means for its verdict. The run's judge reports on the clients' history. */
import { PROGRAM_HAS_ERROR } from '#protocols/program/exception.ts';
import { ruleGaps } from '#protocols/program/checks/rule-gaps.ts';
import type { ProgramSort } from '#protocols/program/checks/unchecked.ts';
import type { Failure, Findings } from '#scenario/judge/verdict.ts';
import type { ProgramOutcome } from './outcome.ts';

export function programFindings({ failures, exactness, gaps, checked }: ProgramOutcome, sort: ProgramSort): Findings {
  const found: Failure[] = [];
  if (failures.length > 0) {
    const hasThrown = failures.some(({ exception }) => exception);
    const text = hasThrown ? PROGRAM_HAS_ERROR : 'a process of the program ended or hung';
    found.push({ kind: 'program', text });
  }
  if (exactness.state === 'differs') found.push({ kind: 'diverged', text: 'the program is not deterministic' });
  return { failures: found, gaps: [...gaps, ...ruleGaps(checked, sort, 'run')] };
}
