/** Reads the activities of a step: its narrator's, and those that all protocols word alike. */
import { operationKey, type World } from '#cluster/world/world.ts';
import { joined, say } from '#protocols/kit/face/claim.ts';
import { activity, IS, type Activity } from '#protocols/kit/face/activity.ts';
import { effectsOf } from '#protocols/kit/face/narrator.ts';
import { isClient, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { isUserSession } from '#protocols/log-service/operation.ts';
import { valueMissedByRead } from '#protocols/log-service/stale-reads.ts';
import { AttemptList } from '../attempt-list.ts';
import { faceIn } from '../cluster.ts';
import { forcingOf } from '../headline/adoption.ts';
import { mustPropose, reportedItsVote } from '../headline/phases.ts';
import type { Telling } from './brief-line.ts';
import { wordingOf } from './line-text.ts';
import type { LogLine } from './line.ts';
import type { ToldActivity } from './merged-activities.ts';
import type { FullNarrator } from './narrators.ts';
import { RELAYED } from './node-lines.ts';
import { readLoggedStep, type ReadStep } from './read-step.ts';

export function activitiesOf(protocol: AnyProtocol, narrator: FullNarrator, line: LogLine): ToldActivity[] {
  const whole = readLoggedStep(protocol, line.node!, line.rows);
  const step = { ...whole, sent: whole.sent.filter(({ message }) => !narrator.isGossip(message, whole.input)) };
  const slot = narrator.slotOf?.(step) ?? 0;
  const isRefusal = ({ ok }: ReadStep['replies'][0]): boolean => !ok && !isClient(step.node);
  const own = narrator.activities(step, wordingOf(protocol, line, step, []));
  const all: Activity[] = [
    // A step By hand asks for one phase of a slot, and the node's own activity says the same.
    ...(slot > 0 && own.length > 0 && step.input.type === 'request' ? [] : openingActivities(protocol, line, step)),
    ...own,
    ...step.replies
      .filter(isRefusal)
      .map(({ outcome }) =>
        outcome === 'unknown'
          ? activity('give', ['up a request'], { slot })
          : activity('refuse', ['a request'], { slot }),
      ),
  ];
  const read = effectsOf(step, 'return').find(({ session }) => isUserSession(session));
  const keyed = all.map((one): ToldActivity => {
    const key = JSON.stringify(one);
    const { asks } = one;
    if (asks !== undefined) return { ...one, key, revise: (world) => forced(world, one, asks) };
    if (read === undefined || one.isMinor) return { ...one, key };
    // Each of the user's replies has a remark of its own.
    const operation = operationKey({ ...read, client: step.node });
    return { ...one, key: `${key} ${operation}`, revise: (world) => ({ remark: staleText(world, operation) }) };
  });
  return [...new Map(keyed.map((one) => [one.key, one])).values()];
}

function openingActivities(protocol: AnyProtocol, { rows }: LogLine, { input }: ReadStep): Activity[] {
  const start = rows.find(({ event }) => event.type === 'start')?.event;
  if (start?.type === 'start')
    return start.disk === 'new' ? [activity('start', [], isClient(start.node) ? { isMinor: true } : {})] : [];
  if (input.type !== 'request' || RELAYED.includes(input.request.type) || wantedIn(input.request) !== undefined)
    return [];
  return [activity(IS, ['asked to', protocol.describeRequest(input.request)])];
}

/** Returns the value or operation that a request asks for. */
export function wantedIn<Wanted = string>(request: object): Wanted | undefined {
  const { operation, value } = request as { operation?: Wanted; value?: Wanted };
  return operation ?? value;
}

/** Says whose vote forced the value of a request of phase 2, unless the proposer wanted that value anyway. */
function forced(
  world: World,
  { words, slot: heading }: Activity,
  { slot, rank, value }: NonNullable<Activity['asks']>,
): Partial<Telling> {
  const attempts = new AttemptList(world, slot);
  const attempt = attempts
    .inRank(rank)
    .map((at) => attempts.at(at)!)
    .find((one) => one.value === value);
  const forcing = attempt && attempt.value !== attempt.wanted ? forcingOf(slot, attempt) : null;
  if (forcing === null) return {};
  const face = faceIn(world);
  const vote = say`${reportedItsVote(forcing, face)}.`;
  const own = attempt!.wanted ? [', not', { slot, value: attempt!.wanted }] : [];
  return {
    words: ['must propose', ...(heading ? [{ slot, value }, ...own] : words.slice(1))],
    reason: vote.text,
    claims: joined([mustPropose(forcing, face), vote]).claims,
  };
}

function staleText({ operations }: World, key: string): string | undefined {
  const all = [...operations.values()].reverse().map((one) => ({
    ...one,
    operation: JSON.parse(one.operation),
    result: one.result === null ? null : JSON.parse(one.result),
  }));
  const read = all.find((one) => operationKey(one) === key);
  const missed = read === undefined ? null : valueMissedByRead(read, all);
  return missed === null ? undefined : `That is stale: ${missed} was written before the read began.`;
}
