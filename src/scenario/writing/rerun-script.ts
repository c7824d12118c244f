/** The script with which an edited program gets the commands and steps of an earlier run. */
import { isHostWritten, lastGiven } from '#cluster/commands/commands.ts';
import type { Written } from '#cluster/run-file/written.ts';
import type { Run } from '#cluster/setup/run.ts';
import { journalWithLeaderPlaceholders } from '#cluster/script/leader-faults.ts';
import type { ScriptedCommand, TimedCommand } from '#cluster/script/scripted.ts';
import { endOfScript } from '../trace/lines.ts';
import { readHandText } from '../trace/text.ts';

/** @param written has the lines that the earlier program could not play, and the edited one may */
export function rerunScript(run: Run, { unplayed }: Written = {}): ScriptedCommand[] {
  const { header, journal } = run;
  const { script = [] } = header;
  // The user may have edited or replaced a scenario's steps, so those come from the journal.
  const byHand = givenByHand(script, journal.at(-1)?.at ?? -1);
  const { commands, standsAt } = journalledCommands(run, byHand);
  const kept = script.filter((_, index) => !byHand.has(index));
  if (standsAt === null) return [...kept, ...commands];
  const failed = endOfScript(run);
  const left =
    unplayed === undefined
      ? script.filter((_, index) => byHand.has(index) && index > (failed?.scripted ?? Infinity))
      : readHandText(unplayed, header).lines;
  const timed = left.map((one) => ({ at: Math.max(standsAt, ('at' in one && one.at) || 0), command: one.command }));
  return [...kept, ...commands, ...timed];
}

/** Returns the instants (µs) in the middle of which the user gave a command. A script can only put it after them. */
export function splitInstants(run: Run): number[] {
  return [...journalledCommands(run, new Set()).split];
}

/** Returns the indices of a script's commands from each switch to By hand to the end of that moment, up to a time (µs). */
function givenByHand(script: readonly ScriptedCommand[], until: number): Set<number> {
  const indices = new Set<number>();
  let enteredAt: number | null = null;
  for (const [index, one] of script.entries()) {
    if (!('at' in one) || one.at > until) continue;
    if (one.command.type === 'by-hand') enteredAt = one.at;
    if (one.at === enteredAt) indices.add(index);
  }
  return indices;
}

/** `standsAt` is the time at which the commands leave the run By hand, µs; `null` if they do not. */
function journalledCommands(run: Run, byHand: ReadonlySet<number>) {
  const commands: TimedCommand[] = [];
  const split = new Set<number>();
  const last = lastGiven(run.journal);
  let standsAt: number | null = null;
  let [steppedAt, outputs] = [-1, 0];
  for (const entry of journalWithLeaderPlaceholders(run)) {
    const { at, command, scripted, refused } = entry;
    if (command.type === 'output') [steppedAt, outputs] = [at, outputs + 1];
    if (isHostWritten(command)) continue;
    // A script stops at an impossible step, whereas the user has continued without it.
    if (refused && command.type === 'step' && entry !== last) continue;
    // Within one microsecond, scripted commands run before node steps. So a command that originally followed a step is
    // scheduled 1 µs later. By hand, no later time ever comes, and servers start before the first step anyway.
    const isOpening = command.type === 'by-hand' && at === 0 && outputs <= run.header.nodes.length;
    const isLater = scripted === undefined && at === steppedAt && !isOpening;
    if (isLater && standsAt === null && at > 0) split.add(at);
    const due: number = standsAt ?? Math.max(isLater ? at + 1 : at, commands.at(-1)?.at ?? 0);
    if (scripted === undefined || byHand.has(scripted)) commands.push({ at: due, command });
    if (command.type === 'by-hand' && !refused) standsAt = command.on ? due : null;
  }
  return { commands, standsAt, split };
}
