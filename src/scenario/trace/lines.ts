/** A journal as *lines*: its steps, with clicks joined, and the other commands between and after them. */
import { isHostWritten, lastGiven, type Command, type JournalEntry } from '#cluster/commands/commands.ts';
import { joinedJournal } from '#cluster/world/by-hand/join.ts';
import { stepForPartition } from '#cluster/by-hand/partition-step.ts';
import type { Run } from '#cluster/setup/run.ts';
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';

export interface HandLine {
  /** A joined line has the place of its first click. */
  readonly entry: JournalEntry;
  /** The entry's command, or the step that says the same: version 1.1 wrote a drag By hand as a plain command. */
  readonly command: Command;
  /** Whether the run was By hand when the command was given. */
  readonly isByHand: boolean;
}

export interface HandLines {
  /** The switch to By hand that the lines follow; `null` if there is none. */
  readonly opening: JournalEntry | null;
  readonly lines: readonly HandLine[];
}

export function handLinesOf(journal: readonly JournalEntry[]): HandLines {
  const entries = joinedJournal(journal).filter(
    ({ command, refused }) => !isHostWritten(command) && (refused === undefined || command.type === 'step'),
  );
  const firstStep = entries.findIndex(({ command }) => command.type === 'step');
  const start = entries.findLastIndex(
    ({ command }, at) => command.type === 'by-hand' && command.on && (firstStep < 0 || at < firstStep),
  );
  if (start < 0) return { opening: null, lines: [] };
  const lines: HandLine[] = [];
  let isByHand = true;
  for (const entry of entries.slice(start + 1)) {
    const { command, scripted } = entry;
    // While time passes, the script gives its own commands in every branch.
    if (!isByHand && scripted !== undefined && command.type !== 'by-hand') continue;
    const step = isByHand && command.type === 'partition' ? stepForPartition(command.groups) : null;
    lines.push({ entry, command: step === null ? command : { type: 'step', step }, isByHand });
    if (command.type === 'by-hand') isByHand = command.on;
  }
  return { opening: entries[start]!, lines };
}

export function endsByHand(journal: readonly JournalEntry[]): boolean {
  const last = journal.findLast(({ command, refused }) => command.type === 'by-hand' && !refused)?.command;
  return last?.type === 'by-hand' && last.on;
}

/** Returns the script's last step if it may have ended the script. The journal does not mark one that failed midway. */
export function endOfScript({ header, journal }: Run): JournalEntry | undefined {
  const last = journal.findLast(({ scripted, command }) => scripted !== undefined && command.type === 'step');
  return last?.refused || (header.engine >= ENGINE_STEP_RULES && last === lastGiven(journal)) ? last : undefined;
}

/** Returns the steps that a scenario has after its impossible one. */
export function skippedSteps(run: Run): TraceStep[] {
  const { script = [] } = run.header;
  const failed = endOfScript(run);
  const steps: TraceStep[] = [];
  for (const { command, ...when } of failed === undefined ? [] : script.slice(failed.scripted! + 1)) {
    if (command.type === 'by-hand' || !('at' in when) || when.at !== failed!.at) break;
    if (command.type === 'step') steps.push(command.step);
    else if (command.type === 'partition') steps.push(stepForPartition(command.groups));
  }
  return steps;
}
