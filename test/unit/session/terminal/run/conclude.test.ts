/** The exit code of `synod run`, from what its report has found. */
import { expect, it } from 'vitest';
import { conclude, endingOf } from '#session/terminal/run/conclude.ts';
import type { RunEnding, RunReport } from '#session/terminal/run/report.ts';
import type { DriveResult } from '#session/terminal/drive/drive.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { headerWith } from '#test/support/trace.ts';

const reportWith = (found: object) => ({ end() {}, warnings: () => [], ...found }) as unknown as RunReport;
const codeOf = (found: object, program?: object, strict = false): number =>
  conclude(reportWith(found), { program } as RunEnding, strict);

it.each([
  ['nothing wrong', 0, {}, { verdict: 'passed' }],
  ['different answers', 4, {}, { exactness: { state: 'differs' } }],
  ['a broken expectation', 5, { broken: true }, {}],
  ['a violation', 6, { violated: true }, {}],
  ['an expected violation', 0, { violated: true, violationExpected: true }, {}],
  ['a wrong reply', 6, {}, { verdict: 'violation' }],
  ['a wrong reply and a failed process', 6, {}, { verdict: 'violation', failures: [{}] }],
  ['an expectation that was not evaluated', 7, { unevaluated: true }, {}],
  ['no success', 7, {}, { verdict: 'unanswered' }],
  ['an undecided history', 7, {}, { verdict: 'unknown' }],
  ['a failed process', 8, {}, { verdict: 'passed', failures: [{}] }],
])('a run with %s exits with %i', (_, code, found, program) => {
  expect(codeOf(found, program)).toBe(code);
});

it('a warning fails a run only under --strict', () => {
  const warned = { warnings: () => ['odd'] };
  expect([codeOf(warned), codeOf(warned, undefined, true), codeOf({}, undefined, true)]).toEqual([0, 7, 0]);
});

it.each(['requireService', 'requireRecovery'])('%s replaces the verdict of a run', (option) => {
  const report = reportWith({
    judgeProgram: () => 'passed',
    requiringService: () => 'requireService',
    requiringRecovery: () => 'requireRecovery',
  });
  const { scheduler } = new InlineCluster(headerWith());
  const driven = { run: scheduler, script: scheduler.scriptProgress(), end: { at: 0 } } as unknown as DriveResult;
  expect([{}, { [option]: true }].map((one) => endingOf(report, driven, one).program)).toEqual(['passed', option]);
});
