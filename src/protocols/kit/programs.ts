/** The processes of a user's program, as a cluster sees them. Every call is synchronous; host/program implements them. */
import type { NodeId } from './actors.ts';

export interface ProgramException {
  /** As the language prints it: `KeyError: 'ballot'`. */
  readonly error: string;
  /** The innermost line of the user's own files: `decree.py, line 62, in on_prepare`. */
  readonly place: string;
  /** That line's code; empty if it is not known. */
  readonly source: string;
}

export interface ProcessFailure {
  /** Why the process has ended or was killed, with its last lines. */
  readonly error: string;
  /** The exception that those lines show. */
  readonly exception?: ProgramException | undefined;
}

/** A process's output since the last read. */
export interface ProcessOutput {
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
  /** As in `ProcessFailure`; `null` while the process runs. */
  readonly error: string | null;
  readonly exception?: ProgramException;
  /** The command or its interpreter was not found. */
  readonly isMissing?: true;
}

export interface ProgramProcess {
  /** Writes a line to standard input without blocking. */
  write(line: string): void;
  /** Returns the pending output without blocking. */
  read(): ProcessOutput;
  /**
   * Waits for a line of JSON on standard output, and returns the output with that line as the last element of `stdout`.
   * Kills the process if it stays silent.
   */
  answer(): ProcessOutput;
  /** Kills the process group. @param reusable whether the program can be reset, so that a pool may keep the process */
  kill(reusable?: boolean): void;
}

export interface Programs {
  /**
   * Starts a process in the node's folder. A failure to start is reported by `read` or `answer`.
   * @param how `erase` empties the folder first; `twin` marks a second copy of the node, whose answers are compared
   * with the first's and which gets a separate folder
   */
  start(node: NodeId, how: { readonly erase: boolean; readonly twin?: boolean }): ProgramProcess;
}

export interface JobPrograms {
  /** Starts processes from a pool, which keeps them for the next run if they can be reset. */
  readonly reused: Programs;
  readonly fresh: Programs;
  /** Whether any process has hung, that is, failed after a long wait for its answer. */
  hasHung(): boolean;
}
