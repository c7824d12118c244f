/** The judge, the focused runs and the accounts of findings, on a Raft with snapshots. Quick cases use known seeds. */
import { describe, expect, it } from 'vitest';
import { RecoveryJudge } from '#session/terminal/program/required-recovery.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import type { ExecutedRun } from '#features/fuzz/execute.ts';
import { findingOf } from '#features/fuzz/finding.ts';
import { sampleProgramRun, timingOf, trialRun } from '#features/fuzz/program/sample.ts';
import { executingProgram } from '#features/fuzz/program/execute.ts';
import { explained } from '#features/fuzz/program/explain.ts';
import { ProgramFuzzer } from '#features/fuzz/program/fuzzer.ts';
import { usualFaults, type ProgramFault } from '#features/fuzz/program/target.ts';
import type { FuzzRequest } from '#features/fuzz/job.ts';
import { commandsOf } from '#features/fuzz/judge/healing.ts';
import { readStored } from '#protocols/program/stored-text.ts';
import { rulesOf } from '#protocols/program/rules.ts';
import { lockStepRound } from '#features/fuzz/test/lock-step.ts';
import { finish } from '#cluster/inline/replay.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { parseScenario } from '#scenario/parse.ts';
import { breadth, LONG, sample } from '#test/support/breadth.ts';
import { snapshotRaft, snapshotRaftBugs, type Edit } from '#test/support/programs/program-bugs.ts';
import { SLOW } from '#test/support/tiers.ts';

function requestOf(faults: readonly ProgramFault[] = usualFaults, command = './node'): FuzzRequest {
  const program = { command, firstName: 1, faults } as const;
  return { type: 'fuzz', protocol: 'program', mutant: null, plan: 'full', runs: 1, seed: 1, shrink: false, program };
}

const trial = (programs: Programs, request = requestOf()) => finish(executingProgram(trialRun(request), { programs }));

/** Returns a function that plays a seed. */
function player(programs: Programs, request = requestOf(), isBrief = !LONG) {
  const fuzzer = new ProgramFuzzer({ reused: programs, fresh: programs, hasHung: () => false });
  const timing = finish(fuzzer.measuring(request, timingOf(trial(programs, request))));
  return (seed: number): ExecutedRun => {
    const fuzzed = sampleProgramRun(request, timing, seed);
    return finish(
      executingProgram(
        { ...fuzzed, ...(fuzzed.recovery && { recovery: { ...fuzzed.recovery, isBrief } }) },
        { programs },
      ),
    );
  };
}

/** The verdict of `run --require-recovery`. */
function required({ events, end, run }: ExecutedRun, command = './node'): string | null {
  const [judge, seen] = [new RecoveryJudge(), [...events()].filter(({ seq }) => seq < end.seq)];
  for (const event of seen) judge.take(event);
  return judge.failure(historyOf(seen).calls, run.header.nodes, rulesOf(command));
}

const IDLE_FOLLOWERS: Edit = ['commitTo(Math.min(m.commit, i))', ''];
const WRITES_TO_ALL: Edit = ['b - a)[quorum - 1]', 'b - a).at(-1)'];
const SLOW_BACK_UP: Edit[] = [
  ['pr.match + 1, m.hint', 'pr.match + 1, pr.next - 1'],
  ['pr.next = next;', 'pr.next = next; return;'],
];
const EAGER_RETRIES: Edit = ['if (m.prev === pr.next - 1 && next < pr.next)', 'if (true)'];
const stuck = snapshotRaftBugs['snapshot never installed'];

describe('a finding', () => {
  // prettier-ignore
  it.each(sample([
    ['vote after compaction', 3, /^n1 led term 3 .* index 3.*n2 deleted 20 records.*made n1 leader, on n2.*"index":2.*before .*last entry 20.*stderr term 3: votes for n1/s],
    ['sessions not in snapshot', 9, /wrong reply.*n2 → n1, n3 → n1 cut.*n2, n3 restarted.*"c1.1 write 1 1002" was committed at indexes 3, 22/s],
    ['old snapshot installed', 57, /n2’s image to n3, sent at 0.854 s, was held until 1.165 s.*sent 0.311 s earlier.*commit 63.*after .*commit 20/s],
    ['old heartbeat confirms a read', 10, /have to n\d, sent at .* held until.*100 % loss on.*sent the wrong reply.*"type":"have","term":1.*cause .*"type":"extend"/s],
    ['commit past batch', 4, /^At index 13, n1 decided "no-op" \(an entry of term 16\), but n2 .* term 14\).*failed, on n2.*"prev":11.*after .*commit 13/s],
  ] as const, 0, 2, 3))('tells the faults and the step that went wrong: %s', SLOW, (bug, seed, account) => {
    const executed = player(snapshotRaft(snapshotRaftBugs[bug]))(seed);
    const violation = explained(executed.violation!, executed);
    expect(violation.text).toMatch(account);
    expect(violation.text).not.toMatch(/\bc\d\d/);
    const { about, scenario, run, end } = findingOf({ executed, violation }, seed, null);
    const file = runFileText({ title: '', about, app: '', run, end, digest: null, marks: [], expect: null });
    expect([parseScenario(scenario!, 'a').about, parseRunFile(file, 'a').about]).toEqual([violation.text, violation.text]);
  });
});

