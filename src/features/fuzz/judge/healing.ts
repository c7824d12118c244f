import type { Command } from '#cluster/commands/commands.ts';
import type { Run } from '#cluster/setup/run.ts';
import { directionKey } from '#cluster/network/topology.ts';
import { CLIENT_TIMEOUT_US, programOf } from '#protocols/program/config.ts';
import { repairsAfter } from '../program/faults.ts';

export function commandsOf({ journal }: Run): Command[] {
  return journal.flatMap(({ command, refused }) => (refused || command.type === 'output' ? [] : command));
}

/** Returns the commands that end a run's faults, except for restarts. */
export function repairsOf(run: Run): Command[] {
  const given = commandsOf(run);
  const cut = new Set<number>();
  for (const command of given) {
    if (command.type !== 'cut' && command.type !== 'mend') continue;
    if (command.links === undefined) cut.clear();
    for (const { from, to } of command.links ?? [])
      cut[command.type === 'cut' ? 'add' : 'delete'](directionKey(from, to));
  }
  return repairsAfter(given, run.header.nodes).filter(({ type }) => type !== 'mend' || cut.size > 0);
}

/** Returns the command that starts the usual clients, unless they run. An aimed run's are idle or impatient. */
export function usualClients(run: Run): Command[] {
  if (run.header.clients === 0) return [];
  const { load, clientTimeout } = programOf(run.header)!;
  const areUsual = load.sessions > 0 && clientTimeout === CLIENT_TIMEOUT_US;
  if (areUsual || run.journal.some(({ command }) => command.type === 'configure')) return [];
  return [{ type: 'configure', config: { clientTimeout: CLIENT_TIMEOUT_US, load: { ...load, sessions: 1 } } }];
}
