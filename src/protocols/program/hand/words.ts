import { stepValueText } from '#protocols/kit/trace.ts';
import { excerpt } from '../json-text.ts';
import { ballotText, type OwnBallot } from '../labels/ballot.ts';
import { readableEntry } from '../lin-kv.ts';

const VALUE_SHOWN_MAX = 60;

/** A store's values are often objects, which quotes would only fill with backslashes. */
export function shownValue(value: string): string {
  const text = excerpt(readableEntry(value), VALUE_SHOWN_MAX);
  return /^[[{]/.test(text) ? text : stepValueText(text);
}

export function shownVote(vote: OwnBallot & { readonly value?: string }): string {
  return `${shownValue(vote.value ?? '')} in ${ballotText(vote)}`;
}
