/** Predicts a case on virtual time, from a scenario that a user could write and with the figures that a user sees. */
import { ComparedCluster } from '../../../src/experiments/compare/run/cluster.ts';
import { parseScenario } from '../../../src/scenario/parse.ts';
import { scenarioRun } from '../../../src/scenario/start.ts';
import { median } from '../row.ts';
import type { Case, System } from './cases.ts';

const MS = 1_000;
const S = 1_000_000;
/** As in a real trial, clients start once there is a leader, and warm up before the measurement. */
const LOAD_AT = 5 * S;
const BEGIN_AT = 8.5 * S;

/** Returns the median over the first `seeds` seeds. */
export function predict(one: Case, system: System, seeds: number): number {
  const scenario = parseScenario(JSON.stringify(scenarioOf(one, system)), one.title);
  return median(
    Array.from({ length: seeds }, (_, i) =>
      measure(one, new ComparedCluster(scenarioRun(scenario, i + 1), { checks: false })),
    ),
  );
}

export function runOf(one: Case, system: System, seed: number): ComparedCluster {
  const scenario = parseScenario(JSON.stringify(scenarioOf(one, system)), one.title);
  const run = new ComparedCluster(scenarioRun(scenario, seed), { checks: false });
  measure(one, run);
  return run;
}

function scenarioOf(one: Case, system: System): object {
  const load = { sessions: 0, pause: one.pauseMs * MS, transactions: 0, reads: 0, swaps: 0 };
  const all = Array.from({ length: one.servers }, (_, i) => `n${i + 1}`);
  const faults = {
    kill: { type: 'crash', node: 'leader' },
    freeze: { type: 'fault', node: 'leader', fault: 'freeze', settings: { duration: '60 s' } },
    cut: { type: 'partition', groups: [['leader'], all] },
    region: { type: 'fail-region', region: 'leader', power: true },
  };
  return {
    synod: 1,
    title: one.title,
    like: system,
    nodes: one.servers,
    clients: one.clients,
    ...(one.fault === 'region' && { regions: 'three-continents' }),
    config: { ...timersOf(one, system), clientTimeout: one.clientTimeoutS * S, load },
    network: { latency: `${one.delayMs} ms` },
    commands: [
      { at: LOAD_AT, type: 'configure', config: { load: { sessions: 1 } } },
      { at: BEGIN_AT, type: 'network', settings: { loss: one.loss } },
      ...(one.fault ? [{ at: BEGIN_AT, ...faults[one.fault] }] : []),
      ...(one.healAfterS ? [{ at: BEGIN_AT + one.healAfterS * S, type: 'partition', groups: [all] }] : []),
    ],
  };
}

function timersOf({ timers }: Case, system: System): object {
  if (timers === undefined) return {};
  const { etcd, zookeeper } = timers;
  if (system === 'etcd')
    return { heartbeat: etcd['heartbeat-interval'] * MS, electionMin: etcd['election-timeout'] * MS };
  const tick = zookeeper.tickTime * MS;
  return { heartbeat: tick / 2, syncLimit: zookeeper.syncLimit * tick, initLimit: zookeeper.initLimit * tick };
}

function measure(one: Case, run: ComparedCluster): number {
  run.runUntil(BEGIN_AT);
  const before = run.measured();
  let after = before;
  for (let second = 1; second <= one.seconds; second++) {
    run.runUntil(BEGIN_AT + second * S);
    after = run.measured();
    const { failover } = after.service;
    if (one.measure === 'failover' && failover?.open === false && failover.from >= BEGIN_AT) return failover.us / S;
  }
  const refusal = run.cluster.scheduler.journal.find(({ refused }) => refused !== undefined)?.refused;
  if (refusal !== undefined) throw new Error(`${one.title}: ${refusal}`);
  switch (one.measure) {
    case 'failover':
      return Infinity;
    case 'leaders':
      return after.elections! - before.elections!;
    case 'latency':
      return after.service.latency!.median / MS;
    case 'writes':
      return after.service.answered - before.service.answered;
  }
}
