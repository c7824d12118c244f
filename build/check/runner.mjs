// Starts vitest or Playwright.
import { root } from '../setup/paths.mjs';
import { runShown } from '../setup/run.mjs';
import { SetupError } from '../setup/steps.mjs';

const INTERRUPTED = [130, 143];

/**
 * @returns {Promise<number>} the exit code
 * @throws {SetupError} when it was interrupted, so that no further stage begins
 */
export async function startRunner(args, env) {
  const code = await runShown(process.execPath, args, { cwd: root, env });
  if (INTERRUPTED.includes(code)) throw new SetupError('tests', 'interrupted; the counts below are incomplete', 'npm test');
  return code;
}
