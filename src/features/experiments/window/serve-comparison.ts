import type { FromLive, LiveEdit, LiveReport, LiveRequest, ToLive } from '../compare/live.ts';
import type { ComparedStart } from '../compare/run/cluster.ts';
import { LiveComparison } from '../compare/run/live-comparison.ts';
import type { Playback } from '#cluster/events/frames.ts';
import { listen, type Port } from '#cluster/threads/port.ts';

export interface LiveData {
  readonly comparison: number;
  readonly starts: readonly ComparedStart[];
  readonly playback: Playback;
}

const EDITS: readonly LiveRequest['type'][] = ['command', 'noted', 'undo'];

export function serveComparison(port: Port, { comparison, starts, playback }: LiveData): void {
  let edit: LiveEdit | null = null;
  const post = (message: FromLive): void =>
    port.postMessage({
      message,
      moment: live.moment,
      edit: message.type === 'answer' ? edit : null,
    } satisfies LiveReport);
  const live = new LiveComparison(comparison, starts, playback, post, () => performance.now());
  let timer: NodeJS.Timeout | null = null;
  const turn = (): void => {
    timer = null;
    const wait = live.turn();
    if (!live.idle) timer = setTimeout(turn, wait);
  };
  listen(port, (message: ToLive) => {
    const isEdit = message.type === 'request' && EDITS.includes(message.request.type);
    edit = isEdit ? { request: message.request, before: live.moment } : null;
    live.onMessage(message);
    timer ??= setTimeout(turn, 0);
  });
  turn();
}
