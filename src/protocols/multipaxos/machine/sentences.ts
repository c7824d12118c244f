/**
 * Notes, replies and messages whose wording differs between engine versions. They are part of events, so a run must
 * keep its original wording to replay exactly (src/protocols/kit/engine.ts).
 */
import { ENGINE_REWORDED } from '#protocols/kit/engine.ts';
import { formatBallot, type Ballot } from '../../paxos-family/ballot.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';

interface Sentences {
  /** Reasons for rejecting a membership change temporarily. */
  readonly noLeader: string;
  readonly notForwarded: (hops: number) => string;
  readonly slotsOpen: string;
  readonly changeUnderWay: string;
  readonly changeAhead: (slot: number) => string;
  /** Reasons for rejecting a membership change permanently. */
  readonly lastMember: string;
  readonly quorumsUnsafe: (members: string, quorums: string) => string;
  readonly alreadyMembers: (members: string) => string;
  /** The reply when the leader is deposed during a membership change. */
  readonly deposed: (node: NodeId) => string;
  readonly noLongerMember: (slot: number) => string;
  readonly isMember: string;
  readonly cannotLead: (node: NodeId) => string;
  /** Notes that candidates and leaders write to the event log. */
  readonly overtaken: (ballot: Ballot, by: Ballot) => string;
  readonly candidacyOver: string;
  readonly noQuorum: string;
  readonly openSlots: (last: number) => string;
  readonly gap: (slot: number) => string;
  readonly changeBegins: (members: string) => string;
  readonly changedOtherwise: (members: string) => string;
  /** The note when a lease blocks a promise. @param whose the lease holder; 0 if unknown after a restart */
  readonly leaseHolds: (ballot: Ballot, whose: NodeId) => string;
  /** The note for a new snapshot. @param edge the last compacted slot; 0 for none */
  readonly snapshot: (slot: number, edge: number) => string;
  readonly snapshotInstalled: (first: number, last: number) => string;
  /** Reasons for rejecting a request to campaign. */
  readonly leadsAlready: (node: NodeId, leads: boolean) => string;
  readonly leaseGranted: (node: NodeId) => string;
  readonly isServer: (node: NodeId) => string;
  /** Reasons for redirecting a client. */
  readonly redirect: {
    readonly notMember: string;
    readonly noLeader: string;
    readonly notLeader: string;
    readonly hops: (count: number) => string;
    readonly full: (count: number) => string;
  };
}

const ofEngine3: Sentences = {
  noLeader: 'nobody leads; ask again later',
  notForwarded: (hops) => `passed on ${hops} times; ask again later`,
  slotsOpen: 'the slots of earlier leaders are not finished yet; ask again later',
  changeUnderWay: 'another change of members is under way; ask again later',
  changeAhead: (slot) => `another change of members is in the window: it holds from slot ${slot} on; ask again later`,
  lastMember: 'at least one server must stay',
  quorumsUnsafe: (members, quorums) => `the quorums would not do for ${members}: ${quorums}`,
  alreadyMembers: (members) => `the members are ${members} already`,
  deposed: (node) => `${nameOf(node)} leads no more, and does not know what will become of the change`,
  noLongerMember: (slot) => `is no member from slot ${slot} on, and can lead no more`,
  isMember: 'is a member with the disk it has',
  cannotLead: (node) => `${nameOf(node)} is no member, and cannot lead`,
  overtaken: (ballot, by) => `gives up ${formatBallot(ballot)}, overtaken by ${formatBallot(by)}`,
  candidacyOver: 'gives up its campaign: no quorum has promised within the election timeout',
  noQuorum: 'steps down: no quorum has answered within the election timeout',
  openSlots: (last) => `finishes what earlier ballots left open first, up to slot ${last}`,
  gap: (slot) => `closes slot ${slot} with a no-op: no vote was reported there`,
  changeBegins: (members) => `wants ${members}`,
  changedOtherwise: (members) => `another change came first: ${members}`,
  leaseHolds: (ballot, whose) => {
    return `does not promise ${formatBallot(ballot)} before ${whose === 0 ? 'a lease it may have granted' : `the lease of ${nameOf(whose)}`} is over`;
  },
  snapshot: (slot, edge) =>
    `takes a snapshot after slot ${slot}${edge > 0 ? `; the log up to slot ${edge} is gone` : ''}`,
  snapshotInstalled: (first, last) => `takes over a snapshot after slot ${last}, in place of slots ${first} to ${last}`,
  leadsAlready: (node, leads) => `${nameOf(node)} ${leads ? 'leads' : 'campaigns'} already`,
  leaseGranted: (node) => `${nameOf(node)} has granted a lease that is not over`,
  isServer: (node) => `${nameOf(node)} is a server; clients ask for operations`,
  redirect: {
    notMember: 'this is no member',
    noLeader: 'nobody leads',
    notLeader: 'another leads',
    hops: (count) => `passed on ${count} times`,
    full: (count) => `${count} requests wait here already`,
  },
};

