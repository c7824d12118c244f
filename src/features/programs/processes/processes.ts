import { resolve } from 'node:path';
import { idOf } from '#protocols/kit/actors.ts';
import type { ProcessOutput, ProgramProcess, Programs } from '#protocols/kit/programs.ts';
import { runnableCommand } from '../go-lab/executable.ts';
import { prepareFolder } from './node-folder.ts';
import { PipeThread } from './pipe-thread.ts';
import { PipedProcess } from './piped-process.ts';

/** The default timeout for an answer, the same as Maelstrom's for `init`. */
const ANSWER_TIMEOUT_MS = 10_000;
const STOPPED: ProcessOutput = { stdout: [], stderr: [], error: 'the program was stopped.' };

export interface ProgramOptions {
  /** A line for the system's shell. */
  readonly command: string;
  /** Where the command's relative paths resolve. */
  readonly cwd: string;
  /** Holds the folders of the nodes. The caller removes it. */
  readonly folder: string;
  readonly worker: string;
  readonly patienceMs?: number;
  /** Whether `read` waits while Synod's own thread is stalled. @default true */
  readonly mayBlock?: boolean;
}

/**
 * Starts no process yet. `close` ends them all; so does the end of the calling thread.
 * @param warn is called during `close` if the processes had no watchdog
 */
export function startPrograms(
  options: ProgramOptions,
  warn?: (warning: string) => void,
): Programs & { close(): Promise<void> } {
  const { command, cwd, worker, patienceMs = ANSWER_TIMEOUT_MS, mayBlock = true } = options;
  const thread = new PipeThread(
    worker,
    { command: runnableCommand(command, cwd), cwd: resolve(cwd), patienceMs },
    mayBlock,
  );
  /** Idle processes that can be reset, by folder: a process cannot be moved to another one. */
  const pool = new Map<string, PipedProcess>();
  let lastId = 0;

  function obtain(folder: string, erase: boolean): PipedProcess {
    const pooled = pool.get(folder);
    pool.delete(folder);
    if (pooled?.isIdle) {
      if (erase) prepareFolder(folder, true);
      // Discard late output from the process's previous run.
      pooled.read();
      return pooled;
    }
    pooled?.kill();
    thread.send({ type: 'start', id: ++lastId, folder, erase });
    return new PipedProcess(thread, lastId, patienceMs);
  }

  return {
    start(node, { erase, twin }): ProgramProcess {
      const folder = resolve(options.folder, idOf(node) + (twin ? '-twin' : ''));
      // Set to null once killed, because a pooled process may then serve another run.
      let process: PipedProcess | null = obtain(folder, erase);
      return {
        write: (line) => process?.write(line),
        read: () => process?.read() ?? STOPPED,
        answer: () => process?.answer() ?? STOPPED,
        kill(reusable) {
          if (reusable && process?.isIdle && !pool.has(folder)) pool.set(folder, process);
          else process?.kill();
          process = null;
        },
      };
    },
    async close() {
      await thread.close();
      if (thread.warning !== null) warn?.(thread.warning);
    },
  };
}
