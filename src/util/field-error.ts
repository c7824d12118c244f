import { Refusal } from './refusal.ts';

/** An invalid field of some input. The message starts with the field's path. */
export class FieldError extends Refusal {
  /** Path of the field, e.g. `config.roles.2`. */
  readonly field: string;
  /** The message without the path. */
  readonly problem: string;

  constructor(field: string, problem: string) {
    super(`${field}: ${problem}`);
    this.field = field;
    this.problem = problem;
  }

  get keys(): (string | number)[] {
    return this.field.split('.').map((key) => (/^\d+$/.test(key) ? Number(key) : key));
  }
}
