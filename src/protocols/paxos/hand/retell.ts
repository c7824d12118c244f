/** Turns a run that decided by itself into steps. */
import { STEP_SLOT_DEFAULT, type RunOccurrence, type MessageStep, type TraceStep } from '#protocols/kit/trace.ts';
import type { WaitingMessage } from '#protocols/kit/trace.ts';
import { sameBallot } from '../../paxos-family/ballot.ts';
import type { PaxosRequest } from '../machine/config.ts';
import type { PaxosMessage } from '../machine/messages.ts';

const bodyOf = ({ message }: WaitingMessage) => message as PaxosMessage;
const slotOf = ({ instance }: PaxosMessage) => (instance === STEP_SLOT_DEFAULT ? {} : { slot: instance });

/** Returns the run as a textbook tells it, where a promise returns at once: first without learners. Then in full. */
export function retell(occurrences: readonly RunOccurrence[]): TraceStep[][] {
  const brief = occurrences.flatMap((one) => stepsFor(one, occurrences));
  const bare = brief.filter((step) => !('message' in step) || ['prepare', 'promise'].includes(step.message));
  return [bare, brief, occurrences.flatMap((one) => stepsFor(one, false))].map(joined);
}

/** @param run the whole run, to tell it briefly */
function stepsFor(occurrence: RunOccurrence, run: readonly RunOccurrence[] | false): TraceStep[] {
  if (occurrence.type === 'duplicate') {
    // A step sends a prepare or an accept again if no copy waits.
    const isNeedless = run && ['prepare', 'promise', 'accept'].includes(occurrence.message.label);
    return isNeedless ? [] : [messageStep('duplicate', occurrence.message)];
  }
  if (occurrence.type !== 'reaction') return [occurrence];
  const { node, input, sent } = occurrence;
  const request = occurrence.request as PaxosRequest | undefined;
  const begun = sent.map(bodyOf).find(({ type }) => type === 'prepare' || type === 'accept');
  const steps = input === null ? [] : arrival(input, sent, run);
  if (begun?.type === 'prepare') {
    const wanted = request?.type === 'propose' && { value: request.value };
    steps.push({ type: 'prepare', node, round: begun.ballot.round, ...wanted, to: [], ...slotOf(begun) });
  } else if (begun?.type === 'accept')
    steps.push({ type: 'accept', node, round: begun.ballot.round, to: [], ...slotOf(begun) });
  return steps;
}

function arrival(
  input: WaitingMessage,
  sent: readonly WaitingMessage[],
  run: readonly RunOccurrence[] | false,
): TraceStep[] {
  const body = bodyOf(input);
  const { from: node, to } = input;
  if (body.type === 'accept') return [{ type: 'accept', node, round: body.ballot.round, to: [to], ...slotOf(body) }];
  if (!run) return [messageStep('deliver', input)];
  if (body.type === 'promise') return isCounted(input, run) ? [] : [messageStep('deliver', input)];
  if (body.type === 'prepare' && sent.some((reply) => reply.label === 'promise' && isCounted(reply, run)))
    return [{ type: 'prepare', node, round: body.ballot.round, to: [to], ...slotOf(body) }];
  return [messageStep('deliver', input)];
}

/** Whether a promise arrives before its proposer has sent the accept of that ballot. */
function isCounted(promise: WaitingMessage, run: readonly RunOccurrence[]): boolean {
  const own = bodyOf(promise);
  for (const one of run) {
    if (one.type !== 'reaction') continue;
    if (one.input === promise) return true;
    const accept = one.sent.map(bodyOf).find((body) => body.type === 'accept');
    if (accept?.instance === own.instance && 'ballot' in own && sameBallot(accept.ballot, own.ballot)) return false;
  }
  return false;
}

function messageStep(type: MessageStep['type'], waiting: WaitingMessage): MessageStep {
  const body = bodyOf(waiting);
  const place = 'ballot' in body && { rank: body.ballot, ...slotOf(body) };
  return { type, message: waiting.label, from: [waiting.from], to: [waiting.to], ...place };
}

/** Joins neighbours that carry the same phase of a ballot to more acceptors. */
function joined(steps: readonly TraceStep[]): TraceStep[] {
  const result: TraceStep[] = [];
  for (const step of steps) {
    const last = result.at(-1);
    const isPhase = (step.type === 'prepare' || step.type === 'accept') && last?.type === step.type;
    const isSame = isPhase && last.node === step.node && last.round === step.round && last.slot === step.slot;
    if (isSame && !step.to.some((node) => last.to.includes(node)))
      result[result.length - 1] = { ...last, to: [...last.to, ...step.to] };
    else result.push(step);
  }
  return result;
}
