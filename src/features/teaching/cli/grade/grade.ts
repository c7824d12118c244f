import { existsSync } from 'node:fs';
import { rejected } from '#features/teaching/challenge/grade.ts';
import { gradeFile, type TitledSetup } from '#features/teaching/challenge/grade-file.ts';
import { allowsByHand } from '#cluster/execute/challenge-rules.ts';
import { identify, readChallenge } from '#features/teaching/challenge/library.ts';
import { challengeWarnings, stopsInOwnTrace } from '#features/teaching/challenge/slips.ts';
import { unjudged, type Grade } from '#features/teaching/challenge/verdict.ts';
import { parseScenario } from '#scenario/parse.ts';
import { isRunFile } from '#cluster/run-file/run-file.ts';
import { finishInTurns } from '#util/system/turn.ts';
import { checkOutput } from '#session/terminal/files/save-file.ts';
import { Refusal } from '#util/refusal.ts';
import { STDIO, UsageError } from '#session/terminal/options/values.ts';
import { interruptSignal } from '#session/terminal/command.ts';
import { exitCodeFor } from '#session/launch/exit-codes.ts';
import { printOrSave, printWarnings } from '#session/terminal/files/files.ts';
import { assertFileKind } from '#session/terminal/files/file-kind.ts';
import { printableLine } from '#util/printable.ts';
import type { GradeOptions } from './options.ts';
import { isReport, reports, type GradedFile } from './report.ts';
import { inputName, readInput } from '#session/terminal/files/input.ts';
import { write } from '#session/terminal/output.ts';
import { decide, type Findings } from '#scenario/judge/verdict.ts';
import { followRunNames } from '#session/terminal/names.ts';
import { guardOutputs } from '#session/terminal/files/output-guard.ts';
import { fileIdentity } from '#session/terminal/files/file-identity.ts';
import { startOf } from '#session/files/run-file.ts';
import { isNamedAsSubmission, listPath, type Listed } from './listing.ts';
import { SubmissionReader, type Submission } from './submissions.ts';

/** Grading lets Ctrl+C through after this many time slices or steps. */
const TURN_SLICES = 50;
const [STDOUT, STDERR] = [1, 2];

/** @throws Refusal if the challenge cannot be read, or none of the paths can. */
export async function grade(options: GradeOptions): Promise<number> {
  const { challenge, files, format, out } = options;
  const text = await readInput(challenge, 'scenario');
  if (isRunFile(text)) throw new UsageError(`${challenge} is a saved run; the challenge comes first`);
  const setup = readChallenge(text, inputName(challenge));
  const { title, header } = setup;
  followRunNames(header, format !== 'text');
  const scenario = parseScenario(text, inputName(challenge));
  const warnings = [...scenario.remarks, ...challengeWarnings(scenario, text, inputName(challenge))];
  printWarnings(warnings);
  const takesTraces = allowsByHand(header);
  // Of several paths, each may be one student's.
  const classPath = files.length === 1 ? files[0] : undefined;
  const reader = new SubmissionReader(takesTraces, classPath);
  const listed: Listed[] = [];
  for (const path of files) {
    const own: Listed[] = [];
    for (const one of await listPath(path, reader.emptyFolder, path === classPath))
      if (!one.isFound || !(await isTeachers(one.file, options))) own.push(one);
    listed.push(...(own.length > 0 ? own : [{ file: path, lack: reader.emptyFolder }]));
  }
  const lackText = ({ file, lack }: Listed): string => printableLine(`${file}: ${lack}`);
  const absent = listed.filter(({ lack }) => lack !== undefined).map(lackText);
  printWarnings(absent);
  const noneFound = `no submission was found, so nothing was graded. Name .synod files${takesTraces ? ' or traces' : ''}, or a folder that holds them`;
  const isUnread = ({ lack }: Listed): boolean => lack !== undefined && lack !== reader.emptyFolder;
  if (listed.every(isUnread)) throw new Refusal(noneFound);
  if (absent.length === listed.length) return conclude({ gaps: [{ text: noneFound }] }, options);
  const runs = listed.map(({ file }) => file);
  if (out !== null && out !== STDIO) {
    guardOutputs({ ...options, files: runs }, [], { isSilent: true });
    await checkOutput(out);
  }
  const signal = interruptSignal();
  const rows: GradedFile[] = [];
  const unopened: string[] = [];
  for (const one of listed) {
    const { file, lack } = one;
    if (signal.aborted) break;
    if (lack !== undefined) {
      rows.push({ file, ...damaged(lack, isUnread(one)) });
      continue;
    }
    for await (const submission of reader.read(file)) {
      const graded = await gradeSubmission(setup, submission, signal);
      if (graded === null || signal.aborted) break;
      rows.push({ file: submission.file, ...graded });
      if ('lack' in submission) unopened.push(lackText(submission));
    }
  }
  const hasSubmission =
    rows.some(({ outcome }) => outcome !== 'damaged') || listed.some((one) => isNamedAsSubmission(one, takesTraces));
  // A table that is incomplete or holds no grade is printed, so that it does not replace grades that were saved earlier.
  const keepsEarlier = signal.aborted || (!hasSubmission && out !== null && existsSync(out));
  await printOrSave(
    { ...options, out: keepsEarlier ? null : out },
    reports[format]({
      title,
      par: header.challenge.par,
      proof: identify(header).proof,
      rows,
    }),
    'grades',
  );
  const inFile = (file: string, text: string): string => printableLine(`${file}: ${text}`);
  const doubts = rows.flatMap(({ file, warnings: own = [] }) => own.map((warning) => inFile(file, warning)));
  if (format !== 'json' || out !== null) printWarnings(doubts);
  // A printed table says so itself.
  if (out !== null || options.strict) printWarnings(unopened);
  // If another attempt gave the goal something to judge, a lack of evidence is the student's doing, and so a grade.
  const isGoalTested = rows.some(({ outcome, gap }) => gap === undefined && ['solved', 'failed'].includes(outcome));
  const gaps = rows.flatMap(({ file, gap }) =>
    gap && !(isGoalTested && gap.requirement === 'requireEvidence') ? { ...gap, text: inFile(file, gap.text) } : [],
  );
  const kept = keepsEarlier && out !== null && out !== STDIO ? `. ${out} is unchanged` : '';
  if (signal.aborted) gaps.unshift({ text: `the remaining files were not graded${kept}` });
  else if (!hasSubmission) gaps.unshift({ text: `${noneFound}${kept}` });
  else if (rows.every(({ outcome }) => outcome === 'damaged'))
    gaps.push({ text: 'every submission is damaged, so nothing was judged', requirement: 'requireComplete' });
  else if (stopsInOwnTrace(scenario, header))
    gaps.push({
      text: 'the challenge’s own trace stops at an impossible step, so no answer could be judged',
      requirement: 'requireComplete',
    });
  const remarks = [...warnings, ...absent, ...unopened, ...doubts];
  return conclude({ gaps, warnings: remarks, interrupted: signal.aborted }, options, rows);
}

