/** The caller's handle on one process. It buffers the process's output until it is read. */
import type { ProcessOutput } from '#protocols/kit/programs.ts';
import { EXTRA_ANSWER, FLOODED, unansweredText } from './causes.ts';
import { isAnswer } from './json-line.ts';
import { packLine } from './messages.ts';
import type { PipeThread } from './pipe-thread.ts';

/** The most that one wait counts towards a timeout, so that suspending the computer does not time a program out. */
const SLICE_MS = 200;
/** How long the pipe worker may take to start or end a process. */
const WORKER_MS = 60_000;
const UNREAD_LINES_MAX = 100_000;
const UNREAD_LOG_LINES_MAX = 5000;

export class PipedProcess {
  private readonly thread: PipeThread;
  private readonly id: number;
  private readonly patienceMs: number;
  private stdout: string[] = [];
  private stderr: string[] = [];
  private error: string | null = null;
  private details: Pick<ProcessOutput, 'exception' | 'isMissing'> = {};
  private inputs = 0;
  private answers = 0;

  constructor(thread: PipeThread, id: number, patienceMs: number) {
    this.thread = thread;
    this.id = id;
    this.patienceMs = patienceMs;
    thread.listeners.set(id, (printed) => this.keep(printed));
  }

  /** Whether the process is running, has answered every input and has no unread standard output. */
  get isIdle(): boolean {
    this.thread.receive();
    return this.error === null && this.inputs === this.answers && this.stdout.length === 0;
  }

  write(line: string): void {
    this.inputs++;
    this.thread.send(packLine(this.id, line));
  }

  read(): ProcessOutput {
    this.thread.receive();
    return { stdout: this.stdout.splice(0), stderr: this.stderr.splice(0), error: this.error, ...this.details };
  }

  answer(): ProcessOutput {
    let index = 0;
    const hasAnswer = () => {
      while (index < this.stdout.length && !isAnswer(this.stdout[index]!)) index++;
      return index < this.stdout.length;
    };
    // The worker times the first answer, since only it knows when the process started.
    if (!this.waitFor(hasAnswer, this.patienceMs + (this.answers === 0 ? WORKER_MS : 0)))
      return this.fail(unansweredText(this.answers + 1, this.patienceMs));
    const stdout = this.stdout.splice(0, index + 1);
    if (++this.answers >= this.inputs && this.stdout.some(isAnswer)) return this.fail(EXTRA_ANSWER);
    // An exit after the answer belongs to the next step, however soon it is noticed.
    return { stdout, stderr: this.stderr.splice(0), error: null };
  }

  kill(): void {
    this.error ??= 'the program was stopped.';
    this.thread.listeners.delete(this.id);
    this.thread.send({ type: 'kill', id: this.id, cause: 'was stopped.' });
  }

  private keep({ stdout, stderr, error, exception, isMissing }: ProcessOutput): void {
    for (const line of stdout) this.stdout.push(line);
    if (stderr.length > 0) this.stderr = this.stderr.concat(stderr).slice(-UNREAD_LOG_LINES_MAX);
    if (this.error === null && error !== null)
      this.details = { ...(exception && { exception }), ...(isMissing && { isMissing }) };
    this.error ??= error;
    if (this.stdout.length > UNREAD_LINES_MAX + this.inputs - this.answers)
      this.thread.send({ type: 'kill', id: this.id, cause: FLOODED });
  }

  private fail(cause: string): ProcessOutput {
    this.thread.send({ type: 'kill', id: this.id, cause });
    this.waitFor(() => false, WORKER_MS);
    this.error ??= `the program ${cause}`;
    return { ...this.read(), stdout: [] };
  }

  private waitFor(condition: () => boolean, ms: number): boolean {
    let before = performance.now();
    for (let left = ms; ;) {
      this.thread.receive();
      if (condition()) return true;
      if (this.error !== null || left <= 0) return false;
      this.thread.wait(Math.min(left, SLICE_MS));
      const now = performance.now();
      left -= Math.min(now - before, SLICE_MS);
      before = now;
    }
  }
}
