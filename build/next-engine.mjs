// npm run next-engine: opens the engine after the pinned one, so that events can change without changing saved runs.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { root } from './setup/paths.mjs';
import { SetupError, runCommand } from './setup/steps.mjs';

const TITLE = 'next engine';
export const ENGINE_FILE = 'src/protocols/kit/engine.ts';

/**
 * @param {string} source the text of `ENGINE_FILE`
 * @returns {{ engine: number, source: string }} the next engine, and the text that opens it
 * @throws {SetupError} while the current engine is open
 */
export function withNextEngine(source) {
  const current = constantIn(source, 'ENGINE_VERSION');
  if (current > constantIn(source, 'ENGINE_PINNED'))
    throw new SetupError(TITLE, `engine ${current} is open until a release pins it. Write \`since: ${current}\`, and test your change`, 'npm test');
  const engine = current + 1;
  return { engine, source: source.replace(`ENGINE_VERSION = ${current};`, `ENGINE_VERSION = ${engine};`) };
}

function constantIn(source, name) {
  const found = new RegExp(`^export const ${name} = (\\d+);`, 'm').exec(source);
  if (found === null) throw new SetupError(TITLE, `${ENGINE_FILE} does not set ${name} to a number`, `git diff ${ENGINE_FILE}`);
  return Number(found[1]);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  await runCommand(async () => {
    parseArgs({ options: {} });
    const path = join(root, ENGINE_FILE);
    const { engine, source } = withNextEngine(readFileSync(path, 'utf8'));
    writeFileSync(path, source);
    process.stdout.write(`Opened engine ${engine} in ${ENGINE_FILE}. Give each new fault or setting \`since: ${engine}\`, then run \`npm run manual\`.\n`);
  });
}
