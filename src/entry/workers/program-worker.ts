import { parentPort, workerData } from 'node:worker_threads';
import type { ProcessOutput } from '#protocols/kit/programs.ts';
import { ProcessGroups } from '#features/programs/processes/groups.ts';
import {
  packOutput,
  PIPE_THREAD,
  POSTED,
  PULSE,
  PULSE_MS,
  type FromPipeWorker,
  unpackLine,
  UNREAD,
  estimatedBytes,
  type ToPipeWorker,
  type PipeWorkerData,
} from '#features/programs/processes/messages.ts';
import { SupervisedProcess } from '#features/programs/processes/supervised.ts';
import type { SystemFailure } from '#util/system-failure.ts';
import { threadFailure } from '#util/system/computer-failures.ts';

const UNREAD_BYTES_MAX = 64 * 2 ** 20;

const { command, cwd, patienceMs, port, counters } = workerData as PipeWorkerData;
// The caller may be blocked, and then gets no event of this thread.
process.on('uncaughtExceptionMonitor', (error) => fail(threadFailure(PIPE_THREAD, error)));
process.on('exit', (code) => fail(threadFailure(PIPE_THREAD, code)));
setInterval(() => Atomics.add(counters, PULSE, 1), PULSE_MS).unref();

const groups = new ProcessGroups(command, cwd);
const running = new Map<number, { process: SupervisedProcess; folder: string; ended: Promise<unknown> }>();

port.on('message', (order: ToPipeWorker) => {
  if (typeof order === 'string') {
    const { id, line } = unpackLine(order);
    running.get(id)?.process.write(line);
  } else if (order.type === 'kill') running.get(order.id)?.process.kill(order.cause);
  else if (order.type === 'start') start(order.id, order.folder, order.erase);
  else void close();
});

function start(id: number, folder: string, erase: boolean): void {
  const process = new SupervisedProcess({
    groups,
    cwd,
    fail,
    patienceMs,
    isBacklogged: () => Atomics.load(counters, UNREAD) > UNREAD_BYTES_MAX,
    post: (printed) => post(id, printed),
  });
  // A killed process holds its files and locks until it is gone.
  const dying = [...running.values()].filter((other) => other.folder === folder && other.process.cause !== null);
  const ended = Promise.all(dying.map((other) => other.ended))
    .then(() => process.run(folder, erase))
    .then(() => running.delete(id));
  running.set(id, { process, folder, ended });
}

function post(id: number, printed: ProcessOutput): void {
  Atomics.add(counters, UNREAD, estimatedBytes(printed));
  send(packOutput(id, printed));
}

function fail({ text }: SystemFailure): void {
  send({ failure: text });
}

function send(message: FromPipeWorker): void {
  port.postMessage(message);
  Atomics.add(counters, POSTED, 1);
  Atomics.notify(counters, POSTED);
}

async function close(): Promise<void> {
  for (const { process } of running.values()) process.kill('was stopped.');
  await Promise.all([...running.values()].map(({ ended }) => ended));
  groups.watchdog.close();
  parentPort!.postMessage(await groups.watchdog.warning);
  port.close();
}
