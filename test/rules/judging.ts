/** The steps by which a user's program, or a student's run, is judged. */
import type { RuleTable } from './table.ts';

export const judging: RuleTable = {
  'src/protocols/program/lin-kv.ts': [
    {
      rule: 'an indefinite error may have taken effect',
      edit: ["DEFINITE.includes(code) ? 'did-not-happen' : 'indefinite'", "'did-not-happen'"],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: 'a definite error took no effect',
      edit: ["DEFINITE.includes(code) ? 'did-not-happen' : 'indefinite'", "'indefinite'"],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: "a missing key is a read's answer",
      edit: ["if (type === 'get' && code === KEY_MISSING)", 'if (false)'],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: "a failed comparison is a swap's answer",
      edit: ['code === KEY_MISSING || code === COMPARISON_FAILED', 'code === KEY_MISSING'],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: 'a reply of another type is no answer',
      edit: ['if (body.type !== expected)', 'if (false)'],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
  ],
  'src/protocols/program/client.ts': [
    {
      rule: 'a late reply does not answer a later request',
      edit: ['pending === null || id !== sequence', 'pending === null'],
      test: ['unit/protocols/program/replies.test.ts', 'a late reply does not answer a later request'],
    },
    {
      rule: 'no value is written twice',
      edit: ['setup.clients.length + setup.node - CLIENT_FIRST + 1', 'setup.clients.length'],
      test: ['unit/protocols/program/replies.test.ts', 'no value is written twice, by any client'],
    },
  ],
  'src/check/linearizability/model.ts': [
    {
      rule: 'a read must return the current value',
      edit: ["given.type === 'value' && given.value === result.value", "given.type === 'value'"],
      test: [
        'unit/check/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
    {
      rule: 'a failed swap must have found another value',
      edit: ["result.type === 'swapped' && !result.swapped;", "result.type === 'swapped';"],
      test: [
        'unit/check/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
  ],
  'src/check/linearizability/pending.ts': [
    {
      rule: 'operations keep their order in real time',
      edit: ['return this.#calls[this.#byReturn.first]!.returned;', 'return Infinity;'],
      test: [
        'unit/check/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
  ],
  'src/check/linearizability/check.ts': [
    {
      rule: 'an unanswered write may have taken effect',
      edit: ['call.result !== null || model.kindOf(call) !== null', 'call.result !== null'],
      test: [
        'unit/check/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
    {
      rule: 'every key is checked',
      edit: ['hopeless === undefined ? parts :', 'hopeless === undefined ? parts.slice(0, 1) :'],
      test: ['unit/check/linearizability/linearizability.test.ts', 'the checker orders the operations of every key'],
    },
    {
      rule: 'a search that gives up is no pass',
      edit: ['if (open !== null)', 'if (false)'],
      test: [
        'unit/check/linearizability/linearizability.test.ts',
        'the linearizability checker returns unknown at the state, memory or time limit',
      ],
    },
  ],
  'src/check/linearizability/answered.ts': [
    {
      rule: 'a history without a success is no pass',
      edit: ['if (succeeded === 0)', 'if (false)'],
      test: [
        'unit/headless/program/outcome.test.ts',
        'a history without a success is no pass, although it is linearizable',
      ],
    },
    {
      rule: 'an undecided history is no pass',
      edit: ["if (type === 'unknown')", 'if (false)'],
      test: ['unit/headless/program/outcome.test.ts', 'an undecided or cut history is no pass'],
    },
  ],
  'src/protocols/program/checks/invariants.ts': [
    {
      rule: 'two leaders of a term are found',
      edit: ["if (facts.protocol !== 'paxos')", 'if (false)'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a shortened log is found',
      edit: ['last < held.index', 'last < held.index - 1'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a replaced committed entry is found',
      edit: ['slot <= held.index;', 'slot < held.index;'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a loss in a restart is found',
      edit: ['if (hasRestarted && (facts.protocol', 'if (hasRestarted && (true || facts.protocol'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'different values of one term and index are found',
      edit: ['if (earlier.value !== value)', 'if (false)'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'different previous terms are found',
      edit: ['previousTerm !== earlier.previousTerm', 'false'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'an incomplete leader is found',
      edit: ['checkCompleteness(inspection);', ''],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a late leader is not blamed',
      edit: ['entry.byTerm >= leads || entry.value', 'entry.value'],
      test: ['unit/protocols/program/reports.test.ts', 'may show %s'],
    },
    {
      rule: 'a lying disk excuses a loss',
      edit: ['|| facts.damaged.has(node)', ''],
      test: ['unit/protocols/program/reports.test.ts', 'a lying disk excuses entries that are lost in a restart'],
    },
  ],
  'src/explore/judge/judged-run.ts': [
    {
      rule: 'violations of the live checks fail a run',
      edit: ['this.report(violations[this.violationsRead++]!)', 'this.violationsRead++'],
      test: ['unit/explore/judged-run.test.ts', 'contradictory reports fail the run'],
    },
    {
      rule: 'a failed process fails a run',
      edit: ["watchExceptions(log, (violation) => this.report(violation), 'failed:');", ''],
      test: ['unit/explore/judged-run.test.ts', 'a process that ends fails the run'],
    },
    {
      rule: 'a wrong reply fails a run',
      edit: ['violation: (wrong && this.wrongReplyBefore(end.seq)) ?? this.found', 'violation: this.found'],
      test: ['unit/explore/judged-run.test.ts', 'a wrong reply fails the run, which ends there'],
    },
    {
      rule: 'a finding ends at the first wrong reply',
      edit: ['= wrong ?? places.at(-1)!', '= places.at(-1)!'],
      test: ['unit/explore/judged-run.test.ts', 'a wrong reply fails the run, which ends there'],
    },
    {
      rule: 'an undecided history is not judged',
      edit: ["type === 'unknown' ? 'unknown' : 'judged'", "'judged'"],
      test: ['unit/explore/judged-run.test.ts', 'a search that gives up leaves the history unknown'],
    },
    {
      rule: 'healing ends the faults',
      edit: ['[...repairsOf(cluster.scheduler), ...usualClients', '[...usualClients'],
      test: ['unit/explore/judged-run.test.ts', 'healing ends every fault, and restarts the servers'],
    },
    {
      rule: 'healing restarts the servers',
      edit: ['if (this.found === null && !cluster', 'if (false && !cluster'],
      test: ['unit/explore/judged-run.test.ts', 'healing ends every fault, and restarts the servers'],
    },
  ],
  'src/explore/fuzz/program/execute.ts': [
    {
      rule: 'a lack of service fails a run',
      edit: ['if (live === false)', 'if (false)'],
      test: [
        'unit/explore/judged-run.test.ts',
        'a program that does not serve after healing fails, however well it served before',
      ],
    },
    {
      rule: 'only service after healing counts',
      edit: ['awaitingService(this, { from, patience })', 'awaitingService(this, { from: 0, patience })'],
      test: [
        'unit/explore/judged-run.test.ts',
        'a program that does not serve after healing fails, however well it served before',
      ],
    },
    {
      rule: 'service has a virtual minute',
      edit: ['{ us: 60_000_000, pauses: 200,', '{ us: 6_000_000, pauses: 20,'],
      test: ['unit/explore/judged-run.test.ts', 'a healed program has a virtual minute to serve again'],
    },
    {
      rule: 'reads alone are no recovery',
      edit: ['const writes = yield* resumedWrites(this, from, demand);', "const writes = 'recovered';"],
      test: [
        'unit/explore/judged-run.test.ts',
        'a run fails if only reads succeed after healing, unless a disk has lost data',
      ],
    },
    {
      rule: 'a stuck server is looked for',
      edit: [
        'this.highestCommit > 0 ? reportedRecovery',
        "this.highestCommit > 0 ? function* () { return 'recovered'; }",
      ],
      test: ['unit/explore/judge.test.ts', 'a server that stays behind is named, with reports=%s'],
    },
    {
      rule: 'a stuck server is looked for without reports',
      edit: [': unreportedRecovery)', ": function* () { return 'recovered'; })"],
      test: ['unit/explore/judge.test.ts', 'a server that stays behind is named, with reports=%s'],
    },
    {
      rule: 'a majority is blamed only if it serves without faults',
      edit: ["if (outcome.recovery === 'stuck' &&", 'if (false &&'],
      test: ['unit/explore/judge.test.ts', 'there is no finding for %s'],
    },
    {
      rule: "a lab's peers must apply in time",
      edit: ['else if (late) this.report(late)', 'else if (false) this.report(late)'],
      test: ['unit/explore/judge.test.ts', 'in a lab, every peer must apply'],
    },
    {
      rule: "a lab's peers must apply the last entry",
      edit: ['if (last) this.report(last)', 'if (false) this.report(last)'],
      test: ['unit/explore/judge.test.ts', 'in a lab, the last entry must be applied without a later one'],
    },
  ],
  'src/explore/judge/recovery.ts': [
    {
      rule: 'a laggard is blamed only if the others serve without it',
      edit: ['return isSpare ? failAt', 'return true ? failAt'],
      test: ['unit/explore/judge.test.ts', 'there is no finding for %s'],
    },
    {
      rule: 'a laggard that serves is not blamed',
      edit: ["if (serves) return 'recovered';", "if (false) return 'recovered';"],
      test: ['unit/explore/judge.test.ts', 'there is no finding for %s'],
    },
    {
      rule: 'lost data excuses a lack of writes',
      edit: ["if (run.hasLostData) return 'disk'; const writes", 'const writes'],
      test: [
        'unit/explore/judged-run.test.ts',
        'a run fails if only reads succeed after healing, unless a disk has lost data',
      ],
    },
  ],
  'src/explore/judge/service.ts': [
    {
      rule: 'one success is no service',
      edit: ['successes.length >= SUCCESSES &&', 'successes.length >= 1 &&'],
      test: ['unit/explore/judged-run.test.ts', 'a program that stops after a few operations does not serve'],
    },
    {
      rule: 'every kind of request must succeed',
      edit: ['if (hasKinds && successes.length', 'if (successes.length'],
      test: ['unit/explore/test/verdict.test.ts', 'a wall-clock round fails if one kind of request never succeeds'],
    },
  ],
  'src/explore/fuzz/program/fuzzer.ts': [
    {
      rule: 'processes that differ are not deterministic',
      edit: ["if (exactness.state !== 'differs') return executed;", 'return executed;'],
      test: ['unit/explore/judged-run.test.ts', 'a program is not deterministic if two processes of a server differ'],
    },
    {
      rule: 'the trial runs on two processes',
      edit: ["this.executing(fuzzed, 'reused', true)", "this.executing(fuzzed, 'reused', false)"],
      test: ['unit/explore/judged-run.test.ts', 'the trial and every tenth seed run on two processes'],
    },
    {
      rule: 'every tenth seed runs on two processes',
      edit: ['seed % TWICE_EVERY === 0', 'false'],
      test: ['unit/explore/judged-run.test.ts', 'the trial and every tenth seed run on two processes'],
    },
    {
      rule: 'the trial must repeat',
      edit: ['if (answersIn(again) !== answersIn(executed))', 'if (false)'],
      test: ['unit/explore/judged-run.test.ts', 'the trial must repeat on processes that are used again'],
    },
    {
      rule: 'a finding is confirmed by new processes',
      edit: ["this.executing(run, 'fresh', twice)", "this.executing(run, 'reused', twice)"],
      test: ['unit/explore/judged-run.test.ts', 'new processes must confirm a finding'],
    },
  ],
  'src/explore/test/lock-step.ts': [
    {
      rule: 'a round without a verdict on service is no pass',
      edit: ['executed.live === true && executed.history', 'executed.history'],
      test: [
        'unit/explore/test/verdict.test.ts',
        'a lock-step round passes only with a verdict on its service and on its history',
      ],
    },
    {
      rule: 'a round without a verdict on its history is no pass',
      edit: ["executed.live === true && executed.history === 'judged'", 'executed.live === true'],
      test: [
        'unit/explore/test/verdict.test.ts',
        'a lock-step round passes only with a verdict on its service and on its history',
      ],
    },
    {
      rule: 'every kind of request must succeed in the trial',
      edit: [
        'violation ?? (timing === null ? unservedKind(historyOf(executed.events()).calls) : null)',
        'violation ?? null',
      ],
      test: [
        'unit/explore/test/verdict.test.ts',
        'the first lock-step round fails if one kind of request never succeeds',
      ],
    },
  ],
  'src/explore/test/wall-clock.ts': [
    {
      rule: 'a wall-clock round without a verdict on its history is no pass',
      edit: ["if (executed.history === 'judged')", 'if (true)'],
      test: ['unit/explore/test/verdict.test.ts', 'an undecided history leaves the round undecided'],
    },
    {
      rule: 'a wall-clock round without service is no pass',
      edit: ['if (!wait!.serves) return', 'if (false) return'],
      test: ['unit/explore/test/verdict.test.ts', 'a round is late if time runs out before service'],
    },
    {
      rule: 'a lack of service fails a wall-clock round',
      edit: ['if (failure) run.report(failure);', ''],
      test: ['unit/explore/test/verdict.test.ts', 'a wall-clock round fails if one kind of request never succeeds'],
    },
  ],
  'src/explore/test/election.ts': [
    {
      rule: 'an election needs exactly one leader',
      edit: ['leaders.length === 1', 'leaders.length >= 1'],
      test: ['unit/explore/test/verdict.test.ts', 'an election round fails without exactly one leader'],
    },
    {
      rule: 'an isolated leader must be replaced',
      edit: ["state: 'passed', text: doubt, ...facts", "state: 'passed', ...facts"],
      test: ['unit/explore/test/verdict.test.ts', 'an isolated leader that is not replaced leaves a doubt'],
    },
  ],
  'src/explore/test/tally.ts': [
    {
      rule: 'a round counts only if its faults struck',
      edit: ["state === 'passed' && hasStruck", "state === 'passed'"],
      test: ['unit/explore/test/verdict.test.ts', 'a round counts only if one of its stage’s faults struck'],
    },
    {
      rule: 'an undecided round is no pass',
      edit: ["if (state === 'passed' && hasStruck)", "if (state !== 'failed' && hasStruck)"],
      test: ['unit/explore/test/verdict.test.ts', 'a stage without a passed round leaves the test incomplete'],
    },
    {
      rule: 'a doubt keeps a stage from passing',
      edit: ['rounds > 0 && !doubt', 'rounds > 0'],
      test: ['unit/explore/test/verdict.test.ts', 'a doubt keeps a stage from passing'],
    },
    {
      rule: 'every stage must pass',
      edit: ['!isCancelled && stages.every(isFine)', '!isCancelled && stages.some(isFine)'],
      test: ['unit/explore/test/verdict.test.ts', 'a stage without a passed round leaves the test incomplete'],
    },
    {
      rule: 'a cancelled test is no pass',
      edit: ['!isCancelled && stages.every(isFine)', 'stages.every(isFine)'],
      test: [
        'unit/explore/test/verdict.test.ts',
        'a cancelled test is incomplete, even if every stage has passed a round',
      ],
    },
    {
      rule: 'a failed recovery is a lack of service',
      edit: ['check === LIVENESS || check === RECOVERY', 'check === LIVENESS'],
      test: ['unit/explore/test/verdict.test.ts', 'a finding of %s gives the verdict %s'],
    },
    {
      rule: 'a failed process has its own verdict',
      edit: ["check === NO_EXCEPTION ? 'program-failed' : 'violation'", "'violation'"],
      test: ['unit/explore/test/verdict.test.ts', 'a finding of %s gives the verdict %s'],
    },
    {
      rule: 'different answers fail the test',
      edit: ["if (state === 'differs')", 'if (false)'],
      test: ['unit/explore/test/verdict.test.ts', 'different answers fail the test as not deterministic'],
    },
  ],
  'src/check/incident/no-service.ts': [
    {
      rule: 'five seconds of silence are a lack of service',
      edit: ['end.at - since < silence', 'end.at - since <= silence'],
      test: [
        'unit/check/incident/no-service.test.ts',
        'five seconds without a success are a lack of service, and less is not',
      ],
    },
    {
      rule: 'silence during a fault is no incident',
      edit: ['Math.max(stoppedAt, healedAt)', 'stoppedAt'],
      test: ['unit/check/incident/no-service.test.ts', 'a silence counts only from the end of the last fault'],
    },
    {
      rule: 'a kind of request that never succeeds is an incident',
      edit: ['stoppageIn(calls, trail, end) ?? unservedIn(calls, trail)', 'stoppageIn(calls, trail, end)'],
      test: [
        'unit/check/incident/no-service.test.ts',
        'a kind of request that never succeeds while others do is a lack of service',
      ],
    },
    {
      rule: 'a read is no write',
      edit: ["call.operation.type !== 'get' && isSuccess(call)", 'isSuccess(call)'],
      test: [
        'unit/explore/judged-run.test.ts',
        'a run fails if only reads succeed after healing, unless a disk has lost data',
      ],
    },
  ],
  'src/check/incident/wrong-reply.ts': [
    {
      rule: 'the first wrong reply is the one explained',
      edit: ['const wrong = firstWrong(calls);', 'const wrong = firstWrong(calls.slice(4));'],
      test: [
        'unit/check/incident/wrong-reply.test.ts',
        'a stale read is told with both writes, and later wrong replies are left out',
      ],
    },
  ],
  'src/headless/program/outcome.ts': [
    {
      rule: 'a cut history is no pass',
      edit: ["verdict: full && state === 'passed' ? 'unknown' : state", 'verdict: state'],
      test: ['unit/headless/program/outcome.test.ts', 'an undecided or cut history is no pass'],
    },
    {
      rule: '--require-service fails a run that stops serving',
      edit: [
        '{ ...outcome, ...lackOfService(this.#recorder.history().calls, this.#trail, this.#end) }',
        '{ ...outcome }',
      ],
      test: [
        'unit/headless/program/outcome.test.ts',
        'the demands for service and recovery fail a linearizable run that has stopped serving',
      ],
    },
    {
      rule: '--require-recovery fails a run without writes',
      edit: ['return why === null ||', 'return true ||'],
      test: [
        'unit/headless/program/outcome.test.ts',
        'the demands for service and recovery fail a linearizable run that has stopped serving',
      ],
    },
    {
      rule: 'a process that ends is a failure of a run',
      edit: ["if (event.type === 'crash' &&", 'if (false &&'],
      test: [
        'unit/headless/program/outcome.test.ts',
        'a process that ends is a failure, and a crash by command is none',
      ],
    },
    {
      rule: 'a crash by command is no failure',
      edit: ["event.error !== '' &&", ''],
      test: [
        'unit/headless/program/outcome.test.ts',
        'a process that ends is a failure, and a crash by command is none',
      ],
    },
  ],
  'src/headless/program/required-service.ts': [
    {
      rule: 'two leaders are no election',
      edit: ['.size === 1) return', '.size >= 1) return'],
      test: ['unit/cli/required-service.test.ts', 'without clients, a run with %s is %s'],
    },
    {
      rule: 'a run may end during an election',
      edit: ['if (lostAt !== null &&', 'if (false &&'],
      test: ['unit/cli/required-service.test.ts', 'without clients, a run with %s is %s'],
    },
    {
      rule: 'an election must end in time',
      edit: ['&& end - lostAt < SILENCE_US', ''],
      test: ['unit/cli/required-service.test.ts', 'without clients, a run with %s is %s'],
    },
  ],
  'src/teaching/challenge/grade.ts': [
    {
      rule: 'the grader checks the set-up',
      edit: ['if (difference !== null)', 'if (false)'],
      test: [
        'unit/teaching/challenge/grade.test.ts',
        'the grader does not trust a submitted file to state the set-up: %j',
      ],
    },
    {
      rule: "the grader applies the challenge's rules",
      edit: ['??= new BranchGrader(new Judge(challenge,', '??= new BranchGrader(new Judge(open.run.header,'],
      test: ['unit/teaching/challenge/grade.test.ts', 'the grader does not trust a submitted file to state the rules'],
    },
    {
      rule: 'the grader checks the final digest',
      edit: ['differsOnTheWay || (isWhole &&', 'differsOnTheWay || (false &&'],
      test: ['unit/teaching/challenge/grade.test.ts', 'the grader does not trust a submitted file to state its digest'],
    },
    {
      rule: 'the grader checks the digests on the way',
      edit: ['if (differsOnTheWay || (isWhole', 'if ((isWhole'],
      test: [
        'unit/teaching/challenge/grade.test.ts',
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
        'unit/teaching/challenge/grade.test.ts',
        'the shortest solution among the branches counts, whatever happened in the others',
      ],
    },
  ],
  'src/check/service/leadership.ts': [
    {
      rule: 'a leader needs a quorum',
      edit: ['if (reader === null) return true;', 'if (true) return true;'],
      test: ['unit/check/service/service-log.test.ts', 'a leader needs a running quorum'],
    },
    {
      rule: "a stopped server is no part of a leader's quorum",
      edit: ['if (answers(node) && !stalls', 'if (!stalls'],
      test: ['unit/check/service/service-log.test.ts', 'a leader needs a running quorum'],
    },
    {
      rule: 'a partition cuts a leader off',
      edit: ['connected(world.groups, a, b) &&', ''],
      test: ['unit/experiments/compare/service.test.ts', 'failover starts immediately after %s'],
    },
    {
      rule: 'a leader must reach its quorum',
      edit: ['&& isLinkOpen(world, a, b)', ''],
      test: ['unit/check/service/service-log.test.ts', 'a leader needs links in both directions'],
    },
    {
      rule: 'a leader must hear its quorum',
      edit: ['&& isLinkOpen(world, b, a)', ''],
      test: ['unit/check/service/service-log.test.ts', 'a leader needs links in both directions'],
    },
    {
      rule: 'a frozen leader does not serve',
      edit: ['&& frozen.get(node)! <= world.at', ''],
      test: ['unit/check/service/service-log.test.ts', 'a frozen leader does not count until it resumes'],
    },
    {
      rule: 'a leader with a stalled disk does not serve',
      edit: ['|| stalls.get(leader) === true', ''],
      test: [
        'unit/check/service/service-log.test.ts',
        'a leader does not count while its disk, or that of every follower, has stalled',
      ],
    },
    {
      rule: "a stalled disk is no part of a leader's quorum",
      edit: ['!stalls.has(node) &&', ''],
      test: [
        'unit/check/service/service-log.test.ts',
        'a leader does not count while its disk, or that of every follower, has stalled',
      ],
    },
    {
      rule: "an erased disk is no part of a leader's quorum",
      edit: ['for (const node of voters)', 'for (const node of members)'],
      test: [
        'unit/experiments/compare/service.test.ts',
        "a server with an erased disk counts towards the leader's quorum only after it is admitted again",
      ],
    },
  ],
  'src/check/service/stalls.ts': [
    {
      rule: 'a short sync is no stall',
      edit: ['diskDelay >= (protocol.leaderTimeout?.(world.config) ?? Infinity)', 'diskDelay > 0'],
      test: ['unit/check/service/service-log.test.ts', 'a disk that is merely slow has not stalled'],
    },
  ],
  'src/check/service/service-log.ts': [
    {
      rule: 'a leader serves again when its freeze ends',
      edit: ['if (this.leadership.until <= at)', 'if (false)'],
      test: ['unit/check/service/service-log.test.ts', 'a frozen leader does not count until it resumes'],
    },
    {
      rule: "a program's error is no service",
      edit: ['|| didNotHappen(event.result)', ''],
      test: ['unit/check/service/service-log.test.ts', 'an error of a program is no answer'],
    },
  ],
  'src/check/service/summary.ts': [
    {
      rule: 'a read has no latency',
      edit: ['if (request.isRead) return;', ''],
      test: ['unit/check/service/summary.test.ts', 'only writes have a latency'],
    },
    {
      rule: 'a 99th percentile needs 100 writes',
      edit: ['samples < P99_SAMPLES_MIN', 'false'],
      test: ['unit/check/service/summary.test.ts', 'a 99th percentile needs 100 writes'],
    },
    {
      rule: 'start-up is no outage',
      edit: [
        'this.#outage = longer(this.#outage, after(this.#startUpEnd,',
        'this.#outage = longer(this.#outage, after(0,',
      ],
      test: ['unit/check/service/summary.test.ts', 'start-up is no outage, and ends with the first write or fault'],
    },
    {
      rule: 'a fault ends start-up',
      edit: ['Math.min(this.#startUpEnd, record.at)', 'this.#startUpEnd'],
      test: ['unit/check/service/summary.test.ts', 'start-up is no outage, and ends with the first write or fault'],
    },
    {
      rule: 'a read does not end an outage of writes',
      edit: ['&& (!request.isRead || writes.size === 0)', ''],
      test: ['unit/check/service/summary.test.ts', 'an answered read does not end an outage while a write waits'],
    },
    {
      rule: 'a failed request does not end an outage',
      edit: ["if ('hasFailed' in record) return;", ''],
      test: ['unit/check/service/summary.test.ts', 'a failed request does not end an outage'],
    },
    {
      rule: 'the first election is no failover',
      edit: ['if (this.#gaps.length > 0) this.#failover', 'this.#failover'],
      test: ['unit/check/service/summary.test.ts', 'the first election is no failover'],
    },
  ],
  'src/headless/program/required-recovery.ts': [
    {
      rule: 'only a write after the last fault is a recovery',
      edit: ['call.at!.invoked >= at &&', ''],
      test: ['unit/headless/program/required-recovery.test.ts', 'only a write after the last fault is a recovery'],
    },
    {
      rule: '--require-recovery fails a late peer',
      edit: ['if (late) return', 'if (false) return'],
      test: ['unit/headless/program/required-recovery.test.ts', 'a peer of a lab must catch up in time'],
    },
    {
      rule: '--require-recovery fails a peer without the last entry',
      edit: ['return idle ?', 'return false ?'],
      test: ['unit/headless/program/required-recovery.test.ts', 'a peer of a lab must reach the last index'],
    },
  ],
  'src/headless/run/history-verdict.ts': [
    {
      rule: 'a summary does not pass a history without answers',
      edit: ['if (answered === 0)', 'if (false)'],
      test: [
        'unit/headless/run/history-verdict.test.ts',
        'the summary calls a history linearizable only if it has an answer, and no wrong one',
      ],
    },
    {
      rule: 'a summary does not pass a cut history',
      edit: ['if (this.#calls > SUMMARY_CALLS_MAX)', 'if (false)'],
      test: ['unit/headless/run/history-verdict.test.ts', 'the summary gives no verdict on a history that it has cut'],
    },
  ],
  'src/headless/run/conclude.ts': [
    {
      rule: 'a violation gives a run exit code 6',
      edit: ['report.violated || verdict', 'verdict'],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'a wrong reply gives a run exit code 6',
      edit: ["|| verdict === 'violation'", ''],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'an expected violation does not fail a run',
      edit: ['&& !report.violationExpected', ''],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'a failed process gives a run exit code 8',
      edit: ['if (failures.length > 0)', 'if (false)'],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'different answers give a run exit code 4',
      edit: ["if (exactness?.state === 'differs')", 'if (false)'],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'a broken expectation gives a run exit code 5',
      edit: ['if (report.broken)', 'if (false)'],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'an unevaluated expectation gives a run exit code 7',
      edit: ['report.unevaluated ||', ''],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'no success gives a run exit code 7',
      edit: ["verdict === 'unanswered' ||", ''],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: 'an undecided history gives a run exit code 7',
      edit: ["|| verdict === 'unknown'", ''],
      test: ['unit/headless/run/conclude.test.ts', 'a run with %s exits with %i'],
    },
    {
      rule: '--strict fails a run with a warning',
      edit: ['return strict ?', 'return false ?'],
      test: ['unit/headless/run/conclude.test.ts', 'a warning fails a run only under --strict'],
    },
    {
      rule: '--require-service applies to a run',
      edit: ['required.requireService ?', 'false ?'],
      test: ['unit/headless/run/conclude.test.ts', '%s replaces the verdict of a run'],
    },
    {
      rule: '--require-recovery applies to a run',
      edit: ['required.requireRecovery ?', 'false ?'],
      test: ['unit/headless/run/conclude.test.ts', '%s replaces the verdict of a run'],
    },
  ],
  'src/headless/test/stages.ts': [
    {
      rule: 'a violation gives a test exit code 6',
      edit: ['violation: EXIT_VIOLATION', 'violation: EXIT_OK'],
      test: ['unit/headless/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'a lack of service gives a test exit code 7',
      edit: ["'no-service': EXIT_UNKNOWN", "'no-service': EXIT_OK"],
      test: ['unit/headless/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'an incomplete test has exit code 7',
      edit: ['incomplete: EXIT_UNKNOWN', 'incomplete: EXIT_OK'],
      test: ['unit/headless/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'a failed process gives a test exit code 8',
      edit: ["'program-failed': EXIT_PROGRAM", "'program-failed': EXIT_OK"],
      test: ['unit/headless/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'different answers give a test exit code 4',
      edit: ["'not-deterministic': EXIT_DIVERGED", "'not-deterministic': EXIT_OK"],
      test: ['unit/headless/test/stages.test.ts', 'a test with the verdict %s exits with %i'],
    },
    {
      rule: 'a program that does not start fails a test',
      edit: ['return EXIT_PROGRAM;', 'return EXIT_OK;'],
      test: ['unit/headless/test/stages.test.ts', 'a program that does not start fails the test'],
    },
    {
      rule: '--strict fails a test with a warning',
      edit: ['options.strict ?', 'false ?'],
      test: ['unit/headless/test/stages.test.ts', 'a warning fails a test only under --strict'],
    },
    {
      rule: '--strict counts the warnings of the stages',
      edit: ['warned.push(...report.warnings);', ''],
      test: ['unit/headless/test/stages.test.ts', 'a warning fails a test only under --strict'],
    },
    {
      rule: 'a test that is interrupted at its start has exit code 130',
      edit: ['if (signal.aborted && error instanceof Refusal)', 'if (false)'],
      test: ['unit/headless/test/stages.test.ts', 'an interrupted test exits with 130, unless it has a finding'],
    },
    {
      rule: 'an interrupted test has exit code 130',
      edit: ['signal.aborted && !outcome.complete', 'false'],
      test: ['unit/headless/test/stages.test.ts', 'an interrupted test exits with 130, unless it has a finding'],
    },
    {
      rule: 'an interrupted test keeps the exit code of its finding',
      edit: ['signal.aborted && !outcome.complete', 'signal.aborted'],
      test: ['unit/headless/test/stages.test.ts', 'an interrupted test exits with 130, unless it has a finding'],
    },
  ],
};
