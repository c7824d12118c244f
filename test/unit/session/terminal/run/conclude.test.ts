/** The verdict of `synod run`, for each thing that a run can get wrong or leave unjudged. */
import { expect, it } from 'vitest';
import { programFindings } from '#session/terminal/program/findings.ts';
import { endingOf } from '#session/terminal/run/conclude.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { headerWith } from '#test/support/trace.ts';
import { staleRead, twoValues, proposesRed } from '#test/support/failing-inputs.ts';
import { runScenario } from '../../../../../src/index.ts';

const crash = (node, timing) => ({ type: 'crash', node, ...timing });
const having = (fields, ...commands) => ({ ...fields, commands: [...fields.commands, ...commands] });
const chosen = { ...proposesRed, expect: ['red chosen'] };
const skipped = [crash('n3', { at: '1 s' }), crash('n3', { at: '2 s' })];

it.each([
  ['nothing wrong', 0, chosen, /^Passed: 1 of 1 expectation met; no check was violated\.$/],
  ['no expectations', 0, having(proposesRed, ...skipped), /^Passed: no check was violated\.$/],
  ['a broken expectation', 5, { ...proposesRed, expect: ['blue chosen'] }, /^Failed: "blue chosen" is broken/],
  ['a violation', 6, twoValues, /^Failed: \w+ was violated/],
  ['an expected violation', 0, { ...twoValues, expect: ['two values'] }, /^Passed: .*expects a violation.*Agreement/],
  ['a stale read', 6, staleRead, /^Failed: what clients saw is not linearizable/],
  ['an expected stale read', 0, { ...staleRead, expect: ['a check violated'] }, /^Passed: .*a wrong reply/],
  ['an expectation that does not apply', 7, { ...proposesRed, expect: ['n1 joins'] }, /^Incomplete: .*not judged/],
])('a run with %s exits with %i', async (_, exitCode, fields, text) => {
  expect(await runScenario(fields)).toMatchObject({ exitCode, conclusion: { text: expect.stringMatching(text) } });
});

it.each([
  ['an open expectation', 'requireComplete', { ...proposesRed, expect: ['blue chosen'] }, { until: '2 s' }],
  ['a misspelt value', 'requireEvidence', { ...proposesRed, expect: ['never Red chosen'] }],
  ['a skipped command', 'requireCommands', having(chosen, ...skipped)],
  ['a command after the end', 'requireCommands', having(chosen, crash('n3', { at: '4 s' })), { until: '3 s' }],
  ['a condition that stays false', 'requireCommands', having(chosen, crash('n3', { when: 'n2 crashes' }))],
])('a run with %s is incomplete, and only %s accepts that', async (_, name, fields, options = {}) => {
  const others = { requireComplete: false, requireEvidence: false, requireCommands: false, [name]: true };
  const { exitCode, conclusion } = await runScenario(fields, { ...options, ...others });
  expect([exitCode, conclusion.text]).toEqual([7, expect.stringContaining(`give ${name}: false.`)]);
  expect(await runScenario(fields, { ...options, [name]: false })).toMatchObject({
    exitCode: 0,
    conclusion: { missing: [], accepted: conclusion.missing },
  });
});

it.each([
  ['never a check violated', 'broken'],
  ['never a check violated within 2 s', 'met'],
  ['never a check violated within 4 s', 'broken'],
  ['never a check violated after c1 answered', 'broken'],
  ['never a check violated after c2 answered', 'met'],
  ['a check violated within 2 s', 'broken'],
])('with a stale read at 3 s, "%s" is %s', async (text, state) => {
  expect(await runScenario({ ...staleRead, expect: [text] })).toMatchObject({ expectations: [{ state }] });
});

it('a warning fails a run only under --strict', async () => {
  const fields = having(proposesRed, ...skipped);
  const [plain, strict] = [await runScenario(fields), await runScenario(fields, { strict: true })];
  expect([plain.exitCode, strict.exitCode]).toEqual([0, 7]);
  expect(strict.conclusion.text).toMatch(/^Incomplete: --strict .* was skipped/);
});

it.each([
  ['a failed process', { failures: [{}] }, 'store', { failures: [{ kind: 'program' }] }],
  ['different answers', { exactness: { state: 'differs' } }, 'store', { failures: [{ kind: 'diverged' }] }],
  ['no service', { gaps: [{ text: 'none' }] }, 'store', { gaps: [{ text: 'none' }] }],
  ['decisions and no labels', {}, 'decides', { gaps: [{ requirement: 'requireLabels' }] }],
  ['a store and no reports', {}, 'store', {}],
])('a program with %s has its finding', (_, found, sort, findings) => {
  const outcome = { failures: [], exactness: { state: 'exact' }, gaps: [], checked: [], ...found };
  expect(programFindings(outcome, sort)).toMatchObject({ failures: [], gaps: [], ...findings });
});

const { scheduler } = new InlineCluster(headerWith());
const driven = { run: scheduler, script: scheduler.scriptProgress(), end: { at: 0 } };
const report = { judgeProgram: () => 'passed', requiringRecovery: () => 'not recovered' };

it('requireRecovery replaces the verdict of a run', () => {
  const verdicts = [false, true].map((requireRecovery) => endingOf(report, driven, { requireRecovery }).program);
  expect(verdicts).toEqual(['passed', 'not recovered']);
});

it('a run that a program ends early is incomplete', () => {
  const gapsOf = (endedEarly) => endingOf(report, { ...driven, endedEarly }, {}).findings.gaps;
  expect([gapsOf(undefined), gapsOf('it printed too much')]).toMatchObject([[], [{ requirement: 'requireComplete' }]]);
});
