import type { ReplayerHooks } from '#cluster/replayer/replayer.ts';
import { protocolOf } from '#protocols/kits.ts';
import { ExpectationJudge, type Expected, type JudgeState } from '#scenario/expect.ts';

export const replayerHooks: ReplayerHooks = {
  protocolOf,
  watch: (expected, protocol, from) =>
    new ExpectationJudge(expected as Expected, protocol, from as JudgeState | undefined),
};
