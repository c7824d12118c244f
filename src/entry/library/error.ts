interface Problem {
  /** Counts from 1; null if the input has no lines, or the problem concerns all of it. */
  readonly line: number | null;
  /** Such as `commands[2].node`; empty if no single field is wrong. */
  readonly field: string;
  readonly message: string;
}

/** Wrong input, an impossible command, an unusable file or a failure of the computer. A failed check is a result instead. */
export class SynodError extends Error {
  readonly problems: readonly Problem[];
  /** Whether the computer failed, as with a full disk. The same call may then succeed later. */
  readonly system: boolean;

  constructor(message: string, problems: readonly Problem[] = [{ line: null, field: '', message }], system = false) {
    super(message);
    this.name = 'SynodError';
    this.problems = problems;
    this.system = system;
  }
}
