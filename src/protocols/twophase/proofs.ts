/** The checks and fuzz settings of two-phase commit. */
import type { Proofs } from '../kit/proofs/proofs.ts';
import type { NodeId } from '../kit/protocol.ts';
import { releasedSamplers } from '../kit/config/sample.ts';
import { oneDecision, outlookOf } from '../kit/rules/proofs.ts';
import type { RulesConfig } from '../kit/rules/rules.ts';
import { rules, settings } from './machine.ts';

export const twophaseProofs: Proofs = {
  checkers: [oneDecision({ name: 'Atomicity', meaning: 'No server commits a transaction that another aborts.' })],
  disaster: 'Atomicity',
  outlook: outlookOf(rules, { news: ['ask', 'done'], unordered: ['missing'] }),
  search: { missing: 'Two-phase commit has no search model yet' },
  fuzz: {
    ...releasedSamplers(settings),
    features: ['refuses'],
    timeout: ({ patience }: RulesConfig) => patience!,
    outcome: ({ refuses }: RulesConfig, value: string) => `${refuses! > 1 ? 'abort' : 'commit'} ${value}`,
    messagesPerDecision: (servers: number) => 4 * (servers - 1),
    duration: () => [500_000, 12_000_000],
    suffices: (_: RulesConfig, nodes: readonly NodeId[], core: readonly NodeId[]) => core.length === nodes.length,
    links: () => 'all',
    // Twenty timeouts are enough to finish on a healthy network.
    patience: ({ patience }: RulesConfig) => 20 * patience!,
  },
};
