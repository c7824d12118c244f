import type * as z from 'zod';
import { FieldError } from '#util/field-error.ts';
import { schemaProblems, fieldText } from '../commands/schema-problems.ts';
import { PROBLEMS_MAX, RunFileError } from './error.ts';

type FieldPath = readonly PropertyKey[];

interface FoundProblem {
  readonly path: FieldPath;
  readonly at: FieldPath;
  readonly message: string;
}

export function isFields(value: unknown): value is { readonly [key: string]: unknown } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export class FileChecker {
  readonly #found: FoundProblem[] = [];
  readonly #base: FieldPath;

  constructor(base: FieldPath = []) {
    this.#base = base;
  }

  get full(): boolean {
    return this.#found.length >= PROBLEMS_MAX;
  }

  get clean(): boolean {
    return this.#found.length === 0;
  }

  addProblem(path: FieldPath, message: string): null {
    this.#found.push({ path, at: path, message });
    return null;
  }

  parse<T>(schema: z.ZodType<T>, given: unknown, path: FieldPath): T | null {
    const parsed = schema.safeParse(given);
    if (parsed.success) return parsed.data;
    for (const problem of schemaProblems(schema, given, parsed.error).slice(0, PROBLEMS_MAX)) {
      this.#found.push({
        path: [...path, ...problem.path],
        at: [...path, ...problem.at],
        message: problem.message,
      });
    }
    return null;
  }

  /** Runs `check`. If it throws an error that names a field, records the problem and returns null. */
  attempt<T>(check: () => T, path: FieldPath): T | null {
    try {
      return check();
    } catch (error) {
      if (!(error instanceof FieldError)) throw error;
      // The field's first key names the checked value itself, which `path` already includes.
      return this.addProblem([...path, ...error.keys.slice(1)], error.problem);
    }
  }

  /**
   * @param name the file's name
   * @param lines returns the line of the value at each path
   * @throws RunFileError if any problem was recorded
   */
  finish(name: string, lines: (paths: readonly FieldPath[]) => readonly (number | null)[]): void {
    if (this.clean) return;
    const shown = this.#found.slice(0, PROBLEMS_MAX);
    const at = lines(shown.map((found) => [...this.#base, ...found.at]));
    throw new RunFileError(
      name,
      shown.map(({ path, message }, index) => ({
        line: at[index] ?? null,
        field: fieldText([...this.#base, ...path]),
        message,
      })),
    );
  }
}
