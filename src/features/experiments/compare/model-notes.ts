/** Notes on how far a result holds for real systems. They follow from the clusters' set-up alone. */
import type { RunHeader } from '#cluster/setup/run.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { systems } from '#protocols/systems.ts';
import type { ClientConfig } from '#protocols/log-service/client/config.ts';
import type { TitledHeader } from './fairness.ts';

/** Says in one line what the model leaves out. */
export function modelLine(clusters: readonly TitledHeader[]): string {
  const withTcp = clusters.filter(({ header }) => header.transport === 'tcp').length;
  const resends = withTcp === clusters.length ? '' : withTcp === 0 ? 'TCP, ' : 'TCP in some clusters, ';
  return `The model leaves out ${resends}congestion, processor time, and bandwidth and disk time unless set as faults.`;
}

/** A title may occur several times, once for each point of a sweep. */
export function setupNotes(clusters: readonly TitledHeader[]): string[] {
  const note = (applies: (header: RunHeader) => boolean, text: string): string[] => {
    const titles = new Set(clusters.filter(({ header }) => applies(header)).map(({ title }) => title));
    return titles.size === 0 ? [] : [`${listText([...titles])}: ${text}`];
  };
  return [
    ...systems.flatMap(({ name, title, protocol, timers, beyondTimers }) =>
      note(
        (one) => one.protocol === protocol && one.presets?.timers === timers && one.presets.like === undefined,
        `"timers: ${timers}" sets only the timers. ${title} also ${beyondTimers}: use "like: ${name}" to predict it.`,
      ),
    ),
    ...note(
      readsLocally,
      'local reads are answered without a quorum and can be stale, so an outage can look shorter than it is for writes.',
    ),
  ];
}

function readsLocally({ config, clients, script = [] }: RunHeader): boolean {
  const changes = script.flatMap(({ command }) => (command.type === 'configure' ? [command.config] : []));
  let current = config as ClientConfig;
  return [{}, ...changes].some((change: Partial<ClientConfig>) => {
    current = { ...current, ...change, load: { ...current.load, ...change.load } };
    return clients > 0 && current.reads === 'local' && current.load.sessions > 0 && current.load.reads > 0;
  });
}
