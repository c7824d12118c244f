// npm run manual: writes the generated parts of the manual, and the JSON Schema of scenarios, from the tables of the
// product. The tests below compare them, and write them with --update.
import { join } from 'node:path';
import { ensureDependencies } from './setup/npm.mjs';
import { root } from './setup/paths.mjs';
import { runShown } from './setup/run.mjs';
import { runCommand } from './setup/steps.mjs';

await runCommand(async () => {
  await ensureDependencies();
  return runShown(process.execPath, [
    join(root, 'node_modules', 'vitest', 'vitest.mjs'),
    // --update takes an optional value, so it must follow the file.
    'run', 'test/tidy/manual.test.ts', 'test/component/actions/manual-keys.test.ts', '--update',
  ], { cwd: root });
});
