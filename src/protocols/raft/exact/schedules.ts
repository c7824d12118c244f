/** Elects a given Raft server, and has it commit an index, packet by packet. */
import { deliverAll, type Driver } from '#protocols/kit/proofs/exact.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { RaftMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { CONTACT, ELECTION, HEARTBEAT, RETRY } from '../machine/timers.ts';

type RaftDriver = Driver<ServerState, RaftMessage>;
type Type = RaftMessage['type'];

const VOTING: readonly Type[] = ['pre-vote', 'pre-voted', 'request-vote', 'vote', 'refuse'];
const REPLICATION: readonly Type[] = ['append-entries', 'appended', 'mismatch', 'install-snapshot'];
/** A candidate may lose one election for each voter that is in a later term. */
const ELECTIONS_MAX = 16;

/** Makes the servers willing to vote: none leads, and none remembers hearing from a leader. */
export function silenceLeaders(driver: RaftDriver, servers: readonly NodeId[]): void {
  for (const node of servers) {
    const { mode, config } = driver.state(node);
    if (mode === 'leader' && (config.preVote || config.checkQuorum)) driver.reboot(node);
    driver.fire(node, CONTACT);
  }
}

/** Makes the first server of a majority the leader of a new term, unless the messages of type `withheld` prevent it. */
export function elect(driver: RaftDriver, majority: readonly NodeId[], withheld?: Type): void {
  const candidate = majority[0]!;
  depose(driver, majority);
  const before = driver.state(candidate).term;
  for (let i = 0; i < ELECTIONS_MAX; i++) {
    silenceLeaders(driver, majority);
    const since = driver.lastPacket;
    driver.fire(candidate, ELECTION);
    deliverAll(
      driver,
      ({ id, from, to, message: { type } }) =>
        id > since && VOTING.includes(type) && type !== withheld && isSpoke(majority, from, to),
    );
    const { term } = driver.state(candidate);
    const voters = majority.map((node) => driver.state(node));
    if (voters.every((voter) => voter.term === term && voter.vote?.node === candidate) && term > before) return;
  }
}

/** A leader must step down before it can stand again: on hearing of a later term if there is one, or else by a crash. */
function depose(driver: RaftDriver, majority: readonly NodeId[]): void {
  const leader = majority[0]!;
  const { mode, term } = driver.state(leader);
  if (mode !== 'leader') return;
  const ahead = majority.find((node) => driver.state(node).term > term);
  if (ahead !== undefined) {
    const since = driver.lastPacket;
    driver.fire(leader, HEARTBEAT);
    deliverAll(
      driver,
      ({ id, from, to, message: { type } }) =>
        id > since && (type === 'heartbeat' || type === 'refuse') && isSpoke([leader, ahead], from, to),
    );
  }
  if (driver.state(leader).mode === 'leader') driver.reboot(leader);
}

/** Like `elect`, but the candidate first wastes a term: it crashes before the votes reach it. */
export function electLater(driver: RaftDriver, majority: readonly NodeId[]): void {
  elect(driver, majority, 'vote');
  driver.reboot(majority[0]!);
  elect(driver, majority);
}

/** Has the leader, which is first in the majority, fill its log up to `index` and replicate it to the others. */
export function commitUpTo(driver: RaftDriver, majority: readonly NodeId[], index: number): void {
  const leader = majority[0]!;
  const since = driver.lastPacket;
  const replicate = (): void => {
    const { term } = driver.state(leader);
    deliverAll(driver, ({ id, from, to, message }) => {
      if (isClient(to)) return id > since && message.type === 'response';
      return (
        REPLICATION.includes(message.type) && 'term' in message && message.term === term && isSpoke(majority, from, to)
      );
    });
  };
  while (driver.state(leader).last < index) {
    const { last } = driver.state(leader);
    // Without a client, only the no-ops of further terms make the log grow.
    if (!driver.submit(leader)) elect(driver, majority);
    if (driver.state(leader).last === last) return;
    replicate();
  }
  replicate();
  // A message is resent only at the second retry after it was sent.
  driver.fire(leader, RETRY);
  driver.fire(leader, RETRY);
  replicate();
}

/** Whether a packet travels between the first server of the majority and another of its servers. */
function isSpoke(majority: readonly NodeId[], from: NodeId, to: NodeId): boolean {
  return (from === majority[0] && majority.includes(to)) || (to === majority[0] && majority.includes(from));
}
