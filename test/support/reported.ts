import { RunReport } from '#session/terminal/run/report.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { withNames } from '#util/names.ts';
import { LOG_START } from './events.ts';

/** Returns what `synod run` prints for a cluster's run so far. */
export function reported(cluster: InlineCluster, options = {}): string {
  const { header, log } = cluster.scheduler;
  let text = '';
  const write = (more: string) => void (text += more);
  const report = new RunReport(header, { title: '', json: false, only: ['story'], expected: null, write, ...options });
  withNames(header.names, () => {
    report.events(log.since(LOG_START)!);
    report.end({ at: cluster.now, digest: null });
  });
  return text;
}

export function reportedJson(cluster: InlineCluster, only = ['all']) {
  const events = reported(cluster, { json: true, only })
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  return { summary: events.pop(), events };
}
