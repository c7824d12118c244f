/** The steps by which a user's program is judged: its runs and their verdicts. */
import type { RuleTable } from '../table.ts';

export const verdicts: RuleTable = {
  'src/features/fuzz/judge/judged-run.ts': [
    {
      rule: 'violations of the live checks fail a run',
      edit: ['this.report(violations[this.violationsRead++]!)', 'this.violationsRead++'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'contradictory reports fail the run'],
    },
    {
      rule: 'a failed process fails a run',
      edit: ["watchExceptions(log, (violation) => this.report(violation), 'failed:');", ''],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'a process that ends fails the run'],
    },
    {
      rule: 'a wrong reply fails a run',
      edit: ['violation: (wrong && this.wrongReplyBefore(end.seq)) ?? this.found', 'violation: this.found'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'a wrong reply fails the run, which ends there'],
    },
    {
      rule: 'a finding ends at the first wrong reply',
      edit: ['= wrong ?? places.at(-1)!', '= places.at(-1)!'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'a wrong reply fails the run, which ends there'],
    },
    {
      rule: 'an undecided history is not judged',
      edit: ["type === 'unknown' ? 'unknown' : 'judged'", "'judged'"],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'a search that gives up leaves the history unknown'],
    },
    {
      rule: 'healing ends the faults',
      edit: ['[...repairsOf(cluster.scheduler), ...usualClients', '[...usualClients'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'healing ends every fault, and restarts the servers'],
    },
    {
      rule: 'healing restarts the servers',
      edit: ['if (this.found === null && !cluster', 'if (false && !cluster'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'healing ends every fault, and restarts the servers'],
    },
  ],
  'src/features/fuzz/program/execute.ts': [
    {
      rule: 'a lack of service fails a run',
      edit: ['if (live === false)', 'if (false)'],
      test: [
        'unit/features/fuzz/judge/judged-run.test.ts',
        'a program that does not serve after healing fails, however well it served before',
      ],
    },
    {
      rule: 'only service after healing counts',
      edit: ['awaitingService(this, { from, patience })', 'awaitingService(this, { from: 0, patience })'],
      test: [
        'unit/features/fuzz/judge/judged-run.test.ts',
        'a program that does not serve after healing fails, however well it served before',
      ],
    },
    {
      rule: 'service has a virtual minute',
      edit: ['{ us: 60_000_000, pauses: 200,', '{ us: 6_000_000, pauses: 20,'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'a healed program has a virtual minute to serve again'],
    },
    {
      rule: 'reads alone are no recovery',
      edit: ['const writes = yield* resumedWrites(this, from, demand);', "const writes = 'recovered';"],
      test: [
        'unit/features/fuzz/judge/judged-run.test.ts',
        'a run fails if only reads succeed after healing, unless a disk has lost data',
      ],
    },
    {
      rule: 'a stuck server is looked for',
      edit: [
        'this.highestCommit > 0 ? reportedRecovery',
        "this.highestCommit > 0 ? function* () { return 'recovered'; }",
      ],
      test: ['unit/features/fuzz/judge/judge.test.ts', 'a server that stays behind is named, with reports=%s'],
    },
    {
      rule: 'a stuck server is looked for without reports',
      edit: [': unreportedRecovery)', ": function* () { return 'recovered'; })"],
      test: ['unit/features/fuzz/judge/judge.test.ts', 'a server that stays behind is named, with reports=%s'],
    },
    {
      rule: 'a majority is blamed only if it serves without faults',
      edit: ["if (outcome.recovery === 'stuck' &&", 'if (false &&'],
      test: ['unit/features/fuzz/judge/judge.test.ts', 'there is no finding for %s'],
    },
    {
      rule: "a lab's peers must apply in time",
      edit: ['else if (late) this.report(late)', 'else if (false) this.report(late)'],
      test: ['unit/features/fuzz/judge/judge.test.ts', 'in a lab, every peer must apply'],
    },
    {
      rule: "a lab's peers must apply the last entry",
      edit: ['if (last) this.report(last)', 'if (false) this.report(last)'],
      test: ['unit/features/fuzz/judge/judge.test.ts', 'in a lab, the last entry must be applied without a later one'],
    },
  ],
  'src/features/fuzz/program/fuzzer.ts': [
    {
      rule: 'processes that differ are not deterministic',
      edit: ["if (exactness.state !== 'differs') return executed;", 'return executed;'],
      test: [
        'unit/features/fuzz/judge/judged-run.test.ts',
        'a program is not deterministic if two processes of a server differ',
      ],
    },
    {
      rule: 'the trial runs on two processes',
      edit: ["this.executing(fuzzed, 'reused', true)", "this.executing(fuzzed, 'reused', false)"],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'the trial and every tenth seed run on two processes'],
    },
    {
      rule: 'every tenth seed runs on two processes',
      edit: ['seed % TWICE_EVERY === 0', 'false'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'the trial and every tenth seed run on two processes'],
    },
    {
      rule: 'the trial must repeat',
      edit: ['if (answersIn(again) !== answersIn(executed))', 'if (false)'],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'the trial must repeat on processes that are used again'],
    },
    {
      rule: 'a finding is confirmed by new processes',
      edit: ["this.executing(run, 'fresh', twice)", "this.executing(run, 'reused', twice)"],
      test: ['unit/features/fuzz/judge/judged-run.test.ts', 'new processes must confirm a finding'],
    },
  ],
  'src/features/fuzz/test/lock-step.ts': [
    {
      rule: 'a round without a verdict on service is no pass',
      edit: ['executed.live === true && executed.history', 'executed.history'],
      test: [
        'unit/features/fuzz/test/verdict.test.ts',
        'a lock-step round passes only with a verdict on its service and on its history',
      ],
    },
    {
      rule: 'a round without a verdict on its history is no pass',
      edit: ["executed.live === true && executed.history !== 'unknown'", 'executed.live === true'],
      test: [
        'unit/features/fuzz/test/verdict.test.ts',
        'a lock-step round passes only with a verdict on its service and on its history',
      ],
    },
    {
      rule: 'every kind of request must succeed in the trial',
      edit: [
        'violation ?? (showsKinds ? unservedKind(historyOf(executed.events()).calls) : null)',
        'violation ?? null',
      ],
      test: [
        'unit/features/fuzz/test/verdict.test.ts',
        'the first lock-step round fails if one kind of request never succeeds',
      ],
    },
  ],
  'src/features/fuzz/test/wall-clock.ts': [
    {
      rule: 'a wall-clock round without a verdict on its history is no pass',
      edit: ["if (executed.history === 'judged')", 'if (true)'],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'an undecided history leaves the round undecided'],
    },
    {
      rule: 'a wall-clock round without service is no pass',
      edit: ['if (!wait!.serves) return', 'if (false) return'],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'a round is late if time runs out before service'],
    },
    {
      rule: 'a lack of service fails a wall-clock round',
      edit: ['if (failure) run.report(failure);', ''],
      test: [
        'unit/features/fuzz/test/verdict.test.ts',
        'a wall-clock round fails if one kind of request never succeeds',
      ],
    },
  ],
  'src/features/fuzz/test/election.ts': [
    {
      rule: 'an election needs exactly one leader',
      edit: ['leaders.length === 1', 'leaders.length >= 1'],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'an election round fails without exactly one leader'],
    },
    {
      rule: 'an isolated leader must be replaced',
      edit: ["state: 'passed', text: doubt, ...facts", "state: 'passed', ...facts"],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'an isolated leader that is not replaced leaves a doubt'],
    },
  ],
  'src/features/fuzz/test/tally.ts': [
    {
      rule: 'a round counts only if its faults struck',
      edit: ["state === 'passed' && hasStruck", "state === 'passed'"],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'a round counts only if one of its stage’s faults struck'],
    },
    {
      rule: 'an undecided round is no pass',
      edit: ["if (state === 'passed' && hasStruck)", "if (state !== 'failed' && hasStruck)"],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'a stage without a passed round leaves the test incomplete'],
    },
    {
      rule: 'a doubt keeps a stage from passing',
      edit: ['rounds >= needed && !doubt', 'rounds >= needed'],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'a doubt keeps a stage from passing'],
    },
    {
      rule: 'every stage must pass',
      edit: ['!this.isFlooded && stages.every(isFine)', '!this.isFlooded && stages.some(isFine)'],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'a stage without a passed round leaves the test incomplete'],
    },
    {
      rule: 'a cancelled test is no pass',
      edit: ['const shortfall = interrupted', 'const shortfall = false'],
      test: [
        'unit/features/fuzz/test/verdict.test.ts',
        'a cancelled test is incomplete, even if every stage has passed a round',
      ],
    },
    {
      rule: 'a failed recovery is a lack of service',
      edit: ['check === LIVENESS || check === RECOVERY', 'check === LIVENESS'],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'a finding of %s gives the verdict %s'],
    },
    {
      rule: 'a failed process has its own verdict',
      edit: ["check === NO_EXCEPTION ? 'program-failed' : 'violation'", "'violation'"],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'a finding of %s gives the verdict %s'],
    },
    {
      rule: 'different answers fail the test',
      edit: ["if (state === 'differs')", 'if (false)'],
      test: ['unit/features/fuzz/test/verdict.test.ts', 'different answers fail the test as not deterministic'],
    },
  ],
  'src/session/terminal/program/outcome.ts': [
    {
      rule: 'a run that stops serving is no pass',
      edit: ["verdict.state === 'passed' && !isTrace", 'false'],
      test: ['unit/session/terminal/program/outcome.test.ts', 'a linearizable run that has stopped serving is no pass'],
    },
    {
      rule: '--require-recovery fails a run without writes',
      edit: ['return why === null ||', 'return true ||'],
      test: [
        'unit/session/terminal/program/outcome.test.ts',
        'the demand for recovery fails a run without a write after its last fault',
      ],
    },
    {
      rule: 'a process that ends is a failure of a run',
      edit: ["if (event.type !== 'crash' ||", 'if (true ||'],
      test: [
        'unit/session/terminal/program/outcome.test.ts',
        'a process that ends is a failure, and a crash by command is none',
      ],
    },
    {
      rule: 'a crash by command is no failure',
      edit: ["event.error === '' ||", ''],
      test: [
        'unit/session/terminal/program/outcome.test.ts',
        'a process that ends is a failure, and a crash by command is none',
      ],
    },
  ],
  'src/features/teaching/challenge/grade.ts': [
    {
      rule: 'the grader checks the set-up',
      edit: ['if (difference !== null)', 'if (false)'],
      test: [
        'unit/features/teaching/challenge/grade.test.ts',
        'the grader does not trust a submitted file to state the set-up: %j',
      ],
    },
    {
      rule: "the grader applies the challenge's rules",
      edit: ['??= new BranchGrader(new Judge(challenge,', '??= new BranchGrader(new Judge(open.run.header,'],
      test: [
        'unit/features/teaching/challenge/grade.test.ts',
        'the grader does not trust a submitted file to state the rules',
      ],
    },
    {
      rule: 'the grader checks the final digest',
      edit: ['differsOnTheWay || (isWhole &&', 'differsOnTheWay || (false &&'],
      test: [
        'unit/features/teaching/challenge/grade.test.ts',
        'the grader does not trust a submitted file to state its digest',
      ],
    },
    {
      rule: 'the grader checks the digests on the way',
      edit: ['if (differsOnTheWay || (isWhole', 'if ((isWhole'],
      test: [
        'unit/features/teaching/challenge/grade.test.ts',
        'the grader does not trust a submitted file to state the digests after the goal is reached',
      ],
    },
    {
      rule: 'the shortest solution counts',
      edit: [
        '(known.grade.moves ?? Infinity) < (best.moves ?? Infinity)',
        '(known.grade.moves ?? Infinity) < Infinity',
      ],
      test: [
        'unit/features/teaching/challenge/grade.test.ts',
        'the shortest solution among the branches counts, whatever happened in the others',
      ],
    },
  ],
  'src/scenario/judge/run-judge.ts': [
    {
      rule: 'a violation fails a run',
      edit: ['violations.length > 0 &&', 'false &&'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'an expected violation does not fail a run',
      edit: ['&& !this.expectsViolation', ''],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'a wrong reply fails synod run',
      edit: ["history?.verdict === 'violation' &&", 'false &&'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
  ],
  'src/scenario/judge/expectation-findings.ts': [
    {
      rule: 'a broken expectation fails a run',
      edit: ["state === 'broken' ? {", 'false ? {'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'an expectation without a verdict or evidence is a gap',
      edit: ['[...unjudged, ...unrun]', 'unrun'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s is incomplete, and only %s accepts that'],
    },
    {
      rule: 'a command that never ran is a gap',
      edit: ['[...unjudged, ...unrun]', 'unjudged'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s is incomplete, and only %s accepts that'],
    },
    {
      rule: 'commands matter only to a file with expectations',
      edit: ['states.length === 0 ?', 'false ?'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
  ],
  'src/scenario/judge/verdict.ts': [
    {
      rule: 'a gap keeps a result from passing',
      edit: ['if (open.length > 0) {', 'if (false) {'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a run with %s is incomplete, and only %s accepts that'],
    },
    {
      rule: '--strict fails a run with a warning',
      edit: ['demands.strict &&', 'false &&'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a warning fails a run only under --strict'],
    },
  ],
  'src/session/terminal/program/findings.ts': [
    {
      rule: 'a failed process fails synod run',
      edit: ['if (failures.length > 0)', 'if (false)'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a program with %s has its finding'],
    },
    {
      rule: 'different answers fail a run',
      edit: ["if (exactness.state === 'differs')", 'if (false)'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a program with %s has its finding'],
    },
    {
      rule: 'a program that decides values owes labels',
      edit: [", ...ruleGaps(checked, sort, 'run')", ''],
      test: ['unit/session/terminal/run/conclude.test.ts', 'a program with %s has its finding'],
    },
  ],
  'src/session/terminal/run/conclude.ts': [
    {
      rule: '--require-recovery applies to a run',
      edit: ['judged && requireRecovery ?', 'false ?'],
      test: ['unit/session/terminal/run/conclude.test.ts', 'requireRecovery replaces the verdict of a run'],
    },
  ],
  'src/features/fuzz/cli/test/stages.ts': [
    {
      rule: 'an incomplete test has exit code 7',
      edit: ['return exitCodeFor(conclusion)', 'return 0'],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'a program that does not start fails a test',
      edit: ["failedWith('program-failed'", "failedWith('no-service'"],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a program that does not start fails the test'],
    },
    {
      rule: '--strict fails a test with a warning',
      edit: ['warnings }, options,', 'warnings }, {},'],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a warning fails a test only under --strict'],
    },
    {
      rule: '--strict counts the warnings of the stages',
      edit: ['...(findings!.warnings ?? [])', ''],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a warning fails a test only under --strict'],
    },
    {
      rule: 'a test that is interrupted at its start has exit code 130',
      edit: ['if (signal.aborted && error instanceof Refusal)', 'if (false)'],
      test: [
        'unit/features/fuzz/cli/test/stages.test.ts',
        'an interrupted test exits with 130, unless it has a finding',
      ],
    },
    {
      rule: 'an interrupted test has exit code 130',
      edit: ['signal.aborted && !outcome.complete', 'false'],
      test: [
        'unit/features/fuzz/cli/test/stages.test.ts',
        'an interrupted test exits with 130, unless it has a finding',
      ],
    },
    {
      rule: 'an interrupted test keeps the exit code of its finding',
      edit: ['signal.aborted && !outcome.complete', 'signal.aborted'],
      test: [
        'unit/features/fuzz/cli/test/stages.test.ts',
        'an interrupted test exits with 130, unless it has a finding',
      ],
    },
  ],
  'src/features/fuzz/test/conclusion.ts': [
    {
      rule: 'a violation gives a test exit code 6',
      edit: ["violation: 'violation'", "violation: 'broken'"],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'a lack of service gives a test exit code 7',
      edit: ['{ gaps: [{ text }] }', '{}'],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'a failed process gives a test exit code 8',
      edit: ["'program-failed': 'program'", "'program-failed': 'broken'"],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'different answers give a test exit code 4',
      edit: ["'diverged'", "'broken'"],
      test: ['unit/features/fuzz/cli/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
  ],
};
