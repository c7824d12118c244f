/**
 * What the window shows in place of its verdicts while a question is open. A verdict is what only an observer of the
 * whole cluster can say: what is chosen, who can decide, which rule is broken. What a node holds or knows is a fact.
 */
import type { IslandStatus } from '../../contract/index.ts';
import type { HeadlineText } from './headline.ts';

export const ANSWER_FIRST = 'Answer the question first: this could give it away.';

export const questionHeadline: HeadlineText = {
  lead: '',
  tone: 'open',
  rest: 'What do you think?',
  why: 'Verdicts are hidden until the question is answered.',
  claims: [],
};

/** Reduces an island's status to the number of its servers. Every island looks able, so that none stands out. */
export function withoutVerdict({ shares, count, share = '' }: IslandStatus): IslandStatus {
  return { shares, strength: 0, able: true, needed: '', count: '', countShort: share, verdict: count };
}

/** Returns a sentence about a fault or a reply, without its remark on safety if verdicts are withheld. */
export function shownText(text: string, withholds: boolean): string {
  return withholds ? text.replace(/[:,] unsafe(?=\.?$)| That is stale: .*/, '') : text;
}
