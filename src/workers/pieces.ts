import { exampleRun } from '#experiments/atlas/example.ts';
import { atlasJob, type AtlasPiece, type ExamplePiece } from '#experiments/atlas/job.ts';
import { checkFile, type HistoryPiece } from '#check/linearizability/check-file.ts';
import { recordRun, repeatSeed, type RecordPiece, type RepeatPiece } from '#experiments/compare/run/repeat.ts';
import { ProgramFuzzer } from '#explore/fuzz/program/fuzzer.ts';
import type { FuzzRequest, JobRequest } from '#explore/job.ts';
import { jobOf } from '#explore/plan.ts';
import { jobPrograms } from '#host/jobs/job-programs.ts';
import { startInline } from '#experiments/atlas/inline-host.ts';
import type { JobPrograms } from '#kit/programs.ts';
import { electionRound } from '#explore/test/election.ts';
import { ELECTION } from '#explore/test/go-lab.ts';
import { lockStepRound } from '#explore/test/lock-step.ts';
import type { TestRound } from '#explore/test/test.ts';
import { WallClockTester } from '#explore/test/wall-clock.ts';
import { realClock } from '#host/jobs/real-clock.ts';

type Piece = JobRequest | TestRound | AtlasPiece | ExamplePiece | RepeatPiece | RecordPiece | HistoryPiece;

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

export function* runPiece(piece: Piece): Generator<{ readonly type: string }, unknown> {
  if (piece.type === 'fuzz' && piece.program !== undefined) return yield* testersOf(piece).fuzzer.job(piece);
  switch (piece.type) {
    case 'test-round': {
      const { programs, fuzzer, wallClock } = testersOf(piece.request);
      if (piece.stage === ELECTION) return yield* electionRound(programs.reused, realClock, piece);
      return yield* piece.request.mode === 'wall-clock'
        ? wallClock.round(piece)
        : lockStepRound(fuzzer, realClock, piece);
    }
    case 'atlas':
      return yield* atlasJob(piece, startInline);
    case 'atlas-example':
      return exampleRun(piece.example, piece.app, startInline);
    case 'repeat':
      return repeatSeed(piece);
    case 'record':
      return recordRun(piece);
    case 'history':
      return checkFile(piece);
    default:
      return yield* jobOf(piece);
  }
}
