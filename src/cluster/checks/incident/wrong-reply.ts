/**
 * Explains a history of reads, writes and swaps that is not linearizable. Each sentence states one event. The checker
 * proves the contradiction; the earlier operations are only those most likely to show it.
 */
import { nameOf } from '#protocols/kit/protocol.ts';
import { blameSteps } from '../linearizability/blame.ts';
import { toEnd, type LinearizabilityFailure } from '../linearizability/check.ts';
import { historyBefore, type Call } from '../linearizability/history.ts';
import { failedToSwap, tookNoEffect } from '../linearizability/model.ts';
import type { Incident, IncidentStep } from './incident.ts';
import type { Trail } from './trail.ts';

export type KeyCall = Call & { readonly operation: { readonly type: 'get' | 'put' | 'cas' } };

const isKeyCall = (call: Call): call is KeyCall => ['get', 'put', 'cas'].includes(call.operation.type);

/**
 * @param calls a run's history, whose positions are event numbers
 * @returns null if the failure involves transactions, or its first wrong reply cannot be determined
 */
export function wrongReplyIn(calls: readonly Call[], failure: LinearizabilityFailure, trail: Trail): Incident | null {
  if (!failure.calls.every((index) => isKeyCall(calls[index]!))) return null;
  const blamed = failure.clash ? failure : toEnd(blameSteps({ model: 'database', calls }, failure));
  const { blocked, isGuess } = blamed.longest[0]!;
  const wrong = calls[blocked]!;
  if (isGuess || !isKeyCall(wrong)) return null;
  const earlier = historyBefore({ model: 'register', calls }, wrong.returned)
    .calls.filter(isKeyCall)
    .filter(({ operation, invoked }) => operation.key === wrong.operation.key && invoked !== wrong.invoked);
  const witnesses = witnessesOf(wrong, earlier).filter((call) => call !== undefined);
  const told = [...new Set([...witnesses, wrong])];
  const steps = [
    ...told.map((call) => stepOf(call, trail)),
    ...trail.stepsBetween((witnesses.at(-1) ?? wrong).at!.invoked, wrong.returned),
  ];
  const brief = `${replierOf(wrong, trail)} gave ${wrong.client} a wrong reply`;
  return {
    kind: 'wrong-reply',
    seq: wrong.returned,
    at: wrong.at!.returned!,
    headline: `${brief}: ${claimOf(wrong)}`,
    brief,
    steps: steps.sort((a, b) => a.seq - b.seq),
    servers: [...new Set(told.flatMap(({ returned }) => trail.replier(returned) ?? []))].sort((a, b) => a - b),
  };
}

/** The origin of the value that the wrong reply implies, and then an operation that contradicts it. */
function witnessesOf(wrong: KeyCall, earlier: readonly KeyCall[]): (KeyCall | undefined)[] {
  const { operation } = wrong;
  if (tookNoEffect(wrong)) return [earlier.find((call) => valueFound(call) === valueWritten(wrong))];
  const finished = earlier.filter((call) => call.returned < wrong.invoked && valueLeft(call) !== undefined);
  const found = valueFound(wrong);
  if (found === undefined) return [finished.at(-1)];
  const source = earlier.findLast((call) => valueWritten(call) === found);
  if (source?.result && valueLeft(source) === undefined) return [source];
  const rival = earlier.find((call) => call.operation.type === 'cas' && valueFound(call) === found);
  if (operation.type === 'cas' && rival !== undefined) return [source, rival];
  const seen = finished.find((call) => valueLeft(call) === found);
  const others = finished.filter((call) => valueLeft(call) !== found);
  const newer = others.filter(({ invoked }) => invoked > (seen?.returned ?? -1));
  return [
    found === null ? undefined : (seen ?? source),
    newer.findLast((call) => call.operation.type !== 'get') ?? others.at(-1),
  ];
}

function valueWritten({ operation }: KeyCall): string | undefined {
  return operation.type === 'get' ? undefined : operation.value;
}

/** The value that the reply says the key had: null for none, undefined if the reply does not say. */
function valueFound({ result }: KeyCall): string | null | undefined {
  return result !== null && 'value' in result ? result.value : undefined;
}

/** Likewise, the value right after the operation. */
function valueLeft(call: KeyCall): string | null | undefined {
  if (call.result === null || tookNoEffect(call)) return undefined;
  return call.operation.type === 'get' || failedToSwap(call.result) ? valueFound(call) : valueWritten(call);
}

function replierOf({ returned }: Call, trail: Trail): string {
  const server = trail.replier(returned);
  return server === undefined ? 'a server' : nameOf(server);
}

function claimOf(call: KeyCall): string {
  const { operation } = call;
  const found = valueFound(call);
  if (tookNoEffect(call)) return 'it refused a write that took effect';
  if (found !== undefined) return `key ${operation.key} ${found === null ? 'has no value' : `is ${found}`}`;
  return operation.type === 'cas' ? `key ${operation.key} is not ${operation.expected}` : 'it confirmed a write';
}

function requestText({ client, operation }: KeyCall): string {
  if (operation.type === 'get') return `${client}’s read of key ${operation.key}`;
  if (operation.type === 'put') return `${client}’s write of ${operation.value} to key ${operation.key}`;
  return `${client}’s cas of key ${operation.key} from ${operation.expected ?? 'no value'} to ${operation.value}`;
}

export function stepOf(call: KeyCall, trail: Trail): IncidentStep {
  const { result, invoked, returned } = call;
  const at = call.at!.returned ?? call.at!.invoked;
  const [request, server, time] = [requestText(call), replierOf(call, trail), trail.moment(at)];
  if (result === null) return { seq: invoked, at, text: `${request} was sent at ${time}; its outcome was unknown.` };
  const step = (text: string): IncidentStep => ({ seq: returned, at, text });
  if ('why' in result) return step(`${request} was refused by ${server} at ${time}: ${result.why}.`);
  if (result.type === 'value' || failedToSwap(result))
    return step(`At ${time} ${server} answered ${request}: ${claimOf(call)}.`);
  return step(`${request} was confirmed by ${server} at ${time}.`);
}
