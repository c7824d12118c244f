/** The rule that every server commits a new entry in time. */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import { isWritten } from '#cluster/checks/incident/no-service.ts';
import { clientsOf } from '#cluster/setup/run.ts';
import { longestRoundTrip } from '#cluster/setup/timer-presets.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { latencyText } from '#util/format.ts';
import { commandsOf } from './healing.ts';
import type { JudgedRun } from './judged-run.ts';
import { lateText } from '#protocols/program/stored-text.ts';
import { briefWait, notRecovered } from './recovery.ts';
import { FIRST_PROBE_US, type AgreementRule } from '#protocols/program/rules.ts';
import { loopText, Standstills } from './standstills.ts';

const LOOK_US = 100_000;
const RETRY_US = 1_000_000;
/** The time for the clients' last requests to reach a log. */
const DRAIN_US = 300_000;
/** A key that no other request uses. It tells a lab's adapter that the peer is being timed (`probeKey`). */
const KEY = '9';

/**
 * Waits until every server of a cluster that has just healed commits a new entry.
 * @param onOverdue is called while that takes unusually long
 * @returns the violation if it takes too long; null if it does not, or if the run ends first
 */
export function* lateAgreement(
  run: JudgedRun,
  { withinUs, source }: AgreementRule,
  onOverdue?: () => void,
): Generator<void, Violation | null> {
  const { cluster, nodes } = run;
  const [wanted, standstills] = [run.highestCommit + 1, new Standstills(run)];
  // Healing cannot end a freeze.
  const frozen = commandsOf(cluster.scheduler).map(
    (one) => (one.type === 'fault' && Number(one.settings.duration)) || 0,
  );
  let since = cluster.now + Math.max(0, ...frozen) + FIRST_PROBE_US;
  const looping = () => cluster.now >= since && standstills.looping();
  for (let due = since; cluster.now < since + withinUs && !looping();) {
    run.restart();
    if (!(yield* run.advance(LOOK_US)) || run.behind(wanted).length === 0) return null;
    if (cluster.isStarting) since = Math.max(since, cluster.now);
    if (cluster.now >= since + briefWait(run)) onOverdue?.();
    if (cluster.now < due) continue;
    // The usual clients may be slow, or still wait for a request that was lost.
    due = cluster.now + RETRY_US;
    for (const server of nodes) probe(run, server);
  }
  const loop = looping();
  const trip = latencyText(longestRoundTrip(cluster.scheduler.header.network));
  const circumstances = `There was no fault from ${secondsText(since)} on. A round trip took about ${trip}.`;
  return lateServer(run, wanted, since, [circumstances, ...(loop ? [loopText(loop)] : []), source]);
}

/**
 * Stops the clients of a healthy cluster, and waits until every server commits one last entry. Under load, a server
 * that always stays an entry behind would pass.
 * @returns as `lateAgreement` does, and null after an election, which may leave the entry uncommitted
 */
export function* lateLastEntry(run: JudgedRun, { withinUs, source }: AgreementRule): Generator<void, Violation | null> {
  const { cluster, nodes, config } = run;
  const facts = cluster.reported!;
  const term = facts.highestTerm;
  const leader = nodes.find(
    (node) => facts.servers.get(node)?.role === 'leader' && facts.servers.get(node)!.term === term,
  );
  if (leader === undefined) return null;
  cluster.command({ type: 'configure', config: { clientTimeout: withinUs, load: { ...config.load, sessions: 0 } } });
  for (const end = cluster.now + DRAIN_US; cluster.now < end;) if (!(yield* run.advance(LOOK_US))) return null;
  const [from, since] = [run.calls.length, cluster.now];
  const wanted = (): number => run.highestCommit + (run.calls.slice(from).some(isWritten) ? 0 : 1);
  probe(run, leader);
  while (run.behind(wanted()).length > 0 && facts.highestTerm === term) {
    if (cluster.now >= since + withinUs) {
      const circumstances = `The leader, ${nameOf(leader)}, got one command at ${secondsText(since)} and none after it. There was no fault.`;
      return lateServer(run, wanted(), since, [circumstances, source]);
    }
    if (!(yield* run.advance(LOOK_US))) return null;
  }
  cluster.command({ type: 'configure', config: { clientTimeout: config.clientTimeout, load: config.load } });
  return null;
}

function probe({ cluster }: JudgedRun, server: NodeId): void {
  const [node] = clientsOf(cluster.scheduler.header.clients);
  const request = { type: 'operate', operation: { type: 'put', key: KEY, value: '1' }, server };
  cluster.command({ type: 'request', node: node!, request });
}

function lateServer(run: JudgedRun, wanted: number, since: number, lines: readonly string[]): Violation {
  const [{ now }, node] = [run.cluster, run.behind(wanted)[0]!];
  const indexes = run.nodes.map((one) => `${nameOf(one)} ${run.commitOf(one)}`).join(', ');
  return notRecovered(run, node, [
    lateText(node, now - since, run.commitOf(node), wanted),
    `The highest applied indexes at ${secondsText(now)}: ${indexes}.`,
    ...lines,
  ]);
}
