import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Refusal } from '#util/refusal.ts';

/**
 * Returns the live page without a file in it. A package holds it ready; a checkout builds it only now, so that its
 * start does not wait for that.
 */
export async function readPageTemplate(signal?: AbortSignal): Promise<string> {
  // Every bundle is two folders below the root.
  const root = join(__dirname, '..', '..');
  const script = join(root, 'build', 'build.mjs');
  const isCheckout = existsSync(script);
  try {
    if (isCheckout) {
      const node =
        process.versions.electron === undefined ? process.execPath : (process.env.npm_node_execpath ?? 'node');
      const { execFile } = await import('node:child_process');
      await promisify(execFile)(node, [script, 'page'], { signal, windowsHide: true });
    }
    return await readFile(join(root, 'out', 'page', 'page.html'), 'utf8');
  } catch (error) {
    signal?.throwIfAborted();
    const remedy = isCheckout ? `To see why, run: node ${script} page` : 'Install Synod again.';
    throw new Refusal(`the page's template is not available: ${(error as Error).message.split('\n')[0]}. ${remedy}`);
  }
}
