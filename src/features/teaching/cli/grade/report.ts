import { encodingOf } from '#session/files/file-text.ts';
import { scoreText, type Grade } from '#features/teaching/challenge/verdict.ts';
import { csvOf } from '#util/csv.ts';
import { printableLine } from '#util/printable.ts';

export interface GradedFile extends Grade {
  readonly file: string;
}

interface Grades {
  readonly title: string;
  readonly par: number;
  readonly proof: string | null;
  readonly rows: readonly GradedFile[];
}

const FIELDS = ['file', 'outcome', 'moves', 'par', 'proved', 'branch', 'reason'] as const;

function gradeWarnings({ gap, warnings = [] }: Grade): readonly string[] {
  return gap === undefined ? warnings : [gap.text, ...warnings];
}

/** A solution's reason has its warnings too, so that a saved table of grades shows them. */
function reasonOf(grade: Grade): string {
  const { outcome, reason, notes = [reason], gap } = grade;
  const remarks = outcome === 'solved' ? gradeWarnings(grade) : gap ? [gap.text] : [];
  const unmentioned = remarks.filter((warning) => !notes.includes(warning));
  return [reason, ...unmentioned].filter(Boolean).join('; ');
}

function records({ rows, par, proof }: Grades) {
  return rows.map((row) => {
    const warnings = gradeWarnings(row);
    return { ...row, reason: reasonOf(row), ...(warnings.length > 0 && { warnings }), par, proved: proof !== null };
  });
}

function csv(grades: Grades): string {
  return csvOf([FIELDS, ...records(grades).map((record) => FIELDS.map((field) => record[field] ?? ''))]);
}

function json(grades: Grades): string {
  return records(grades)
    .map((record) => `${JSON.stringify(record, [...FIELDS, 'warnings'])}\n`)
    .join('');
}

const HEADINGS = ['File', 'Outcome', 'Moves', 'Details'];

function text({ title, par, proof, rows }: Grades): string {
  const table = [
    HEADINGS,
    ...rows.map((row) => {
      const { file, outcome, moves, branch } = row;
      const details = [
        moves !== null && scoreText(moves, par),
        branch !== null && `in branch “${branch}”`,
        reasonOf(row),
      ];
      return [file, outcome, String(moves ?? '-'), details.filter(Boolean).join('; ')].map(printableLine);
    }),
  ];
  const widths = [0, 1, 2].map((column) => Math.max(...table.map((cells) => cells[column]!.length)));
  return [
    `${printableLine(title)}: par ${par}, ${proof === null ? 'best known.' : `proved. ${proof}`}`,
    '',
    ...table.map((cells) => cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  ')),
    '',
    `${rows.filter(({ outcome }) => outcome === 'solved').length} of ${rows.length} solved.\n`,
  ].join('\n');
}

/** Whether a file that starts so is the result of an earlier grading, also one that a spreadsheet has saved again. */
export function isReport(start: Buffer): boolean {
  const saved = new TextDecoder(encodingOf(start)).decode(start);
  return /^(\{"file":|"?file"?[,;\t]"?outcome\b)/.test(saved) || RegExp(`^.*\\s+${HEADINGS.join(' +')}`).test(saved);
}

export const reports = { text, csv, json };
