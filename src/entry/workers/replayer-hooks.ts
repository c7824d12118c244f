import type { ReplayerHooks } from '#cluster/replayer/replayer.ts';
import { protocolOf } from '#protocols/kits.ts';
import { ExpectationJudge, type Expected, type JudgeState } from '#scenario/expectations/expect.ts';
import { verdictMomentText } from '#util/format.ts';

export const replayerHooks: ReplayerHooks = {
  protocolOf,
  // These verdicts are for the window, which shows moments as its clock does.
  watch: (expected, protocol, from) =>
    new ExpectationJudge(expected as Expected, protocol, from as JudgeState | undefined, verdictMomentText),
};
