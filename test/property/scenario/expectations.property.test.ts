/** Holds expectations and the terminal's summary against plain references (verdicts/). */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { conditionForms } from '#scenario/expectations/conditions.ts';
import { expectationForms } from '#scenario/expectations/expectations.ts';
import { TRACE_UNTIL } from '#protocols/kit/trace.ts';
import { tracePrefixes } from '#test/support/random/random-trace.ts';
import { auditVerdicts, type VerdictAudit } from './verdicts/audit.ts';
import { references } from './verdicts/conditions.ts';
import { subjects } from './verdicts/expectations.ts';
import { judgedRuns, QUICK_RUNS, type JudgedRun } from './verdicts/runs.ts';
import { fieldReferences } from './verdicts/summary.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

const audits = new Map<JudgedRun, VerdictAudit>();
const auditOf = (run: JudgedRun): VerdictAudit => audits.get(run) ?? audits.set(run, auditVerdicts(run)).get(run)!;

it('every form of condition and of expectation has a reference', () => {
  expect(Object.keys(references).sort()).toEqual(conditionForms.toSorted());
  expect(Object.keys(subjects).sort()).toEqual(expectationForms.toSorted());
});

describe('no verdict and no fact of the summary contradicts its run', () => {
  for (const run of judgedRuns)
    it(`in ${run.name}`, slowUnless(QUICK_RUNS.includes(run.name)), () => {
      expect(auditOf(run).wrong.slice(0, 5)).toEqual([]);
    });
});

it.each(judgedRuns.filter(({ name }) => name.includes('trace')))(
  'the verdicts are right after every step of $name',
  SLOW,
  (run) => {
    const audits = tracePrefixes(run.header).map((header) => auditVerdicts({ header, until: TRACE_UNTIL }));
    expect(audits.flatMap(({ wrong }, at) => wrong.map((one) => `step ${at + 1}: ${one}`)).slice(0, 5)).toEqual([]);
    expect(audits[0]!.answers).toBeGreaterThan(0);
  },
);

it('each form is both met and broken, each pattern occurs, and each field is printed', SLOW, async ({ annotate }) => {
  const all = judgedRuns.map(auditOf);
  const covered = new Set(all.flatMap((audit) => [...audit.covered]));
  const source = readFileSync(new URL('../../../src/cluster/script/patterns.ts', import.meta.url), 'utf8');
  const required = [
    ...[...conditionForms, ...expectationForms, 'within', 'before', 'after'].flatMap((form) => [
      `${form}: met`,
      `${form}: broken`,
    ]),
    ...[...source.matchAll(/readonly type: '(.+?)'/g)].map(([, type]) => type!),
    ...Object.keys(fieldReferences),
  ];
  expect(required.filter((one) => !covered.has(one))).toEqual([]);
  const total = (field: 'answers' | 'facts'): number => all.reduce((sum, audit) => sum + audit[field], 0);
  await annotate(`${all.length} runs, ${total('answers')} expectations, ${total('facts')} facts of summaries`);
});
