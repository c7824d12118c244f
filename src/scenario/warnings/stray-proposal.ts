/** A proposal without a `slot` goes to the next free one. A beginner often meant it to compete for the first. */
import type { RunEvent } from '#cluster/events/events.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { ExpectationSubject } from '../expectations/expectations.ts';

/** Returns the values of the proposals that name no slot; `null` for one that names no value either. */
export function unplacedValues(script: readonly ScriptedCommand[] = []): (string | null)[] {
  return script.flatMap(({ command }) =>
    command.type === 'propose' && command.slot === undefined ? [command.value ?? null] : [],
  );
}

/** Returns a hint if the event is such a proposal, in a later slot; otherwise `null`. */
export function strayHint(event: RunEvent, { slotName, votes }: AnyProtocol, values: readonly (string | null)[]) {
  if (event.type !== 'request' || event.client !== 'you' || votes === undefined) return null;
  const { type, value, [slotName]: slot } = JSON.parse(event.body);
  if (type !== 'propose' || slot === 1 || !(values.includes(value) || values.includes(null))) return null;
  return `${JSON.stringify(value)} went to ${slotName} ${slot}: to compete in ${slotName} 1, give its propose "slot: 1"`;
}

/** Whether the hint can explain why such an expectation is broken. */
export function isAboutValues(subject: ExpectationSubject): boolean {
  if (subject.type !== 'occurs') return subject.type === 'all-know';
  return ['chosen', 'conflict', 'learns', 'accepts', 'violated'].includes(subject.pattern.type);
}
