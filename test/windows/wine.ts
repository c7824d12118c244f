/** Runs the built command line on Windows' Node, under Wine. `npm test -- --only windows` installs both. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { windowsPrograms, wineEnvironment } from '#build/setup/wine.mjs';
import type { CliResult } from '../released/released.ts';

const windowsPath = (path: string) => `Z:${path.replaceAll('/', '\\')}`;

const NODE = windowsPath(join(windowsPrograms(), 'node.exe'));
const SYNOD = [
  NODE,
  '-r',
  windowsPath(join(root, 'test', 'windows', 'spell-path.cjs')),
  windowsPath(join(root, 'out', 'cli', 'cli.cjs')),
];

/** Creates a test folder whose name has a space and a non-ASCII letter, as many home folders do. */
export function windowsFolder() {
  const parent = mkdtempSync(join(tmpdir(), 'synod-wine-'));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  const folder = join(parent, 'Übung 1');
  mkdirSync(folder);
  let runs = 0;

  /** Starts a command with its output in files, since Windows' Node cannot write to a Unix pipe. */
  function start(args: readonly string[]) {
    const files = ['out', 'err'].map((name) => join(parent, `${++runs}.${name}`));
    const outputs = files.map((file) => openSync(file, 'w'));
    const child = spawn('wine', args, { cwd: folder, env: wineEnvironment(), stdio: ['ignore', ...outputs] });
    outputs.forEach((output) => closeSync(output));
    onTestFinished(() => void child.kill('SIGKILL'));
    const outcome = once(child, 'exit').then(([code]): CliResult => {
      const [output, errors] = files.map((file) => readFileSync(file, 'utf8'));
      return { code, output: output!, errors: errors! };
    });
    return { child, outcome };
  }

  return {
    folder,
    absolute: windowsPath(folder),
    write: (name: string, text: string) => writeFileSync(join(folder, name), text),
    start: (...args: string[]) => start([...SYNOD, ...args]),
    synod: (...args: string[]) => start([...SYNOD, ...args]).outcome,
    /** Runs a line that starts with `synod` through cmd.exe. */
    typed(line: string): Promise<CliResult> {
      const command = line.replace(/^synod/, () => SYNOD.map((word) => `"${word}"`).join(' '));
      writeFileSync(join(folder, 'typed.cmd'), `@${command}\r\n@exit %errorlevel%\r\n`);
      return start(['cmd', '/d', '/c', 'typed.cmd']).outcome;
    },
  };
}
