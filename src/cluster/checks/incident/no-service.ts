/** Finds where a program's history is linearizable only because the program does not serve. */
import type { EventPlace } from '#cluster/events/events.ts';
import { requestTypes } from '#protocols/program/lin-kv.ts';
import { plural } from '#util/plural.ts';
import { countAnswers } from '../linearizability/answered.ts';
import type { Call } from '../linearizability/history.ts';
import type { Incident } from './incident.ts';
import type { Trail } from './trail.ts';
import { stepOf, type KeyCall } from './wrong-reply.ts';

/** A shorter silence may be an election. */
export const SILENCE_US = 5_000_000;
/** Fewer requests say nothing. */
const TRIES_MIN = 5;
/** Even a correct program often answers that a key is missing or has another value, so it takes more of those. */
const ANSWERS_MIN = 20;

export const isSuccess = (call: Call): boolean => countAnswers([call]).succeeded > 0;
export const isWritten = (call: Call): boolean => call.operation.type !== 'get' && isSuccess(call);

/** The kinds of request that never wrote or found a value. `isTried`: often enough for that to mean something. */
export function unservedKinds(calls: readonly Call[]) {
  return Object.entries(requestTypes).flatMap(([type, name]) => {
    const tries = calls.filter(({ operation }) => operation.type === type);
    const { invoked, answered, succeeded } = countAnswers(tries);
    // Every answer is checked for linearizability, so a store that answers all tries is right to say no to them.
    const isTried = invoked - answered >= TRIES_MIN && (answered === 0 || answered >= ANSWERS_MIN);
    return succeeded > 0 ? [] : [{ name, tries, isTried }];
  });
}

/** Returns the stop of all service, or else a kind of request that never succeeded although others did. */
export function noServiceIn(calls: readonly Call[], trail: Trail, end: EventPlace): Incident | null {
  return stoppageIn(calls, trail, end) ?? unservedIn(calls, trail);
}

/** Reports a run whose last `silence` µs had neither a fault nor a success. */
export function stoppageIn(
  calls: readonly Call[],
  trail: Trail,
  end: EventPlace,
  silence = SILENCE_US,
): Incident | null {
  const last = calls
    .filter(isSuccess)
    .sort((a, b) => a.returned - b.returned)
    .at(-1) as KeyCall | undefined;
  const [stoppedAt, healedAt] = [last?.at!.returned ?? 0, trail.healedAt(end.seq)];
  const since = Math.max(stoppedAt, healedAt);
  const later = calls.filter(({ at }) => at!.invoked >= since);
  if (end.at - since < silence || later.length < TRIES_MIN) return null;
  const when = healedAt === 0 ? '' : ', after every fault had ended';
  const text = `From ${trail.moment(since)} to ${trail.moment(end.at)}${when}, ${outcomesText(later)}`;
  return {
    kind: 'no-service',
    seq: last?.returned ?? later[0]!.invoked,
    at: last ? stoppedAt : later[0]!.at!.invoked,
    headline: last ? `Service stopped at ${trail.moment(stoppedAt)}` : 'No operation succeeded',
    steps: [
      ...(last ? [stepOf(last, trail)] : []),
      ...trail.stepsBetween(stoppedAt, end.seq),
      { seq: end.seq - 1, at: end.at, text },
    ].sort((a, b) => a.seq - b.seq),
    servers: [],
  };
}

export function unservedIn(calls: readonly Call[], trail: Trail): Incident | null {
  // Requests before the first success may have arrived during the first election.
  const first = calls.findIndex(isSuccess);
  const served = calls.slice(first, calls.findLastIndex(isSuccess) + 1);
  const kinds = unservedKinds(served).filter(({ isTried }) => isTried);
  const steps = kinds
    .map(({ name, tries }) => {
      const { seq, at, text } = stepOf(tries[0] as KeyCall, trail);
      return { seq, at, text: `${text} While other operations succeeded, ${outcomesText(tries, `${name} request`)}` };
    })
    .sort((a, b) => a.seq - b.seq);
  if (steps.length === 0) return null;
  const headline = `No ${kinds.map(({ name }) => name).join(' or ')} ever succeeded`;
  return { kind: 'no-service', seq: steps[0]!.seq, at: steps[0]!.at, headline, steps, servers: [] };
}

function outcomesText(calls: readonly Call[], noun = 'operation'): string {
  const { invoked, failed, unknown } = countAnswers(calls);
  return `none of ${plural(invoked, noun)} wrote or found a value (${failed} refused, ${unknown} with an unknown outcome).`;
}
