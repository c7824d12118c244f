/**
 * Keeps Wine's server running through the stage. Debian's ends with its last program, and a program that starts just
 * then loses its connection.
 */
import { spawnSync } from 'node:child_process';
import { wineEnvironment } from '#build/setup/wine.mjs';

const wineserver = (flag: string) => spawnSync('wineserver', [flag], { env: wineEnvironment(), stdio: 'ignore' });

function endServer(): void {
  wineserver('--kill');
  wineserver('--wait');
}

export default function setup(): () => void {
  endServer();
  const { status, error } = wineserver('--persistent');
  if (status !== 0) throw new Error(`wineserver did not start: ${error?.message ?? `exit code ${status}`}`);
  return endServer;
}
