import { CommandError } from '#cluster/commands/command-error.ts';
import type { FrameNumber, FromLive, LiveEdit, LiveMoment, LiveReport, LiveRequests, ToLive } from '../compare/live.ts';
import { threadFailure } from '#util/system/computer-failures.ts';
import { PendingRequests } from '#util/system/pending-requests.ts';
import type { Thread } from '#cluster/threads/port.ts';

export const COMPARISON_THREAD = "the comparison's thread";

export interface ComparisonListener {
  frames(message: Extract<FromLive, { type: 'frames' }>): void;
  news(message: Extract<FromLive, { type: 'news' }>): void;
  /** Called before each message, with the edit that it confirms. */
  onMoment?(moment: LiveMoment, edit: LiveEdit | null): void;
  /** Called when the thread exits unexpectedly. */
  onLost(error: Error): void;
}

export interface ComparisonThread {
  ask<T extends keyof LiveRequests>(type: T, argument: LiveRequests[T]['argument']): Promise<LiveRequests[T]['answer']>;
  acknowledge(frames: readonly FrameNumber[]): void;
  close(): Promise<void>;
}

export function connectComparison(worker: Thread, listener: ComparisonListener): ComparisonThread {
  const requests = new PendingRequests();
  const fail = (error: Error): void => {
    if (requests.closed) return;
    requests.close(new CommandError('the comparison has ended'));
    listener.onLost(error);
  };
  worker.on('error', fail);
  worker.on('exit', (code: number) => fail(threadFailure(COMPARISON_THREAD, code)));
  worker.on('message', ({ message, moment, edit }: LiveReport) => {
    if (requests.closed) return;
    listener.onMoment?.(moment, edit);
    if (message.type === 'frames') return listener.frames(message);
    if (message.type === 'news') return listener.news(message);
    if (message.type === 'answer') requests.resolve(message.id, message.value);
    else requests.reject(message.id, message.bug ? new Error(message.error) : new CommandError(message.error));
  });
  const post = (message: ToLive): void => worker.postMessage(message);
  return {
    ask: (type, argument) => requests.ask((id) => post({ type: 'request', id, request: { type, argument } as never })),
    acknowledge: (frames) => post({ type: 'acknowledge', frames }),
    async close() {
      requests.close(new CommandError('the comparison was closed'));
      await worker.terminate();
    },
  };
}
