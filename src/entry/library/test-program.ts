import { resolve } from 'node:path';
import { findingSummary } from '#features/fuzz/cli/follow-up.ts';
import { runTest, type TestListener } from '#features/fuzz/cli/test/stages.ts';
import { testDefinition } from '#features/fuzz/cli/test/definition.ts';
import { optionsOf, refuseValue, signalOf, parseOptions, typedOptions } from './options.ts';
import { publicError } from './refusals.ts';
import type { TestOptions, TestResult } from './types.ts';

const OPTIONS = [...optionsOf(testDefinition, 'program', 'goLab'), 'cwd', 'signal'];

/**
 * Tests a program with partitions, loss and crashes, as `synod test` does.
 * @param program the shell command that starts one server, with your permissions; or `go-lab FOLDER`
 * @throws SynodError if an option is wrong. A program that does not start has the verdict `program-failed` instead.
 */
export async function testProgram(program: string, options: TestOptions = {}): Promise<TestResult> {
  try {
    if (typeof program !== 'string') refuseValue('program', 'a command, such as "python3 node.py"', program);
    const request = parseOptions(testDefinition, [['program', program], ...typedOptions(options, OPTIONS)]);
    const signal = signalOf(options);
    const warnings: string[] = [];
    let result!: Omit<TestResult, 'exitCode'>;
    const listener: TestListener = {
      notices: { warn: (warning) => warnings.push(warning) },
      end(report, saved) {
        warnings.push(...report.warnings, ...(saved?.problem ? [saved.problem] : []));
        result = { ...report, verdict: report.verdict!, finding: saved && findingSummary(saved), warnings };
      },
    };
    const exitCode = await runTest(request, resolve(options.cwd ?? '.'), listener, signal);
    signal.throwIfAborted();
    return { ...result, exitCode };
  } catch (error) {
    throw publicError(error, 'testProgram');
  }
}
