/**
 * Tests that stay in `npm test` although they cost about their budget or more. `title` is a part of the test's title, as
 * its file spells it. test/tidy/budget-reasons.test.ts fails once the test is gone or slow.
 * @type {{ file: string, title: string, reason: string }[]}
 */
export const REASONS = [
  {
    file: 'test/component/dialogs/find.test.ts',
    title: 'Find runs an action on a typed node',
    reason: 'it mounts the whole window, because Find searches its actions and views',
  },
  {
    file: 'test/component/panels/timeline/lecture.test.ts',
    title: 'rests on each step, and stops at a question',
    reason: 'it plays a lecture to its end in the whole window, and rebuilds the past at each step',
  },
  {
    file: 'test/component/features/teaching/lesson-panel.test.ts',
    title: 'given logs show their entries but not which are committed',
    reason: 'it is the one quick test that searches the whole window for a verdict while a question is open',
  },
  {
    file: 'test/component/window/past.property.test.ts',
    title: 'a past place says what the run says when it ends there',
    reason: 'it is the one quick case of the law Past, and reads everything that the window says twice at each place',
  },
  {
    file: 'test/e2e/cluster/cluster.e2e.ts',
    title: 'only the majority chooses, and the minority learns',
    reason: 'it is the one quick journey through a partition of Paxos, with real drags, threads and disks',
  },
  {
    file: 'test/e2e/protocols/raft.e2e.ts',
    title: 'a dragged-away Raft leader stays where it is dropped',
    reason: 'it is the one quick journey with a log, and the one that opens every view and runs axe',
  },
  {
    file: 'test/property/view/claims.property.test.ts',
    title: 'every claim holds in',
    reason: 'each is the one quick case of the oracle for its kind of run, and checks every sentence at every event',
  },
  {
    file: 'test/property/features/search/exact.property.test.ts',
    title: 'the answers in a short run of',
    reason: 'it is the one quick comparison of the exact analysis with a search',
  },
  {
    file: 'test/property/cluster/checks/linearizability.property.test.ts',
    title: 'gives the same verdict as trying every permutation',
    reason: 'every verdict on a history rests on this checker, and its reference is brute force',
  },
  {
    file: 'test/threads/entry/cli-commands.test.ts',
    title: 'test --nodes 1 --threads 1',
    reason: 'npm test runs every command once, and this one starts a program many times',
  },
  {
    file: 'test/threads/features/programs/cli-program.test.ts',
    title: 'a scenario file starts its program only after the user answers yes',
    reason: 'it guards the consent to run a program, and starts the command once for each of four answers',
  },
  {
    file: 'test/threads/entry/library-programs.test.ts',
    title: 'a program that reports no leader is not passed in silence',
    reason: 'it is the one quick test of the built library with a real process, and runs the TypeScript compiler',
  },
  {
    file: 'test/unit/entry/library/options.test.ts',
    title: 'the types have every option of the command line',
    reason: 'only the TypeScript compiler can check the published declarations',
  },
  {
    file: 'test/unit/features/teaching/challenge/grade.test.ts',
    title: 'the grader does not trust a submitted file to state the digests',
    reason: 'it guards a rule of test/rules, which only a quick test can',
  },
  {
    file: 'test/unit/scenario/history-verdict.test.ts',
    title: 'the summary judges the last operation of a long history',
    reason: 'it guards a rule of test/rules, which only a quick test can',
  },
];
