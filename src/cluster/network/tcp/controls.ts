/** A user's actions on packets over TCP. To hold, deliver or delay a waiting packet, its stream resends at once. */
import type { Connections } from '../connections.ts';
import { PacketError, type Packet } from '../packet.ts';
import type { PacketControls } from '../transport.ts';

interface Sender {
  resendAll(now: number): void;
  /** @throws PacketError if the packet cannot get through. */
  resendIfWaiting(packet: Packet, now: number): void;
  loseTransmission(packet: Packet, now: number): void;
}

export function tcpControls(sender: Sender, connections: Connections): PacketControls {
  return {
    beforeHolding: (now) => sender.resendAll(now),
    setHolding: (on, now) => connections.setHolding(on, now),
    hold(packet, now) {
      const wasHeld = packet.held;
      sender.resendIfWaiting(packet, now);
      // A resend is held already if the packets before it are.
      if (wasHeld || !packet.held) connections.hold(packet, now);
    },
    release: (packet, now) => connections.release(packet, now),
    deliver(packet, now) {
      sender.resendIfWaiting(packet, now);
      connections.deliver(packet, now);
    },
    delay(packet, by, now) {
      sender.resendIfWaiting(packet, now);
      connections.delay(packet, by, now);
    },
    drop(packet, now) {
      if (packet.loss !== null)
        throw new PacketError(`packet ${packet.packet} is lost already: its connection has broken`);
      sender.loseTransmission(packet, now);
      return null;
    },
    duplicate: (packet, now) => connections.duplicate(packet, now),
    takeMoved: () => connections.takeMoved(),
  };
}
