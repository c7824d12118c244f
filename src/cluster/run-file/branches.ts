/**
 * The branch tree in run files and journals. A run file keeps the current branch in its top-level fields (`commands`,
 * `end`, `digest`, `branch`), and the others in `branches`, each without the commands that it shares with its parent.
 */
import * as z from 'zod';
import type { JournalEntry } from '../commands/commands.ts';
import type { RunPlace, Run } from '../setup/run.ts';
import { runUpTo, stepAtEnd } from '../world/place.ts';
import { momentText } from '#util/format.ts';
import type { FileChecker } from './checker.ts';
import { splitJournal, type SplitJournal } from './output.ts';
import type { EntryReader } from './read-entries.ts';
import { checkOrder, digestSchema, placeSchema, RUN_COMMANDS_MAX } from './schema.ts';
import { writtenSchema, type Written } from './written.ts';

export const SESSION_BRANCHES_MAX = 1000;
export const BRANCH_NAME_MAX = 60;

export interface SessionBranch {
  readonly id: number;
  readonly name: string;
  /** Whether the name follows the branch's acts. If absent, it does so only in place of its `numberedName`. */
  readonly isNamedByActs?: boolean | undefined;
  readonly parent: number | null;
  readonly forkedAt: RunPlace | null;
  /** The number of slots with a chosen value. */
  readonly chosen: number;
  readonly written?: Written | undefined;
  readonly run: Run;
  readonly end: RunPlace;
  /** The digest of all events up to `end`; null if unknown. */
  readonly digest: string | null;
}

/** A run's branches. `front` is the ID of the current one. */
export interface BranchTree {
  /** Ascending by ID. */
  readonly branches: readonly SessionBranch[];
  readonly front: number;
}

export const branchInfoFields = {
  id: z.int().min(1),
  name: z.string().min(1).max(BRANCH_NAME_MAX),
  isNamedByActs: z.boolean().optional(),
  parent: z.int().min(1).nullable(),
  forkedAt: placeSchema.nullable(),
  chosen: z.int().min(0),
  written: writtenSchema.optional(),
};

export const branchInfoSchema = z.strictObject(branchInfoFields);

const otherBranchSchema = z.strictObject({
  ...branchInfoFields,
  shared: z.int().min(0).default(0),
  commands: z.array(z.unknown()).max(RUN_COMMANDS_MAX).default([]),
  output: z.array(z.unknown()).max(RUN_COMMANDS_MAX).default([]),
  end: placeSchema,
  digest: digestSchema.nullable().default(null),
});

type ForkedBranch = Pick<SessionBranch, 'id' | 'run' | 'forkedAt'>;

/** Files store it, and a journal with another name counts as the user's work. */
export const FIRST_BRANCH = 'Branch 1';

/** The name of a branch whose acts are not known: `Branch 1`, or `Branch 2 at 0:12.4`. */
export function numberedName(branch: ForkedBranch): string {
  return `Branch ${branch.id}${branch.forkedAt === null ? '' : ` at ${forkText(branch)}`}`;
}

/** Where a fork begins: `0:12.4`, or `step 6`. */
export function forkText({ run, forkedAt }: ForkedBranch): string {
  const step = stepAtEnd(runUpTo(run, forkedAt!).journal);
  return step === null ? momentText(forkedAt!.at, forkedAt!.at < 1_000_000 ? 3 : 1) : `step ${step}`;
}

export function singleBranchTree(run: Run, end: RunPlace, digest: string | null, written?: Written): BranchTree {
  return {
    branches: [
      {
        id: 1,
        name: FIRST_BRANCH,
        parent: null,
        forkedAt: null,
        chosen: 0,
        run,
        end,
        digest,
        ...(written && { written }),
      },
    ],
    front: 1,
  };
}

export function branchInfoOf({
  id,
  name,
  isNamedByActs,
  parent,
  forkedAt,
  chosen,
  written = {},
}: SessionBranch): z.output<typeof branchInfoSchema> {
  const hasWritten = Object.values(written).some((part) => part !== undefined);
  const naming = isNamedByActs === undefined ? {} : { isNamedByActs };
  return { id, name, ...naming, parent, forkedAt, chosen, ...(hasWritten && { written }) };
}

export function otherBranchesOf({ branches, front }: BranchTree): (SplitJournal & { readonly head: object })[] {
  const byId = new Map(branches.map((branch) => [branch.id, branch]));
  return branches
    .filter(({ id }) => id !== front)
    .map((branch) => {
      const { end, digest, run } = branch;
      const shared = sharedCommandCount(branch, branch.parent === null ? undefined : byId.get(branch.parent));
      const head = { ...branchInfoOf(branch), ...(shared > 0 && { shared }), end, digest };
      return { head, ...splitJournal(run.journal.slice(shared)) };
    });
}

export function sharedCommandCount({ run: { journal } }: SessionBranch, parent: SessionBranch | undefined): number {
  const before = parent?.run.journal ?? [];
  let shared = 0;
  while (shared < Math.min(journal.length, before.length) && isSame(journal[shared]!, before[shared]!)) shared++;
  return shared;
}

function isSame(a: JournalEntry, b: JournalEntry): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/** Builds the tree from the already parsed current branch and a file's other branches; null if any is invalid. */
export function checkBranches(
  checker: FileChecker,
  front: SessionBranch,
  given: readonly unknown[],
  reader: EntryReader,
): BranchTree | null {
  if (front.parent !== null && front.parent >= front.id) {
    return checker.addProblem(['branch', 'parent'], `must be below ${front.id}, not ${front.parent}`);
  }
  const others = given.map((one, index) => ({
    path: ['branches', index],
    branch: checker.parse(otherBranchSchema, one, ['branches', index]),
  }));
  if (!checker.clean) return null;
  const found = new Map([[front.id, front]]);
  // A parent has a lower ID than its children, so it is read first.
  for (const { path, branch } of others.sort((a, b) => a.branch!.id - b.branch!.id)) {
    const { id, parent, shared, commands, output, end, digest, ...about } = branch!;
    if (found.has(id)) return checker.addProblem([...path, 'id'], `${id} appears twice`);
    if (parent !== null && parent >= id)
      return checker.addProblem([...path, 'parent'], `must be below ${id}, not ${parent}`);
    const before = parent === null ? [] : found.get(parent)?.run.journal;
    if (before === undefined) return checker.addProblem([...path, 'parent'], `there is no branch ${parent}`);
    if (shared > before.length)
      return checker.addProblem([...path, 'shared'], `must be at most ${before.length}, as many as its parent has`);
    const journal = reader.journal(checker, path, { commands, output }, before.slice(0, shared));
    if (!checker.clean) return null;
    if (!checkOrder(checker, end, [...path, 'end'], journal.at(-1) ?? { at: 0, seq: 0 })) return null;
    found.set(id, { id, parent, ...about, run: { header: reader.header, journal }, end, digest });
  }
  if (front.parent !== null && !found.has(front.parent)) {
    return checker.addProblem(['branch', 'parent'], `there is no branch ${front.parent}`);
  }
  return { branches: [...found.values()].sort((a, b) => a.id - b.id), front: front.id };
}
