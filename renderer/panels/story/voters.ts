/** Follows each candidate's requests and their answers, to say who elected it. */
import type { RunEvent } from '#cluster/events/events.ts';
import type { Candidacy, ElectionReader } from '#protocols/kit/face/election.ts';
import { shortList } from '#protocols/kit/face/phrases.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { Reader } from '#util/codec.ts';

interface Canvass {
  readonly candidacy: Candidacy;
  readonly request: unknown;
  /** The packets of the requests, and those of the votes with their senders. */
  readonly requests: Set<number>;
  readonly votes: Map<number, NodeId>;
  readonly voters: Set<NodeId>;
}

export function trackVoters(protocol: AnyProtocol, reader: ElectionReader) {
  const open = new Map<NodeId, Canvass>();
  const lastReceived = new Map<NodeId, number>();

  function onSend({ node, to, kind, body, packet }: Extract<RunEvent, { type: 'send' }>): void {
    if (protocol.messages[kind]?.family !== 'phase1' || to === node) return;
    const request = protocol.decode(kind, new Reader(body));
    const candidacy = reader.request(request, node);
    const asker = open.get(to);
    if (candidacy !== null) {
      if (open.get(node)?.candidacy.rank.round !== candidacy.rank.round)
        open.set(node, { candidacy, request, requests: new Set(), votes: new Map(), voters: new Set() });
      open.get(node)!.requests.add(packet);
    } else if (
      asker?.requests.has(lastReceived.get(node)!) &&
      reader.answer(request, { ...asker, lastEntry: () => null }) === 'granted'
    )
      asker.votes.set(packet, node);
  }

  return {
    take(event: RunEvent): void {
      if (event.type === 'send') onSend(event);
      if (event.type !== 'deliver') return;
      lastReceived.set(event.node, event.packet);
      const own = open.get(event.node);
      if (own?.votes.has(event.packet)) own.voters.add(own.votes.get(event.packet)!);
    },
    /** `n2 and n5 voted for it.` */
    sentence(node: NodeId, round: number): string | undefined {
      const own = open.get(node);
      if (own?.candidacy.rank.round !== round || own.voters.size === 0) return undefined;
      const granted = reader.words(own.candidacy).granted.replace(nameOf(node), 'it');
      // A bare count would look one short of a quorum, since the winner's own vote is left out.
      const voters = shortList([...own.voters].sort((a, b) => a - b)).replace(' nodes', ' others');
      return `${voters} ${granted}.`;
    },
  };
}
