/** Grades the text of a handed-in file, whether it is a run, a scenario or typed steps. */
import { isEqual } from 'es-toolkit/predicate';
import { allowsByHand } from '#cluster/execute/challenge-rules.ts';
import { runFileError } from '#cluster/run-file/error.ts';
import { kindOf } from '#cluster/run-file/kind.ts';
import { parseRunFile } from '#cluster/run-file/run-file.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { readHandText } from '#scenario/trace/text.ts';
import { Refusal } from '#util/refusal.ts';
import { gradeAnswer } from './grade-answer.ts';
import { Grader, rejected } from './grade.ts';
import { ownSetupOf } from './own-setup.ts';
import { isScenarioText, UnreadLine } from './read-answer.ts';
import { setupDifference, type ChallengeSetup } from './setup.ts';
import { withWarnings, type Grade } from './verdict.ts';

export type TitledSetup = ChallengeSetup & { readonly title: string };

/** Yields after each time slice. @throws Refusal if the text cannot be read */
export function* gradeFile(setup: TitledSetup, text: string, name: string): Generator<void, Grade> {
  if (text.trim() === '') throw runFileError(name, null, 'the file is empty');
  const kind = kindOf(text);
  // The parser of runs says best where a run was cut off or edited.
  if (kind === 'run' || (kind === null && /"synod"\s*:\s*"run"|"header"\s*:/.test(text)))
    return yield* gradeRun(setup, text, name);
  const isJson = /^\s*\{\s*(?:"|$)/.test(text);
  // Under a name that ends in .json, YAML would be refused.
  if (isScenarioText(text)) return yield* gradeScenario(setup, text, isJson ? name : name.replace(/\.json$/i, ''));
  if (isJson) return yield* gradeRun(setup, text, name);
  if (allowsByHand(setup.header)) return yield* gradeTyped(setup, text, name);
  throw new Refusal(
    readHandText(text, setup.header).lines.length > 0
      ? NO_TRACES
      : 'this is text, not a saved solution; hand in the file from “Save solution…”',
  );
}

const NO_TRACES = 'this challenge does not allow delivering, so it takes a saved run, and no trace';

/** An unread line is never skipped, but the teacher learns if the answer was complete before it. */
function* gradeTyped(setup: TitledSetup, text: string, name: string): Generator<void, Grade> {
  try {
    return yield* gradeAnswer(setup, text, name);
  } catch (error) {
    const moves = error instanceof UnreadLine ? yield* movesToSolve(setup, error.above, name) : null;
    if (moves === null) throw error;
    const count = `${moves} ${moves === 1 ? 'move' : 'moves'}`;
    throw new Refusal(`${(error as UnreadLine).message}; the lines above it solve the challenge in ${count}`);
  }
}

function* movesToSolve(setup: TitledSetup, text: string, name: string): Generator<void, number | null> {
  try {
    return (yield* gradeAnswer(setup, text, name)).moves;
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}

function* gradeRun(setup: TitledSetup, text: string, name: string): Generator<void, Grade> {
  const { title, run, tree, marks } = parseRunFile(text, name);
  const grade = yield* new Grader(setup).grade(tree, marks);
  const isOther = grade.outcome === 'other-setup' || hasOtherGoal(setup, run.header);
  return isOther && title !== '' && title !== setup.title ? noted(grade, `this is a run of “${title}”`) : grade;
}

function* gradeScenario(setup: TitledSetup, text: string, name: string): Generator<void, Grade> {
  const own = ownSetupOf(setup, text, name);
  const takesTraces = allowsByHand(setup.header);
  const isForeign = own !== null && (own.differing.length > 0 || own.isLesson || hasOtherGoal(setup, own.header));
  const isRenamed = own !== null && own.title !== setup.title;
  const other =
    isRenamed && (isForeign || own.isSaved)
      ? `this is ${own.isLesson ? 'the lesson' : 'a scenario of'} “${own.title}”`
      : null;
  try {
    if (!takesTraces && /^trace:/m.test(text)) throw new Refusal(NO_TRACES);
    const grade = yield* gradeAnswer(setup, text, name);
    if (grade.outcome === 'solved' && !isForeign) return grade;
    if (other !== null)
      // Steps may be typed under any heading, so they keep the outcome that they have on the challenge's set-up.
      return isForeign && !takesTraces && grade.outcome !== 'solved'
        ? rejected('other-setup', other)
        : noted(grade, other);
    if (own === null || setupDifference(own.header, setup.header) !== null) return grade;
    if ((own.header.script?.length ?? 0) > (setup.header.script?.length ?? 0)) return grade;
    if (own.header.challenge !== undefined) return noted(grade, 'this is the challenge’s own file, without a move');
    return own.isSaved ? noted(grade, 'this scenario was saved from a branch without a move') : grade;
  } catch (error) {
    if (error instanceof Refusal && other !== null && isForeign) return rejected('other-setup', other);
    throw error;
  }
}

function hasOtherGoal({ header }: ChallengeSetup, { challenge }: RunHeader): boolean {
  return challenge !== undefined && !isEqual(challenge.goal, header.challenge.goal);
}

function noted(grade: Grade, note: string): Grade {
  if (grade.outcome === 'solved') return withWarnings(grade, [note]);
  return { ...grade, reason: `${note}; ${grade.reason}`, notes: [note, ...(grade.notes ?? [grade.reason])] };
}
