import type { Command, CommandType } from '#cluster/commands/commands.ts';
import type { Run } from '#cluster/setup/run.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { ComparedFault } from '../live.ts';
import { journalWithLeaderPlaceholders } from '#cluster/script/leader-faults.ts';
import { namesLeader } from '#cluster/script/leader-placeholder.ts';

const TIMELINE_FAULTS_MAX = 50;
/** Client requests, which are not faults. */
const REQUEST_COMMANDS: ReadonlySet<CommandType> = new Set(['propose', 'request', 'client']);

export function comparedFaultsOf(clusters: readonly { readonly title: string; readonly run: Run }[]): ComparedFault[] {
  const found = new Map<string, ComparedFault & { readonly titles: string[]; turn: number }>();
  for (const { title, run } of clusters) {
    const seen = new Set<string>();
    const faults = journalWithLeaderPlaceholders(run).filter(
      ({ command, refused }) => refused === undefined && !REQUEST_COMMANDS.has(command.type),
    );
    let previous = { at: -1, turn: 0 };
    for (const { at, command, scripted } of faults.slice(-TIMELINE_FAULTS_MAX)) {
      let key = `${at} ${faultKey(scripted === undefined ? command : run.header.script![scripted]!.command)}`;
      // While paused, a cluster can get the same command twice at one virtual time, so make the key unique.
      while (seen.has(key)) key += '+';
      seen.add(key);
      if (!found.has(key)) found.set(key, { at, command, titles: [], turn: 0 });
      const fault = found.get(key)!;
      fault.titles.push(title);
      // Order faults with the same time as this cluster received them. Order of discovery is not enough, because an
      // earlier cluster may have received only the later fault.
      if (previous.at === at) fault.turn = Math.max(fault.turn, previous.turn + 1);
      previous = fault;
    }
  }
  return [...found.values()]
    .sort((a, b) => a.at - b.at || a.turn - b.turn)
    .slice(-TIMELINE_FAULTS_MAX)
    .map(({ titles, turn: _, ...fault }) => (titles.length === clusters.length ? fault : { ...fault, only: titles }));
}

/** A key that identifies a command across clusters, ignoring their differing leaders and clients. */
function faultKey(command: Command): string {
  if (namesLeader(command)) return `${command.type} leader`;
  if (command.type !== 'partition') return JSON.stringify(command);
  const islands = command.groups.map((group) => group.filter((node) => !isClient(node)));
  return JSON.stringify(islands.filter((group) => group.length > 0));
}
