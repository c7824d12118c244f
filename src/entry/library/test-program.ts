import { resolve } from 'node:path';
import { features } from './features.ts';
import { optionsOf, refuseValue, signalOf, parseOptions, typedOptions } from './options.ts';
import { publicError } from './refusals.ts';
import type { TestOptions, TestResult } from './types.ts';

const { testDefinition, test } = features;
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
    return await test(request, resolve(options.cwd ?? '.'), signalOf(options));
  } catch (error) {
    throw publicError(error, 'testProgram');
  }
}
