import { secondsText } from '../../check/incident/incident.ts';
import { clientsOf } from '../../engine/cluster/run.ts';
import type { Violation } from '../../kit/proofs/checker.ts';
import { nameOf } from '../../kit/protocol.ts';
import { commandsOf } from './healing.ts';
import type { JudgedRun } from './judged-run.ts';
import { notRecovered } from './recovery.ts';
import type { ProgramRules } from './rules.ts';

const LOOK_US = 100_000;
const RETRY_US = 1_000_000;
/** A key that no other request uses. */
const KEY = '9';

/**
 * Waits until every server of a cluster that has just healed commits a new entry.
 * @returns the violation if that takes too long; null if it does not, or if the run ends first
 */
export function* lateAgreement(
  run: JudgedRun,
  { withinUs, source }: NonNullable<ProgramRules['agreement']>,
): Generator<void, Violation | null> {
  const { cluster, nodes } = run;
  const wanted = run.highestCommit + 1;
  const behind = () => nodes.filter((node) => run.commitOf(node) < wanted);
  // Healing cannot end a freeze.
  const frozen = commandsOf(cluster.scheduler).map(
    (one) => (one.type === 'fault' && Number(one.settings.duration)) || 0,
  );
  let since = cluster.now + Math.max(0, ...frozen);
  for (let asked = cluster.now; cluster.now < since + withinUs;) {
    run.restart();
    if (!(yield* run.advance(LOOK_US)) || behind().length === 0) return null;
    if (cluster.isStarting) since = cluster.now;
    if (cluster.now < asked + RETRY_US) continue;
    // The usual clients may be slow, or still wait for a request that was lost.
    asked = cluster.now;
    const request = { type: 'operate', operation: { type: 'put', key: KEY, value: '1' } };
    for (const node of clientsOf(cluster.scheduler.header.clients)) cluster.command({ type: 'request', node, request });
  }
  const node = behind().sort((a, b) => run.commitOf(a) - run.commitOf(b))[0]!;
  const indexes = nodes.map((one) => `${nameOf(one)} ${run.commitOf(one)}`).join(', ');
  return notRecovered(run, node, [
    `${nameOf(node)} did not catch up in ${withinUs / 1e6} s: it had applied up to index ${run.commitOf(node)}, and needed index ${wanted}.`,
    `There was no fault from ${secondsText(since)} on. The highest applied indexes at ${secondsText(cluster.now)}: ${indexes}.`,
    source,
  ]);
}
