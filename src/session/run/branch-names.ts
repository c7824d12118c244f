/** Names a branch by its acts, as *Results* names its periods: `n4 and n5 cut off; Healed`. */
import type { Command } from '#cluster/commands/commands.ts';
import type { Period } from '#cluster/results/period.ts';
import { BRANCH_NAME_MAX, forkText, numberedName, type SessionBranch } from '#cluster/run-file/branches.ts';
import type { Run } from '#cluster/setup/run.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { joinedJournal } from '#cluster/world/by-hand/join.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { graphemesOf } from '#util/graphemes.ts';
import { withNames } from '#util/names.ts';
import { commandText } from '#view/text/command-text.ts';

export interface BranchAct {
  /** The number of events up to the end of the act. */
  readonly end: number;
  readonly text: string;
}

/** Leaves room for a count of further acts, and for the number that tells equal names apart. */
const ACTS_LENGTH_MAX = BRANCH_NAME_MAX - 14;

/** Returns a branch's acts in order: its periods, and the commands that begin none. */
export function actsOf({ header, journal }: Run, periods: readonly Period[]): BranchAct[] {
  const commands = joinedJournal(journal).flatMap(({ seq, command, scripted, refused }) => {
    // A scenario's requests are its load, which every branch has.
    if (refused || (scripted !== undefined && command.type !== 'step')) return [];
    const text = withNames(header.names, () => textOf(command, header.protocol));
    return text === null ? [] : { end: seq + 1, text };
  });
  const named = periods.filter(({ kind, isByHand }) => kind !== 'start' && !isByHand);
  return [...commands, ...named.map(({ actEnd, title }) => ({ end: actEnd, text: title }))].sort(
    (a, b) => a.end - b.end,
  );
}

function textOf(command: Command, protocol: string): string | null {
  if (command.type === 'step') return stepText(command.step, undefined, protocolNamed(protocol));
  if (command.type === 'propose' && command.value) return `${nameOf(command.node)} proposed ${command.value}`;
  return ['propose', 'request', 'packet', 'fire'].includes(command.type) ? capital(commandText(command)) : null;
}

/** Returns the name of a branch of `all`. A lone branch keeps its number, since there is nothing to tell it from. */
export function nameByActs(branch: SessionBranch, acts: readonly BranchAct[], all: readonly SessionBranch[]): string {
  if (all.length === 1) return numberedName(branch);
  const own = acts.filter(({ end }) => end > (branch.forkedAt?.seq ?? 0));
  // What a branch shares with all of its forks says least about it.
  const firstFork = Math.min(
    ...all.map(({ parent, forkedAt }) => (parent === branch.id ? forkedAt?.seq : null) ?? Infinity),
  );
  const later = own.filter(({ end }) => end > firstFork);
  const texts = (later.length > 0 ? later : own).map(({ text }) => text);
  const name = texts.length > 0 ? listed(texts) : `No acts${branch.forkedAt ? ` after ${forkText(branch)}` : ''}`;
  const isTaken = all.some(
    (one) => one.name === name && (one.id < branch.id || (one !== branch && !one.isNamedByActs)),
  );
  return isTaken ? `${name} (${branch.id})` : name;
}

function listed(texts: readonly string[]): string {
  let [name, count] = [texts[0]!, 1];
  while (count < texts.length && name.length + 2 + texts[count]!.length <= ACTS_LENGTH_MAX)
    name += `; ${texts[count++]}`;
  if (name.length > ACTS_LENGTH_MAX) {
    // The limit counts code units, and a letter must stay whole.
    name = `${graphemesOf(name.slice(0, ACTS_LENGTH_MAX)).slice(0, -1).join('').trimEnd()}…`;
  }
  return count < texts.length ? `${name}; +${texts.length - count}` : name;
}
