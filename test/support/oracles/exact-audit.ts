/** Holds the exact analysis against what runs really do, and against the exhaustive search. */
import { witnessOf } from '#features/search/futures/can-change.ts';
import { exactOutcomes, isSameOutcome, type ExactOutcome } from '#features/search/futures/exact/analysis.ts';
import { messagesOf } from '#features/search/futures/exact/cluster-states.ts';
import type { RunMoment } from '#features/search/futures/moment.ts';
import { searchOutcomes } from '#features/search/futures/outlook.ts';
import { deliverablePackets } from '#features/search/explore/replay-path.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { Refusal } from '#util/refusal.ts';
import { answerAt, opened } from '../futures.ts';
import { handRun, openSlots, prefixOf } from '../random/hand-run.ts';
import { runJobInline } from '../jobs.ts';

const STEPS = 90;

export interface Audit {
  /** The number of answers checked, and of those that were No for an undecided slot. */
  answers: number;
  final: number;
  /** Answers without a verdict, and answers for which the search ran to its end. */
  unanswered: number;
  exhausted: number;
  readonly errors: string[];
}

export function emptyAudit(): Audit {
  return { answers: 0, final: 0, unanswered: 0, exhausted: 0, errors: [] };
}

/** The values of the accepts in flight. */
function sentIn({ cluster }: RunMoment, slot: number): ExactOutcome[] {
  return messagesOf(deliverablePackets(cluster), cluster.scheduler.protocol)
    .filter(({ message }) => message.type === 'accept' && (message.slot ?? message.instance) === slot)
    .map(({ message }) => ({ value: message.value ?? textOf(message.command), entry: null, free: false }));
}

/** A free outcome stands only for what no disk holds, and no accept carries. */
function allows(moment: RunMoment, slot: number, outcomes: readonly ExactOutcome[]): (one: ExactOutcome) => boolean {
  const { protocol, servers } = moment.cluster.scheduler;
  const reader = protocol.votes!;
  const held = servers
    .flatMap((node) => moment.cluster.stored(node))
    .flatMap((record) => (reader.slotOf(record) === slot && reader.voteOf(record)) || [])
    .map(({ rank, command }) => ({ value: reader.valueOf(command), entry: reader.log ? rank : null, free: false }))
    .concat(sentIn(moment, slot))
    // Multi-Paxos does not tell a new no-op from an old one.
    .filter(({ value, entry }) => value !== 'no-op' || entry !== null);
  return (one) =>
    outcomes.some((known) => isSameOutcome(known, one)) ||
    (outcomes.some(({ free }) => free) && !held.some((known) => isSameOutcome(known, one)));
}

/** An outcome that was ruled out must never come back, let alone be decided. */
export function auditRun(protocol: string, nodes: number, seed: number, audit: Audit): void {
  const earlier = new Map<number, (one: ExactOutcome) => boolean>();
  for (const moment of handRun(protocol, nodes, seed, STEPS)) {
    for (const slot of new Set([...earlier.keys(), ...openSlots(moment, 3)])) {
      const now = exactOutcomes(moment, slot);
      if ('outside' in now) continue;
      const revived = now.outcomes.filter((one) => earlier.get(slot)?.(one) === false);
      if (revived.length > 0)
        audit.errors.push(`seed ${seed}, slot ${slot} at ${moment.cluster.now} µs: ${JSON.stringify(revived)}`);
      if (moment.decided(slot).length > 0) earlier.delete(slot);
      else {
        earlier.set(slot, allows(moment, slot, now.outcomes));
        audit.answers++;
        if (now.outcomes.length === 1 && !now.outcomes[0]!.free) audit.final++;
      }
    }
  }
}

/** Asks about every No that a run passes through, once per slot, and about a few other slots. */
export function auditAgainstSearch(protocol: string, nodes: number, seed: number, states: number, audit: Audit): void {
  const asked = new Set<number>();
  let step = 0;
  for (const moment of handRun(protocol, nodes, seed, STEPS)) {
    step++;
    for (const slot of openSlots(moment, 2)) {
      const exact = exactOutcomes(moment, slot);
      if ('outside' in exact) continue;
      const isFinal = exact.outcomes.length === 1 && !exact.outcomes[0]!.free;
      if (isFinal ? asked.has(slot) : step !== 10 + (seed % 60)) continue;
      if (isFinal) asked.add(slot);
      const fail = (text: string) =>
        audit.errors.push(`seed ${seed}, slot ${slot} at ${moment.cluster.now} µs: ${text}`);
      const from = prefixOf(moment);
      let searched;
      try {
        searched = runJobInline(searchOutcomes({ type: 'outlook', protocol, from, slot, statesMax: states }));
      } catch (error) {
        // The search cannot start in the middle of a save.
        if (error instanceof Refusal) continue;
        throw error;
      }
      const isAllowed = allows(moment, slot, exact.outcomes);
      for (const finding of searched.findings) {
        const found = witnessOf(moment, finding);
        if (found !== null && !isAllowed({ ...found, free: false })) fail(`the search found ${found.value}`);
      }
      const answer = answerAt(from, slot, 1);
      if (answer.canChange === null) audit.unanswered++;
      else if (answer.canChange === isFinal) fail(`the verdict is ${answer.canChange}`);
      for (const future of answer.futures) if (opened(future).scheduler.violations.length > 0) fail('a way is unsafe');
      audit.answers++;
      if (isFinal) audit.final++;
      if (searched.result.complete) audit.exhausted++;
    }
  }
}