describe('recovery', () => {
  it.each([
    ['full', 3, /^n1 never caught up: its commit index stayed at 2, .*"type":"image"/s],
    ['none', 9, /^n1 never recovered.*"type":"image"/s],
  ])('a server that stays behind is named, with reports=%s', (reports, seed, account) => {
    const executed = player(snapshotRaft(stuck, `reports=${reports}`))(seed);
    expect(executed.recovery).toBe('stuck');
    expect(explained(executed.violation!, executed)).toMatchObject({
      check: 'Recovery',
      text: expect.stringMatching(account),
    });
    expect(required(executed)).toMatch(/^no write succeeded/);
    const stored = readStored(executed.violation!.text);
    expect(stored.kind === 'laggard' ? stored.missing : 0).toBe(executed.violation!.slot);
  });

  it('reads alone are no recovery', () => {
    const deaf: Edit = ["role !== 'leader' || done[id]", "role !== 'leader' || life > 1 || done[id]"];
    const executed = player(snapshotRaft([deaf]))(9);
    expect(executed.violation!.text).toMatch(/^Writes never resumed/);
    expect(required(executed)).toMatch(/^no write succeeded/);
  });

  it.each(LONG ? [EAGER_RETRIES] : [])(
    'a loop of refused messages is a finding, but a long repair that hits the step limit is undecided',
    (...eager) => {
      const refuses: Edit = ['if (m.snap.index > commit) {', "return send(from, 'lack', { hint: 1 }); {"];
      expect(player(snapshotRaft([eager, refuses]))(3).violation!.text).toMatch(/never caught up.*waiting early/s);
      const oneByOne = snapshotRaft([eager, ['pr.match + 1, m.hint', 'pr.match + 1, m.prev']], 'snap=9999');
      expect(player(oneByOne)(19)).toMatchObject({ violation: null, recovery: 'time' });
    },
  );

  it.each([
    ['lazy followers', [IDLE_FOLLOWERS], '', usualFaults, 'recovered'],
    ['lazy followers that cannot be cut off', [IDLE_FOLLOWERS], '', ['latency'], 'faults'],
    ['lazy followers that are all needed', [IDLE_FOLLOWERS, WRITES_TO_ALL], 'snap=999', ['cut'], 'needed'],
    ['a majority that never served', [WRITES_TO_ALL], 'reports=none', ['crash'], 'needed'],
  ] as const)('there is no finding for %s', (_, edits, settings, faults, recovery) => {
    const fuzzed = { ...trialRun(requestOf()), recovery: { faults, isBrief: !LONG } };
    expect(finish(executingProgram(fuzzed, { programs: snapshotRaft(edits, settings) }))).toMatchObject({
      violation: null,
      recovery,
    });
  });

  it('a round whose time runs out while a server seems stuck says so', () => {
    const programs = snapshotRaft(stuck);
    let time = 0;
    const timed: Programs = {
      start(node, how) {
        const started = programs.start(node, how);
        return {
          ...started,
          write(line) {
            time = JSON.parse(line).now ?? time;
            started.write(line);
          },
        };
      },
    };
    const fuzzer = new ProgramFuzzer({ reused: timed, fresh: timed, hasHung: () => false });
    const request = {
      ...requestOf(),
      program: requestOf().program!,
      type: 'test',
      mode: 'lock-step',
      seconds: 1,
    } as const;
    const timing = { ...timingOf(trial(programs)), snapshotEvery: 20 };
    const round = {
      type: 'test-round',
      request,
      stage: '',
      seed: 3,
      number: 3,
      faults: usualFaults,
      timing,
      faultEnd: 1,
      deadline: 1,
    } as const;
    const clock = { now: () => (time > 13_000 ? Infinity : 0), sleep() {} };
    expect(finish(lockStepRound(fuzzer, clock, round))).toEqual({ state: 'late', recovery: 'time' });
  });

  it('in a lab, every peer must apply', () => {
    const [idle, correct] = [[IDLE_FOLLOWERS], []].map((edits) =>
      trial(snapshotRaft(edits, 'snap=999'), requestOf([], 'go-lab .')),
    );
    expect(idle!.violation?.check).toBe('Recovery');
    expect(idle!.violation!.text).toMatch(/^n\d did not catch up in 10 s: it had applied up to index 0.*course/s);
    expect(required(idle!, 'go-lab .')).toMatch(/did not reach index 1/);
    expect([correct!.violation, required(correct!, 'go-lab .')]).toEqual([null, null]);
  });

  it('in a lab, the last entry must be applied without a later one', () => {
    const programs = snapshotRaft([[IDLE_FOLLOWERS[0], `if (m.entries.length) ${IDLE_FOLLOWERS[0]}`]]);
    const executed = trial(programs, requestOf([], 'go-lab .'));
    expect(executed.violation?.check).toBe('Recovery');
    expect(executed.violation!.text).toMatch(/did not catch up in 10 s.*none after it/s);
    expect(readStored(executed.violation!.text)).toEqual({ kind: 'laggard', missing: executed.coverage!.longestLog });
    expect(required(executed, 'go-lab .')).toMatch(/did not reach/);
    expect(trial(programs).violation).toBeNull();
  });

  it.each(LONG ? [SLOW_BACK_UP] : [])('backing up one entry per heartbeat fails only a lab', (...edits) => {
    const slow = snapshotRaft(edits, 'snap=9999 forward=0');
    expect(player(slow)(19)).toMatchObject({ violation: null, recovery: 'recovered' });
    expect(player(slow, requestOf(['partition'], 'go-lab . --no-snapshots'))(1).violation?.check).toBe('Recovery');
  });

  it.each(LONG ? [SLOW_BACK_UP[0]!] : [])(
    'a repair of one entry per call fails a lab with delayed calls',
    (...edit) => {
      const [fast, slow] = [
        snapshotRaft([], 'snap=9999 forward=0'),
        snapshotRaft([edit], 'snap=9999 forward=0 batch=1'),
      ];
      const labWith = (...faults: ProgramFault[]) => requestOf(faults, 'go-lab . --no-snapshots');
      expect(player(slow, labWith('partition', 'latency'))(1).violation?.text).toMatch(/round trip took about 26 ms/);
      expect(player(slow, labWith('partition'))(1).violation).toBeNull();
      expect(player(fast, labWith('partition', 'latency'))(1).violation).toBeNull();
    },
  );
});

