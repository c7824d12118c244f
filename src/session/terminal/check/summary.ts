import { incidentLines, type Incident } from '#cluster/checks/incident/incident.ts';
import type { AnswerCounts, ProgramVerdict } from '#cluster/checks/linearizability/answered.ts';
import type { LinearizabilityVerdict } from '#cluster/checks/linearizability/check.ts';
import type { ClientHistory, ModelName } from '#cluster/checks/linearizability/history.ts';
import { failureText } from '#cluster/checks/linearizability/sentences.ts';

export const MEGABYTE = 1_000_000;

export const NOTHING_SUCCEEDED = 'No operation succeeded, so this verdict says nothing about the system';

export interface CheckedHistory {
  readonly history: ClientHistory;
  readonly model: ModelName;
  /** Null if the history is empty. */
  readonly verdict: LinearizabilityVerdict | null;
  readonly seconds: number;
  /** Set for a program's run and for Jepsen histories, where many operations can fail. */
  readonly answered: AnswerCounts | null;
  readonly program: ProgramVerdict | null;
  /** The first wrong reply in a program's run. */
  readonly incident: Incident | null;
  readonly warnings: readonly string[];
}

/** The option that raises each limit. */
export const optionOf = { states: '--states', memory: '--memory', time: '--seconds' } as const;

/** The JSON summary. Operations are given by their zero-based index in the history. */
export function checkSummary({
  history: { calls },
  model,
  verdict,
  seconds,
  answered,
  program,
  incident,
  warnings,
}: CheckedHistory) {
  const type = program?.state === 'unanswered' ? program.state : (verdict?.type ?? ('none' as const));
  return {
    type: 'summary' as const,
    verdict: type,
    model,
    operations: calls.length,
    ...(answered && { answered }),
    ...(incident && { explanation: incidentLines(incident) }),
    states: verdict?.states ?? 0,
    order: verdict?.type === 'linearizable' ? verdict.order : null,
    violation:
      verdict?.type === 'violation'
        ? { property: 'Linearizability', text: failureText(calls, verdict.failure.longest[0]!), ...verdict.failure }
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
  };
}

export function megabytes(bytes: number): number {
  return Number((bytes / MEGABYTE).toFixed(1));
}
