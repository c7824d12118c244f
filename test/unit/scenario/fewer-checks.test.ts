import { describe, expect, it } from 'vitest';
import { checkNames } from '#protocols/proofs.ts';
import { libraryText } from '#scenario/library.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { reported, reportedJson } from '#test/support/reported.ts';
import { libraryRun, outcome, played, runOf } from '#test/support/scenarios.ts';

const HEEDLESS = libraryText('broken-heedless');
const withChecks = (list: string) => runOf(HEEDLESS.replace('nodes: 3', `nodes: 3\nchecks: ${list}`));
const violated = (run: ReturnType<typeof runOf>) => played(run).scheduler.violations.map(({ check }) => check);
const OTHERS = checkNames('paxos').filter((name) => name !== 'Agreement');

describe('a scenario that names its checks', () => {
  it('is judged by those alone', () => {
    expect(violated(runOf(HEEDLESS))).toEqual(expect.arrayContaining(['ShowsSafeAt', 'Phase2a', 'Agreement']));
    expect(violated(withChecks('[Agreement]'))).toEqual(['Agreement']);
    expect(violated(withChecks('[agreement, phase2a]'))).toEqual(['Phase2a', 'Agreement']);
  });

  it.each(['attempt-each-alone', 'attempt-final-votes', 'attempt-changing-votes'])(
    '%s lists every other check as not run',
    (name) => {
      const cluster = played(libraryRun(name));
      expect(reportedJson(cluster).summary.checksNotRun).toEqual(OTHERS);
      expect(reported(cluster)).toContain('checks   only Agreement; not run: Validity, ');
    },
  );

  it('the mutant of attempt 2 runs every check unless it is told otherwise', () => {
    const cluster = played(runOf(libraryText('attempt-each-alone').replace(/^checks:.*\n/m, '')));
    expect(reportedJson(cluster).summary).not.toHaveProperty('checksNotRun');
    expect(cluster.scheduler.violations.map(({ check }) => check)).toContain('Consensus');
  });

  it('cannot meet an expectation about a check that is not run', () => {
    const run = runOf(`${libraryText('attempt-final-votes')}  - never P1a violated\n  - never Agreement violated\n`);
    expect(outcome(run, played(run)).slice(-2)).toMatchObject([
      { state: 'not-evaluated', why: 'the check P1a is not run' },
      { state: 'met' },
    ]);
  });

  it('keeps them when its run is saved as a scenario', () => {
    const cluster = played(withChecks('[Agreement]'));
    const text = toScenario(cluster.run(), { title: 'Again', until: cluster.now });
    expect(runOf(text).header.checks).toEqual(['Agreement']);
  });

  it.each([
    ['[Agrement]', /checks.* paxos has none called "Agrement"; there are: .*Agreement/],
    ['[P1a]', /checks.* must include Agreement/],
  ])('refuses %s', (list, message) => {
    expect(() => withChecks(list)).toThrow(message);
  });
});
