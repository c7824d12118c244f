/** Command errors. They are separate from the schemas so that the router thread starts without loading those. */
import { Refusal } from '#util/refusal.ts';

/** A refused command leaves the run unchanged. */
export class CommandError extends Refusal {
  constructor(message: string) {
    super(message);
    this.name = 'CommandError';
  }
}

/** An internal error while validating a command. The run is unchanged and can continue. */
export class CommandBug extends Error {
  constructor(cause: unknown) {
    super(cause instanceof Error ? (cause.stack ?? cause.message) : String(cause), { cause });
    this.name = 'CommandBug';
  }
}

export function withCommandErrors<T>(check: () => T): T {
  try {
    return check();
  } catch (error) {
    throw error instanceof Refusal ? new CommandError(error.message) : new CommandBug(error);
  }
}
