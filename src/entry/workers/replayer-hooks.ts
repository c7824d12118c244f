import type { ReplayerHooks } from '#cluster/replayer/replayer.ts';
import { protocolOf } from '#protocols/kits.ts';
import type { Expected } from '#scenario/expectations/expect.ts';
import { ExpectationWatch, type WatchState } from '#scenario/judge/expectation-watch.ts';

export const replayerHooks: ReplayerHooks = {
  protocolOf,
  watch: (expected, protocol, from) =>
    new ExpectationWatch(expected as Expected, protocol, from as WatchState | undefined),
};
