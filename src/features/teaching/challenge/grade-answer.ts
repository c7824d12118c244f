/** Grades a handed-in trace. It is played into a run first, so that one judge grades traces and runs. */
import { describeOperation, type Operation } from '#protocols/log-service/operation.ts';
import { playedSteps } from '#cluster/inline/played-steps.ts';
import { Judge, WORK_MAX } from './judge.ts';
import { playAnswer, type Lateness, type PlayedAnswer } from './play-answer.ts';
import { readAnswer, type ChallengeAnswer } from './read-answer.ts';
import type { ChallengeSetup } from './setup.ts';
import { patternOf, valueIn, writtenGoals } from './values.ts';
import { withWarnings, type Grade } from './verdict.ts';
import { shortDelivery } from './short-delivery.ts';

const HOW_TO_RUN = 'no time passes By hand: end a text with the line "let it run", or give a scenario "until"';

interface JudgedAnswer extends PlayedAnswer {
  readonly judge: Judge;
}

/**
 * Yields after each time slice.
 * @param text a scenario, or a step in each line
 * @throws Refusal if it cannot be read
 */
export function* gradeAnswer(setup: ChallengeSetup, text: string, name: string): Generator<void, Grade> {
  const answer = readAnswer(setup, text, name);
  const played = yield* judgedAsMeant(setup, answer);
  const { judge, obstacle, stuckLine, isByHand } = played;
  const { outcome, reason } = judge.isDecided || obstacle === null ? judge.verdict : obstacle;
  const notes = [
    (yield* whyStuck(played)) ?? reason,
    outcome === 'solved' && obstacle !== null && `after the goal, ${obstacle.reason}`,
    outcome === 'solved' && obstacle === null && stuckLine !== null && `after the goal, ${stuckLine}, is impossible`,
    outcome === 'unfinished' && isByHand && judge.lacksOnlyTime && HOW_TO_RUN,
    (outcome === 'unfinished' || outcome === 'failed') && (yield* shortDelivery(setup, answer, played)),
    (outcome === 'unfinished' || outcome === 'failed') && otherCase(answer, setup),
    ...answer.warnings,
  ].flatMap((note) => note || []);
  const moves = outcome === 'solved' ? judge.verdict.moves : null;
  const { gap } = judge.verdict;
  const grade = {
    outcome,
    moves,
    branch: null,
    reason: notes.join('; '),
    notes,
    ...(gap && obstacle === null && { gap }),
  };
  return withWarnings(grade, [...(judge.verdict.warnings ?? []), ...answer.warnings]);
}

/** Steps and names are read in any case, so it is a surprise that keys and values are not. */
function otherCase({ lines }: ChallengeAnswer, { header }: ChallengeSetup): string | null {
  const wanted = writtenGoals(header)
    .flatMap((goal) => ('subject' in goal ? [patternOf(goal), ...(goal.after ? [goal.after.pattern] : [])] : []))
    .flatMap((pattern) => valueIn(pattern)?.text ?? []);
  const typed = (lines ?? []).flatMap(({ command, where }) => {
    if (command === 'wait' || command.type !== 'step') return [];
    const { step } = command;
    if (step.type === 'operate') return { where, text: describeOperation(step.operation as Operation) };
    return 'value' in step && typeof step.value === 'string' ? { where, text: step.value } : [];
  });
  for (const goal of wanted.filter((one) => !typed.some(({ text }) => text === one))) {
    const near = typed.find(({ text }) => text.toLowerCase() === goal.toLowerCase());
    if (near) return `${near.where} has “${near.text}”, not “${goal}”: capitals matter in keys and values`;
  }
  return null;
}

/** If a step that failed midway left the goal unjudged, returns the student's line and all that the step did. */
function* whyStuck({ judge, stuckLine, run, end }: JudgedAnswer): Generator<void, string | null> {
  const { outcome, goal } = judge.verdict;
  if (stuckLine === null || outcome !== 'failed' || !goal.some(({ state }) => state === 'not-evaluated')) return null;
  const step = (yield* playedSteps(run, end)).steps.find(({ impossible }) => impossible);
  return step === undefined ? null : `${stuckLine}, is impossible: ${step.outcome.replace(/\.$/, '')}`;
}

function* judgedAsMeant(setup: ChallengeSetup, answer: ChallengeAnswer): Generator<void, JudgedAnswer> {
  if (answer.isCopy && answer.lines !== null && answer.commands.length === 0) {
    const atLastStep = yield* judged(setup, { ...answer, until: null });
    if (!atLastStep.judge.lacksOnlyTime) return atLastStep;
  }
  const first = yield* judged(setup, answer);
  // A scenario does not record where in its instant a command came, or the run ended.
  const enters = answer.commands.some(({ command }) => command.type === 'by-hand');
  if (enters && first.obstacle !== null && !first.judge.isDecided) {
    const second = yield* judged(setup, answer, 'by-hand');
    if (second.obstacle === null) return second;
  }
  if (!answer.isSaved || answer.until === null || ['solved', 'too-long'].includes(first.judge.verdict.outcome))
    return first;
  const until = Math.min(answer.until + 1, setup.header.challenge.until);
  for (const late of ['none', 'all'] as const) {
    const other = yield* judged(setup, { ...answer, until }, late);
    if (other.judge.verdict.outcome === 'solved') return other;
  }
  return first;
}

function* judged(
  { header, workMax = WORK_MAX }: ChallengeSetup,
  answer: ChallengeAnswer,
  late: Lateness = 'none',
): Generator<void, JudgedAnswer> {
  const played = yield* playAnswer(header, answer, workMax, late);
  const judge = new Judge(header, workMax);
  for (const _ of judge.follow(played.run, played.end)) {
    if (judge.isDecided) break;
    yield;
  }
  return { ...played, judge };
}
