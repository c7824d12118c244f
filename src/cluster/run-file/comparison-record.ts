/** The autosave of a comparison as text: one record with a checksum, written twice in case the disk damages it. */
import * as z from 'zod';
import { runFileError } from './error.ts';
import { duplicatedRecordText, stripChecksum } from './journal.ts';
import { readJson } from './json.ts';

const recordSchema = z.object({
  process: z.object({ pid: z.int().min(1), start: z.string(), host: z.string() }),
  closed: z.boolean(),
  /** Whether the user has changed the comparison. */
  touched: z.boolean(),
  /** A file that holds all of it. */
  savedCopy: z.object({ path: z.string(), checksum: z.string() }).optional(),
  summary: z.object({ title: z.string(), name: z.string(), commands: z.int(), notes: z.int().optional(), at: z.int() }),
  /** The text of the comparison's file. */
  file: z.string(),
});

export type ComparisonRecord = z.output<typeof recordSchema>;

export function comparisonRecordText(record: ComparisonRecord): string {
  return duplicatedRecordText({ synod: 'journal', ...record });
}

/** @throws RunFileError when both copies are damaged. */
export function parseComparisonRecord(text: string, name: string): ComparisonRecord {
  const intact = text
    .split(/\r?\n/)
    .map(stripChecksum)
    .find((line) => line?.sealed);
  const parsed = recordSchema.safeParse(intact && readJson(intact.record, { name, line: 1, listMax: 0 }));
  if (!parsed.success) throw runFileError(name, null, 'the journal of the comparison is damaged');
  return parsed.data;
}
