import type { SpecMutant } from '#protocols/kit/spec/kit.ts';
import type { ZabRules } from './rules.ts';

export const zabSpecMutants: readonly SpecMutant<ZabRules>[] = [
  {
    name: 'accepts-twice',
    meaning: 'A server accepts an epoch from several servers that want to lead.',
    broken: true,
    rules: { acceptsOnce: false },
  },
  {
    name: 'histories-not-compared',
    meaning: 'A leader begins its epoch though a server of its quorum has a history ahead of its own.',
    broken: true,
    rules: { comparesHistories: false },
  },
  {
    name: 'epoch-before-history',
    meaning: 'A server takes over an epoch, and the history of that later.',
    broken: true,
    rules: { historyWithEpoch: false },
  },
  {
    name: 'nothing-removed',
    meaning: 'A server keeps what its leader does not have.',
    broken: true,
    rules: { truncates: false },
  },
  {
    name: 'order-not-kept',
    meaning: 'A history that was sent earlier arrives after a longer one of the same epoch.',
    broken: true,
    rules: { keepsOrder: false },
  },
  // Harmless, because only a quorum's acknowledgement commits. The implementation needs the rule only to find where
  // histories diverge.
  {
    name: 'quorum-not-awaited',
    meaning: 'A leader broadcasts before a quorum has taken over its history: harmless here.',
    broken: false,
    rules: { waitsForQuorum: false },
  },
];
