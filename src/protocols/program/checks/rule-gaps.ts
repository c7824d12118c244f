/** The rules of Paxos that a verdict on a program must cover, and has not. */
import { listText } from '#protocols/kit/face/listing.ts';
import { labelChecks } from '../labels/unchecked.ts';
import type { ProgramSort } from './unchecked.ts';

export const HOW_TO_LABEL = [
  'Without labels, an unsafe Paxos can go unnoticed. Say in meaning(body) what each of your messages stands for:',
  '  if body["type"] == "ask": return {"type": "prepare", "ballot": body["n"]}',
].join('\n');

/**
 * Returns the gaps for `decide`: one if a program that decides values lacks the labels for some rule, else none.
 * @param checked the checks that the program's labels allowed
 * @param extent `search` for a test or a fuzz job, which reaches every phase. One `run` may end before a vote or a
 *   decision, and owes only the rules of the phases that it has reached
 */
export function ruleGaps(
  checked: readonly string[],
  sort: ProgramSort,
  extent: 'run' | 'search',
): { text: string; requirement: 'requireLabels' }[] {
  const missing = labelChecks.map(({ name }) => name).filter((name) => !checked.includes(name));
  if (sort !== 'decides' || missing.length === 0 || (extent === 'run' && coversItsPhases(checked))) return [];
  const rules =
    missing.length === labelChecks.length
      ? 'none of the five rules of Paxos was'
      : `${listText(missing)} ${missing.length > 1 ? 'were' : 'was'} not`;
  return [{ text: `${rules} checked, for want of labels (synod help meaning)`, requirement: 'requireLabels' }];
}

/** Agreement is checked from the first labelled vote or learned value on. */
function coversItsPhases(checked: readonly string[]): boolean {
  const hasVotes = checked.includes('PromiseKept') || checked.includes('LearnedChosen');
  return checked.includes('ProposalSafe') && (hasVotes || !checked.includes('Agreement'));
}
