export interface Removal {
  readonly rule: string;
  /** `text` occurs once in the source. A space in it matches any white space. */
  readonly edit: readonly [text: string, replacement: string];
  /** A quick test: its file below `test`, and its title as the file spells it, `%s` included. */
  readonly test: readonly [file: string, title: string];
}

/** By source file. */
export type RuleTable = Readonly<Record<string, readonly Removal[]>>;
