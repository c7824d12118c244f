import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises';
import { RunawayWatch } from '#cluster/checks/incident/runaway.ts';
import { ERROR_LENGTH_MAX, type JournalEntry } from '#cluster/commands/commands.ts';
import { outputSize, RECORDING_SIZE_MAX } from '#cluster/run-file/output.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { startPrograms, type ProgramOptions } from '../processes/processes.ts';
import type { ProcessFailure } from '#protocols/kit/programs.ts';
import { programOf } from '#protocols/program/config.ts';
import { TURN_MS, type DriveRequest, type DriveResult } from '#session/terminal/drive/drive.ts';
import { driveResultOf, liveEventForwarder } from '#session/terminal/drive/inline.ts';

/** Wall time between two reads of the processes' output, ms. */
const PUMP_MS = 1;
/**
 * The maximum virtual time per step, µs. Without it, the clock would jump after Synod stalls, and clients would time
 * out on replies that are still unread in a pipe.
 */
const TURN_MAX_US = 100_000;

/** Runs until the end or the signal, and leaves no process behind. @param onEntries gets each new part of the journal */
export async function driveProgram(
  { header, until, speed, signal, listener }: DriveRequest,
  start: ProgramOptions,
  onEntries?: (entries: readonly JournalEntry[]) => void,
): Promise<DriveResult> {
  const programs = startPrograms(start);
  try {
    const cluster = new InlineCluster(header, { programs, twice: true });
    const forwardEvents = liveEventForwarder(cluster, listener);
    const runaway = RunawayWatch.of(cluster.scheduler.log);
    const canWait = programOf(header)!.mode === 'lock-step';
    let [taken, size, scripted] = [0, 0, 0];
    let last = performance.now();
    while (!signal.aborted && cluster.now < until && !cluster.scheduler.awaitsStep) {
      const now = performance.now();
      const due = speed === 'max' ? Infinity : Math.round((now - last) * 1000 * speed);
      const limit = Math.min(until, cluster.now + Math.min(due, TURN_MAX_US));
      last = now;
      // Leave the loop regularly, so that Ctrl+C is handled even if a lock-step program is slow.
      while (!runaway.isFlood && cluster.runNextSlice(limit)) if (canWait && performance.now() > now + TURN_MS) break;
      cluster.pump();
      forwardEvents();

      const entries = cluster.scheduler.journal.slice(taken);
      onEntries?.(entries);
      taken += entries.length;
      size += entries.reduce((sum, entry) => sum + outputSize(entry), 0);
      scripted += entries.filter((entry) => entry.scripted !== undefined).length;
      const why = runaway.isFlood ? 'a duel floods the network' : earlyEndReason(cluster, size, scripted);
      if (why !== null) {
        listener.problem('The run ends early', why);
        return { ...driveResultOf(cluster), endedEarly: why };
      }
      if (canWait) await listener.ready?.();
      await (speed === 'max' ? turn() : sleep(PUMP_MS));
    }
    return driveResultOf(cluster);
  } finally {
    await programs.close();
  }
}

/** @param scripted how many commands of the script have run */
function earlyEndReason({ scheduler }: InlineCluster, size: number, scripted: number): string | null {
  if (size >= RECORDING_SIZE_MAX) return 'the program has printed as much as a run file can hold';
  const { nodes, script = [] } = scheduler.header;
  // Keep running if the scenario crashes servers on purpose: its expectations may concern the time afterwards.
  const isPlanned =
    scripted < script.length || script.some(({ command }) => ['crash', 'fail-region'].includes(command.type));
  return isPlanned || nodes.some((node) => scheduler.stateOf(node).up) ? null : 'every server has failed';
}

/** The run of a program that did not answer `init`. It ends with the failure of n1, the only server that was tried. */
export function failedStart({ header, listener }: DriveRequest, failure: ProcessFailure): DriveResult {
  const cluster = new InlineCluster(header);
  const forwardEvents = liveEventForwarder(cluster, listener);
  cluster.command({ type: 'died', node: 1, ...failure, error: failure.error.slice(0, ERROR_LENGTH_MAX) });
  forwardEvents();
  return driveResultOf(cluster);
}
