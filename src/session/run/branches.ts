/**
 * The branch tree of a run, as pure data. One branch is current; the others are inactive (*parked*) and can be
 * replayed.
 */
import { CommandError } from '#cluster/commands/command-error.ts';
import type { RunPlace, Run } from '#cluster/setup/run.ts';
import { FIRST_BRANCH, numberedName, type SessionBranch } from '#cluster/run-file/branches.ts';
import type { Written } from '#cluster/run-file/written.ts';
import type { Branch } from '#cluster/replay/timeline.ts';
import { runUpTo, stepAtEnd } from '#cluster/world/place.ts';
import { nameByActs, type BranchAct } from './branch-names.ts';
import type { RunSoFar } from './handles.ts';

/** The limit exists because each branch keeps its commands in memory. */
export const BRANCHES_MAX = 200;

/** A stored branch. For the current branch, `run`, `end` and `digest` date from when it was last inactive. */
interface StoredBranch extends SessionBranch {
  /** The number of commands shared with the parent. */
  readonly inherited: number;
}

/** A deleted branch and the children that moved to its parent. */
export interface DeletedBranch {
  readonly branch: StoredBranch;
  readonly children: readonly number[];
}

export class Branches {
  readonly #branches = new Map<number, StoredBranch>();
  /** The acts of each branch that was open or compared. The others keep the name that their file has. */
  readonly #acts = new Map<number, readonly BranchAct[]>();
  #ids = 0;
  #current: number;

  constructor(branches: readonly SessionBranch[], current: number) {
    for (const branch of branches) this.#branches.set(branch.id, { ...branch, inherited: inheritedBy(branch) });
    this.#ids = Math.max(...this.#branches.keys());
    this.#current = this.get(current).id;
  }

  static of(run: Run, end: RunPlace): Branches {
    const first = { id: 1, name: FIRST_BRANCH, parent: null, forkedAt: null, run, end, digest: null, chosen: 0 };
    return new Branches([first], first.id);
  }

