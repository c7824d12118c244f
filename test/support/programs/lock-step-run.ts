/**
 * Runs a real lock-step program through crashes, partitions and a lossy network. By default each node runs twice, to
 * detect nondeterminism.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { countAnswers } from '#cluster/checks/linearizability/answered.ts';
import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import { programExactness, programHeader, programNetwork } from '#cluster/setup/program.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { startPrograms } from '#features/programs/processes/processes.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { eventsOf } from '../events.ts';
import { STATE_MS } from '../timeouts.ts';
import { programWorker } from '../threads/workers.ts';

const SECOND = 1_000_000;

export const FAULTLESS = { exactness: 'exact', isLinearizable: true, violations: [], errors: [], warnings: [] };

/** Starts a program's processes, which end with the test. */
export function programsIn(cwd: string, command: string): Programs {
  const folder = mkdtempSync(join(tmpdir(), 'synod-nodes-'));
  const programs = startPrograms({ command, cwd, folder, worker: programWorker, patienceMs: STATE_MS });
  onTestFinished(async () => {
    await programs.close();
    rmSync(folder, { recursive: true, force: true });
  });
  return programs;
}

/** Cuts off each node in turn, and crashes the next one as the partition heals. */
export function runUnderFaults(programs: Programs, seed: number, nodes = 3, twice = true) {
  const network = completeNetwork({
    ...programNetwork,
    loss: { probability: 0.02 },
    duplication: { probability: 0.05 },
  });
  const header = programHeader({ command: 'under test', mode: 'lock-step', nodes, seed, network });
  const cluster = new InlineCluster(header, { programs, twice });
  let time = 0;
  const wait = (seconds: number) => cluster.runUntil((time += seconds * SECOND));
  for (const alone of header.nodes) {
    const next = (alone % nodes) + 1;
    wait(2);
    cluster.command({ type: 'partition', groups: [[alone], header.nodes.filter((node) => node !== alone)] });
    wait(2);
    cluster.command({ type: 'partition', groups: [[...header.nodes]] });
    cluster.command({ type: 'crash', node: next, point: 'now' });
    wait(1);
    cluster.command({ type: 'restart', node: next, disk: 'kept' });
  }
  wait(3);
  cluster.refreshViews();
  cluster.close();
  const events = eventsOf(cluster.scheduler.log);
  const history = historyOf(events);
  return {
    digest: cluster.digest,
    exactness: programExactness(cluster.run()).state,
    isLinearizable: checkHistory(history).type === 'linearizable',
    violations: events.flatMap((event) => (event.type === 'violation' ? event.check : [])),
    errors: events.flatMap((event) => (event.type === 'crash' && event.error) || []),
    warnings: cluster.warnings,
    share: countAnswers(history.calls).share,
    crowns: [...cluster.views.values()].filter((view) => view.leading).length,
    committed: events.filter((event) => event.type === 'decided').length,
  };
}
