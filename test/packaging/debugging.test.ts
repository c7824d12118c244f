/** A release must not allow remote debugging; the test build allows it for Playwright. */
import { expect, it } from 'vitest';
import { withVirtualDisplay } from '#build/setup/display.mjs';
import { distribution, releaseProgram } from './distribution.ts';
import { firstStart } from '../support/first-start.ts';

const LISTENING = /^DevTools listening on /m;

function outputOfLaunch(program: string, ...switches: string[]): Promise<string> {
  return withVirtualDisplay((env: NodeJS.ProcessEnv) => firstStart(program, switches, env));
}

it('a release opens no port for a debugger', async () => {
  expect(await outputOfLaunch(releaseProgram, '--remote-debugging-port=0')).not.toMatch(LISTENING);
  // Control: the test build does open a port.
  expect(await outputOfLaunch(distribution.testProgram, '--inspect=0', '--remote-debugging-port=0')).toMatch(LISTENING);
});
