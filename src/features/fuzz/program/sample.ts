/** Draws a program's fuzz runs. Its timeouts are unknown, so faults are timed from a fault-free trial run. */
import { countAnswers } from '#cluster/checks/linearizability/answered.ts';
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { messagesToSynod } from '#protocols/program/journal.ts';
import { createRandom, nextFloat, nextInteger, nextItem } from '#util/random.ts';
import type { FuzzRequest } from '../job.ts';
import { proposedValue } from '../judge/decisions.ts';
import { withScript } from '../shrink/commands.ts';
import { LIVENESS, NO_EXCEPTION } from '../checks.ts';
import type { ExecutedRun } from '../execute.ts';
import type { FuzzRun } from '../run.ts';
import { sampleAimedRun } from './aimed/sample.ts';
import { sampleFocusedRun } from './aimed/focused.ts';
import { profileOf } from './aimed/traffic.ts';
import { repairOf, strikes } from './faults.ts';
import { lockStepHeader } from './header.ts';
import { sampleContest } from './phases/sample.ts';
import { hasClients } from './target.ts';
import type { MeasuredTiming } from './timing.ts';

export const PROGRAM_NODES_DEFAULT = 3;
const SEED_FUZZ = 0xf023;
const SEED_AIMED = 0xa13e;
/** The share of an aimed plan's runs that strike at random. */
const BASIC_SHARE = 0.08;
/** One run in so many is not aimed at the phases. A store also has bugs that only its replies show. */
const OTHER_EVERY = { store: 2, clientless: 15 };
const FAULTS_MAX = 6;
const SECOND = 1_000_000;
/**
 * The time scales from which a program's fault timing is chosen. They are far apart, so that a small edit of the
 * program does not change the run that a seed produces.
 */
const TIME_SCALES_US = [0.25, 0.5, 1, 2, 4, 8, 16].map((seconds) => seconds * SECOND);
/** Likewise for one round of replication. The shortest is the network's longest round trip. */
const ROUND_TRIPS_US = [10_000, 30_000, 100_000, 300_000, SECOND];

/** The fault-free run. It always checks liveness and exceptions: a program that fails here is not worth fuzzing. */
export function trialRun({ program, nodes = PROGRAM_NODES_DEFAULT, only, plan }: FuzzRequest): FuzzRun {
  return {
    header: lockStepHeader(program!, { nodes, seed: 1 }),
    until: 0,
    ...(plan === 'full' && { recovery: { faults: [] } }),
    liveness: null,
    ...(only && { only: [...only, LIVENESS, NO_EXCEPTION] }),
  };
}

export function timingOf({ run, events, firstSuccessAt = 0 }: ExecutedRun): MeasuredTiming {
  const scaleFor = (us: number): number => TIME_SCALES_US.find((scale) => 1.5 * scale >= us) ?? TIME_SCALES_US.at(-1)!;
  const usual = scaleFor(firstSuccessAt);
  let slow = 2 * usual;
  for (const { type, after } of messagesToSynod(run))
    if (type === 'set_timer' && typeof after === 'number') slow = Math.max(slow, Math.floor(after) * 1000);
  const all = [...events()];
  const waits = historyOf(all)
    .calls.filter((call) => countAnswers([call]).succeeded > 0)
    .map(({ at }) => at!.returned! - at!.invoked)
    .sort((a, b) => a - b);
  const wait = waits[Math.floor(waits.length / 2)] ?? 0;
  const roundTrip = ROUND_TRIPS_US.find((trip) => 2.5 * trip >= wait) ?? ROUND_TRIPS_US.at(-1)!;
  return { usual, slow: scaleFor(slow), roundTrip, traffic: profileOf(all, run.header.nodes.length, firstSuccessAt) };
}

/** Draws a seed's run. @param turn counts the runs, if their seeds do not */
export function sampleProgramRun(request: FuzzRequest, timing: MeasuredTiming, seed: number, turn = seed): FuzzRun {
  const fuzzed =
    sampleFocusedRun(request, timing, seed, turn) ??
    samplePhases(request, timing, seed, turn) ??
    sampleFaults(request, timing, seed);
  return request.plan === 'full' ? { ...fuzzed, recovery: { faults: request.program!.faults } } : fuzzed;
}

