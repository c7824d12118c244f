import type { ProgramEffects, ProgramMessage } from './messages.ts';
import type { ProgramPort } from './port.ts';
import type { ProgramServerState } from './server-state.ts';

export interface PuppetTurn {
  readonly state: ProgramServerState;
  readonly port: ProgramPort;
  readonly out: ProgramEffects;
  /** The message that a lock-step program is answering, if any. */
  readonly cause: ProgramMessage | null;
}
