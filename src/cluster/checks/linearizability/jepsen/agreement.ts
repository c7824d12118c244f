/** Refuses entries that are valid alone, but contradict each other, as after damage or in two joined histories. */
import { valueText } from './entries.ts';
import type { InvocationPair, JepsenStep } from './step.ts';
import { nanosecondsOf } from './times.ts';

/**
 * Jepsen's threads read the clock before they append an entry, so its times are slightly out of order. But an operation
 * cannot succeed before one that stands above its invocation was invoked.
 */
export function assertInTimeOrder(pairs: readonly InvocationPair[]): void {
  let latest = { time: -Infinity, line: 0 };
  for (const { invoke, completion } of pairs) {
    const time = nanosecondsOf(invoke.fields.time);
    if (time > latest.time) latest = { time, line: invoke.line };
    if (completion?.type === 'ok' && nanosecondsOf(completion.fields.time) < latest.time)
      completion.refuse(`by its time, this comes before line ${latest.line}. Give one history, sorted by time`);
  }
}

/** An operation that has lost its field `key` would be judged alone, on a register of its own. */
export function assertKeysAlike(pairs: readonly InvocationPair[]): void {
  const keyed = pairs.find(({ invoke }) => invoke.fields.key != null)?.invoke;
  const bare = keyed && pairs.find(({ invoke }) => invoke.fields.key == null)?.invoke;
  bare?.refuse(`this ${bare.f} has no key, but the ${keyed!.f} of line ${keyed!.line} has one`);
}

/** Some clients put the error in place of the value. So only a value of the same form must be the same. */
export function assertSameValue(invoke: JepsenStep, completion: JepsenStep): void {
  const [asked, told] = [invoke, completion].map(({ fields }) => valueText(fields.value)) as [string, string];
  const formOf = (text: string): string => text.replaceAll(/-?\d+/g, '0');
  // A failed cas may report the value that it found.
  const mayDiffer = completion.f === 'read' || (completion.f === 'cas' && completion.type === 'fail');
  if (!mayDiffer && asked !== told && formOf(asked) === formOf(told))
    completion.refuse(`this ${completion.f} completes with ${told}, but was invoked with another value`);
}
