// npm start: set-up, build, then the app, or with --headless the same engine without a window.
import { appOptions, openWindow } from './app.mjs';
import { build, CLI_TARGETS, WINDOW_TARGETS } from './build.mjs';
import { runCommandLine } from './command-line.mjs';
import { START } from './options.mjs';
import { ensureDependencies } from './setup/npm.mjs';
import { printStepsTo, runCommand } from './setup/steps.mjs';

await runCommand(async () => {
  const options = appOptions(process.argv.slice(2));
  if (typeof options === 'number') return options;
  if (options.headless) {
    // The run itself owns standard output.
    printStepsTo(process.stderr, { onlyWork: true });
    await ensureDependencies();
    await build(CLI_TARGETS);
    return runCommandLine(['run', ...options.passed]);
  }
  await ensureDependencies();
  // The app takes a word such as `library` for a command.
  const targets = /^[a-z]/.test(options.passed[0] ?? '') ? [...WINDOW_TARGETS, 'cli'] : WINDOW_TARGETS;
  return openWindow(options.passed, { window: 'npm start', headless: `${START} --headless`, build: () => build(targets) });
});