const ofEngine4: Sentences = {
  noLeader: 'no server leads; try again later',
  notForwarded: (hops) => `forwarded ${hops} times without reaching the leader; try again later`,
  slotsOpen: 'slots of earlier leaders are still open; try again later',
  changeUnderWay: 'another membership change is in progress; try again later',
  changeAhead: (slot) => `another membership change takes effect from slot ${slot} on; try again later`,
  lastMember: 'at least one member must remain',
  quorumsUnsafe: (members, quorums) => `the quorums are not safe for ${members}: ${quorums}`,
  alreadyMembers: (members) => `the members are already ${members}`,
  deposed: (node) => `${nameOf(node)} no longer leads, and does not know whether the change will be chosen`,
  noLongerMember: (slot) => `is not a member from slot ${slot} on, and can no longer lead`,
  isMember: 'became a member with its present disk',
  cannotLead: (node) => `${nameOf(node)} is not a member, and cannot lead`,
  overtaken: (ballot, by) => `gave up ${formatBallot(ballot)}, overtaken by ${formatBallot(by)}`,
  candidacyOver: 'gave up its campaign: no quorum promised within the election timeout',
  noQuorum: 'stepped down: no quorum answered within the election timeout',
  openSlots: (last) => `has to finish the open slots of earlier leaders first, up to slot ${last}`,
  gap: (slot) => `closed slot ${slot} with a no-op: no vote was reported there`,
  changeBegins: (members) => `started a membership change: ${members}`,
  changedOtherwise: (members) => `another membership change was chosen first: ${members}`,
  leaseHolds: (ballot, whose) => {
    return `did not promise ${formatBallot(ballot)}: ${whose === 0 ? 'a lease that it may have granted' : `the lease of ${nameOf(whose)}`} has not expired`;
  },
  snapshot: (slot, edge) =>
    `took a snapshot after slot ${slot}${edge > 0 ? `, and deleted the log up to slot ${edge}` : ''}`,
  snapshotInstalled: (first, last) => `installed a snapshot in place of slots ${first} to ${last}`,
  leadsAlready: (node, leads) => `${nameOf(node)} ${leads ? 'already leads' : 'is already a candidate'}`,
  leaseGranted: (node) => `${nameOf(node)} has granted a lease that has not expired`,
  isServer: (node) => `${nameOf(node)} is a server; only clients can do that`,
  redirect: {
    notMember: 'this server is not a member',
    noLeader: 'no server leads',
    notLeader: 'another server leads',
    hops: (count) => `forwarded ${count} times`,
    full: (count) => `${count} requests are already waiting here`,
  },
};

/** Returns the wording used by the run's engine version. */
export function sentencesOf({ engine }: { readonly engine: number }): Sentences {
  return engine < ENGINE_REWORDED ? ofEngine3 : ofEngine4;
}
