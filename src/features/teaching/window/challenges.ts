/** Grades the open run for the challenge card. Each request replays only what has happened since the last. */
import { isEqual } from 'es-toolkit/predicate';
import { finishInTurns } from '#util/system/turn.ts';
import { verdictMomentText } from '#util/format.ts';
import { Grader, SLICES_PER_TURN } from '../challenge/grade.ts';
import { challengePlayed, type PlayedChallenge } from '../challenge/library.ts';
import { isChallenge, type ChallengeHeader } from '../challenge/setup.ts';
import { forbiddenConditions } from '../challenge/values.ts';
import type { ChallengeStatus } from '../challenge/verdict.ts';
import { revealFlaw } from '#protocols/kit/mutants/hidden-flaw.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { eachWithNames, withNames } from '#util/names.ts';
import type { ClusterService } from '#session/run/cluster-service.ts';
import type { BestSolutions } from './best-solutions.ts';

interface ChallengeAttempt extends PlayedChallenge {
  readonly header: ChallengeHeader;
  readonly grader: Grader;
}

export class Challenges {
  readonly #service: ClusterService;
  readonly #solutions: BestSolutions;
  #attempt: ChallengeAttempt | null = null;
  /** The number of the run that was graded last. A fork, an undo and a switch of branches each make a new one. */
  #run = -1;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(service: ClusterService, solutions: BestSolutions) {
    this.#service = service;
    this.#solutions = solutions;
  }

  /** @returns `null` if the run is not a challenge. @throws CommandError if another run is open by now. */
  status(run: number): Promise<ChallengeStatus | null> {
    const status = this.#queue.then(() => this.#judge(run));
    this.#queue = status.catch(() => (this.#attempt = null));
    return status;
  }

  async #judge(number: number): Promise<ChallengeStatus | null> {
    const now = await this.#service.position(number);
    const { header } = now.run;
    if (!isChallenge(header)) return null;
    if (this.#attempt === null || !isEqual(this.#attempt.header, header)) {
      const played = challengePlayed(header);
      this.#attempt = { ...played, header, grader: new Grader(played.setup, verdictMomentText) };
    }
    const { grader, setup, id, proof, added } = this.#attempt;
    if (this.#run !== number) grader.rewind();
    this.#run = number;
    const { title, extras, tree: branches } = this.#service.document;
    const tree = branches.toBranchTree(now);
    const steps = eachWithNames(header.names, grader.grade(branches.toBranchTree({ ...now, digest: null })));
    const grade = (await finishInTurns(steps, undefined, SLICES_PER_TURN))!;
    await this.#solutions.offer(id, grade.moves, { ...now, ...extras, title, tree });
    await this.#solutions.recover(id, title);
    // There is a verdict, because the set-up was derived from this run's header.
    const verdict = withNames(header.names, () => grader.verdict!);
    const flaw = verdict.outcome === 'solved' ? revealFlaw(mutantsOf(header.protocol), header.mutant) : undefined;
    const { par } = setup.header.challenge;
    const forbidden = forbiddenConditions(setup.header);
    return { ...verdict, grade, forbidden, par, added, id, proof, flaw: flaw?.meaning ?? null };
  }
}
