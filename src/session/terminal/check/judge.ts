import { wrongReplyIn } from '#cluster/checks/incident/wrong-reply.ts';
import { countAnswers, historyStateOf, programVerdict } from '#cluster/checks/linearizability/answered.ts';
import { explainHistorySteps } from '#cluster/checks/linearizability/blame.ts';
import type { FaultSpan } from '#cluster/checks/linearizability/faults.ts';
import { initialHints } from '#cluster/checks/linearizability/initial-hint.ts';
import { withInitial } from '#cluster/checks/linearizability/initial.ts';
import { readHistory, type ReadHistory } from '#cluster/checks/linearizability/read-file.ts';
import { keptText } from '#cluster/checks/linearizability/sentences.ts';
import { isRunFile } from '#cluster/run-file/run-file.ts';
import { historyFindings } from '#scenario/judge/history-findings.ts';
import { asOption, decide, type Findings } from '#scenario/judge/verdict.ts';
import { openRunFile, type OpenedRun } from '#scenario/run-file.ts';
import { tickText } from '#util/format.ts';
import { withNames } from '#util/names.ts';
import { shellWord } from '#util/shell-word.ts';
import { finishInTurns } from '#util/system/turn.ts';
import { WriteError } from '#util/system/write-file.ts';
import { historySvg } from '#view/history/history-svg.ts';
import { selectBranch } from '../files/branch.ts';
import { assertFileKind } from '../files/file-kind.ts';
import { inputName } from '../files/input.ts';
import { saveFile } from '../files/save-file.ts';
import { UsageError } from '../options/values.ts';
import type { CheckCommandOptions } from './definition.ts';
import { replayForHistory, type RunHistory } from './run-history.ts';
import { MEGABYTE, optionOf, type CheckedHistory } from './summary.ts';

interface JudgedHistory extends CheckedHistory {
  readonly faults: readonly FaultSpan[];
}

type SearchedHistory = Omit<JudgedHistory, 'conclusion'> & { readonly findings: Findings };

interface CheckRequest extends CheckCommandOptions {
  /** Messages then name the library's options instead of flags. */
  readonly isLibrary?: boolean;
}

/** Checks the text of a history or saved run. Returns null if interrupted. */
export async function judgeHistory(
  text: string,
  request: CheckRequest,
  signal: AbortSignal,
): Promise<JudgedHistory | null> {
  const { file, branch, isLibrary } = request;
  const name = inputName(file);
  assertFileKind(['run', 'history'], file, text);
  const isRun = isRunFile(text);
  if (!isRun && branch !== null)
    throw new UsageError((flag) => `${flag('branch')}: ${file} is a history, and only runs have branches`);
  const searched = isRun
    ? await searchBranches(openRunFile(text, name), request, signal)
    : await search(readHistory(text, name), request, signal);
  if (searched === null) return null;
  const { findings, ...checked } = searched;
  const passed = findings.gaps?.length
    ? 'no violation was found'
    : `the history is ${keptText(checked.history.guarantee)}`;
  const all = { ...findings, warnings: checked.warnings };
  return { ...checked, conclusion: decide(all, request, passed, isLibrary ? asOption : undefined) };
}

/**
 * Checks the named branch, or else all. The result is that of the first with a violation, or else that of the open
 * branch with the gaps of all.
 */
