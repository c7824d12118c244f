import { withProgramPieces } from '#features/fuzz/processes/pieces.ts';
import type { RunList } from '#session/jobs/run-list.ts';
import { finish } from '#cluster/inline/replay.ts';
import { runBuiltInPiece } from '#entry/workers/features.ts';

export const runInline: RunList = async (plan, onNews, signal) => {
  for (let piece = plan.next(); piece !== null; piece = plan.next()) {
    await Promise.resolve();
    if (signal.aborted) break;
    for (const news of plan.end(piece, finish(withProgramPieces(runBuiltInPiece)(piece)))) onNews(news);
  }
  return plan.result();
};
