import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { RunHeader } from '#cluster/setup/run.ts';
import { ThreadCluster, type ThreadClusterOptions } from '#cluster/threads/thread-cluster.ts';
import { realWorkers } from './workers.ts';

export function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-threads-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export interface StartedCluster {
  readonly cluster: ThreadCluster;
  readonly directory: string;
  readonly problems: { readonly title: string; readonly detail: string }[];
}

/** Starts a threaded cluster, by default paused, at maximum speed and unobserved. */
export async function startCluster(
  header: RunHeader,
  options: Partial<ThreadClusterOptions> = {},
): Promise<StartedCluster> {
  const directory = options.directory ?? join(scratch(), 'run');
  const cluster = await ThreadCluster.start({
    header,
    run: 1,
    directory,
    workers: realWorkers,
    playback: { playing: false, speed: 'max' },
    observe: false,
    ...options,
  });
  onTestFinished(() => cluster.close());
  const problems: StartedCluster['problems'] = [];
  cluster.onProblem = (problem) => problems.push(problem);
  return { cluster, directory, problems };
}
