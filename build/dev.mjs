// npm run dev: the app on Vite's dev server. Vite updates the page in place; a change that the main process needs
// restarts the app, on the same run. It takes the window's options of npm start, and the switches of both debuggers.
import { appOptions, prepareWindow } from './app.mjs';
import { ensureDependencies } from './setup/npm.mjs';
import { runCommand } from './setup/steps.mjs';

const DEBUGGER = /^--(?:inspect|inspect-brk|remote-debugging-port)(?:=|$)/;

await runCommand(async () => {
  const args = process.argv.slice(2);
  const options = appOptions(args.filter((one) => !DEBUGGER.test(one)));
  if (typeof options === 'number') return options;
  const headless = 'npm start -- --headless';
  if (options.headless) {
    process.stderr.write(`npm run dev opens a window. Without one: ${headless}\n`);
    return 2;
  }
  await ensureDependencies();
  const launch = await prepareWindow({ window: 'npm run dev', headless });
  if (launch === null) return 1;
  const { develop } = await import('./dev/develop.mjs');
  return develop(launch, [...args.filter((one) => DEBUGGER.test(one)), '--', ...options.passed]);
});
