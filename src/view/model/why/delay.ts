/** Explains why a packet waits, or waited, on its TCP connection. */
import type { WaitCause } from '#cluster/network/tcp/events.ts';
import { connected } from '#cluster/network/topology.ts';
import { phrase, say } from '#protocols/kit/face/claim.ts';
import { nameOf, packetLabel } from '#protocols/kit/protocol.ts';
import type { Flight } from '#view/picture/diagram/trace.ts';
import { reasonOf, type Explanation, type Remedy } from './reason.ts';
import { flightFate, type WhyContext } from './waiting.ts';

const causes: Record<WaitCause, string> = {
  loss: 'The network lost it at random.',
  cut: 'It was lost at a cut.',
  dead: 'Its receiver had no power, so nothing answered.',
  corrupt: 'It arrived with a wrong checksum.',
  queue: 'The link’s queue was full.',
  dropped: 'It was dropped by hand.',
  order: 'An earlier packet on its connection was missing, and TCP delivers in order.',
  backoff: 'An earlier packet had not got through, so the sender queued this one.',
  'no-ack': 'The way back was cut, and TCP stops without acknowledgements.',
};

const waited = phrase('waited', ({ cause }) => causes[cause as WaitCause]);

export function whyDelayed({ world, protocol }: WhyContext, flight: Flight): Explanation {
  const { packet, from, to, waits = [] } = flight;
  const name = `${nameOf(from)}’s ${packetLabel(protocol, flight)} to ${nameOf(to)}`;
  const isUnderWay = flightFate(world, flight) === 'flying';
  const remedies: Remedy[] = [];
  if (isUnderWay && world.nodes.get(to)?.up === false) remedies.push({ action: 'restart', node: to });
  if (isUnderWay && world.nodes.has(to) && !connected(world.groups, from, to))
    remedies.push({ action: 'heal', node: null });
  return {
    title: `Why ${isUnderWay ? 'is' : 'was'} ${name} late?`,
    summary: say`TCP resends a lost packet, at growing intervals, and the packets behind it wait.`,
    reasons: waits
      .filter(({ seq }) => seq < world.seq)
      .map((wait) => reasonOf(wait, waited({ packet, since: wait.seq, cause: wait.cause }), [flight.sentBy], [flight]))
      .reverse(),
    remedies,
  };
}
