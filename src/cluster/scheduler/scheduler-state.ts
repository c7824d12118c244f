import type { RouterState } from '../network/router.ts';
import type { Batch } from './batch-maker.ts';
import type { AutoClientState } from '../client/client.ts';
import type { JournalEntry } from '../commands/commands.ts';
import type { EventLogState } from '../events/event-log.ts';
import type { HandState } from '../state/hand-state.ts';
import type { NodeState } from '../state/node-state.ts';
import type { LogRolesState } from '../members/log-roles.ts';
import type { RetirementsState } from '../members/retirements.ts';
import type { ScriptState } from '../script/script.ts';

/** An interval [from, until) of virtual time, with a batch for each node that has something to do in it. */
export interface TimeSlice {
  readonly from: number;
  readonly until: number;
  readonly single: boolean;
  readonly batches: readonly Batch[];
}

/** A checkpoint of the scheduler, as plain data. The command journal is stored separately. */
export interface SchedulerState {
  readonly now: number;
  readonly delivered: number;
  readonly selfDelivered: number;
  readonly slotNext: number;
  readonly requests: number;
  readonly config: unknown;
  readonly hand: HandState | null;
  readonly nodes: readonly NodeState[];
  readonly router: RouterState;
  readonly client: AutoClientState;
  readonly roles: LogRolesState;
  readonly retirements: RetirementsState;
  /** Without it, the header's script starts from its beginning. */
  readonly script: ScriptState | undefined;
  readonly log: EventLogState;
  readonly commands: number;
  /** The monitor's saved state; undefined if the run is not checked. */
  readonly monitor: unknown;
}

/** A checkpoint to resume from, and the run's journal, whose first `state.commands` entries are already executed. */
export interface SchedulerStart {
  readonly state: SchedulerState;
  readonly journal: readonly JournalEntry[];
}
