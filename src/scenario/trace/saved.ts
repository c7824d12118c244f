/** Prepares what was done By hand for a scenario file. */
import { lastGiven, type JournalEntry } from '#cluster/commands/commands.ts';
import { joinedJournal } from '#cluster/world/by-hand/join.ts';
import type { LineComment, Written } from '#cluster/run-file/written.ts';
import type { Run } from '#cluster/setup/run.ts';
import { rowsOf } from './comments.ts';
import { endOfScript, handLinesOf, skippedSteps } from './lines.ts';
import { lineText } from './text.ts';

export interface SavedLines {
  /** The journal with one entry for each line. If it ends at an impossible step, the steps after that one follow. */
  readonly all: readonly JournalEntry[];
  /** Those entries that the file plays, with each partition By hand as a step. */
  readonly played: readonly JournalEntry[];
  /** Each with the `seq` of its line's entry; `Infinity` below the last line. Lines that are not played are comments too. */
  readonly comments: readonly (LineComment & { readonly seq: number })[];
}

/** Without what was written around the steps, only the journal is saved. */
export function savedLines(run: Run, { comments = [], unplayed }: Written = { unplayed: '' }): SavedLines {
  const last = lastGiven(run.journal);
  // An impossible step is an answer, so it stays if the run ended there.
  const ending = last !== undefined && last === endOfScript(run) ? last : null;
  const skipped = (unplayed === undefined ? skippedSteps(run) : []).map((step) => ({ type: 'step' as const, step }));
  const after =
    ending === null
      ? []
      : skipped.map((command, at) => ({ at: ending.at, seq: run.journal.at(-1)!.seq + 1 + at, command }));
  const all: JournalEntry[] = [...joinedJournal(run.journal), ...after];
  const { lines } = handLinesOf(all);
  // As a step, a challenge's own command would be graded as the player's move.
  const own = lines.filter(({ entry }) => run.header.challenge === undefined || entry.scripted === undefined);
  const said = new Map(own.map(({ entry, command }) => [entry, command]));
  const played = all
    .filter((entry) => entry.refused === undefined || entry === ending)
    .map((entry) => ({ ...entry, command: said.get(entry) ?? entry.command }));
  const left = [
    ...(ending === null ? skipped.map((command) => lineText({ command }, run.header)) : []),
    ...rowsOf(unplayed ?? ''),
  ];
  const below = (left.length === 0 ? [] : ['Not played:', ...left]).map((row) => ({
    line: lines.length,
    text: `# ${row}`,
  }));
  return {
    all,
    played,
    comments: [...comments, ...below].map((one) => ({ ...one, seq: lines[one.line]?.entry.seq ?? Infinity })),
  };
}
