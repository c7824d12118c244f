import type { Phase } from '#protocols/kit/votes/quorum.ts';
import type { ControlColumn } from '#view/stage/rows/hand/log-controls.ts';

/** A place in the rows. `row` is -1 on the heading. Without `attempt`, it is in the slot's own column. */
export interface RowsPosition {
  readonly row: number;
  readonly slot: number;
  readonly attempt?: { readonly id: number; readonly phase: Phase } | undefined;
  /** A column after the entries of a log By hand. `slot` is then the last. */
  readonly control?: ControlColumn | undefined;
}
