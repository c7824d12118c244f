/**
 * The product's actions and protocols. Playwright's loader cannot import their modules, so a child process reads them.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Action } from '#renderer/actions/actions.ts';
import type { MenuAction } from '#entry/window/contract.ts';

export type ListedAction = Pick<Action, 'id' | 'meaning' | 'chords' | 'perNode'>;

interface Registry {
  readonly actions: readonly ListedAction[];
  readonly menuActions: readonly MenuAction[];
  readonly protocols: readonly string[];
}

const root = resolve(import.meta.dirname, '../../..');
const SCRIPT = `
  await import('./test/support/native/register.mjs');
  const { features } = await import('./renderer/features.ts');
  const { installFeatures } = await import('./renderer/lib/installed-features.ts');
  const { allActions } = await import('./renderer/actions/actions.ts');
  const { menuActions } = await import('./src/entry/window/contract.ts');
  const { protocols } = await import('./src/protocols/kits.ts');
  installFeatures(features);
  console.log(JSON.stringify({ actions: allActions(), menuActions, protocols: protocols.map(({ name }) => name) }));
`;
let known: Registry | undefined;

export function registry(): Registry {
  return (known ??= JSON.parse(
    execFileSync(process.execPath, ['--input-type=module'], { input: SCRIPT, cwd: root, encoding: 'utf8' }),
  ) as Registry);
}

/** Returns the built-in protocols from their folder names, so that listing the tests needs no child process. */
export function protocolFolders(): string[] {
  const folder = join(root, 'src', 'protocols');
  return readdirSync(folder)
    .filter((name) => !['kit', 'program'].includes(name) && existsSync(join(folder, name, 'kit.ts')))
    .sort();
}
