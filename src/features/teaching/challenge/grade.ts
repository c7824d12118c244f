/** Grades a run, for `synod grade` and the window alike: every branch is an attempt, and the best one counts. */
import type { DigestMark } from '#cluster/events/digest.ts';
import type { BranchTree, SessionBranch } from '#cluster/run-file/branches.ts';
import type { Run } from '#cluster/setup/run.ts';
import { headerInEngine } from './engines.ts';
import { Judge } from './judge.ts';
import { isChallenge, setupDifference, type ChallengeSetup } from './setup.ts';
import { unjudged, withWarnings, type ChallengeVerdict, type Grade, type GradeOutcome } from './verdict.ts';

/**
 * The work limit (events plus time slices) for replaying the rest of an attempt that has already failed, which is done
 * only to compare digests. Solutions get the judge's own limit.
 */
const TAIL_WORK_MAX = 30_000;

/** Once grading a file has taken this many times the judge's limit, its remaining branches are skipped. */
const FILE_WORK_FACTOR = 4;

/** The number of time slices that a window's host replays before it yields, since it must keep forwarding frames. */
export const SLICES_PER_TURN = 100;

export function rejected(outcome: GradeOutcome, reason: string): Grade {
  return { outcome, moves: null, branch: null, reason };
}

/** Grades one run, as often as it grows. Each branch is replayed only once. */
export class Grader {
  readonly #setup: ChallengeSetup;
  readonly #parked = new WeakMap<Run, { readonly grade: Grade; readonly work: number }>();
  readonly #moment: ((us: number) => string) | undefined;
  #open: BranchGrader | null = null;

  /** @param moment formats the moments in verdicts */
  constructor(setup: ChallengeSetup, moment?: (us: number) => string) {
    this.#moment = moment;
    this.#setup = setup;
  }

  /** The verdict on the open branch alone; `null` before `grade`, or if the set-up is not the challenge's. */
  get verdict(): ChallengeVerdict | null {
    return this.#open?.judge.verdict ?? null;
  }

  /** Call this when the open branch was replaced or shortened. */
  rewind(): void {
    this.#open = null;
  }

  /**
   * Returns the shortest solution among the branches, or else the grade of the open branch. The run is judged by the
   * rules and defaults of its own engine. Yields after each time slice.
   * @param marks the digests along the open branch
   */
  *grade({ branches, front }: BranchTree, marks: readonly DigestMark[] = []): Generator<void, Grade> {
    const { header, stated } = this.#setup;
    const open = branches.find(({ id }) => id === front)!;
    const { engine } = open.run.header;
    if (engine > header.engine)
      return unjudged(
        rejected('other-setup', `the engine is ${engine}, not ${header.engine}: update Synod to grade this run`),
      );
    // If the challenge cannot be translated to the run's engine, keep its original header. `setupDifference` then
    // reports the mismatch.
    const challenge = headerInEngine(header, engine, stated) ?? header;
    const difference = setupDifference(challenge, open.run.header);
    if (difference !== null) return rejected('other-setup', difference);
    const first = (this.#open ??= new BranchGrader(new Judge(challenge, this.#setup.workMax, this.#moment)));
    let best = yield* first.grade(open, marks);
    if (best.outcome === 'damaged') return best;
    let { work } = first.judge;
    let gap = best.outcome === 'too-long' ? best.gap : undefined;
    for (const branch of branches.filter((one) => one !== open).reverse()) {
      if (work > FILE_WORK_FACTOR * first.judge.workMax) {
        const reason = 'the file is too long for all of its branches to be replayed';
        return unjudged(best.outcome === 'solved' ? { ...best, reason } : rejected('too-long', reason));
      }
      let known = this.#parked.get(branch.run);
      if (known === undefined) {
        const judge = new Judge(challenge, this.#setup.workMax, this.#moment);
        const grade = yield* new BranchGrader(judge).grade(branch);
        this.#parked.set(branch.run, (known = { grade, work: judge.work }));
      }
      work += known.work;
      if ((known.grade.moves ?? Infinity) < (best.moves ?? Infinity)) best = { ...known.grade, branch: branch.name };
      // A branch that the judge gave up on may hold a solution, or a shorter one.
      if (known.grade.outcome === 'too-long')
        gap ??= { ...known.grade.gap!, text: `in branch “${branch.name}”, ${known.grade.reason}` };
    }
    return gap === undefined ? best : { ...best, gap };
  }
}

/** Whether a run of a challenge's own script reaches the goal. */
export function solvesItself({ run, end }: Pick<SessionBranch, 'run' | 'end'>): boolean {
  if (!isChallenge(run.header)) return false;
  const judge = new Judge(run.header);
  for (const _ of judge.follow(run, end)) if (judge.isDecided) break;
  return judge.verdict.outcome === 'solved';
}

/** Judges one branch, and then replays its rest to compare digests. */
class BranchGrader {
  readonly judge: Judge;
  /** The work at which the replay ends; set once the outcome is decided. */
  #limit = Infinity;

  constructor(judge: Judge) {
    this.judge = judge;
  }

  *grade({ run, end, digest }: SessionBranch, marks: readonly DigestMark[] = []): Generator<void, Grade> {
    const { judge } = this;
    const steps = judge.follow(run, end);
    let isWhole = false;
    while (!isWhole && judge.work < this.#limit) {
      isWhole = steps.next().done === true;
      if (this.#limit === Infinity && judge.isDecided)
        this.#limit = judge.work + (judge.verdict.outcome === 'solved' ? judge.workMax : TAIL_WORK_MAX);
      yield;
    }
    const { outcome, moves, reason, warnings = [], gap } = judge.verdict;
    if (outcome === 'damaged' || outcome === 'forbidden-move') return rejected(outcome, reason);
    const replayed = new Map(judge.marks.map((mark) => [mark.seq, mark.digest]));
    const differsOnTheWay = marks.some((mark) => (replayed.get(mark.seq) ?? mark.digest) !== mark.digest);
    if (differsOnTheWay || (isWhole && !judge.isStopped && digest !== null && digest !== judge.digest))
      return rejected('damaged', 'the replay does not match the file’s digest: the file was changed');
    if (outcome !== 'solved') return { ...rejected(outcome, reason), ...(gap && { gap }) };
    const note = isWhole
      ? ''
      : 'the run continues long after the goal; the rest was not replayed, nor its final digest checked';
    return withWarnings({ outcome, moves, branch: null, reason: note }, isWhole ? warnings : [...warnings, note]);
  }
}
