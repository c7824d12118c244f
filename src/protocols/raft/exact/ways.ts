/** Elects a given Raft server, and has it commit an index, packet by packet. */
import { deliverAll, type Director } from '../../../kit/proofs/exact.ts';
import { isClient, type NodeId } from '../../../kit/protocol.ts';
import type { RaftMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { CONTACT, ELECTION, HEARTBEAT, RETRY } from '../machine/timers.ts';

type RaftDirector = Director<ServerState, RaftMessage>;
type Type = RaftMessage['type'];

const VOTING: readonly Type[] = ['pre-vote', 'pre-voted', 'request-vote', 'vote', 'refuse'];
const REPLICATION: readonly Type[] = ['append-entries', 'appended', 'mismatch', 'install-snapshot'];
/** A candidate may lose one election for each voter that is in a later term. */
const ELECTIONS_MAX = 16;

/** Makes the servers willing to vote: none leads, and none remembers hearing from a leader. */
export function silenceLeaders(director: RaftDirector, servers: readonly NodeId[]): void {
  for (const node of servers) {
    const { mode, config } = director.state(node);
    if (mode === 'leader' && (config.preVote || config.checkQuorum)) director.reboot(node);
    director.fire(node, CONTACT);
  }
}

/** Makes the first server of a majority the leader of a new term, unless the messages of type `withheld` prevent it. */
export function elect(director: RaftDirector, majority: readonly NodeId[], withheld?: Type): void {
  const candidate = majority[0]!;
  depose(director, majority);
  const before = director.state(candidate).term;
  for (let i = 0; i < ELECTIONS_MAX; i++) {
    silenceLeaders(director, majority);
    const since = director.lastPacket;
    director.fire(candidate, ELECTION);
    deliverAll(
      director,
      ({ id, from, to, message: { type } }) =>
        id > since && VOTING.includes(type) && type !== withheld && isSpoke(majority, from, to),
    );
    const { term } = director.state(candidate);
    const voters = majority.map((node) => director.state(node));
    if (voters.every((voter) => voter.term === term && voter.vote?.node === candidate) && term > before) return;
  }
}

/** A leader must step down before it can stand again: on hearing of a later term if there is one, or else by a crash. */
function depose(director: RaftDirector, majority: readonly NodeId[]): void {
  const leader = majority[0]!;
  const { mode, term } = director.state(leader);
  if (mode !== 'leader') return;
  const ahead = majority.find((node) => director.state(node).term > term);
  if (ahead !== undefined) {
    const since = director.lastPacket;
    director.fire(leader, HEARTBEAT);
    deliverAll(
      director,
      ({ id, from, to, message: { type } }) =>
        id > since && (type === 'heartbeat' || type === 'refuse') && isSpoke([leader, ahead], from, to),
    );
  }
  if (director.state(leader).mode === 'leader') director.reboot(leader);
}

/** Like `elect`, but the candidate first wastes a term: it crashes before the votes reach it. */
export function electLater(director: RaftDirector, majority: readonly NodeId[]): void {
  elect(director, majority, 'vote');
  director.reboot(majority[0]!);
  elect(director, majority);
}

/** Has the leader, which is first in the majority, fill its log up to `index` and replicate it to the others. */
export function commitUpTo(director: RaftDirector, majority: readonly NodeId[], index: number): void {
  const leader = majority[0]!;
  const since = director.lastPacket;
  const replicate = (): void => {
    const { term } = director.state(leader);
    deliverAll(director, ({ id, from, to, message }) => {
      if (isClient(to)) return id > since && message.type === 'response';
      return (
        REPLICATION.includes(message.type) && 'term' in message && message.term === term && isSpoke(majority, from, to)
      );
    });
  };
  while (director.state(leader).last < index) {
    const { last } = director.state(leader);
    // Without a client, only the no-ops of further terms make the log grow.
    if (!director.submit(leader)) elect(director, majority);
    if (director.state(leader).last === last) return;
    replicate();
  }
  replicate();
  // A message is resent only at the second retry after it was sent.
  director.fire(leader, RETRY);
  director.fire(leader, RETRY);
  replicate();
}

/** Whether a packet travels between the first server of the majority and another of its servers. */
function isSpoke(majority: readonly NodeId[], from: NodeId, to: NodeId): boolean {
  return (from === majority[0] && majority.includes(to)) || (to === majority[0] && majority.includes(from));
}
