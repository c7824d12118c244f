import { ENGINE_REWORDED } from './engine.ts';
import { FieldError, type FieldProblem } from '#util/field-error.ts';

/** Invalid input to a protocol. */
export class ProtocolError extends FieldError {
  /** The error's text in simulator versions up to 3, kept so that old runs replay exactly. */
  readonly ofEngine3: string;
  constructor(field: string, problem: FieldProblem, ofEngine3?: string) {
    super(field, problem);
    this.name = 'ProtocolError';
    this.ofEngine3 = `${field}: ${ofEngine3 ?? this.problem}`;
  }
}

export function damagedRecord(key: string): ProtocolError {
  const ofEngine3 = 'is no record of this protocol; the disk is damaged or belongs to another';
  return new ProtocolError(
    `stored.${key}`,
    'is not a record of this protocol: the disk is damaged, or another protocol wrote it',
    ofEngine3,
  );
}

/** Returns an error's message as worded in the given engine version, for recording in an event. */
export function messageOf(error: unknown, engine: number): string {
  if (engine < ENGINE_REWORDED && error instanceof ProtocolError) return error.ofEngine3;
  return error instanceof Error ? error.message : String(error);
}