/** Returns null if this turn belongs to the schedules of a store. */
function samplePhases(request: FuzzRequest, timing: MeasuredTiming, seed: number, turn: number): FuzzRun | null {
  const { plan = 'basic', program } = request;
  const isStore = hasClients(program!);
  const every = OTHER_EVERY[isStore ? 'store' : 'clientless'];
  const fits = !isStore || (timing.traffic.isLabelled && program!.faults.length > 0);
  if (plan !== 'basic' && fits && (turn + 1) % every > 0)
    return sampleContest(request, timing, seed, turn - Math.floor(turn / every));
  return isStore ? null : sampleBasicRun(request, timing, seed);
}

function sampleFaults(request: FuzzRequest, timing: MeasuredTiming, seed: number): FuzzRun {
  const { plan = 'basic', program } = request;
  const random = createRandom(seed, SEED_AIMED);
  if (plan === 'basic' || program!.faults.length === 0 || nextFloat(random) < BASIC_SHARE)
    return sampleBasicRun(request, timing, seed);
  const { usual, slow, roundTrip, traffic } = timing;
  // A program whose first leader needs no election shows its timeout only in its timers.
  const timeout = usual === TIME_SCALES_US[0] && nextFloat(random) < 0.5 ? slow / 2 : usual;
  return sampleAimedRun(random, request, { pace: { timeout, roundTrip }, traffic }, seed);
}

/** Draws a run with a few, possibly overlapping faults. Its `until` is the end of the last fault. */
function sampleBasicRun({ program, nodes: given, only }: FuzzRequest, timing: MeasuredTiming, seed: number): FuzzRun {
  const { faults, instances = 0 } = program!;
  const random = createRandom(seed, SEED_FUZZ);
  const pace = nextFloat(random) < 0.75 ? timing.usual : timing.slow;
  const count = nextFloat(random) < 0.8 ? PROGRAM_NODES_DEFAULT : 5;
  const load = { pause: pace / nextItem(random, [2, 5, 10]), keys: nextInteger(random, 1, 3) };
  const header = lockStepHeader(program!, { nodes: given ?? count, seed, config: { load } });
  const { nodes } = header;
  // Swarm testing, as in the basic plan.
  const swarm = faults.filter(() => nextFloat(random) < 0.5);
  const span = (): number => (pace / 50) * nextInteger(random, 1, nextItem(random, [10, 100, 200]));
  const script: TimedCommand[] = [];
  let at = nextFloat(random) < 0.2 ? 0 : 2 * pace;
  for (let left = faults.length === 0 ? 0 : nextInteger(random, 1, FAULTS_MAX); left > 0; left--) {
    at += span();
    const end = at + span();
    const strike = strikes[nextItem(random, swarm.length > 0 ? swarm : faults)];
    for (const one of strike({ random, nodes, node: nextItem(random, nodes), pace })) {
      const repair = repairOf(one, nodes);
      script.push({ at, command: one }, ...(repair === null ? [] : [{ at: end, command: repair }]));
    }
  }
  // Rivals propose around each fault and repair, some of them a few messages ahead of it.
  for (const [i, time] of (instances > 0 ? [at, ...script.map((one) => one.at)] : [])
    .flatMap((one) => [one, one])
    .entries()) {
    const [node, slot] = [nextItem(random, nodes), Math.min(instances, 1 + Math.floor(i / 6))];
    const early = nextInteger(random, -timing.roundTrip, 2 * timing.roundTrip);
    script.push({ at: Math.max(0, time - early), command: { type: 'propose', node, slot, value: proposedValue(i) } });
  }
  script.sort((a, b) => a.at - b.at);
  return withScript({ header, until: script.at(-1)?.at ?? 4 * pace, liveness: null, ...(only && { only }) }, script);
}
