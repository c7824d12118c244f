import { interruptSignal } from '#session/terminal/command.ts';
import type { ParsedTestOptions } from './definition.ts';
import { TestPrinter } from './report.ts';
import { runTest } from './stages.ts';
import { clearProgress } from '#session/terminal/jobs/run.ts';

export function test(options: ParsedTestOptions): Promise<number> {
  return runTest(options, process.cwd(), new TestPrinter(options), interruptSignal()).finally(clearProgress);
}