/** The verdict follows a printed table. CSV and JSON have a line for each file and no summary, so it goes to standard error. */
function conclude(findings: Findings, options: GradeOptions, rows: readonly GradedFile[] = []): number {
  const damaged = rows.filter(({ outcome }) => outcome === 'damaged').length;
  const passed = `the grading is complete${damaged > 0 ? `; ${damaged} of the ${rows.length} rows ${damaged === 1 ? 'is' : 'are'} damaged` : ''}`;
  const conclusion = decide(findings, options, passed);
  if (options.format === 'text' && options.out === null) write(`${conclusion.text}\n`);
  else process.stderr.write(`${printableLine(conclusion.text)}\n`);
  return exitCodeFor(conclusion);
}

/** The challenge and tables of grades may lie in the students' folder. */
async function isTeachers(file: string, { challenge, out }: GradeOptions): Promise<boolean> {
  const identity = fileIdentity(file);
  if (identity === null) return false;
  // Any other --out may be a student's file, which the guard then protects.
  const own = [challenge, STDOUT, STDERR, ...(out !== null && /\.(?:csv|jsonl)$/i.test(out) ? [out] : [])];
  if (own.some((one) => fileIdentity(one) === identity)) return true;
  // If the file cannot be read, its row says why.
  return isReport(await startOf(file).catch(() => Buffer.alloc(0)));
}

/** Returns `null` if the signal stopped the grading. */
async function gradeSubmission(setup: TitledSetup, submission: Submission, signal: AbortSignal): Promise<Grade | null> {
  if ('lack' in submission) return damaged(submission.lack, submission.isUnread === true);
  const { file, text } = submission;
  try {
    assertFileKind(['run', 'scenario'], file, text);
    return await finishInTurns(gradeFile(setup, text, inputName(file)), signal, TURN_SLICES);
  } catch (error) {
    // A bug in one file's replay must not abort grading of the others.
    const reason = error instanceof Refusal ? error.message : `the replay hit a bug in Synod: ${String(error)}`;
    return damaged(reason.split('\n')[0]!, !(error instanceof Refusal));
  }
}

/** A file that is plainly no solution has its grade. One that Synod could not look into has none. */
function damaged(reason: string, isUnread: boolean): Grade {
  const grade = rejected('damaged', reason);
  return isUnread ? unjudged(grade) : grade;
}
