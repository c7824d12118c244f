import { expect, it } from 'vitest';
import { consequenceOf, isHarm } from '#view/model/headline/disaster.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { proofSummaryOf } from '#protocols/proofs.ts';
import { clientChecks } from '#protocols/log-service/client/checks.ts';

const raft = protocolNamed('raft');
const proven = proofSummaryOf('raft');

it.each(clientChecks.map(({ name }) => name))(
  'a violation of %s is described as actual harm to a client, not as a risk',
  (check) => {
    expect(isHarm(proven, check)).toBe(true);
    expect(consequenceOf(raft, proven, check, 0)).not.toContain('may end up');
  },
);

it('a consequence says how many steps lead to conflicting commits, if known', () => {
  expect(consequenceOf(raft, proven, 'OneVotePerTerm', 3)).toBe(
    'Two entries can be committed in one place, 3 steps later',
  );
  expect(consequenceOf(raft, proven, 'OneVotePerTerm', 0)).toBe('Two entries may end up committed in one place');
  expect(consequenceOf(raft, proven, 'StateMachineSafety', 0)).toBe('Two entries are committed in one place');
});
