import { asOption } from '#scenario/judge/verdict.ts';
import { findingSummary } from './follow-up.ts';
import { testDefinition, type ParsedTestOptions } from './test/definition.ts';
import { runTest, type TestListener } from './test/stages.ts';

/** What the fuzzer adds to the library. */
export const fuzz = { testDefinition, test };

/** Runs `synod test` without printing. @throws the signal's reason if it is aborted */
async function test(request: ParsedTestOptions, cwd: string, signal: AbortSignal) {
  const warnings: string[] = [];
  let ending!: Parameters<TestListener['end']>;
  const listener: TestListener = {
    notices: { warn: (warning) => warnings.push(warning) },
    spell: asOption,
    end: (...given) => (ending = given),
  };
  const exitCode = await runTest(request, cwd, listener, signal);
  signal.throwIfAborted();
  const [report, saved] = ending;
  warnings.push(...report.warnings, ...(saved?.problem ? [saved.problem] : []));
  return { ...report, finding: saved && findingSummary(saved), warnings, exitCode };
}
