import type { MessagePort } from 'node:worker_threads';
import type { ProcessOutput } from '#protocols/kit/programs.ts';
import type { FailureText } from '#util/system-failure.ts';

export interface PipeWorkerData {
  readonly command: string;
  readonly cwd: string;
  readonly patienceMs: number;
  readonly port: MessagePort;
  /** Counters in shared memory, indexed by `POSTED`, `UNREAD` and `PULSE`. */
  readonly counters: Int32Array;
}

/** Counts the worker's messages, so that the caller can sleep until the next one. */
export const POSTED = 0;
/** The index of the total `estimatedBytes` of messages that the caller has not received yet. */
export const UNREAD = 1;
/** Counts the ticks of the worker's timer, which show that it is alive. */
export const PULSE = 2;
export const PULSE_MS = 200;

export const PIPE_THREAD = 'the thread that runs the program';

export type FromPipeWorker = PipeOutput | PackedLine | { readonly failure: FailureText };

/** One line to or from a process. Text crosses between threads in a third of the time that an object takes. */
export type PackedLine = `${number} ${string}`;

export function packLine(id: number, line: string): PackedLine {
  return `${id} ${line}`;
}

export function unpackLine(packed: PackedLine): { id: number; line: string } {
  const space = packed.indexOf(' ');
  return { id: Number(packed.slice(0, space)), line: packed.slice(space + 1) };
}

export type ToPipeWorker =
  | { readonly type: 'start'; readonly id: number; readonly folder: string; readonly erase: boolean }
  | PackedLine
  | { readonly type: 'kill'; readonly id: number; readonly cause: string }
  | { readonly type: 'close' };

export interface PipeOutput extends ProcessOutput {
  readonly id: number;
}

export function packOutput(id: number, output: ProcessOutput): PipeOutput | PackedLine {
  const { stdout, stderr, error } = output;
  const isOneLine = stdout.length === 1 && stderr.length === 0 && error === null;
  return isOneLine ? packLine(id, stdout[0]!) : { ...output, id };
}

export function unpackOutput(packed: PipeOutput | PackedLine): PipeOutput {
  if (typeof packed !== 'string') return packed;
  const { id, line } = unpackLine(packed);
  return { id, stdout: [line], stderr: [], error: null };
}

const LINE_OVERHEAD_BYTES = 100;

export function estimatedBytes({ stdout, stderr }: ProcessOutput): number {
  let weight = 0;
  for (const line of stdout) weight += line.length + LINE_OVERHEAD_BYTES;
  for (const line of stderr) weight += line.length + LINE_OVERHEAD_BYTES;
  return weight;
}
