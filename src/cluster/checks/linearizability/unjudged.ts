import { describeOperation } from '#protocols/log-service/operation.ts';
import { plural } from '#util/plural.ts';
import type { CallEntry } from './places.ts';

const NAMED_MAX = 10;

/**
 * Warns of the operations that returned without a result. The format reads them as abandoned by their client, but a
 * script easily records a missing value, or a write's empty reply, in the same way.
 */
export function unjudgedWarnings(entries: readonly CallEntry[]): string[] {
  const unjudged = entries.filter(({ result, returned }) => result === null && returned !== null);
  const named = unjudged.slice(0, NAMED_MAX).map(({ field, operation }) => {
    const advice = {
      get: 'For a missing value, write "nothing"',
      begin: 'If it succeeded, write its ID, such as "#1"',
      cas: 'If it was answered, write "swapped" or "not swapped"',
    }[operation.type as string];
    return (
      `${field} (${describeOperation(operation)}) was not judged: it returned without a result, so it counts as ` +
      `unanswered. ${advice ?? 'If it succeeded, write "done"'}`
    );
  });
  const more = unjudged.length - named.length;
  return more === 0 ? named : [...named, `${plural(more, 'further operation')} returned without a result`];
}