async function searchBranches(
  file: OpenedRun,
  request: CheckRequest,
  signal: AbortSignal,
): Promise<SearchedHistory | null> {
  const searchRun = async (run: OpenedRun) => {
    const seen = await replayForHistory(run, inputName(request.file), signal);
    return seen && search(seen, request, signal);
  };
  const open = await searchRun(selectBranch(file, request.branch));
  if (open === null || request.branch !== null || open.verdict?.type === 'violation') return open;
  const gaps = [...(open.findings.gaps ?? [])];
  for (const { id, name, run, end, digest } of file.tree.branches) {
    if (id === file.tree.front) continue;
    const other = await searchRun({ ...file, run, end, digest });
    if (other === null) return null;
    const inBranch = <Finding extends { text: string }>(all: readonly Finding[] = []) =>
      all.map((one) => ({ ...one, text: `in the branch ${JSON.stringify(name)}, ${one.text}` }));
    if (other.verdict?.type === 'violation')
      return { ...other, branch: name, findings: { failures: inBranch(other.findings.failures) } };
    // A branch that was left before the first reply has nothing that could be wrong.
    if (other.state !== 'unanswered') gaps.push(...inBranch(other.findings.gaps));
  }
  const isOpen = open.state === 'passed' && gaps.length > 0;
  return { ...open, state: isOpen ? 'unknown' : open.state, findings: { gaps } };
}

async function search(
  seen: ReadHistory | RunHistory,
  { model, initial, seconds, megabytes, states, json, isLibrary }: CheckRequest,
  signal: AbortSignal,
): Promise<SearchedHistory | null> {
  if (signal.aborted) return null;
  const run = 'trail' in seen ? seen : null;
  const history = withInitial(seen, initial);
  const begun = performance.now();
  const elapsed = (): number => (performance.now() - begun) / 1000;
  const limits = {
    model: model ?? history.model,
    statesMax: states ?? Infinity,
    bytesMax: megabytes * MEGABYTE,
    late: () => elapsed() >= seconds,
  };
  const verdict = await finishInTurns(explainHistorySteps(history, limits), signal);
  if (verdict === null) return null;
  const advise = (value: string) =>
    isLibrary ? `give the option initial: ${JSON.stringify(value)}` : `give --initial ${shellWord(value)}`;
  // The keys of a run are known to start empty.
  const isDoubtful = verdict.type === 'violation' && run === null;
  const hints = isDoubtful ? await finishInTurns(initialHints(seen, initial, limits, advise), signal) : [];
  if (hints === null) return null;
  const [answered, isProgram] = [countAnswers(seen.calls), run?.isProgram ?? false];
  const evidence = { verdict, answered, guarantee: history.guarantee, isProgram, gaps: seen.gaps ?? [] };
  // Initial values are operations without events, which a run's explanation cannot tell.
  const incident =
    run?.isProgram && initial === null && verdict.type === 'violation'
      ? withNames(json ? undefined : run.names, () => wrongReplyIn(run.calls, verdict.failure, run.trail))
      : null;
  const gaveUp =
    verdict.type === 'unknown'
      ? `the search gave up at its limit of ${verdict.limit}, which ${optionOf[verdict.limit].replace('--', isLibrary ? 'the option ' : '--')} raises`
      : undefined;
  return {
    incident,
    history,
    model: limits.model,
    verdict: answered.invoked === 0 ? null : verdict,
    state: historyStateOf(evidence),
    seconds: elapsed(),
    answered,
    program: isProgram ? programVerdict(evidence) : null,
    mayLackInitial: isDoubtful && initial === null && hints.length === 0,
    faults: seen.faults ?? [],
    warnings: [...(seen.warnings ?? []), ...hints],
    findings: historyFindings(evidence, gaveUp),
  };
}

/** Saves the picture, if a path is given. Returns a warning if there is nothing to draw. */
export async function saveHistorySvg(
  path: string | null,
  { history, faults, verdict, conclusion }: JudgedHistory,
  save = saveFile,
): Promise<string[]> {
  if (path === null) return [];
  if (verdict === null) return [`${path} was not written: there is nothing to draw`];
  const gaps = [...conclusion.missing, ...conclusion.accepted];
  const incomplete = verdict.type === 'linearizable' && gaps.length > 0 ? `Incomplete: ${gaps[0]}` : undefined;
  try {
    await save(path, historySvg(history, faults, verdict, tickText, incomplete), 'picture');
    return [];
  } catch (error) {
    throw error instanceof WriteError && !error.isSystem
      ? new UsageError((flag) => `${flag('svg')}: ${error.message}`)
      : error;
  }
}
