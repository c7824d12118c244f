/**
 * Injects faults at critical moments: an election, a membership change, or a rare message such as a vote or snapshot.
 */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { SendEvent, Task } from './driver.ts';
import type { Nemesis } from './nemesis.ts';

export function* playAmbushes(nemesis: Nemesis): Task {
  const { driver } = nemesis;
  const [atServers, atPackets] = [driver.pick([0, 0, 0.2, 0.5]), driver.pick([0, 0.1, 0.3, 0.8])];
  const seen = new Map<number | string, number>();
  let previous: NodeId | null = null;
  for (; ; yield Infinity) {
    for (const node of driver.elected) {
      // A new leader may not know yet what is committed, and the old one may still hold a lease.
      if (driver.chance(0.3)) nemesis.read(node);
      if (previous !== null && driver.chance(0.2)) driver.start(nemesis.probe(node, previous));
      if (driver.chance(atServers)) driver.start(strikeServer(nemesis, node));
      previous = node;
    }
    for (const event of driver.recentEvents)
      if (event.type === 'members' && driver.chance(atServers / 2)) driver.start(strikeServer(nemesis, event.node));
    for (const sent of driver.sent) {
      const kind = driver.kindOf(sent);
      const count = (seen.get(kind) ?? 0) + 1;
      seen.set(kind, count);
      // The fewer messages of a kind have been sent, the likelier each one is to be dropped, delayed or otherwise
      // disturbed.
      if (driver.chance(atPackets / count ** 0.75)) driver.start(strikePacket(nemesis, sent));
    }
  }
}

function* strikeServer(nemesis: Nemesis, node: NodeId): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  if (driver.chance(0.3)) nemesis.changeMembers(node);
  yield* driver.linger(2 * roundTrip);
  if (driver.chance(0.5)) return yield* nemesis.bounce(node, timeout);
  const mend = nemesis.cut((from, to) => (from === node || to === node) && driver.chance(0.7));
  yield* driver.linger(2 * timeout);
  mend();
}

function* strikePacket(nemesis: Nemesis, { packet, node, to }: SendEvent): Task {
  const { driver } = nemesis;
  const { roundTrip, timeout } = driver.pace;
  const how = driver.pick(['drop', 'restart', 'delay', 'delay', 'repeat', 'repeat']);
  if (how === 'drop') return nemesis.handle([packet], 'drop');
  if (how === 'restart') {
    const victim = driver.pick([node, node, to]);
    if (!isClient(victim)) yield* nemesis.bounce(victim, driver.pick([0, roundTrip]));
    return;
  }
  if (how === 'repeat') nemesis.handle([packet], 'duplicate');
  nemesis.handle([packet], 'hold');
  const { channels } = driver.scheduler.protocol;
  // On a connection, all later packets wait behind this one.
  if (channels === 'ordered' || driver.chance(0.3)) yield* driver.linger(timeout);
  else {
    const family = driver.pick(['phase1', 'phase2']);
    const sends = (wanted: string) => (): boolean => driver.sends(to, wanted);
    // A stale reply does most harm when its receiver has just repeated the request in a later round.
    if ((yield* driver.until(sends('phase1'), 6 * timeout)) && family === 'phase2')
      yield* driver.until(sends(family), timeout);
  }
  nemesis.handle([packet], 'deliver');
}
