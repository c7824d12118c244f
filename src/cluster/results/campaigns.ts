import type { RunEvent } from '../events/events.ts';
import type { Candidacy, ElectionStage } from '#protocols/kit/face/election.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import type { AddRecord } from './records.ts';

type Send = Extract<RunEvent, { type: 'send' }>;

/** Promises are counted for this many of the latest ballots. */
const BIDS_MAX = 256;

/** Immutable, so that copies can share it. */
interface Candidate {
  /** The highest round that it has sought at each stage; for a pre-vote, which repeats its round, the latest time. */
  readonly latest: { readonly [stage in ElectionStage]?: number };
  /** The stage at which the campaign that it has not won yet began. */
  readonly open: ElectionStage | null;
}

const FRESH: Candidate = { latest: {}, open: null };

/** Finds the ballots and election campaigns in a run's messages. A request that is sent again begins none. */
export class CampaignWatch {
  readonly #protocol: AnyProtocol;
  readonly #face: Face;
  readonly #add: AddRecord;
  readonly #isRequest: readonly boolean[];
  readonly #promiseKind: number;
  readonly #candidates: Map<NodeId, Candidate>;
  /** By `bidKey`. */
  readonly #bids: Map<string, { readonly since: number; readonly voters: readonly NodeId[] }>;
  /** The promises in flight, by packet. */
  readonly #promises: Map<number, { readonly bid: string; readonly voter: NodeId }>;

  constructor(protocol: AnyProtocol, add: AddRecord, from?: CampaignWatch) {
    this.#protocol = protocol;
    this.#face = faceOf(protocol);
    this.#add = add;
    const { kinds = [], binding } = this.#face.elections ?? {};
    this.#isRequest = protocol.messages.map(({ name }) => kinds.includes(name));
    this.#promiseKind = protocol.leaders ? -1 : protocol.messages.findIndex(({ name }) => name === binding?.[1]);
    this.#candidates = new Map(from && from.#candidates);
    this.#bids = new Map(from && from.#bids);
    this.#promises = new Map(from && from.#promises);
  }

  take(event: RunEvent): void {
    switch (event.type) {
      case 'send':
        return this.#onSend(event);
      case 'label':
        return this.#onLabel(event);
      case 'duplicate':
        if (this.#promises.has(event.of)) this.#promises.set(event.packet, this.#promises.get(event.of)!);
        return;
      case 'deliver':
        return this.#onDeliver(event.node, event.packet);
      case 'lost':
        return void this.#promises.delete(event.packet);
      case 'lead':
        return event.on
          ? this.#onElected(event.node, event.rank.round)
          : this.#add({ type: 'resigned', node: event.node });
      case 'crash':
        this.#candidates.delete(event.node);
    }
  }

  #onSend({ kind, body, node, to, packet, seq, at }: Send): void {
    if (!this.#isRequest[kind] && kind !== this.#promiseKind) return;
    const message = this.#protocol.decode(kind, new Reader(body));
    if (kind === this.#promiseKind) {
      const promise = this.#face.phases?.read(message);
      if (promise?.type === 'promise') this.#promises.set(packet, { bid: this.#bidKey(to, promise), voter: node });
      return;
    }
    const candidacy = this.#face.elections!.request(message, node);
    if (candidacy !== null && this.#face.phases?.labels === undefined) this.#onCandidacy(node, candidacy, seq, at);
  }

  #onLabel(event: Extract<RunEvent, { type: 'label' }>): void {
    const { node, seq } = event;
    const said = this.#face.phases?.labels?.inEvent(event);
    if (!said) return;
    const key = this.#bidKey(node, said);
    if (said.type === 'promise' && said.how === 'own') this.#count(node, key, node);
    if (said.type !== 'request' || said.phase !== 1 || this.#bids.has(key)) return;
    this.#add({ type: 'campaign', node });
    this.#open(key, seq);
  }

  #onCandidacy(node: NodeId, { stage, rank, slot }: Candidacy, seq: number, at: number): void {
    const { latest, open } = this.#candidates.get(node) ?? FRESH;
    const mark = stage === 'pre-vote' ? at : rank.round;
    if (mark <= (latest[stage] ?? -1)) return;
    this.#candidates.set(node, { latest: { ...latest, [stage]: mark }, open: stage === 'pre-vote' ? open : stage });
    if (stage === 'pre-vote') return this.#add({ type: 'pre-vote', node });
    // The vote that confirms a nominee belongs to the same campaign.
    if (stage === 'vote' && open === 'nomination') return;
    this.#add({ type: 'campaign', node, candidacy: { stage, rank, slot } });
    if (this.#promiseKind >= 0) this.#open(this.#bidKey(node, { rank, slot }), seq);
  }

  /** A user's program may count its rounds anew in each slot. */
  #bidKey(node: NodeId, { rank, slot }: Pick<Candidacy, 'rank' | 'slot'>): string {
    return `${node} ${rank.round} ${this.#face.isOpaque ? slot : 0}`;
  }

  #open(key: string, since: number): void {
    this.#bids.set(key, { since, voters: [] });
    if (this.#bids.size > BIDS_MAX) this.#bids.delete(this.#bids.keys().next().value!);
  }

  #onDeliver(node: NodeId, packet: number): void {
    const promise = this.#promises.get(packet);
    if (promise === undefined) return;
    this.#promises.delete(packet);
    this.#count(node, promise.bid, promise.voter);
  }

  #count(node: NodeId, key: string, voter: NodeId): void {
    const bid = this.#bids.get(key);
    if (bid === undefined || bid.voters.includes(voter)) return;
    this.#bids.set(key, { since: bid.since, voters: [...bid.voters, voter] });
    this.#add({ type: 'promised', node, since: bid.since, count: bid.voters.length + 1 });
  }

  #onElected(node: NodeId, round: number): void {
    const { latest, open } = this.#candidates.get(node) ?? FRESH;
    // The only member of a cluster wins without a message.
    if (open === null && this.#face.elections !== undefined) this.#add({ type: 'campaign', node });
    // A leader repeats its request to each new member.
    this.#candidates.set(node, { latest: { ...latest, vote: round }, open: null });
    this.#add({ type: 'elected', node });
  }
}