describe('the full plan', () => {
  it.each(sample(['snap=3 batch=2', '', 'reports=whole snap=1', 'reports=applied prevote=1', 'reports=none'], 0))(
    'finds nothing in a correct Raft with snapshots: %s',
    SLOW,
    (settings) => {
      const play = player(snapshotRaft([], settings));
      for (let seed = 1; seed <= breadth(4, 18); seed++)
        expect(play(seed)).toMatchObject({ violation: null, recovery: 'recovered', history: 'judged' });
    },
  );

  it('builds logs of hundreds of entries, which the deep plan does not', SLOW, () => {
    const programs = snapshotRaft([], 'forward=0 timeout=200');
    expect(player(programs)(19).coverage!.longestLog).toBeGreaterThan(200);
    expect(player(programs, { ...requestOf(), plan: 'deep' })(19).coverage!.longestLog).toBeLessThan(100);
  });

  it.each(
    sample(
      [
        ['latency', ['packet', 'hold']],
        ['partition', ['partition']],
        ['crash', ['crash', 'restart']],
      ] as const,
      0,
    ),
  )('uses no other fault if only %s is chosen', (fault, types) => {
    const play = player(snapshotRaft([], 'snap=3'), requestOf([fault]));
    for (const seed of sample([3, 6, 9, 10, 12, 15, 18, 19], 0, 1, 3, 4))
      for (const { type } of commandsOf(play(seed).run)) expect(['request', 'configure', ...types]).toContain(type);
  });

  it('knows when it cannot recognise elections', () => {
    const wrapped: Edit[] = [
      [
        'post(dest, { type, term, ...fields })',
        "post(dest, { type: 'raft', raft: btoa(JSON.stringify({ type, term, ...fields })) })",
      ],
      ['now = time', 'now = time; if (body.raft) body = JSON.parse(atob(body.raft))'],
    ];
    const isOpaque = (edits: Edit[], settings: string) =>
      timingOf(trial(snapshotRaft(edits, settings))).traffic.isOpaque;
    expect([isOpaque(wrapped, 'reports=none'), isOpaque(wrapped, ''), isOpaque([], 'reports=none')]).toEqual([
      true,
      false,
      false,
    ]);
  });
});
