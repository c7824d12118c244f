/** The undo and redo stacks, as pure data. `RunTree` applies their actions. */
import { stepText } from '#cluster/step-syntax/step-text.ts';
import type { Command, JournalEntry } from '#cluster/commands/commands.ts';
import { noteEditText, type NoteEdit } from '#cluster/run-file/note-edit.ts';
import { gestureText } from '#view/text/command-text.ts';
import { type RunHeader } from '#cluster/setup/run.ts';
import { withNames } from '#util/names.ts';
import type { DeletedBranch } from './branches.ts';

export const UNDO_DEPTH_MAX = 1000;

export type UndoableAction =
  /** `rest` are the later commands of the same gesture. `step` is the number of a step By hand. */
  | {
      readonly type: 'command';
      readonly entry: JournalEntry;
      readonly rest?: readonly Command[];
      readonly step?: number;
    }
  | { readonly type: 'fork'; readonly from: number; readonly to: number; readonly isEdit?: true }
  | { readonly type: 'delete'; readonly deleted: DeletedBranch }
  | { readonly type: 'rename'; readonly branch: number; readonly before: string; readonly wasByActs?: boolean }
  /** `detour` is the branch whose own notes were edited; absent for the notes of the run. */
  | (NoteEdit & { readonly detour?: number });

export type UndoneAction =
  /**
   * `left` is the branch that the undo left, and that a redo returns to. `dropped` is set if that branch was deleted
   * for having no user commands.
   */
  | {
      readonly action: UndoableAction & { readonly type: 'command' | 'fork' };
      readonly left: number;
      readonly dropped: DeletedBranch | null;
    }
  | { readonly action: UndoableAction & { readonly type: 'delete' | 'notes' } }
  | { readonly action: UndoableAction & { readonly type: 'rename' }; readonly name: string };

export class UndoStack {
  readonly #actions: UndoableAction[] = [];
  readonly #undone: UndoneAction[] = [];

  push(action: UndoableAction): void {
    this.#undone.length = 0;
    this.#add(action);
  }

  undone(undone: UndoneAction): void {
    const index = this.#actions.lastIndexOf(undone.action);
    if (index >= 0) this.#actions.splice(index, 1);
    this.#undone.push(undone);
  }

  get next(): UndoneAction | null {
    return this.#undone.at(-1) ?? null;
  }

  redone(action: UndoableAction): void {
    this.#undone.pop();
    this.#add(action);
  }

  latest(possible: (action: UndoableAction) => boolean): UndoableAction | null {
    return this.#actions.findLast(possible) ?? null;
  }

  #add(action: UndoableAction): void {
    this.#actions.push(action);
    if (this.#actions.length > UNDO_DEPTH_MAX) this.#actions.shift();
  }
}

export function undoLabel(action: UndoableAction, { names }: RunHeader): string {
  switch (action.type) {
    case 'command': {
      const { entry, rest = [], step } = action;
      return withNames(names, () =>
        step !== undefined && entry.command.type === 'step' && rest.length === 0
          ? `step ${step}, “${stepText(entry.command.step)}”`
          : gestureText([entry.command, ...rest]),
      );
    }
    case 'fork':
      return action.isEdit ? 'edit of the steps' : 'fork';
    case 'delete':
      return `deletion of “${action.deleted.branch.name}”`;
    case 'notes':
      return noteEditText(action);
    case 'rename':
      return `renaming of “${action.before}”`;
  }
}
