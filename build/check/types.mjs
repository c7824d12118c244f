// Type-checks the source: what a folder may use differs, so each has its own tsconfig.json.
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { outDir, root } from '../setup/paths.mjs';
import { runQuietly } from '../setup/run.mjs';
import { beginStep, say } from '../setup/steps.mjs';

/**
 * The largest first, or one core would wait for it at the end. A program skips the files of those that it `trusts`, which
 * check them with fewer globals.
 */
const PROGRAMS = [
  { folder: 'renderer', compiler: 'vue-tsc', trusts: ['src'] },
  { folder: 'src', compiler: 'tsc', trusts: [] },
  { folder: 'src/cli', compiler: 'tsc', trusts: ['src'] },
  { folder: 'electron', compiler: 'tsc', trusts: ['src', 'src/cli'] },
];
const NODE_FLAGS = ['--require', join(root, 'build', 'check', 'skip-checked.cjs')];
const SCRIPTS = { tsc: 'typescript/bin/tsc', 'vue-tsc': 'vue-tsc/bin/vue-tsc.js' };

/**
 * Checks every program, two at a time; each is one check.
 * @param {import('./tally.mjs').Tally} tally
 */
export async function checkTypes(tally) {
  const step = beginStep('types');
  const require = createRequire(join(root, 'package.json'));
  const cache = join(outDir, '.types');
  mkdirSync(cache, { recursive: true });
  const ts = require('typescript');
  const filesOf = (folder) => ts.getParsedCommandLineOfConfigFile(join(root, folder, 'tsconfig.json'), {}, ts.sys).fileNames;
  const queue = [...PROGRAMS];
  const errors = [];
  const worker = async () => {
    for (let program = queue.shift(); program; program = queue.shift()) {
      const { folder, compiler, trusts } = program;
      const remembered = join(cache, `${folder.replace('/', '-')}.tsbuildinfo`);
      const script = require.resolve(SCRIPTS[compiler]);
      const args = [script, '-p', join(root, folder), '--incremental', '--tsBuildInfoFile', remembered, '--pretty', 'false'];
      const env = { ...process.env, SYNOD_CHECKED_FILES: `${remembered}.checked.json` };
      writeFileSync(env.SYNOD_CHECKED_FILES, JSON.stringify(trusts.flatMap(filesOf)));
      const { code, output } = await runQuietly(process.execPath, [...NODE_FLAGS, ...args], { cwd: root, env });
      tally.check(code === 0);
      if (code !== 0) errors.push(`${compiler} -p ${folder}\n${output.trim()}`);
      step.progress((PROGRAMS.length - queue.length) / PROGRAMS.length, folder);
    }
  };
  await Promise.all([worker(), worker()]);
  step.end(`${PROGRAMS.length - errors.length} of ${PROGRAMS.length} programs hold`);
  for (const text of errors) say(`\n${text}`);
}
