/**
 * The notes and replies that Multi-Paxos stores. They are part of events, so a run must keep its engine's text to replay
 * exactly (src/protocols/kit/engine.ts). The `words` of a note are only shown, and may change.
 */
import { formatBallot } from '../../paxos-family/ballot.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { ENGINE_REWORDED } from '#protocols/kit/engine.ts';
import { noteWriter } from '#protocols/kit/sentences/notes.ts';
import { released } from '#protocols/kit/sentences/table.ts';
import { anyText, count, countBefore, nodeId, optional, rank, stored } from '#protocols/kit/sentences/template.ts';
import { changeNote, installedWords, serviceNotes, snapshotNote } from '#protocols/log-service/sentences.ts';

const [BALLOT, BY, SLOT, LAST] = [rank('ballot'), rank('by'), count('slot'), count('last')];
const HOLDER = nodeId('holder');

export const multiPaxosNotes = {
  ...serviceNotes,
  overtaken: released(stored`gave up ${BALLOT}, overtaken by ${BY}`, {
    older: { [ENGINE_REWORDED]: stored`gives up ${BALLOT}, overtaken by ${BY}` },
    words: ({ ballot, by }, tense) =>
      `${tense('gave', 'gives')} up ${formatBallot(ballot)}, overtaken by ${formatBallot(by)}`,
  }),
  'timed-out': released(stored`gave up its campaign: no quorum promised within the election timeout`, {
    older: { [ENGINE_REWORDED]: stored`gives up its campaign: no quorum has promised within the election timeout` },
    words: (_, tense) => `${tense('gave', 'gives')} up its campaign: no quorum promised within the election timeout`,
  }),
  'no-quorum': released(stored`stepped down: no quorum answered within the election timeout`, {
    older: { [ENGINE_REWORDED]: stored`steps down: no quorum has answered within the election timeout` },
    words: (_, tense) => `${tense('stepped', 'steps')} down: no quorum answered within the election timeout`,
  }),
  'open-slots': released(stored`has to finish the open slots of earlier leaders first, up to slot ${LAST}`, {
    older: { [ENGINE_REWORDED]: stored`finishes what earlier ballots left open first, up to slot ${LAST}` },
  }),
  gap: released(stored`closed slot ${SLOT} with a no-op: no vote was reported there`, {
    older: { [ENGINE_REWORDED]: stored`closes slot ${SLOT} with a no-op: no vote was reported there` },
    words: ({ slot }, tense) => `${tense('closed', 'closes')} slot ${slot} with a no-op: no vote was reported there`,
  }),
  /** A lease blocks a promise. After a restart, its `holder` is unknown. */
  lease: released(
    stored`did not promise ${BALLOT}: ${optional('the lease of ', HOLDER, 'a lease that it may have granted')} has not expired`,
    {
      older: {
        [ENGINE_REWORDED]: stored`does not promise ${BALLOT} before ${optional('the lease of ', HOLDER, 'a lease it may have granted')} is over`,
      },
      words({ ballot, holder }, tense) {
        const lease = holder === null ? 'a lease that it may have granted' : `the lease of ${nameOf(holder)}`;
        return `${tense('did', 'does')} not promise ${formatBallot(ballot)}: ${lease} has not expired`;
      },
    },
  ),
  change: changeNote({ [ENGINE_REWORDED]: stored`wants ${anyText('members')}` }),
  admitted: released(stored`became a member with its present disk`, {
    older: { [ENGINE_REWORDED]: stored`is a member with the disk it has` },
    words: (_, tense) => `${tense('became', 'becomes')} a member with its present disk`,
  }),
  removed: released(stored`is not a member from slot ${SLOT} on, and can no longer lead`, {
    older: { [ENGINE_REWORDED]: stored`is no member from slot ${SLOT} on, and can lead no more` },
  }),
  snapshot: snapshotNote('slot', {
    [ENGINE_REWORDED]: stored`takes a snapshot after slot ${SLOT}${optional('; the log up to slot ', countBefore('deleted', ' is gone'))}`,
  }),
  installed: released(stored`installed a snapshot in place of slots ${count('first')} to ${LAST}`, {
    older: {
      [ENGINE_REWORDED]: stored`takes over a snapshot after slot ${LAST}, in place of slots ${count('first')} to ${LAST}`,
    },
    words: installedWords('slots'),
  }),
};

export const note = noteWriter(multiPaxosNotes);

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
  readonly cannotLead: (node: NodeId) => string;
  readonly changedOtherwise: (members: string) => string;
  /** Reasons for rejecting a request to campaign. */
  readonly leadsAlready: (node: NodeId, leads: boolean) => string;
  readonly leaseGranted: (node: NodeId) => string;
  readonly isServer: (node: NodeId) => string;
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
  cannotLead: (node) => `${nameOf(node)} is no member, and cannot lead`,
  changedOtherwise: (members) => `another change came first: ${members}`,
  leadsAlready: (node, leads) => `${nameOf(node)} ${leads ? 'leads' : 'campaigns'} already`,
  leaseGranted: (node) => `${nameOf(node)} has granted a lease that is not over`,
  isServer: (node) => `${nameOf(node)} is a server; clients ask for operations`,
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
  cannotLead: (node) => `${nameOf(node)} is not a member, and cannot lead`,
  changedOtherwise: (members) => `another membership change was chosen first: ${members}`,
  leadsAlready: (node, leads) => `${nameOf(node)} ${leads ? 'already leads' : 'is already a candidate'}`,
  leaseGranted: (node) => `${nameOf(node)} has granted a lease that has not expired`,
  isServer: (node) => `${nameOf(node)} is a server; only clients can do that`,
};

/** Returns the wording used by the run's engine version. */
export function sentencesOf({ engine }: { readonly engine: number }): Sentences {
  return engine < ENGINE_REWORDED ? ofEngine3 : ofEngine4;
}
