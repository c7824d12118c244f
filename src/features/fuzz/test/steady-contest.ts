/**
 * Rivals on a network with a constant latency. Random latency ends a duel by luck, so the other rounds pass a proposer
 * that never backs off. Safety does not depend on a duel ending, so this is only a warning.
 */
import { completeNetwork } from '#cluster/network/settings.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { ExecutedRun } from '../execute.ts';
import type { FailingRun } from '../finding.ts';
import { proposedValue } from '../judge/decisions.ts';
import { sendingsIn } from '../judge/flood.ts';
import type { ProgramFuzzer } from '../program/fuzzer.ts';
import { lockStepHeader } from '../program/header.ts';
import { PROGRAM_NODES_DEFAULT } from '../program/sample.ts';
import type { FuzzRun } from '../run.ts';
import { withScript } from '../shrink/commands.ts';
import type { TestRequest } from './test.ts';

/** The longest latency of the other rounds, so the program's timeouts suit it. */
const LATENCY_MS = 5;
/** Two round trips. */
const ATTEMPT_MS = 4 * LATENCY_MS;
const LENGTH_MS = 300 * LATENCY_MS;
/** The time between the rivals' requests. Each lets the next prepare arrive at another point of a ballot. */
const GAPS_MS = [7, 2, 12];
const RIVALS_MAX = 3;
/** So many lost attempts of each of two rivals are no bad luck. */
const ATTEMPTS_MIN = 30;

function contestOf({ program, nodes = PROGRAM_NODES_DEFAULT }: TestRequest, rivals: number, gapMs: number): FuzzRun {
  const header = lockStepHeader(program, { nodes, seed: 1 });
  const network = completeNetwork({ latency: { distribution: 'constant', min: LATENCY_MS * 1000 } });
  const script = header.nodes.slice(0, rivals).map((node, i) => ({
    at: i * gapMs * 1000,
    command: { type: 'propose', node, slot: 1, value: proposedValue(i) } as const,
  }));
  const until = LENGTH_MS * 1000;
  return withScript({ header: { ...header, network }, until, liveness: null, endsAtDecision: true }, script);
}

/** Warns of rivals that kept repeating the first message of a lone proposer, which did decide. */
function duelIn(contest: ExecutedRun, alone: ExecutedRun, gapMs: number): string | null {
  const [first] = sendingsIn(alone.events()).sendings;
  const rivals = sendingsIn(contest.events()).sendings.filter(
    ({ type, steps }) => type === first?.type && steps >= ATTEMPTS_MIN,
  );
  if (rivals.length < 2) return null;
  const attempts = rivals.reduce((sum, { steps }) => sum + steps, 0);
  return [
    `A duel did not end: ${listText(rivals.map(({ node }) => nameOf(node)))} sent ${first!.type} ${attempts} times, and nothing was decided.`,
    `They were asked to propose ${gapMs} ms apart, with no faults and a constant latency of ${LATENCY_MS} ms. A lone proposer decides there.`,
    'Use a random backoff: before a new attempt, wait for a random time of up to several round trips.',
  ].join('\n');
}

/** Warns of a lone proposer that never waits as long as a ballot takes. */
function hasteIn(alone: ExecutedRun): string | null {
  const [first] = sendingsIn(alone.events()).sendings;
  const waits = [...alone.events()].flatMap((event) => (event.type === 'setTimer' ? event.due - event.at : []));
  const longestMs = waits.reduce((a, b) => Math.max(a, b), 0) / 1000;
  if (first === undefined || first.timers < ATTEMPTS_MIN || longestMs > ATTEMPT_MS) return null;
  return [
    `${nameOf(first.node)} retries faster than an attempt can finish: it sent ${first.type} ${first.steps} times, and nothing was decided.`,
    `It had no rival, no faults and a constant latency of ${LATENCY_MS} ms. An attempt takes ${ATTEMPT_MS} ms there, and its longest timer is ${longestMs} ms.`,
    'Wait several round trips before you retry, and for a random time.',
  ].join('\n');
}

/** Returns a run that broke a rule, or the warning about a duel, or neither. */
export function* steadyContests(
  fuzzer: ProgramFuzzer,
  request: TestRequest,
): Generator<void, { readonly failing?: FailingRun; readonly warning?: string }> {
  for (const gapMs of GAPS_MS) {
    const fuzzed = contestOf(request, RIVALS_MAX, gapMs);
    const executed = yield* fuzzer.executing(fuzzed, 'reused', false);
    const { violation, live } = executed;
    if (violation !== null) return { failing: { fuzzed, executed, violation } };
    if (live) continue;
    const alone = yield* fuzzer.executing(contestOf(request, 1, 0), 'reused', false);
    const warning = alone.live ? duelIn(executed, alone, gapMs) : hasteIn(alone);
    if (warning !== null) return { warning };
  }
  return {};
}
