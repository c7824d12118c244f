/** A round without clients, for a lab that may only elect so far: each leader is isolated, and must be replaced. */
import { programExactness, programHeader } from '#cluster/setup/program.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { courseLimits } from '#protocols/program/go-lab/course.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { LIVENESS } from '../checks.ts';
import { differenceText } from '../program/fuzzer.ts';
import { ELECTION_PATIENCE_S } from '../program/retry.ts';
import type { JobUpdate } from '#features/search/job.ts';
import { callsIn, termsIn } from './go-lab-output.ts';
import { RealTimeRun } from './real-time-run.ts';
import { ALIVE, factsOf, findingAsIs } from './round.ts';
import type { RoundResult, TestClock, TestRound } from './test.ts';

const LOOK_MS = 50;
const IDLE_S = 2;
/** On a slow network, candidates of the same term compete more often. */
const SLOW = completeNetwork({ latency: { distribution: 'uniform', min: 1000, max: 60_000 } });

export function* electionRound(
  programs: Programs,
  clock: TestClock,
  round: TestRound,
): Generator<JobUpdate, RoundResult> {
  const { request, seed, number, deadline } = round;
  const {
    mode,
    program: { command, firstName, faults },
    nodes = number % 4 === 3 ? 5 : 3,
  } = request;
  const isSlow = number > 0 && faults.includes('latency');
  const header = programHeader({ command, firstName, mode, nodes, seed, clients: 0, ...(isSlow && { network: SLOW }) });
  const run = new RealTimeRun(header, programs, mode === 'lock-step' ? virtualClock() : clock);
  const { cluster } = run;
  const isLate = (): boolean => clock.now() >= deadline;
  const warnings: Record<string, string> = {};

  /** Returns the only leader among the servers, as soon as there is one; null if the wait ends first. */
  function* leaderOf(servers: readonly NodeId[]): Generator<JobUpdate, NodeId | null> {
    const begun = cluster.now;
    const end = begun + ELECTION_PATIENCE_S * 1e6;
    do {
      run.play(LOOK_MS);
      const leaders = run.leaders().filter((node) => servers.includes(node));
      if (leaders.length === 1 && run.found === null) return leaders[0]!;
      if (!isSlow && cluster.now - begun > courseLimits.electionSeconds * 1e6)
        warnings['slow election'] =
          `An election took more than the ${courseLimits.electionSeconds} s that the course allows.`;
      yield ALIVE;
    } while (run.found === null && cluster.now < end && !isLate());
    return null;
  }

  try {
    let leader = yield* leaderOf(header.nodes);
    if (leader !== null && number === 0) {
      Object.assign(warnings, idleWarnings(run));
      if (run.found === null) leader = yield* leaderOf(header.nodes);
    }
    let [when, doubt] = ['the start', ''];
    const isolations = nodes < 3 || !faults.includes('partition') ? 0 : mode === 'lock-step' ? 3 : 1;
    for (let i = 0; i < isolations && leader !== null && doubt === ''; i++) {
      const isolated: NodeId = leader;
      const others = header.nodes.filter((node) => node !== isolated);
      cluster.command({ type: 'partition', groups: [[isolated], others] });
      if ((yield* leaderOf(others)) === null)
        doubt = `no leader replaced the isolated ${nameOf(isolated)} within ${ELECTION_PATIENCE_S} s`;
      if (run.found !== null) break;
      cluster.command({ type: 'partition', groups: [[...header.nodes]] });
      when = 'a partition had healed';
      leader = yield* leaderOf(header.nodes);
    }
    const executed = run.judged();
    const facts = factsOf(executed);
    const labWarnings = { ...facts.labWarnings, ...warnings };
    const exactness = programExactness(executed.run);
    if (exactness.state === 'differs') return { state: 'differs', text: differenceText(exactness) };
    if (executed.violation === null && isLate()) return { state: 'late' };
    if (executed.violation === null && leader !== null) return { state: 'passed', text: doubt, ...facts, labWarnings };
    const who = run.leaders().map(nameOf).join(' and ') || 'no server';
    const text = `${who} reported leading ${ELECTION_PATIENCE_S} s after ${when}`;
    yield findingAsIs(
      executed,
      executed.violation ?? { check: LIVENESS, slot: 0, text, events: [executed.end.seq - 1] },
      seed,
    );
    return { state: 'failed', ...facts, labWarnings };
  } finally {
    cluster.close();
  }
}

/** Leaves a cluster alone after its first election, and returns by topic what the course would object to. */
function idleWarnings(run: RealTimeRun): Record<string, string> {
  const { cluster } = run;
  const { scheduler } = cluster;
  const peers = scheduler.header.nodes.length;
  const electionCalls = callsIn(scheduler.journal);
  const [begun, term] = [cluster.now, Math.max(...termsIn(scheduler))];
  run.play(IDLE_S * 1000);
  if (run.found !== null) return {};
  const rate = Math.round((callsIn(scheduler.journal) - electionCalls) / ((cluster.now - begun) / 1e6));
  const terms = termsIn(scheduler);
  // The course's limits are for two followers.
  const scale = Math.max(1, (peers - 1) / 2);
  return {
    ...(electionCalls > scale * courseLimits.electionCalls && {
      'election calls': `${peers} peers needed ${electionCalls} calls for their first election. The course allows ${courseLimits.electionCalls} for 3 peers.`,
    }),
    ...(rate > scale * courseLimits.idleCallsPerSecond && {
      'idle calls': `${peers} idle peers made ${rate} calls a second. The course allows ${courseLimits.idleCallsPerSecond} for 3 peers.`,
    }),
    ...(terms.some((one) => one !== term) && {
      terms: `${IDLE_S} s after the election of term ${term}, without a fault, the terms were ${terms.join(', ')}. The course expects one lasting term.`,
    }),
  };
}

function virtualClock(): TestClock {
  let now = 0;
  return { now: () => now, sleep: (ms) => void (now += ms) };
}
