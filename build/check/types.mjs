// Type-checks the source: what a folder may use differs, so each has its own tsconfig.json.
import { root } from '../setup/paths.mjs';
import { beginStep, say } from '../setup/steps.mjs';

/** A program skips the files of those that it `trusts`, which check them with fewer globals. */
const PROGRAMS = [
  { folder: 'src', trusts: [] },
  { folder: 'src/entry', trusts: ['src'] },
  { folder: 'electron', trusts: ['src', 'src/entry'] },
  { folder: 'renderer', trusts: ['src'] },
];

/**
 * Checks every program; each is one check.
 * @param {import('./tally.mjs').Tally} tally
 */
export async function checkTypes(tally) {
  const step = beginStep('types');
  const { typeErrors } = await import('./types/compiler.mjs');
  const reports = await typeErrors(root, PROGRAMS);
  for (const [i, errors] of reports.entries()) tally.check(errors.length === 0, `types of ${PROGRAMS[i].folder}`);
  step.end(`${reports.filter((errors) => errors.length === 0).length} of ${PROGRAMS.length} programs hold`);
  for (const error of new Set(reports.flat())) say(error);
}
