/** How a feature adds a kind of document to *Open* and to Recent runs. */
import type { SessionInfo } from '#cluster/events/frames.ts';
import type { ReadScenario } from '#scenario/parse.ts';
import type { SourceFile } from '../run/run-start.ts';
import type { DocumentFile } from './document.ts';

/** A feature's document that has been read, and is not open yet. */
export interface ReadDocument {
  readonly start: { readonly remarks: readonly string[] };
  /** @returns `null` if it opens beside the current run */
  open(): Promise<SessionInfo | null>;
}

/** The first three return `null` for what is not of their kind. */
export interface DocumentReader {
  /** Reads a file that is not a run, before it is parsed as a scenario. */
  fromText?(source: SourceFile, kind: 'comparison' | 'scenario', file?: DocumentFile): ReadDocument | null;
  fromScenario?(scenario: ReadScenario, source: SourceFile): ReadDocument | null;
  /** Opens an entry of Recent runs. */
  fromJournal?(id: string): Promise<void> | null;
  /** Finds likely mistakes in a scenario that opens as a run. */
  warnings?(scenario: ReadScenario, source: SourceFile): readonly string[];
}

/** Returns the result of the first reader that knows the document. */
export function firstRead<T>(
  readers: readonly DocumentReader[],
  read: (reader: DocumentReader) => T | null | undefined,
): T | null {
  for (const reader of readers) {
    const result = read(reader);
    if (result != null) return result;
  }
  return null;
}
