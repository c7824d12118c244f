// One start of the app. electron/dev/resume.ts is the other end of its messages.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** A main process that waits in a debugger, or in a loop, does not answer. */
const ANSWER_MS = 10_000;

/**
 * @param {import('../app.mjs').Launch} launch
 * @param {object | null} shown what `stop` returned for the start before
 * @param {(code: number | null, signal: string | null) => void} onExit called if the app ends without `stop`
 */
export function startApp({ path, switches, env, cwd }, shown, onExit) {
  const child = spawn(path, switches, { env, cwd, stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
  const exited = once(child, 'exit');
  // Sending fails only if the app has ended, which `exited` tells.
  const send = (message) => child.send(message, () => {});
  let isOpen = false;
  child.on('exit', onExit).on('message', (message) => {
    if (message.type === 'started') send({ shown });
    if (message.type === 'open') isOpen = true;
    if (message.type === 'shown') shown = message.shown;
  });

  async function orKill(answer) {
    const force = setTimeout(() => child.kill('SIGKILL'), ANSWER_MS);
    await Promise.race([answer, exited]);
    clearTimeout(force);
  }

  return {
    /** @returns what the app showed; if it cannot tell, or is not asked, what it started with */
    async stop({ ask }) {
      child.off('exit', onExit);
      if (ask && isOpen) {
        send({});
        await orKill(once(child, 'message'));
      }
      child.kill();
      await orKill(exited);
      return shown;
    },
  };
}
