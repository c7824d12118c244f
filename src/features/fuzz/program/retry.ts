/** Prepares a finding's run for a retry with the edited program. */
import type { Run } from '#cluster/setup/run.ts';
import { RTO_MAX_US } from '#cluster/network/tcp/stream.ts';
import { programOf } from '#protocols/program/config.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { commandsOf, repairsOf, usualClients } from '../judge/healing.ts';
import type { ExecutedRun } from '../execute.ts';

const SECOND = 1_000_000;
/** An aimed run's clients pause for a quarter of a timeout, so this allows for several elections. */
const HEALED_PAUSES = 24;
/** Several retries of a proposer whose timer takes seconds. `synod run` blames an open proposal only after a minute. */
const DECISION_S = { safety: 50, liveness: 120 };
/** The course allows 5 s for a lab's election. A solution that waits for each lost call needs longer. */
export const ELECTION_PATIENCE_S = 15;

/**
 * Returns the run and its end, µs. It lasts a few seconds longer, because an edit shifts the timing. An aimed run may
 * have no request left, and could never pass, so it also heals and gets clients. A run without clients heals, and
 * gets the time for an election or a decision.
 */
export function retryOf({ run, end, live }: ExecutedRun): { run: Run; until: number } {
  const { header, journal } = run;
  const config = programOf(header)!;
  const at = (Math.ceil(end.at / SECOND) + 3) * SECOND;
  const clients = usualClients(run);
  if (header.clients > 0 && clients.length === 0) return { run, until: at };
  const [given, repairs] = [commandsOf(run), repairsOf(run)];
  for (const node of header.nodes) {
    const last = given.findLast((one) => (one.type === 'crash' || one.type === 'restart') && one.node === node);
    if (last?.type === 'crash') repairs.push({ type: 'restart', node, disk: 'kept' });
  }
  // A proposal dies with its server, so the run may have none left.
  const asked = given.findLast((one) => one.type === 'propose');
  if (asked) clients.push({ ...asked, value: 'again' });
  const healing = [...repairs, ...clients].map((command) => ({ at, seq: end.seq, command }));
  const decision = DECISION_S[live === false ? 'liveness' : 'safety'];
  const seconds = header.clients > 0 ? 3 : goLabOf(config.command) ? ELECTION_PATIENCE_S : decision;
  const pause = header.clients > 0 ? config.load.pause : 0;
  // A healed connection can stay silent for as long as it was cut.
  const silence = header.transport === 'tcp' && repairs.length > 0 ? Math.min(at, RTO_MAX_US) : 0;
  const until = at + silence + Math.max(seconds * SECOND, HEALED_PAUSES * pause);
  return { run: { header, journal: [...journal, ...healing] }, until };
}
