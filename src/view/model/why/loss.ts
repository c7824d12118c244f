import type { LossCause } from '#cluster/events/events.ts';
import type { World } from '#cluster/world/world.ts';
import { connected } from '#cluster/network/topology.ts';
import { phrase, say, type Statement } from '#protocols/kit/face/claim.ts';
import { nameOf, packetLabel, type AnyProtocol } from '#protocols/kit/protocol.ts';
import type { Flight, DiagramLog } from '#view/picture/diagram/trace.ts';
import { stepAt } from '#cluster/world/place.ts';
import { whyDelayed } from './delay.ts';
import type { Explanation, Reason, Remedy } from './reason.ts';

const chances: Record<Exclude<LossCause, 'cut' | 'dead'>, string> = {
  loss: 'The network loses some packets at random, and this was one of them.',
  corrupt: 'It was corrupted in transit. Its checksum no longer matched, so it was dropped.',
  queue: 'The link was overloaded, and its queue was full.',
  dropped: 'It was dropped by hand.',
  broken: 'The connection between the two broke before it arrived. The next packet opens a new one.',
};

const wereSeparated = phrase('separated', ({ nodes: [from, to], isApart }) =>
  isApart
    ? `${nameOf(from)} and ${nameOf(to)} were on different islands.`
    : `The link from ${nameOf(from)} to ${nameOf(to)} was cut.`,
);

const stopped = phrase('stopped', ({ node }, words: string) => `${nameOf(node)} ${words}.`);

/** Explains why a packet was lost or, if TCP only delayed it, why it is late. */
export function whyLost(
  { trace, world, protocol }: { readonly trace: DiagramLog; readonly world: World; readonly protocol: AnyProtocol },
  flight: Flight,
): Explanation {
  const { from, to, until, endSeq, cause } = flight;
  const delay = flight.waits === undefined ? null : whyDelayed({ trace, world, protocol }, flight);
  if (delay !== null && flight.fate !== 'lost') return delay;
  const name = `${nameOf(from)}’s ${packetLabel(protocol, flight)} to ${nameOf(to)}`;
  const title = `Why was ${name} lost?`;
  const lit = { steps: flight.sentBy === null ? [] : [flight.sentBy], flights: [flight] };
  const told = (statement: Statement, at: { readonly seq: number; readonly at: number } | null): Reason => ({
    ...statement,
    seq: at?.seq ?? endSeq,
    at: at?.at ?? until,
    node: to,
    ...lit,
  });
  if (cause === 'dead') {
    const down = trace.spans.findLast((span) => span.type === 'down' && span.node === to && span.seq < endSeq!);
    const remedies: Remedy[] = world.nodes.get(to)?.up === false ? [{ action: 'restart', node: to }] : [];
    const claim = { node: to, before: endSeq!, hasCrashed: down !== undefined };
    // A packet that waits at a frozen or saving node is lost at the moment of the crash.
    const wasWaiting = down?.from === until && stepAt(world, down.seq + 1) === stepAt(world, endSeq! + 1);
    return {
      title,
      summary: stopped(claim, wasWaiting ? 'crashed before it had handled the packet' : 'was down when it arrived'),
      reasons: [
        told(
          stopped(claim, claim.hasCrashed ? 'had crashed' : 'was not running'),
          down === undefined ? null : { seq: down.seq, at: down.from },
        ),
      ],
      remedies,
    };
  }
  if (cause === 'cut') {
    // A partition that had healed before the packet was sent is not to blame.
    const since = trace.partitions.findLast(({ seq }) => seq < flight.sentSeq)?.seq ?? 0;
    const parting = trace.partitions.findLast(
      ({ seq, groups }) => seq >= since && seq < endSeq! && !connected(groups, from, to),
    );
    const text = wereSeparated({
      nodes: [from, to],
      since: flight.sentSeq,
      until: endSeq!,
      isApart: parting !== undefined,
    });
    const isCut = !connected(world.groups, from, to);
    return {
      title,
      summary: say`No packet can cross a cut.`,
      reasons: [told(text, parting ?? null)],
      remedies: isCut ? [{ action: 'heal', node: null }] : [],
    };
  }
  return {
    title,
    summary: say`${chances[cause ?? 'loss']}`,
    reasons: [told(say`It was lost here.`, null), ...(delay?.reasons ?? [])],
    remedies: [],
  };
}
