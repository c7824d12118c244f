import { test } from 'vitest';
import { mutantsOf } from '#protocols/kits.ts';
import { expectCaught } from '#test/support/protocols/mutant-tests.ts';

test.each(['paxos', 'multipaxos', 'raft', 'zab'].flatMap(mutantsOf).filter(({ control }) => control !== true))(
  'the fuzzer catches the $protocol mutant $name from the first start seed',
  (mutant) => void expectCaught(mutant, [0]),
);
