import type { Mutant } from '#protocols/kit/mutants/mutant.ts';
import type { GroupedCheck } from '#protocols/kit/proofs/proofs.ts';
import { mutantNamed } from '#protocols/kits.ts';

export const groupsOfChecks: readonly CheckGroup[] = ['invariant', 'conformance'];
export type CheckGroup = GroupedCheck['group'];
export type { GroupedCheck };

/**
 * Returns the run's mutant, or null if it has none.
 * @throws ProtocolError if the mutant is unknown.
 */
export function mutantOf({
  protocol,
  mutant,
}: {
  readonly protocol: string;
  readonly mutant?: string;
}): Omit<Mutant, 'change'> | null {
  return mutant === undefined ? null : mutantNamed(protocol, mutant);
}
