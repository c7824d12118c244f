/** Reports the check of a history file or a saved run to the shared rule for verdicts. */
import { historyStateOf, type HistoryEvidence } from '#cluster/checks/linearizability/answered.ts';
import { brokenText } from '#cluster/checks/linearizability/sentences.ts';
import type { Findings, Gap } from './verdict.ts';

/** @param gaveUp words a search that has reached its limit */
export function historyFindings(evidence: HistoryEvidence, gaveUp = 'the search gave up'): Findings {
  const { verdict, answered, guarantee, gaps = [] } = evidence;
  if (verdict.type === 'violation')
    return { failures: [{ kind: 'violation', text: `the history is ${brokenText(guarantee)}` }] };
  if (answered.invoked === 0) return { gaps: [{ text: 'no client asked anything' }] };
  const texts = [
    ...(historyStateOf(evidence) === 'unanswered' ? ['no operation succeeded'] : []),
    ...(verdict.type === 'unknown' ? [gaveUp] : []),
    ...gaps,
  ];
  return { gaps: texts.map((text): Gap => ({ text, requirement: 'requireComplete' })) };
}
