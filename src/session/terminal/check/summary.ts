import { incidentLines, type Incident } from '#cluster/checks/incident/incident.ts';
import type { AnswerCounts, HistoryState, ProgramVerdict } from '#cluster/checks/linearizability/answered.ts';
import {
  judgeHistory,
  STATES_DEFAULT,
  type LinearizabilityFailure,
  type LinearizabilityVerdict,
} from '#cluster/checks/linearizability/check.ts';
import {
  withoutGuarantee,
  type Call,
  type ClientHistory,
  type ModelName,
} from '#cluster/checks/linearizability/history.ts';
import { failureText, unwrittenText } from '#cluster/checks/linearizability/sentences.ts';
import type { Conclusion } from '#scenario/judge/verdict.ts';

export const MEGABYTE = 1_000_000;

export interface CheckedHistory {
  readonly history: ClientHistory;
  readonly model: ModelName;
  /** Null if the history is empty. */
  readonly verdict: LinearizabilityVerdict | null;
  readonly state: HistoryState;
  /** Set if the history is that of another branch than the open one. */
  readonly branch?: string;
  readonly seconds: number;
  readonly answered: AnswerCounts;
  readonly program: ProgramVerdict | null;
  /** The first wrong reply in a program's run. */
  readonly incident: Incident | null;
  /** Whether a file's keys were assumed to start empty, and no warning says so. */
  readonly mayLackInitial: boolean;
  readonly warnings: readonly string[];
  readonly conclusion: Conclusion;
}

/** The option that raises each limit. */
export const optionOf = { states: '--states', memory: '--memory', time: '--seconds' } as const;

/** The JSON summary. Operations are given by their zero-based index in the history. */
export function checkSummary({
  history,
  model,
  verdict,
  state,
  branch,
  seconds,
  answered,
  incident,
  warnings,
  conclusion,
}: CheckedHistory) {
  const { calls, guarantee } = history;
  // A history that keeps a weaker guarantee need not be linearizable, and is not called so.
  const isWeaker =
    state === 'passed' && guarantee && judgeHistory(withoutGuarantee(history), STATES_DEFAULT) !== 'linearizable';
  const passed = isWeaker ? ('unknown' as const) : ('linearizable' as const);
  const type = verdict === null ? ('none' as const) : state === 'passed' ? passed : state;
  return {
    type: 'summary' as const,
    verdict: type,
    ...(guarantee && { guarantee: guarantee.name, guaranteeKept: state === 'passed' }),
    model,
    operations: calls.length,
    answered,
    ...(branch !== undefined && { branch }),
    ...(incident && { explanation: incidentLines(incident) }),
    states: verdict?.states ?? 0,
    order: verdict?.type === 'linearizable' ? verdict.order : null,
    violation:
      verdict?.type === 'violation'
        ? {
            property: guarantee?.name ?? 'Linearizability',
            text: violationText(calls, verdict.failure),
            ...verdict.failure,
          }
        : null,
    ...(verdict?.type === 'unknown' && {
      limit: {
        reached: verdict.limit,
        option: optionOf[verdict.limit],
        seconds: Number(seconds.toFixed(3)),
        megabytes: megabytes(verdict.bytes),
      },
    }),
    warnings,
    conclusion,
  };
}

function violationText(calls: readonly Call[], failure: LinearizabilityFailure): string {
  return [failureText(calls, failure.longest[0]!), unwrittenText(calls, failure) ?? []].flat().join('; ');
}

export function megabytes(bytes: number): number {
  return Number((bytes / MEGABYTE).toFixed(1));
}
