/** The exit code of `synod test`. No process runs: the answer to `init` and the plan's report are given. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { failedWith } from '#features/fuzz/test/conclusion.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import type { TestVerdict } from '#features/fuzz/test/report.ts';
import { testDefinition } from '#features/fuzz/cli/test/definition.ts';
import { runTest } from '#features/fuzz/cli/test/stages.ts';
import { PipedProcess } from '#features/programs/processes/piped-process.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-stages-'));
  mkdirSync(join(folder, 'main'));
  writeFileSync(join(folder, 'main', 'program-worker.cjs'), '');
  vi.stubGlobal('__dirname', join(folder, 'cli'));
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  rmSync(folder, { recursive: true });
});

interface Circumstances {
  readonly strict?: boolean;
  readonly warnings?: readonly string[];
  readonly startError?: string;
  readonly interrupts?: 'start' | 'stages';
}

async function exitCodeOf(verdict: TestVerdict, how: Circumstances = {}): Promise<unknown> {
  const { strict = false, warnings = [], startError = null, interrupts } = how;
  const control = new AbortController();
  if (interrupts === 'start') control.abort();
  const stdout = startError === null ? ['[]'] : [];
  vi.spyOn(PipedProcess.prototype, 'read').mockReturnValue({ stdout, stderr: [], error: startError });
  vi.spyOn(TestPlan.prototype, 'next').mockReturnValue(null);
  const gaps = verdict === 'incomplete' ? [{ text: 'too few rounds' }] : [];
  const findings =
    verdict === 'passed' || verdict === 'incomplete'
      ? { failed: null, passed: '', notes: [], gaps, warnings }
      : failedWith(verdict, 'a round failed');
  vi.spyOn(TestPlan.prototype, 'result').mockReturnValue({
    progress: { done: 1, counts: [], test: { verdict, text: '', stages: [], unchecked: [], warnings, findings } },
    complete: verdict !== 'incomplete',
    sometimes: [],
  });
  const options = { ...testDefinition.request([['program', './node']], []), strict };
  const listener = { begin: () => interrupts && control.abort(), end() {}, notices: { warn() {} }, spell: String };
  return runTest(options, folder, listener, control.signal).catch((error: unknown) => error);
}

it.each([
  ['passed', 0],
  ['not-deterministic', 4],
  ['violation', 6],
  ['no-service', 7],
  ['incomplete', 7],
  ['program-failed', 8],
] as const)('a test with the verdict %s exits with %i', async (verdict, code) => {
  expect(await exitCodeOf(verdict)).toBe(code);
});

it('a program that does not start fails the test', async () => {
  expect(await exitCodeOf('passed', { startError: 'exited with code 1' })).toBe(8);
});

it('a warning fails a test only under --strict', async () => {
  expect(await exitCodeOf('passed', { warnings: ['odd'] })).toBe(0);
  expect(await exitCodeOf('passed', { warnings: ['odd'], strict: true })).toBe(7);
});

it('an interrupted test exits with 130, unless it has a finding', async () => {
  expect(await exitCodeOf('incomplete', { interrupts: 'start' })).toBe(130);
  expect(await exitCodeOf('incomplete', { interrupts: 'stages' })).toBe(130);
  expect(await exitCodeOf('violation', { interrupts: 'stages' })).toBe(6);
  expect(await exitCodeOf('no-service', { interrupts: 'stages' })).toBe(7);
});
