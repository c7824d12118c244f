import { LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import { LIVENESS } from '../checks.ts';
import type { FailingRun } from '../finding.ts';
import type { FuzzRun } from '../fuzz-run.ts';

/** The factor by which a shrunk run may last longer in virtual time. */
const LONGER = 2;

/**
 * Drops refused commands and those after the end. Unless the violation is of liveness, also drops the healing phase.
 */
export function trimToViolation({ fuzzed, executed: { run, end }, violation }: FailingRun): FuzzRun {
  const done = new Set(run.journal.flatMap(({ scripted, refused }) => (refused ? [] : [scripted])));
  const { steering, ...scripted } = fuzzed;
  // Turn the driver's commands into a script, so that each can be removed.
  const script =
    steering === undefined
      ? (fuzzed.header.script ?? []).filter((_, index) => done.has(index))
      : run.journal.filter(({ refused }) => !refused).map(({ at, command }) => ({ at, command }));
  const shorter = withScript(scripted, script);
  return violation.check === LIVENESS ? shorter : { ...shorter, liveness: null, until: LONGER * end.at + 1 };
}

/**
 * Returns shorter, scripted candidates for a linearizability finding of a driver-controlled run. They end right after
 * the offending operations, or where the finding ended.
 */
export function cutShort(found: FailingRun): FuzzRun[] {
  const { fuzzed, executed, violation } = found;
  if (fuzzed.steering === undefined || violation.check !== LINEARIZABILITY) return [];
  const last = [...executed.events()].find(({ seq }) => seq === violation.events.at(-1))!;
  const scripted = trimToViolation(found);
  return [last.at + 1, executed.end.at].map((until) =>
    withScript({ ...scripted, until }, scripted.header.script?.filter((one) => 'at' in one && one.at < until) ?? []),
  );
}

export function withScript(fuzzed: FuzzRun, script: readonly ScriptedCommand[]): FuzzRun {
  const { script: _, ...header } = fuzzed.header;
  return { ...fuzzed, header: { ...header, ...(script.length > 0 && { script }) } };
}

/** Yields candidates with commands removed: halves first, then smaller chunks, down to single commands. */
export function* removals(given: FailingRun): Generator<FuzzRun, void, FailingRun | null> {
  let { fuzzed } = given;
  for (let size = Math.ceil(removable(fuzzed).length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    // Start at the end: later commands depend on earlier ones.
    for (let end = removable(fuzzed).length; end > 0; end -= size) {
      const going = new Set(removable(fuzzed).slice(Math.max(0, end - size), end));
      const better = yield withScript(
        fuzzed,
        fuzzed.header.script!.filter((command) => !going.has(command)),
      );
      fuzzed = better?.fuzzed ?? fuzzed;
    }
  }
}

/**
 * Returns the commands that the shrinker may remove. Commands that heal faults or add servers must stay, because the
 * protocol only has to make progress with them.
 */
function removable({ header: { script = [] }, liveness }: FuzzRun): readonly ScriptedCommand[] {
  if (liveness === null) return script;
  return script.filter(
    (one) =>
      'at' in one &&
      one.command.type !== 'add' &&
      (one.at < liveness.at || (one.at > liveness.at && one.command.type !== 'configure')),
  );
}
