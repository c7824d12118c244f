import type { JournalEntry } from '#cluster/commands/commands.ts';
import type { Run } from '#cluster/setup/run.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import type { Finding } from '../job.ts';

/**
 * How a simulated continuation ends: a value is decided, any next request can be decided, or the outcome is still open.
 * Stored in place of a check name.
 */
type FutureEnd = 'decided' | 'free' | 'open';

export function futureFinding(cluster: InlineCluster, end: FutureEnd, slot: number, value: string): Finding {
  const { header, journal } = cluster.run();
  const { seq } = cluster.scheduler.log;
  return {
    violation: { check: end, slot, text: value, events: [] },
    run: { header, journal },
    end: { at: cluster.now, seq },
    seed: null,
    size: { nodes: header.nodes.length, commands: journal.length, packets: 0, events: seq },
    before: null,
    scenario: null,
  };
}

/** Counts the deliveries, timeouts, requests and restarts that the finding adds to `from`. */
export function stepsOf({ run }: Finding, from: Pick<Run, 'journal'>): number {
  const isStep = ({ command, refused }: JournalEntry): boolean => {
    if (refused === true || (command.type === 'packet' && command.action !== 'deliver')) return false;
    return ['packet', 'fire', 'request', 'propose', 'restart'].includes(command.type);
  };
  return run.journal.slice(from.journal.length).filter(isStep).length;
}
