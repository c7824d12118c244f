const LINE = /\S.{0,159}(?=\s|$)|\S+/g;

/** Breaks the notes below a picture into lines of up to 160 characters, so that a long note does not widen it. */
export function noteLines(notes: readonly string[]): string[] {
  return notes.flatMap((note) => note.match(LINE) ?? []);
}
