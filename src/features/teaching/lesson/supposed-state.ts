/** Decides `the given state can arise`, also with a change such as `if n2 has log 1 1 3`. */
import { foundersOf } from '#cluster/setup/deployment.ts';
import { givenKitOf } from '#cluster/setup/given.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { reachOfAny } from '#protocols/kit/given.ts';
import { idOf, ProtocolError } from '#protocols/kit/protocol.ts';
import type { Reachability } from '#protocols/kit/reachability.ts';
import type { ExactSubject } from '#scenario/expectations/exact-expectations.ts';

export function supposedReach(
  header: RunHeader,
  { change }: Extract<ExactSubject, { type: 'reachable' }>,
): Reachability {
  if (header.given === undefined) return { type: 'undecided', why: 'this cluster has no given state' };
  const kit = givenKitOf(header.protocol);
  const state = { ...header.given };
  if (change !== null) {
    const names = kit.form.columns.map(({ field }) => field.split('.').at(-1)!);
    const row = kit.form.toRow(state[idOf(change.node)] ?? {});
    for (const [name, ...words] of change.fields.split(' and ').map((field) => field.split(' '))) {
      if (!names.includes(name!))
        return { type: 'undecided', why: `"${name}" is not one of the fields ${names.join(', ')}` };
      row[names.indexOf(name!)] = words.join(' ');
    }
    state[idOf(change.node)] = kit.form.fromRow(row);
  }
  try {
    return reachOfAny(kit, state, foundersOf(header), header.config);
  } catch (error) {
    if (error instanceof ProtocolError) return { type: 'undecided', why: error.message };
    throw error;
  }
}
