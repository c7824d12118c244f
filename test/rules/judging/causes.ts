/** What the diagnosis promises, and the law *Cause* holds. */
import type { RuleTable } from '../table.ts';

const law = 'property/cluster/results/cause/cause.property.test.ts';
const ofOneFault = [
  law,
  'with one fault, every stall has its kind or follows from it, and at most one in twenty is unknown',
] as const;
const ofSeveral = [
  law,
  'with several faults, the remedy gets the request answered, or reveals another cause or node',
] as const;

export const causes: RuleTable = {
  'src/cluster/results/cause/stalls.ts': [
    {
      rule: 'a stall is put down to loss only if something was lost',
      edit: ['lost === 0 ? null :', ''],
      test: ofOneFault,
    },
    {
      rule: 'a slow disk that a quorum needs is named',
      edit: ['if (slow.length === 0) return null;', 'return null;'],
      test: ofOneFault,
    },
  ],
  'src/cluster/results/cause/evidence.ts': [
    {
      rule: 'a timer that outlasts an answer is no cause',
      edit: ['if (after >= slow)', 'if (false)'],
      test: ofOneFault,
    },
  ],
  'src/cluster/results/cause/remedies.ts': [
    {
      rule: 'a missing quorum is offered the heal that it needs',
      edit: ['if (healed.length >= missing) return [HEAL];', 'if (healed.length >= missing) return [];'],
      test: ofSeveral,
    },
  ],
};
