/** Shrinks a finding in a user's program. Its runs cost more, and it has no settings to simplify. */
import { programClients } from '#cluster/setup/program.ts';
import { programOf } from '#protocols/program/config.ts';
import type { FailingRun } from '../finding.ts';
import type { FuzzRun } from '../fuzz-run.ts';
import { PROGRAM_NODES_DEFAULT } from '../program/sample.ts';
import { withoutServerCandidates } from './clusters.ts';
import { removals, withScript } from './commands.ts';
import { simplerScript } from './settings.ts';
import { simplifying, type ShrinkBudget } from './shrink.ts';
import { timed } from './times.ts';
import { contestSteps } from './turns.ts';

const EXECUTIONS_MAX = 150;
const OTHER_SEEDS = 12;
const AIMED_SEEDS = 30;
const ROUND_US = 100_000;

type Candidates = Generator<FuzzRun, void, FailingRun | null>;

export function* shrinkingProgram(
  given: FailingRun,
  how: Pick<ShrinkBudget, 'execute' | 'allows'>,
): Generator<void, FailingRun> {
  // Events are not limited, because removing a fault lets more operations complete.
  const budget = { left: EXECUTIONS_MAX, events: Infinity, ...how };
  const { aim, contest } = given.fuzzed;
  const aiming = () => (contest ? simplifying(given, contestSteps, { ...budget }) : shortestAimed(given, how));
  const found = aim ? scripted(yield* aiming()) : given;
  return yield* simplifying(
    found,
    [truncation, removals, fewerServers, otherSeeds, simplerScript, shorterGaps],
    budget,
  );
}

/**
 * Lets the driver try other seeds in less time. An aimed fault misses once an earlier one is removed, so a script alone
 * rarely loses the schedules that came before the decisive one.
 */
function* shortestAimed(given: FailingRun, how: Pick<ShrinkBudget, 'execute' | 'allows'>): Generator<void, FailingRun> {
  let best = given;
  for (let seed = 1; seed <= AIMED_SEEDS && how.allows(given.fuzzed); seed++) {
    const { header, aim, cheaperAim = aim! } = best.fuzzed;
    const { end, healedAt = end.at } = best.executed;
    const { load, ...config } = programOf(header)!;
    const quiet = { ...header, seed, config: { ...config, load: { ...load, sessions: 0 } } };
    const same = { ...best.fuzzed, aim: cheaperAim, header: quiet, until: Math.min(end.at, healedAt) };
    const small = withFewestServers({ ...same, until: 2 * same.until });
    const isSmaller = seed % 3 > 0 && small.header.nodes.length < header.nodes.length && how.allows(small);
    const fuzzed = isSmaller ? small : same;
    const executed = yield* how.execute(fuzzed);
    const { violation } = executed;
    if (violation?.check === given.violation.check && (isSmaller || executed.end.seq < end.seq))
      best = { fuzzed, executed, violation };
  }
  return best;
}

/** Turns the driver's commands into a script that gives the same run. */
export function scripted(found: FailingRun): FailingRun {
  const { aim: _, ...fuzzed } = found.fuzzed;
  const { run, end, healedAt: until = end.at + 1 } = found.executed;
  const script = run.journal.flatMap(({ at, command }) =>
    command.type !== 'output' && at < until ? { at, command } : [],
  );
  return { ...found, fuzzed: withScript({ ...fuzzed, until }, script) };
}

function withFewestServers(fuzzed: FuzzRun): FuzzRun {
  while (fuzzed.header.nodes.length > PROGRAM_NODES_DEFAULT) fuzzed = withoutServer(fuzzed, fuzzed.header.nodes.length);
  return fuzzed;
}

function* truncation({ fuzzed, executed: { end } }: FailingRun): Candidates {
  const until = (Math.floor(end.at / ROUND_US) + 1) * ROUND_US;
  const script = timed(fuzzed).filter(({ at }) => at <= end.at);
  if (until < fuzzed.until) yield withScript({ ...fuzzed, until }, script);
}

/** Removes a server but keeps one client per server, so that the leader always gets requests. */
function withoutServer(fuzzed: FuzzRun, node: number): FuzzRun {
  const smaller = withoutServerCandidates(fuzzed, node).at(-1)!;
  return {
    ...smaller,
    header: { ...smaller.header, clients: smaller.header.clients && programClients(smaller.header.nodes.length) },
  };
}

function* fewerServers({ fuzzed }: FailingRun): Candidates {
  for (let node = fuzzed.header.nodes.length; node >= 1 && fuzzed.header.nodes.length > 1; node--)
    fuzzed = (yield withoutServer(fuzzed, node))?.fuzzed ?? fuzzed;
}

/** Retries a smaller cluster with other seeds, because removing a server changes every race. */
function* otherSeeds({ fuzzed }: FailingRun): Candidates {
  if (fuzzed.header.nodes.length <= PROGRAM_NODES_DEFAULT) return;
  fuzzed = withFewestServers(fuzzed);
  for (let seed = 1; seed <= OTHER_SEEDS; seed++)
    if ((yield { ...fuzzed, header: { ...fuzzed.header, seed } }) !== null) return;
}

function* shorterGaps({ fuzzed }: FailingRun): Candidates {
  for (let i = 0; i <= timed(fuzzed).length; i++) {
    const script = timed(fuzzed);
    const [from, to] = [script[i - 1]?.at ?? 0, script[i]?.at ?? fuzzed.until];
    if (to - from < 4 * ROUND_US) continue;
    const gain = to - Math.round((from + to) / 2 / ROUND_US) * ROUND_US;
    const earlier = script.map((one, j) => (j < i ? one : { ...one, at: one.at - gain }));
    fuzzed = (yield withScript({ ...fuzzed, until: fuzzed.until - gain }, earlier))?.fuzzed ?? fuzzed;
  }
}
