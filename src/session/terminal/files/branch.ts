import { numberedName } from '#cluster/run-file/branches.ts';
import { restoredNotes } from '#cluster/run-file/written.ts';
import type { OpenedRun } from '#scenario/run-file.ts';
import { UsageError } from '../options/values.ts';
import { matchName } from '#util/spelling.ts';

/** Returns the file with the named branch as its current run. @throws UsageError if there is no such branch. */
export function selectBranch(file: OpenedRun, name: string | null): OpenedRun {
  if (name === null) return file;
  const { branches, front } = file.tree;
  const match = matchName(
    name,
    branches.map((one) => one.name),
  );
  // A name that follows the acts can change, so the numbered one works too.
  const branch =
    branches.find((one) => one.name === match) ??
    branches.find((one) => one.isNamedByActs && matchName(name, [numberedName(one), `Branch ${one.id}`]));
  if (branch === undefined) {
    const names = branches
      .slice(0, 10)
      .map((one) => JSON.stringify(one.name))
      .join(', ');
    const more = branches.length > 10 ? ` and ${branches.length - 10} more` : '';
    throw new UsageError(
      (flag) => `${flag('branch')}: there is no branch ${JSON.stringify(name)}; there are ${names}${more}`,
    );
  }
  if (branch.id === front) return file;
  const { run, end, digest } = branch;
  const notes = restoredNotes(file.notes ?? [], branch.written?.noteSteps ?? []);
  return { ...file, notes, run, end, digest, marks: [], tree: { branches, front: branch.id } };
}