  get current(): StoredBranch {
    return this.get(this.#current);
  }

  get size(): number {
    return this.#branches.size;
  }

  get(id: number): StoredBranch {
    const branch = this.#branches.get(id);
    if (branch === undefined) throw new CommandError(`there is no branch ${id}`);
    return branch;
  }

  /** Returns the branches in order of creation. */
  list(): Branch[] {
    return this.#sorted().map(({ id, name, parent, forkedAt, run, end, chosen }) => {
      const forkedStep = forkedAt && stepAtEnd(runUpTo(run, forkedAt).journal);
      return {
        id,
        name,
        parent,
        forkedAt,
        ...(forkedStep !== null && { forkedStep }),
        ...end,
        chosen,
        current: id === this.#current,
      };
    });
  }

  /** Updates the current branch's position. @returns whether it changed */
  updateProgress(end: RunPlace, chosen: number): boolean {
    const { current } = this;
    if (current.end.seq === end.seq && current.end.at === end.at && current.chosen === chosen) return false;
    this.#branches.set(current.id, { ...current, end, chosen });
    return true;
  }

  park({ run, end, digest }: RunSoFar & { readonly digest: string | null }): void {
    this.#branches.set(this.#current, { ...this.current, run, end, digest });
  }

  write(id: number, change: Written): void {
    const branch = this.get(id);
    this.#branches.set(id, { ...branch, written: { ...branch.written, ...change } });
  }

  stored(): SessionBranch[] {
    return this.#sorted().map(({ inherited: _, ...branch }) => branch);
  }

  /**
   * Forks the current branch and makes the fork current.
   * @param run the prefix shared with the parent
   * @throws CommandError if there are too many branches.
   */
  fork(run: Run, at: RunPlace): StoredBranch {
    this.assertCanAdd();
    const name = numberedName({ id: this.#ids + 1, run, forkedAt: at });
    const inherited = run.journal.length;
    const place = { parent: this.#current, forkedAt: at, inherited };
    const branch = this.#add({ name, ...place, run, end: at, digest: null, chosen: 0 });
    this.#current = branch.id;
    this.setActs(branch.id, []);
    return this.current;
  }

  /** @returns whether a name has changed */
  setActs(id: number, acts: readonly BranchAct[]): boolean {
    this.#acts.set(id, acts);
    return this.#nameByActs();
  }

  assertCanAdd(): void {
    if (this.#branches.size < BRANCHES_MAX) return;
    throw new CommandError(`there are ${BRANCHES_MAX} branches already; delete some that you no longer need`);
  }

  switchTo(id: number): StoredBranch {
    const branch = this.get(id);
    this.#current = id;
    return branch;
  }

  /** @returns the previous name. @throws CommandError if the ID is unknown. */
  rename(id: number, name: string, isByActs = false): string {
    const branch = this.get(id);
    this.#setName(branch, name, isByActs);
    this.#nameByActs();
    return branch.name;
  }

  isNamedByActs(id: number): boolean {
    const branch = this.get(id);
    return branch.isNamedByActs ?? branch.name === numberedName(branch);
  }

  /** Deletes a branch and moves its children to its parent. @throws CommandError if it is current or unknown. */
  delete(id: number): DeletedBranch {
    const branch = this.get(id);
    if (id === this.#current)
      throw new CommandError(`“${branch.name}” is the current branch; switch to another branch first`);
    const children: number[] = [];
    for (const child of this.#branches.values()) {
      if (child.parent !== id) continue;
      children.push(child.id);
      this.#branches.set(child.id, { ...child, parent: branch.parent });
    }
    this.#branches.delete(id);
    this.#nameByActs();
    return { branch, children };
  }

  /** Undoes a deletion. Children deleted since then stay deleted. */
  restore({ branch, children }: DeletedBranch): void {
    const parent = branch.parent !== null && this.#branches.has(branch.parent) ? branch.parent : null;
    this.#branches.set(branch.id, { ...branch, parent });
    for (const id of children) {
      const child = this.#branches.get(id);
      if (child !== undefined) this.#branches.set(id, { ...child, parent: branch.id });
    }
    this.#nameByActs();
  }

  has(id: number): boolean {
    return this.#branches.has(id);
  }

  descends(id: number, ancestor: number): boolean {
    for (let at: number | null = id; at !== null; at = this.get(at).parent) if (at === ancestor) return true;
    return false;
  }

  /** Deletes an inactive fork in which the user has given no commands and typed nothing. @returns `null` if the branch stays */
  dropIfUnused(id: number): DeletedBranch | null {
    const { parent, run, inherited, written } = this.get(id);
    const shared = new Set(parent === null ? [] : this.get(parent).written?.comments?.map(({ text }) => text));
    const isTyped = written?.unplayed && (parent === null || written.unplayed !== this.get(parent).written?.unplayed);
    if (isTyped || written?.comments?.some(({ text }) => !shared.has(text))) return null;
    const own = run.journal
      .slice(inherited)
      .filter(({ scripted, command }) => scripted === undefined && command.type !== 'output');
    return id === this.#current || parent === null || own.length > 0 ? null : this.delete(id);
  }

  /** A name depends on the other branches too. @returns whether one has changed */
  #nameByActs(): boolean {
    const all = this.#sorted();
    let hasChanged = false;
    for (const [index, branch] of all.entries()) {
      const acts = this.#acts.get(branch.id);
      if (acts === undefined || !this.isNamedByActs(branch.id)) continue;
      const name = nameByActs(branch, acts, all);
      if (name === branch.name) continue;
      all[index] = this.#setName(branch, name, true);
      hasChanged = true;
    }
    return hasChanged;
  }

  #setName({ isNamedByActs: _, ...branch }: StoredBranch, name: string, isNamedByActs: boolean): StoredBranch {
    const isImplied = isNamedByActs === (name === numberedName(branch));
    const named = { ...branch, name, ...(!isImplied && { isNamedByActs }) };
    this.#branches.set(branch.id, named);
    return named;
  }

  #sorted(): StoredBranch[] {
    return [...this.#branches.values()].sort((a, b) => a.id - b.id);
  }

  #add(branch: Omit<StoredBranch, 'id'>): StoredBranch {
    const added = { id: ++this.#ids, ...branch };
    this.#branches.set(added.id, added);
    return added;
  }
}

/** Counts the commands that a branch shares with its parent. One that was given at the fork point is its own. */
function inheritedBy({ run, forkedAt }: SessionBranch): number {
  if (forkedAt === null) return 0;
  return runUpTo(run, forkedAt).journal.length;
}
