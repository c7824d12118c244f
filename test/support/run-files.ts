import { createHeader } from '#cluster/setup/run.ts';
import { runFileText, type RunFile } from '#cluster/run-file/run-file.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { scriptedRun } from './random/scripted-run.ts';

/**
 * Returns a run of three nodes on a fast network, with a proposal, a crash, a partition and a
 * restart.
 */
export function shortRunFile(seed = 7, until = 60_000_000): RunFile {
  const header = createHeader(protocolNamed('paxos'), {
    nodes: 3,
    seed,
    network: completeNetwork({ latency: { distribution: 'uniform', min: 2000, max: 9000 } }),
    client: { interval: 20_000 },
  });
  const cluster = new InlineCluster(header);
  cluster.runUntil(100_000);
  cluster.command({ type: 'propose', node: 1, value: 'heron "blue" \u2028 \ud800' });
  cluster.runUntil(300_000);
  cluster.command({ type: 'crash', node: 2, point: 'now' });
  cluster.command({ type: 'partition', groups: [[1, 3], [2]] });
  cluster.runUntil(600_000);
  cluster.command({ type: 'restart', node: 2, disk: 'kept' });
  cluster.command({ type: 'network', settings: { loss: { probability: 0.05 } } });
  cluster.command({ type: 'client', settings: { interval: 40_000 } });
  cluster.runUntil(until);
  const { log, now } = cluster.scheduler;
  return {
    title: 'A short run',
    app: '0.1.0',
    run: cluster.run(),
    end: { at: now, seq: log.seq },
    digest: log.digest,
    marks: [...log.marks],
    expect: { until: 50_000_000, list: ['never two values', 'instance 1 chosen'] },
  };
}

export const shortRunText = (): string => runFileText(shortRunFile());

export function scriptedRunFile(): RunFile {
  const { header, until } = scriptedRun(3, 8);
  const cluster = new InlineCluster(header);
  cluster.runUntil(until / 2);
  const { log, now } = cluster.scheduler;
  const end = { at: now, seq: log.seq };
  return { title: 'Half-way', app: '0.1.0', run: cluster.run(), end, digest: log.digest, marks: [], expect: null };
}
