import { Trail } from '#cluster/checks/incident/trail.ts';
import { faultsOf, isFaultEvent, type FaultEvent } from '#cluster/checks/linearizability/faults.ts';
import { HistoryRecorder } from '#cluster/checks/linearizability/history.ts';
import type { ReadHistory } from '#cluster/checks/linearizability/read-file.ts';
import { readEvents } from '#cluster/events/packed-events.ts';
import { PROGRAM } from '#protocols/program/config.ts';
import type { OpenedRun } from '#scenario/run-file.ts';
import { withNames, type Names } from '#util/names.ts';
import { replayInline } from '../drive/inline.ts';
import { UsageError } from '../options/values.ts';

export interface RunHistory extends ReadHistory {
  readonly isProgram: boolean;
  readonly names: Names | undefined;
  readonly trail: Trail;
}

/**
 * Replays a saved run for its clients' history. Returns null if interrupted.
 * @throws UsageError if the run does not replay exactly
 */
export async function replayForHistory(
  { run, end, digest, readOnly }: OpenedRun,
  name: string,
  signal: AbortSignal,
): Promise<RunHistory | null> {
  if (readOnly !== '') throw new UsageError(`${name} cannot be checked. ${readOnly}`);
  const recorder = new HistoryRecorder(run.header);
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
  if (replayed.divergence !== null || (digest !== null && digest !== replayed.digest))
    throw new UsageError(
      `${name} cannot be checked: it does not replay exactly; synod replay ${name} says where it differs`,
    );
  const { protocol, names } = run.header;
  return {
    ...recorder.history(),
    isProgram: protocol === PROGRAM,
    names,
    faults: withNames(names, () => faultsOf(faults)),
    trail,
    gaps: digest === null ? ['the run has no digest, so its replay may differ from what was saved'] : [],
  };
}
