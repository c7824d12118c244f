import { constants } from 'node:fs';
import { access, open } from 'node:fs/promises';
import { basename, extname } from 'node:path';
import { CommandError } from '#cluster/commands/command-error.ts';
import { systemFault } from '#util/system/system-errors.ts';

const WINDOWS = process.platform === 'win32';

const interpreters: Readonly<Record<string, string>> = {
  '.py': WINDOWS ? 'python' : 'python3',
  '.js': 'node',
  '.mjs': 'node',
  '.cjs': 'node',
  '.ts': 'node',
  '.rb': 'ruby',
  '.pl': 'perl',
  '.php': 'php',
  '.lua': 'lua',
  '.exs': 'elixir',
  '.java': 'java',
  '.jar': 'java -jar',
  '.sh': 'sh',
};

/** Returns the shell command that runs a file from its folder. @throws CommandError if its language is unknown */
export async function commandFor(path: string): Promise<string> {
  const name = basename(path);
  const extension = extname(name).toLowerCase();
  const local = quoted(`.${WINDOWS ? '\\' : '/'}${name}`);
  const shebang = WINDOWS
    ? undefined
    : /^#!\s*(?:\/usr\/bin\/env +(?:-S +)?)?(.+)/.exec(await headOf(path))?.[1]?.trim();
  // Many scripts still name "python", which many systems no longer have.
  const interpreter = shebang === 'python' ? interpreters['.py'] : (shebang ?? interpreters[extension]);
  if (interpreter !== undefined) return `${interpreter} ${name.startsWith('-') ? local : quoted(name)}`;
  if (WINDOWS ? ['.exe', '.bat', '.cmd'].includes(extension) : await isExecutable(path)) return local;
  throw new CommandError(
    `Synod does not know how to run ${name}. Choose an executable, or a scenario with "program: COMMAND"`,
  );
}

function quoted(word: string): string {
  if (WINDOWS) return /^[\w.\\-]+$/.test(word) ? word : `"${word}"`;
  return /^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

function isExecutable(path: string): Promise<boolean> {
  return access(path, constants.X_OK).then(
    () => true,
    () => false,
  );
}

async function headOf(path: string): Promise<string> {
  try {
    const file = await open(path);
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(256) }).finally(() => file.close());
    return buffer.toString('utf8', 0, bytesRead);
  } catch (error) {
    throw new CommandError(`${basename(path)} cannot be read: ${systemFault(error, 'read').reason}`);
  }
}
