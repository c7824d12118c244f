/** The caller's end of the worker that owns the pipes. It needs no event loop, so a step can wait for its answer. */
import { existsSync } from 'node:fs';
import { MessageChannel, receiveMessageOnPort, type Worker, type MessagePort } from 'node:worker_threads';
import {
  PIPE_THREAD,
  POSTED,
  PULSE,
  PULSE_MS,
  type FromPipeWorker,
  unpackOutput,
  UNREAD,
  estimatedBytes,
  type ToPipeWorker,
  type PipeOutput,
  type PipeWorkerData,
} from './messages.ts';
import { SystemFailure } from '#util/system-failure.ts';
import { beat } from '#util/pulse.ts';
import { silenceError, threadFailure } from '#util/system/computer-failures.ts';
import { startWorker } from '#cluster/threads/start-worker.ts';

/** The timeout for closing, so that a process stuck in the kernel cannot keep Synod from exiting. */
const CLOSE_MS = 10_000;
/** After this long without a pulse the caller waits, so that the program is not blamed for the worker's silence. */
const DOUBT_MS = 1000;
const SILENCE_MS_MAX = 20_000;

export class PipeThread {
  /** Output listeners by Synod's own process number, not the PID. Output without a listener is dropped. */
  readonly listeners = new Map<number, (output: PipeOutput) => void>();
  /** Why the processes had no watchdog; known once `close` has resolved. */
  warning: string | null = null;
  private readonly counters = new Int32Array(new SharedArrayBuffer(3 * Int32Array.BYTES_PER_ELEMENT));
  private readonly port: MessagePort;
  private readonly worker: Worker;
  private readonly exited: Promise<unknown>;
  private readonly mayBlock: boolean;
  private received = 0;
  private failure: SystemFailure | null = null;
  private isClosed = false;
  private pulse = 0;
  private silentMs = 0;
  private checkedAt = performance.now();

  constructor(entry: string, data: Omit<PipeWorkerData, 'port' | 'counters'>, mayBlock: boolean) {
    // Check first, because a caller that blocks on an answer would never receive the worker's error event.
    if (!existsSync(entry)) throw new Error(`${entry} is missing`);
    const { port1, port2 } = new MessageChannel();
    const workerData: PipeWorkerData = { ...data, port: port2, counters: this.counters };
    this.port = port1;
    this.mayBlock = mayBlock;
    this.worker = startWorker(entry, { workerData, transferList: [port2], execArgv: [] });
    for (const event of ['error', 'exit'])
      this.worker.on(event, (cause: Error | number) => (this.failure ??= threadFailure(PIPE_THREAD, cause)));
    this.worker.on('message', (warning: string | null) => (this.warning = warning));
    this.exited = new Promise((resolve) => this.worker.once('exit', resolve));
    this.worker.unref();
  }

  send(order: ToPipeWorker): void {
    this.port.postMessage(order);
  }

  /** @throws SystemFailure if the worker has failed, or the computer keeps a process from working */
  receive(): void {
    if (this.isClosed) return;
    for (;;) {
      this.takePosted();
      this.checkPulse();
      if (this.failure !== null) throw this.failure;
      if (!this.mayBlock || this.silentMs < DOUBT_MS) return;
      this.wait(PULSE_MS);
    }
  }

  private checkPulse(): void {
    const [pulse, now] = [Atomics.load(this.counters, PULSE), performance.now()];
    // A long gap counts little, since Synod may have been suspended.
    this.silentMs = pulse === this.pulse ? this.silentMs + Math.min(now - this.checkedAt, PULSE_MS) : 0;
    this.pulse = pulse;
    this.checkedAt = now;
    if (this.silentMs >= SILENCE_MS_MAX)
      this.failure ??= threadFailure(PIPE_THREAD, silenceError(SILENCE_MS_MAX / 1000));
  }

  private takePosted(): void {
    const posted = Atomics.load(this.counters, POSTED);
    for (; this.received !== posted; this.received = (this.received + 1) | 0) {
      const next = receiveMessageOnPort(this.port);
      if (next === undefined) continue;
      const message = next.message as FromPipeWorker;
      if (typeof message !== 'string' && 'failure' in message) {
        this.failure ??= new SystemFailure(message.failure);
        continue;
      }
      const output = unpackOutput(message);
      Atomics.sub(this.counters, UNREAD, estimatedBytes(output));
      this.listeners.get(output.id)?.(output);
    }
  }

  wait(ms: number): void {
    beat();
    Atomics.wait(this.counters, POSTED, this.received, ms);
  }

  /** Resolves when every process has ended. */
  async close(): Promise<void> {
    this.isClosed = true;
    this.endAll('the program was stopped.');
    this.send({ type: 'close' });
    const timer = setTimeout(() => void this.worker.terminate(), this.silentMs >= SILENCE_MS_MAX ? 0 : CLOSE_MS);
    this.worker.ref();
    await this.exited;
    clearTimeout(timer);
  }

  private endAll(error: string): void {
    for (const [id, listener] of this.listeners) listener({ id, stdout: [], stderr: [], error });
    this.listeners.clear();
  }
}
