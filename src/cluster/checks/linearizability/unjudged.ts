import { describeOperation } from '#protocols/log-service/operation.ts';
import { plural } from '#util/plural.ts';
import type { CallEntry } from './places.ts';

const NAMED_MAX = 10;

/**
 * Finds the operations that returned without a result. Their client may have given up, but a script easily records a
 * missing value, or a write's empty reply, in the same way. The gap counts them, and the warnings say what to write.
 */
export function unjudgedIn(entries: readonly CallEntry[]): { gaps?: string[]; warnings?: string[] } {
  const unjudged = entries.filter(({ lacksResult }) => lacksResult);
  if (unjudged.length === 0) return {};
  const named = unjudged.slice(0, NAMED_MAX).map(({ field, operation }) => {
    const advice = {
      get: 'For a missing value, write "nothing"',
      begin: 'If it succeeded, write its ID, such as "#1"',
      cas: 'If it was answered, write "swapped" or "not swapped"',
    }[operation.type as string];
    return (
      `${field} (${describeOperation(operation)}) was not judged: it returned without a result. ` +
      `If the client gave up, write {"type": "unknown"}. ${advice ?? 'If it succeeded, write "done"'}`
    );
  });
  const more = unjudged.length - named.length;
  return {
    gaps: [`${plural(unjudged.length, 'operation')} returned without a result`],
    warnings: more === 0 ? named : [...named, `${plural(more, 'further operation')} returned without a result`],
  };
}
