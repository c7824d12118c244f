/** The pieces of jobs that run a user's program. */
import { ProgramFuzzer } from '../program/fuzzer.ts';
import type { FuzzRequest } from '../job.ts';
import { jobPrograms } from '#features/programs/processes/job-programs.ts';
import type { JobPrograms } from '#protocols/kit/programs.ts';
import { electionRound } from '../test/election.ts';
import { ELECTION } from '../test/go-lab.ts';
import { lockStepRound } from '../test/lock-step.ts';
import type { TestRound } from '../test/test.ts';
import { WallClockTester } from '../test/wall-clock.ts';
import { realClock } from '#session/jobs/real-clock.ts';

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

type Work = Generator<{ readonly type: string }, unknown>;

/** @param runOther runs the pieces that need no process */
export function withProgramPieces<Other extends { readonly type: string }>(runOther: (piece: Other) => Work) {
  return function* (piece: Other | TestRound): Work {
    if (isTestRound(piece)) return yield* testRound(piece);
    return yield* isFuzz(piece) && piece.program !== undefined ? testersOf(piece).fuzzer.job(piece) : runOther(piece);
  };
}

const isTestRound = (piece: { readonly type: string }): piece is TestRound => piece.type === 'test-round';
const isFuzz = (piece: { readonly type: string }): piece is FuzzRequest => piece.type === 'fuzz';

function testRound(piece: TestRound): Work {
  const { programs, fuzzer, wallClock } = testersOf(piece.request);
  if (piece.stage === ELECTION) return electionRound(programs.reused, realClock, piece);
  return piece.request.mode === 'wall-clock' ? wallClock.round(piece) : lockStepRound(fuzzer, realClock, piece);
}
