import { Trail } from '#cluster/checks/incident/trail.ts';
import { wrongReplyIn } from '#cluster/checks/incident/wrong-reply.ts';
import { countAnswers, historyStateOf, programVerdict } from '#cluster/checks/linearizability/answered.ts';
import { explainHistorySteps } from '#cluster/checks/linearizability/blame.ts';
import { faultsOf, isFaultEvent, type FaultEvent, type FaultSpan } from '#cluster/checks/linearizability/faults.ts';
import { HistoryRecorder, type ClientHistory } from '#cluster/checks/linearizability/history.ts';
import { withInitial } from '#cluster/checks/linearizability/initial.ts';
import { historySvg } from '#view/history/history-svg.ts';
import { readHistory } from '#cluster/checks/linearizability/read-file.ts';
import { readEvents } from '#cluster/events/packed-events.ts';
import { isJepsenHistory } from '#cluster/run-file/kind.ts';
import { isRunFile } from '#cluster/run-file/run-file.ts';
import { PROGRAM } from '#protocols/program/config.ts';
import { tickText } from '#util/format.ts';
import { WriteError, saveText } from '#util/system/write-file.ts';
import { openRunFile, type OpenedRun } from '#scenario/run-file.ts';
import { UsageError } from '../options/values.ts';
import { selectBranch } from '../files/branch.ts';
import type { CheckCommandOptions } from './definition.ts';
import { NOTHING_SUCCEEDED, MEGABYTE, type CheckedHistory } from './summary.ts';
import { EXIT_OK, EXIT_UNKNOWN, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { withNames, type Names } from '#util/names.ts';
import { replayInline } from '../drive/inline.ts';
import { assertFileKind } from '../files/file-kind.ts';
import { inputName } from '../files/input.ts';
import { strictExitCode } from '../run/conclude.ts';
import { initialHints } from '#cluster/checks/linearizability/initial-hint.ts';
import { finishInTurns } from '#util/system/turn.ts';
import { shellWord } from '#util/shell-word.ts';

interface JudgedHistory extends CheckedHistory {
  readonly faults: readonly FaultSpan[];
  readonly exitCode: number;
}

/** Checks the text of a history or saved run. Returns null if interrupted. */
export async function judgeHistory(
  text: string,
  { file, branch, model, initial, seconds, megabytes, states, requireComplete, strict, json }: CheckCommandOptions,
  signal: AbortSignal,
  adviseInitial = (value: string) => `give --initial ${shellWord(value)}`,
): Promise<JudgedHistory | null> {
  const name = inputName(file);
  assertFileKind(['run', 'history'], file, text);
  const isRun = isRunFile(text);
  if (!isRun && branch !== null)
    throw new UsageError((flag) => `${flag('branch')}: ${file} is a history, and only runs have branches`);
  const seen = isRun
    ? await replayForHistory(selectBranch(openRunFile(text, name), branch), name, signal)
    : readHistory(text, name);
  if (seen === null || signal.aborted) return null;
  const [history, faults] = [withInitial(seen, initial), seen.faults ?? []];
  const against = model ?? history.model;
  const begun = performance.now();
  const elapsed = (): number => (performance.now() - begun) / 1000;
  const limits = {
    model: against,
    statesMax: states ?? Infinity,
    bytesMax: megabytes * MEGABYTE,
    late: () => elapsed() >= seconds,
  };
  const empty = history.calls.length === 0;
  const verdict = empty ? null : await finishInTurns(explainHistorySteps(history, limits), signal);
  if (verdict === null && !empty) return null;
  // The keys of a run are known to start empty.
  const isDoubtful = verdict?.type === 'violation' && !isRun;
  const hints = isDoubtful ? await finishInTurns(initialHints(seen, initial, limits, adviseInitial), signal) : [];
  if (hints === null) return null;
  const isProgram = 'protocol' in seen && seen.protocol === PROGRAM;
  const counts = countAnswers(seen.calls);
  const full = 'full' in seen && seen.full;
  const evidence = verdict && { verdict, answered: counts, full, isProgram };
  const state = evidence && historyStateOf(evidence);
  const answered = isProgram || requireComplete || (!isRun && isJepsenHistory(text)) ? counts : null;
  const program = isProgram ? evidence && programVerdict(evidence) : null;
  // Initial values are operations without events, which a run's explanation cannot tell.
  const trail = isProgram && history.calls.length === seen.calls.length ? (seen as RunHistory).trail : null;
  const incident =
    trail && verdict?.type === 'violation'
      ? withNames(json ? undefined : (seen as RunHistory).names, () => wrongReplyIn(seen.calls, verdict.failure, trail))
      : null;
  // Unless more is demanded, an order without enough evidence gets only a warning.
  const isOk = isProgram || requireComplete ? state === 'passed' : verdict?.type === 'linearizable';
  const code = state === 'violation' ? EXIT_VIOLATION : isOk ? EXIT_OK : EXIT_UNKNOWN;
  const warnings = [
    ...(('warnings' in seen && seen.warnings) || []),
    ...hints,
    ...(state === 'unanswered' ? [NOTHING_SUCCEEDED] : []),
    ...(state === 'unknown' && full
      ? [`Only the first ${counts.invoked.toLocaleString('en')} operations were checked`]
      : []),
  ];
  const exitCode = strict ? strictExitCode(code, warnings) : code;
  return {
    incident,
    history,
    model: against,
    verdict,
    seconds: elapsed(),
    answered,
    program,
    faults,
    warnings,
    exitCode,
  };
}

interface RunHistory extends ClientHistory {
  readonly protocol: string;
  readonly names: Names | undefined;
  readonly full: boolean;
  readonly trail: Trail;
  readonly faults: readonly FaultSpan[];
}

/** The result is null if the replay was interrupted. */
async function replayForHistory(
  { run, end, digest, readOnly }: OpenedRun,
  name: string,
  signal: AbortSignal,
): Promise<RunHistory | null> {
  if (readOnly !== '') throw new UsageError(`${name} cannot be checked. ${readOnly}`);
  const recorder = new HistoryRecorder();
  const trail = new Trail();
  const faults: FaultEvent[] = [];
  const replayed = await replayInline({
    run,
    end,
    enough: () => signal.aborted,
    listener: {
      events: (packed) => {
        for (const event of readEvents(packed)) {
          recorder.take(event);
          trail.take(event);
          if (isFaultEvent(event)) faults.push(event);
        }
      },
      problem: () => {},
    },
  });
  if (!replayed.complete) return null;
  const isSame = replayed.divergence === null && (digest === null || digest === replayed.digest);
  const { protocol, names } = run.header;
  if (isSame)
    return {
      ...recorder.history(),
      full: recorder.full,
      protocol,
      names,
      faults: withNames(names, () => faultsOf(faults)),
      trail,
    };
  throw new UsageError(
    `${name} cannot be checked: it does not replay exactly; synod replay ${name} says where it differs`,
  );
}

/** Saves the picture, if a path is given. Returns a warning if there is nothing to draw. */
export async function saveHistorySvg(
  path: string | null,
  { history, faults, verdict }: JudgedHistory,
  save: (path: string, text: string) => Promise<void> = saveText,
): Promise<string[]> {
  if (path === null) return [];
  if (verdict === null) return [`${path} was not written: there is nothing to draw`];
  try {
    await save(path, historySvg(history, faults, verdict, tickText));
    return [];
  } catch (error) {
    throw error instanceof WriteError && !error.isSystem
      ? new UsageError((flag) => `${flag('svg')}: ${error.message}`)
      : error;
  }
}
