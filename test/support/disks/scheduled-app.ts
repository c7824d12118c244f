/** The main process with its real handlers and journals. A test schedules every reply of a thread or dialog. */
import type { ComparisonThread } from '#features/experiments/window/comparison-thread.ts';
import type { Dialogs } from '#session/files/file-access.ts';
import { handleRequest } from '#entry/window/handle-request.ts';
import type { ComparisonInfo } from '#features/experiments/window/compare-contract.ts';
import type { MainChannel, WindowArgument, WindowChannel } from '#entry/window/contract.ts';
import { CommandError } from '#cluster/commands/command-error.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';
import type { FromLive } from '#features/experiments/compare/live.ts';
import { LiveComparison } from '#features/experiments/compare/run/live-comparison.ts';
import { SessionJournal } from '#session/files/session-journal.ts';
import { TestCluster, testHost } from '#test/unit/session/cluster.ts';
import { createApp } from '#entry/window/app.ts';

export interface ScheduledAppOptions {
  readonly folder: string;
  readonly dialogs: Dialogs;
  turn(label: string): Promise<void>;
  report(error: unknown): void;
}

/** Models a thread, which handles requests in order and none after closing. */
function mailbox(turn: ScheduledAppOptions['turn'], isClosed: () => boolean) {
  let last: Promise<unknown> = Promise.resolve();
  return <T>(label: string, work: () => T | Promise<T>): Promise<T> => {
    const reply = last.then(async () => {
      await turn(label);
      if (isClosed()) throw new CommandError('the thread was closed');
      return work();
    });
    last = reply.catch(() => {});
    return reply;
  };
}

export function scheduledApp({ folder, dialogs, turn, report }: ScheduledAppOptions) {
  const shown = { run: null as SessionInfo | null, comparison: null as ComparisonInfo | null };
  const send = (channel: MainChannel, message: unknown): void => {
    if (channel === 'session') shown.run = message as SessionInfo;
    if (channel === 'notes') shown.run &&= { ...shown.run, notes: message as SessionInfo['notes'] };
    if (channel === 'comparison') shown.comparison = message as ComparisonInfo | null;
  };
  const host = testHost(folder, dialogs, {
    report,
    startJournal: (given) => new SessionJournal({ folder, markEveryMs: 0, ...given }),
    async startCluster(start) {
      await turn('start threads');
      const cluster = new TestCluster(start);
      const ask = mailbox(turn, () => cluster.closed);
      for (const name of ['command', 'snapshot', 'status', 'setPlayback', 'step', 'attach'] as const) {
        const method = cluster[name].bind(cluster) as (argument: unknown) => Promise<never>;
        cluster[name] = (argument?: unknown) => ask(name, () => method(argument));
      }
      return cluster;
    },
  });
  const { files, handlers, close } = createApp({
    ...host,
    send,
    drop: async ([path]) => void (await files.openPath(path!, null)),
    startComparison({ comparison, starts, playback }, listener): ComparisonThread {
      let [reply, isClosed] = [null as FromLive | null, false];
      const live = new LiveComparison(
        comparison,
        starts,
        playback,
        (message) => (reply = message),
        () => 0,
      );
      const ask = mailbox(turn, () => isClosed);
      return {
        ask: (type, argument) =>
          ask(type, () => {
            live.onMessage({ type: 'request', id: 1, request: { type, argument } as never });
            if (reply!.type === 'refusal') throw new CommandError(reply!.error);
            // Sends a dummy update, because updates start the autosave timer.
            if (type !== 'whole') listener.news({ type: 'news', news: null as never });
            return structuredClone((reply as unknown as { value: never }).value);
          }),
        acknowledge: () => {},
        close: async () => void (isClosed = true),
      };
    },
  });
  return {
    shown,
    request: <C extends WindowChannel>(channel: C, argument: WindowArgument<C>) =>
      handleRequest(handlers, channel, argument, report),
    quit: close,
  };
}
