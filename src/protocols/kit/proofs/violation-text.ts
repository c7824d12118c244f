/** The only reader of a violation's stored text. Other code decides by the violation's `check`. */
import { actorNamed, type NodeId } from '../actors.ts';
import { plainText, type Rewordings } from '../plain-text.ts';

const NO_ACTION = String.raw`, which is (?:not an? [A-Z]\w* step|no Phase\w+)`;

/** What replaces a specification's actions and variables, in the texts of every engine. */
const SPECIFICATION: Rewordings = [
  [RegExp(`${NO_ACTION}: `), ', but '],
  [RegExp(`${NO_ACTION}|, which is (?:(?:not a|no) step of Consensus|no stutter)|, of which there is no Phase1a`), ''],
  [/, which no step does.*/, ''],
  [/^the response to (.*?) was (.*?), but /, '$1 was answered “$2”, but '],
  [/\bits maxBal was –/, 'it had promised nothing'],
  [/\bits maxBal was/, 'it had promised'],
  [/\bthe (?:maxBal|promise) on its disk is –/, 'its disk holds no promise'],
  [/\bthe maxBal on/, 'the promise on'],
  [/\bmakes its maxBal/, 'also promises'],
  [/\bdisk holds –/, 'disk holds no promise'],
  [/\bthe 2a of that (\w+) is for/, 'that $1 proposed'],
  [/\bno phase-1 quorum\b/, 'no quorum'],
];

/** Returns a violation's stored text as a clause in plain words, with the user's names. */
export function violationText(text: string): string {
  return plainText(text, SPECIFICATION);
}

/** Returns the server with which a violation's stored text begins; otherwise `null`. */
export function violatorIn(text: string): NodeId | null {
  return actorNamed(/^n\d+/.exec(text)?.[0] ?? '');
}
