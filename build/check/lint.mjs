// oxlint and oxfmt over everything, warnings included.
import { join } from 'node:path';
import { root } from '../setup/paths.mjs';
import { runQuietly } from '../setup/run.mjs';
import { beginStep, say } from '../setup/steps.mjs';

/**
 * Lints; the whole of it is one check.
 * @param {import('./tally.mjs').Tally} tally
 */
export function lint(tally) {
  return check(tally, 'lint', 'oxlint', '--deny-warnings', '');
}

/**
 * Checks that TypeScript and Vue files are formatted.
 * @param {import('./tally.mjs').Tally} tally
 */
export function checkFormat(tally) {
  return check(tally, 'format', 'oxfmt', '--check', '\nRun this:  npm run format');
}

async function check(tally, title, tool, flag, remedy) {
  const step = beginStep(title);
  const script = join(root, 'node_modules', tool, 'bin', tool);
  const { code, output } = await runQuietly(process.execPath, [script, flag], { cwd: root });
  tally.check(code === 0, title);
  step.end(code === 0 ? 'holds' : 'does not hold');
  if (code !== 0) say(`\n${output.trim()}${remedy}`);
}
