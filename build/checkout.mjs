// The command `synod` in a checkout: builds what is not up to date, then does what the installed one does. Standard
// output belongs to the command alone.
import { startApp } from './app.mjs';
import { build, CLI_TARGETS, WINDOW_TARGETS } from './build.mjs';
import { runCommandLine, windowArguments } from './command-line.mjs';
import { ensureDependencies } from './setup/npm.mjs';
import { printStepsTo, runCommand } from './setup/steps.mjs';

await runCommand(async () => {
  const args = process.argv.slice(2);
  printStepsTo(process.stderr, { onlyWork: true });
  await ensureDependencies();
  await build(CLI_TARGETS);
  const code = await runCommandLine(args);
  return windowArguments() === null ? code : startApp(windowArguments(), () => build(WINDOW_TARGETS));
});
