import { Refusal } from './refusal.ts';

/** A value that its field does not take. A reader of files words it anew, with the file's own spelling and units. */
export interface Mismatch {
  /** What the field takes: `a whole number from 1 to 5`. */
  readonly expected: string;
  readonly found: unknown;
  /** `found` as the message shows it. */
  readonly shown: string;
  /** The kind of value that the field takes, if that kind has advice of its own. */
  readonly takes?: 'text' | 'list' | 'share' | undefined;
  /** The bounds, if the field takes a whole number of µs. */
  readonly rangeUs?: readonly [min: number, max: number];
}

export function mismatchText({ expected, shown }: Pick<Mismatch, 'expected' | 'shown'>): string {
  return `must be ${expected}, not ${shown}`;
}

type TimeText = (us: number) => string;

/** What is wrong with a field. A function words a problem that names times, in the units that it is given. */
export type FieldProblem = string | Mismatch | ((time: TimeText) => string);

/** An invalid field of some input. The message starts with the field's path, and has its times in µs. */
export class FieldError extends Refusal {
  /** Path of the field, e.g. `config.roles.2`. */
  readonly field: string;
  /** The message without the path. */
  readonly problem: string;
  readonly #given: FieldProblem;

  constructor(field: string, given: FieldProblem) {
    const problem =
      typeof given === 'function' ? given((us) => `${us} µs`) : typeof given === 'string' ? given : mismatchText(given);
    super(`${field}: ${problem}`);
    this.field = field;
    this.problem = problem;
    this.#given = given;
  }

  /** Returns the problem for a user who writes times with their units, as in a file. */
  withUnits(time: TimeText): { readonly message: string; readonly mismatch?: Mismatch } {
    const given = this.#given;
    if (typeof given !== 'object') return { message: typeof given === 'string' ? given : given(time) };
    const [min, max] = given.rangeUs?.map(time) ?? [];
    const mismatch = min === undefined ? given : { ...given, expected: `a time from ${min} to ${max}` };
    return { message: mismatchText(mismatch), mismatch };
  }

  get keys(): (string | number)[] {
    return this.field.split('.').map((key) => (/^\d+$/.test(key) ? Number(key) : key));
  }
}
