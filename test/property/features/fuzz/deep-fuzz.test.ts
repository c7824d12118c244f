// @module-tag slow
/** The deep fuzz plan finds known bugs, raises no false alarms, and its findings replay. */
import { describe, expect, test } from 'vitest';
import { executing } from '#features/fuzz/execute.ts';
import { fuzzJob } from '#features/fuzz/fuzz-job.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { mutants, protocolNamed } from '#protocols/kits.ts';
import { fuzzable } from '#protocols/proofs.ts';
import { breadth, sample, searchSeeds } from '#test/support/breadth.ts';
import { runJobInline } from '#test/support/jobs.ts';
import { plantedBugs } from '#test/support/protocols/planted-bugs.ts';
import { outcome, played, runOf } from '#test/support/scenarios.ts';

function* runsOf(protocol: string, count: number, mutant = null, recorded = 1) {
  for (const seed of searchSeeds(count, recorded)) yield sampleFuzzRun({ protocol, mutant, plan: 'deep' }, seed);
}

function* steadyRunsOf(protocol: string, recorded = 1) {
  for (const run of runsOf(protocol, 1000, null, recorded)) if (run.until === Infinity) yield run;
}

function* underEngine4(runs, check: string) {
  for (const run of runs) yield { ...run, only: [check], header: { ...run.header, engine: 4 } };
}

function firstViolation(runs, options = {}) {
  for (const run of runs) {
    const { violation } = finish(executing(run, options));
    if (violation !== null) return violation;
  }
  return null;
}

describe.each(fuzzable)('%s', (protocol) => {
  // Few seeds suffice here: the full plan extends these runs, and full-fuzz.test.ts plays more seeds.
  test('the correct protocol has no violations, and most runs complete their work', () => {
    const executed = [...runsOf(protocol, breadth(12, 50))].map((run) => finish(executing(run)));
    expect(executed.flatMap(({ violation }) => violation ?? [])).toEqual([]);
    expect(executed.filter(({ live }) => live).length).toBeGreaterThan(executed.length / 2);
  });

  test("the fuzz driver's commands give the same events when replayed from a journal and from a script", () => {
    for (const fuzzed of runsOf(protocol, breadth(4, 30))) {
      const { run, end } = finish(executing(fuzzed));
      const replayed = new InlineCluster(run.header);
      finish(replayTo(replayed, run.journal, end));
      const script = run.journal.filter(({ refused }) => !refused).map(({ at, command }) => ({ at, command }));
      const scripted = new InlineCluster({ ...run.header, script });
      scripted.runUntil(end.at);
      // The fuzz driver's last commands may fall on the end time itself, which `runUntil` has not executed.
      while (scripted.scheduler.journal.length < script.length) scripted.runNextSlice(end.at + 1);
      expect([scripted.scheduler.log.seq, scripted.digest]).toEqual([end.seq, replayed.digest]);
    }
  });
});

test.each(
  sample(
    mutants.filter(({ control }) => control),
    0,
  ),
)('the deep fuzz plan does not flag the harmless mutant $protocol $name', ({ protocol, name }) => {
  expect(firstViolation(runsOf(protocol, 50, name))).toBeNull();
});

test.each(sample(Object.entries(plantedBugs), 3))('the deep fuzz plan finds the planted bug: %s', (_, protocol) => {
  expect(firstViolation(runsOf(protocol.name, 600, null, 324), { protocol })?.check).toMatch(
    /CommittedByMajority|BecomeLeader|Linearizability|Phase2a|ChosenStays/,
  );
});

test.each([
  ['raft', 'MessageCost', 101],
  ['raft', 'JoinTime', 407],
  ['zab', 'JoinTime', 48],
])('%s with the rules of engine 4 violates the check %s', (protocol, check, seed) => {
  const runs = underEngine4(steadyRunsOf(protocol, seed), check);
  expect(firstViolation(runs)?.check).toBe(check);
});

test('ZAB with the rules of engine 4 lets a client miss its own write', () => {
  const runs = underEngine4(runsOf('zab', 300, null, 14), 'Linearizability');
  expect(firstViolation(runs)?.text).toContain('get own');
});

describe('the fuzzer reports a fault that the cluster recovers from', () => {
  const paxos = protocolNamed('paxos');
  const withStep = (step) => ({ protocol: { ...paxos, step } });

  test('the fuzzer reports an exception in a step', () => {
    const throwing = withStep((state, input) =>
      input.message?.type === 'nack' ? input.missing.field : paxos.step(state, input),
    );
    expect(firstViolation(runsOf('paxos', 50), throwing)).toMatchObject({
      check: 'NoException',
      text: expect.stringMatching(/^n\d threw TypeError/),
    });
  });

  test('the fuzzer reports a two-phase commit that always aborts', () => {
    const twophase = protocolNamed('twophase');
    const step = (state, input) => (input.message?.type === 'yes' ? [] : twophase.step(state, input));
    expect(firstViolation(steadyRunsOf('twophase'), { protocol: { ...twophase, step } })?.text).toContain(
      'did not decide "commit v1"',
    );
  });

  test('the fuzzer reports a decision that needs timeouts', () => {
    const slow = withStep((state, input) => (input.message?.ballot?.round === 1 ? [] : paxos.step(state, input)));
    expect(firstViolation(steadyRunsOf('paxos'), slow)?.check).toBe('ResponseTime');
  });
});

test('at least a sixth of Raft runs use the default settings, apart from the load', () => {
  const settingsOf = (config) => JSON.stringify({ ...config, load: null });
  const usual = settingsOf(protocolNamed('raft').config({}, [1, 2, 3]));
  expect([...runsOf('raft', 600)].filter(({ header }) => settingsOf(header.config) === usual).length).toBeGreaterThan(
    100,
  );
});

test('a violation found with a fault schedule is shrunk, and its scenario shows the same violation', () => {
  const { header } = [...runsOf('paxos', 20)].find(({ steering, liveness }) => steering && liveness);
  const request = { type: 'fuzz', plan: 'deep', protocol: 'paxos', mutant: 'quorum-of-one', only: ['Agreement'] };
  const [finding] = runJobInline(fuzzJob({ ...request, runs: 10, seed: header.seed, shrink: true })).findings;
  expect(sampleFuzzRun(request, finding.seed).steering).toBeDefined();
  expect(finding.size.commands).toBeLessThan(finding.before.commands);
  const run = runOf(finding.scenario, 'finding.yaml');
  expect(outcome(run, played(run)).map(({ state }) => state)).toEqual(['met']);
});
