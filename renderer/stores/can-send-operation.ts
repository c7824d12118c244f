import { ProtocolError } from '#protocols/kit/protocol.ts';
import type { Operation } from '#protocols/log-service/operation.ts';
import type { RunStore } from './run.ts';

/** Whether a client can send the operation. Shows a hint if the run's program does not support it. */
export function canSendOperation(run: RunStore, operation: Operation): boolean {
  try {
    if (run.program !== null) run.protocol.request({ type: 'operate', operation });
    return true;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    run.refuse('', 'A program’s keys and values are whole numbers of up to 18 digits, as in 1 = 5.');
    return false;
  }
}
