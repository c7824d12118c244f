// Adds up what npm test and npm run test:slow counted last. As a command, it prints the closing line of .ci/run;
// with FOLDER ..., it adds up the reports of several machines.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { outDir } from '../setup/paths.mjs';
import { Tally } from './tally.mjs';

const COMMANDS = { quick: 'npm test', slow: 'npm run test:slow' };
const REPORTS = join(outDir, '.report');

/** Call it before a suite begins, so that a crash cannot leave the counts of an earlier run. */
export function forgetCounts(suite, folder = REPORTS) {
  rmSync(countsFile(suite, folder), { force: true });
}

export function saveCounts(suite, { passed, failed, failures, untested }, folder = REPORTS) {
  mkdirSync(folder, { recursive: true });
  writeFileSync(countsFile(suite, folder), JSON.stringify({ passed, failed, failures, untested }));
}

/** Uses up the counts. A suite that left none is a failure. */
export function sumCounts(folders) {
  const tally = new Tally();
  for (const folder of folders) {
    for (const [suite, command] of Object.entries(COMMANDS)) {
      const file = countsFile(suite, folder);
      const counts = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { passed: 0, failed: 1, untested: [`${command}, to its end`] };
      tally.runner({ ...counts, name: command, code: 0 });
      forgetCounts(suite, folder);
    }
  }
  return tally;
}

function countsFile(suite, folder) {
  return join(folder, `counts-${suite}.json`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const tally = sumCounts(process.argv.length > 2 ? process.argv.slice(2) : [REPORTS]);
  console.log(`\nBoth suites:\n${tally.line()}`);
  process.exitCode = tally.failed === 0 ? 0 : 1;
}
