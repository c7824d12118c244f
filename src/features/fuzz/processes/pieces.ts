import { ProgramFuzzer } from '../program/fuzzer.ts';
import type { FuzzRequest } from '#features/search/job.ts';
import { jobPrograms } from '#features/programs/processes/job-programs.ts';
import type { JobPrograms } from '#protocols/kit/programs.ts';
import { electionRound } from '../test/election.ts';
import { ELECTION } from '../test/go-lab.ts';
import { lockStepRound } from '../test/lock-step.ts';
import type { TestRound } from '../test/test.ts';
import { WallClockTester } from '../test/wall-clock.ts';
import { realClock } from '#session/jobs/real-clock.ts';
import { runBuiltInPiece, type BuiltInPiece } from '#entry/workers/features.ts';

/** A thread serves one job and so one program, but the stages of a test may add to its command. */
let current: { command: string; programs: JobPrograms; fuzzer: ProgramFuzzer; wallClock: WallClockTester } | undefined;
let commands = 0;

function testersOf({ launch, program }: Pick<FuzzRequest, 'launch' | 'program'>) {
  const { command } = program!;
  if (current?.command === command) return current;
  current?.wallClock.close();
  // Processes of the previous command may still be ending, so they keep their folder.
  const programs = jobPrograms({ ...launch!, command, folder: `${launch!.folder}/${++commands}` });
  const wallClock = new WallClockTester(programs.fresh, realClock);
  return (current = { command, programs, fuzzer: new ProgramFuzzer(programs), wallClock });
}

export function* runPiece(piece: BuiltInPiece | TestRound): Generator<{ readonly type: string }, unknown> {
  if (piece.type === 'fuzz' && piece.program !== undefined) return yield* testersOf(piece).fuzzer.job(piece);
  switch (piece.type) {
    case 'test-round': {
      const { programs, fuzzer, wallClock } = testersOf(piece.request);
      if (piece.stage === ELECTION) return yield* electionRound(programs.reused, realClock, piece);
      return yield* piece.request.mode === 'wall-clock'
        ? wallClock.round(piece)
        : lockStepRound(fuzzer, realClock, piece);
    }
    default:
      return yield* runBuiltInPiece(piece);
  }
}
