/** Relates the value that an expectation names to what must be proposed or written for it. */
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { isOperationText } from '#protocols/log-service/text.ts';
import { didYouMean } from '#util/spelling.ts';

/** The results that are not a client's value. */
export const FIXED_RESULT = /^(?:done|nothing|swapped|not swapped: .+|refused: .+|#\d+)$/;
const OUTCOME = /^(?:commit|abort) (.+)$/s;
/** The client, and perhaps the session, before an operation. */
const CLIENT = /^c\d+\S*\s+/;

export function isEntryText(value: string): boolean {
  return isOperationText(value.replace(CLIENT, ''));
}

/** Without ranked votes, the nodes agree on an outcome for a proposal, and a value that is no outcome has none. */
export function proposalIn(value: string, { propose, votes }: AnyProtocol): string | undefined {
  return propose !== null && votes?.promiseOf === undefined ? OUTCOME.exec(value)?.[1] : value;
}

export function whyUnproposed(value: string, protocol: AnyProtocol, proposals: readonly string[]): string {
  const proposal = proposalIn(value, protocol);
  const quoted = JSON.stringify(proposal ?? value);
  if (proposal === undefined) {
    const meant = proposals.find((one) => value.endsWith(one)) ?? proposals[0] ?? 'VALUE';
    const outcome = /^abort/i.test(value) ? 'abort' : 'commit';
    return `${protocol.title} decides outcomes such as "${outcome} ${meant}", not ${quoted}`;
  }
  const suggestion = didYouMean(proposal, proposals);
  if (protocol.propose === null && suggestion === '' && !isEntryText(value))
    return `the log of ${protocol.title} holds operations such as "put x = 1", not ${quoted}`;
  return `nobody proposes ${quoted}${suggestion}`;
}

export function whyUnwritten(value: string, writes: readonly string[]): string {
  return `${JSON.stringify(value)} is no result such as "done", and no client writes it${didYouMean(value, writes)}`;
}
