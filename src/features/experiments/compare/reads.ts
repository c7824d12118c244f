/**
 * Counts reads that a leader left unanswered when it was deposed, and which could have been stale. Only client messages
 * are decoded.
 */
import type { World } from '#cluster/world/world.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { compareRanks } from '#protocols/kit/votes/rank.ts';
import { Reader } from '#util/codec.ts';
import { isClient, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import type { ClientMessage } from '#protocols/log-service/messages/client-messages.ts';

export class ReadWatch {
  private readonly protocol: AnyProtocol;
  /** Unanswered reads at each server that believes it leads. */
  private readonly waiting: Map<NodeId, Set<string>>;
  private refused: number;

  constructor(protocol: AnyProtocol, from?: ReadWatch) {
    this.protocol = protocol;
    this.waiting = new Map([...(from?.waiting ?? [])].map(([node, reads]) => [node, new Set(reads)]));
    this.refused = from?.refused ?? 0;
  }

  /** @param world the state before the event */
  take(world: World, event: RunEvent): void {
    switch (event.type) {
      case 'deliver': {
        const packet = world.packets.get(event.packet);
        if (packet === undefined || !this.isOfClients(packet.kind) || !leads(world, event.node)) return;
        const message = this.decode(packet.kind, packet.body);
        if (message.type !== 'request' || message.operation.type !== 'get') return;
        const reads = this.waiting.get(event.node) ?? new Set();
        this.waiting.set(event.node, reads.add(nameOf(message.client, message)));
        return;
      }
      case 'send': {
        if (!this.waiting.has(event.node) || !isClient(event.to) || !this.isOfClients(event.kind)) return;
        const message = this.decode(event.kind, event.body);
        if (message.type === 'response') this.waiting.get(event.node)!.delete(nameOf(event.to, message));
        return;
      }
      case 'lead':
        if (!event.on) this.refused += this.waiting.get(event.node)?.size ?? 0;
        this.waiting.delete(event.node);
        return;
      case 'crash':
        this.waiting.delete(event.node);
    }
  }

  /** Includes reads pending at a leader that does not yet know it was deposed. */
  count(world: World): number {
    let count = this.refused;
    for (const [node, reads] of this.waiting) if (isDeposed(world, node)) count += reads.size;
    return count;
  }

  private isOfClients(kind: number): boolean {
    return this.protocol.messages[kind]?.ofClients === true;
  }

  /** All protocols with clients share the client message format. */
  private decode(kind: number, body: Uint8Array): ClientMessage {
    return this.protocol.decode(kind, new Reader(body)) as ClientMessage;
  }
}

function nameOf(
  client: NodeId,
  { session, sequence }: { readonly session: number; readonly sequence: number },
): string {
  return `${client}.${session}.${sequence}`;
}

function leads({ terms }: World, node: NodeId): boolean {
  return terms.some((term) => term.node === node && term.until === null);
}

function isDeposed({ terms }: World, node: NodeId): boolean {
  const own = terms.findLast((term) => term.node === node && term.until === null);
  return own !== undefined && terms.some(({ rank }) => compareRanks(rank, own.rank) > 0);
}
