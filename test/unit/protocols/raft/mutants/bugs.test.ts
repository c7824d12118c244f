/** Replays bugs from real Raft implementations: each schedule must fail with its mutant and pass without it. */
import { expect, test } from 'vitest';
import { raftMutants } from '#protocols/raft/mutants/mutants.ts';
import { HeldRun } from '#test/support/protocols/raft-held-run.ts';
import type { RaftBug } from './bugs.ts';
import { electionBugs } from './bugs-elections.ts';
import { logBugs } from './bugs-log.ts';
import { memberBugs } from './bugs-members.ts';

function played({ nodes = 3, config, play }: RaftBug, mutant: string | undefined): HeldRun {
  const run = new HeldRun(nodes, raftMutants.find(({ name }) => name === mutant) ?? null, config);
  play(run);
  return run;
}

test.each([...electionBugs, ...logBugs, ...memberBugs])(
  '$source: a check fails with $mutant and passes without it',
  (bug) => {
    const broken = played(bug, bug.mutant);
    expect(broken.failed, broken.leaders.join(', ')).toContain(bug.check);
    const sound = played(bug, bug.twin);
    expect(sound.failed).toEqual([]);
    expect(sound.leaders).not.toEqual([]);
  },
);
