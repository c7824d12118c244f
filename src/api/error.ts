interface Problem {
  /** Counts from 1; null if the input has no lines, or the problem concerns all of it. */
  readonly line: number | null;
  /** Such as `commands[2].node`; empty if no single field is wrong. */
  readonly field: string;
  readonly message: string;
}

/** Wrong input, an impossible command, or a file that cannot be read or written. A failed check is a result instead. */
export class SynodError extends Error {
  readonly problems: readonly Problem[];

  constructor(message: string, problems: readonly Problem[] = [{ line: null, field: '', message }]) {
    super(message);
    this.name = 'SynodError';
    this.problems = problems;
  }
}
