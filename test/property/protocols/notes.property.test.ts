/** Every note that a run stores is read as a code with arguments, which write the same text again. */
import { expect, it } from 'vitest';
import { finish, replay } from '#cluster/inline/replay.ts';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { kitNamed } from '#protocols/kits.ts';
import { breadth } from '#test/support/breadth.ts';
import { expectSentencesRead } from '#test/support/protocols/stored-sentences.ts';
import { SLOW } from '#test/support/tiers.ts';

it.each(['paxos', 'multipaxos', 'raft', 'zab'])('the notes of random runs of %s are all read', SLOW, (protocol) => {
  const codes = new Set<string>();
  for (let seed = 1; seed <= breadth(12, 200); seed++) {
    const { run, end } = finish(executing(sampleFuzzRun({ protocol, mutant: null, plan: 'full' }, seed)));
    for (const code of expectSentencesRead(replay(run, end.at))) codes.add(code);
  }
  expect(codes.size).toBeGreaterThan(Object.keys(kitNamed(protocol).notes!).length / 2);
});
