// npm run format: formats TypeScript and Vue as .oxfmtrc.json says.
import { join } from 'node:path';
import { ensureDependencies } from './setup/npm.mjs';
import { root } from './setup/paths.mjs';
import { runShown } from './setup/run.mjs';
import { runCommand } from './setup/steps.mjs';

await runCommand(async () => {
  await ensureDependencies();
  const oxfmt = () => runShown(process.execPath, [join(root, 'node_modules', 'oxfmt', 'bin', 'oxfmt')], { cwd: root });
  // Some chains of calls take their final shape only in a second pass.
  return (await oxfmt()) || oxfmt();
});
