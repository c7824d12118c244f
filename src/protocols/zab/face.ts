import { ofTerm } from '../kit/face/cargo.ts';
import {
  explainMatches,
  type SlotAttempt,
  type FaceCluster,
  type ElectionStatus,
  type ExplainedSpan,
  type Face,
  type LabelledValue,
  type SlotCell,
  type FaceHeadline,
  type IslandStatus,
  type FaceServer,
} from '../kit/face/face.ts';
import { inSentences, say } from '../kit/face/claim.ts';
import { leads, nodesWithStatus, outOf } from '../kit/face/phrases.ts';
import type { Rank } from '../kit/votes/rank.ts';
import { nameOf, type NodeId, type ReplicaView, type SlotView } from '../kit/protocol.ts';
import { plainCommand, plainMember } from '../log-service/command.ts';
import { leaderHeadline, leadersIn, progressFact } from '../log-service/log-face.ts';
import {
  entryCells,
  logFaceDefaults,
  majorityIsland,
  numberedRanks,
  ownerBy,
  replicating,
} from '../log-family/face.ts';
import type { ZabMessage, Zxid } from './machine/messages.ts';
import { pill } from './pill.ts';
import { zxidText } from './machine/zxid.ts';
import type { EntryView, ZabReplica, ZabSlot } from './machine/view.ts';
import { breaches } from './breaches.ts';
import { elections } from './elections.ts';
import { readCommand } from '../log-service/read-command.ts';

const slotMeaning = (slot: number): string =>
  `Transaction ${slot} of the history. Until it is committed, a new leader can remove it.`;
const replicaOf = ({ view }: Pick<FaceServer, 'view'>): ZabReplica | undefined =>
  view?.replica as ZabReplica | undefined;
const at = (view: FaceServer['view'], slot: number): ZabSlot | undefined =>
  view?.slots.find((one) => one.slot === slot) as ZabSlot | undefined;

const { rankOf, fact } = numberedRanks('Epoch', 'leads');

const lastText = (last: Zxid): string => (last.epoch === 0 ? 'none' : zxidText(last));

/** Formats a command. A change of members names the new group, then the group that it replaces. */
function readable(value: string): string {
  const command = readCommand(value);
  if (command.type !== 'members' || command.old === undefined) return plainCommand(command);
  const [members, old] = [command.members, command.old].map((group) => group.map(plainMember).join(' '));
  return `members ${members} instead of ${old}`;
}

const cellOf = (entry: EntryView | null | undefined): SlotCell =>
  entry
    ? { ...fact('', entry.rank, `${zxidText(entry.zxid)} ${readable(entry.value)}`), value: entry.value }
    : fact('', null);

/** Returns the server's epoch, with its leader: the current one during broadcast, else the accepted one. */
function epochOf({ current, accepted, leader, phase }: ZabReplica): Rank {
  return { round: phase === 'broadcast' ? current : accepted, node: leader ?? 0 };
}

function logRows(view: ReplicaView, up: boolean): readonly [LabelledValue, LabelledValue] {
  const replica = view as ZabReplica;
  const { mode, phase, choice, last } = replica;
  const epoch = fact('epoch', epochOf(replica));
  // Election votes are not saved, so a crashed server has none.
  if (mode === 'looking')
    return [
      up ? fact('vote', null, choice === 0 ? 'none' : nameOf(choice)) : epoch,
      fact('last zxid', null, lastText(last)),
    ];
  if (phase !== 'broadcast') return [epoch, fact('phase', null, phase === 'synchronization' ? 'syncing' : phase)];
  return [epoch, progressFact('committed', replica)];
}

function election(view: ReplicaView): ElectionStatus | null {
  const { mode, round, choice, votes, goal } = view as ZabReplica;
  return mode === 'looking' && choice !== 0
    ? { round, vote: choice, have: votes.length, goal, isPreVote: false }
    : null;
}

/** ZAB's promise is the acceptance of an epoch, which shuts out earlier leaders. Election votes are not binding. */
function promises({ servers }: FaceCluster): { readonly rank: Rank; readonly given: readonly NodeId[] } | null {
  const known = servers.flatMap((server) => (server.responsive ? (replicaOf(server) ?? []) : []));
  const epoch = Math.max(0, ...known.map(({ accepted }) => accepted));
  if (epoch === 0 || known.some(({ current }) => current === epoch)) return null;
  const given = servers
    .filter((server) => replicaOf(server)?.accepted === epoch && replicaOf(server)?.memberStatus !== 'non-voting')
    .map(({ node }) => node);
  return { rank: { round: epoch, node: 0 }, given };
}

function attempt(cluster: FaceCluster, slot: SlotView, node: NodeId): SlotAttempt | null {
  const { tally } = slot as ZabSlot;
  return tally === null ? null : replicating(cluster, node, slot, tally, 'ack', 'acks');
}

/** Applies a pending membership change only on the island whose leader has proposed it. */
function island(cluster: FaceCluster, nodes: readonly NodeId[]): IslandStatus {
  const servers = cluster.servers.filter(({ node, responsive }) => responsive && nodes.includes(node));
  const groups = servers
    .flatMap((server) => (server.leads === null ? [] : [replicaOf(server)?.groups ?? []]))
    .find(({ length }) => length > 1);
  return majorityIsland(cluster, servers, groups ?? [cluster.voters], 'server');
}

function now(cluster: FaceCluster): FaceHeadline {
  const [leader] = leadersIn(cluster);
  if (leader === undefined) return electionHeadline(cluster.servers.filter(({ responsive }) => responsive));
  return leaderHeadline(zabFace, cluster, (replicaOf(leader)?.highest ?? 0) - cluster.chosenCount);
}

function electionHeadline(servers: readonly FaceServer[]): FaceHeadline {
  const elected = servers.find((server) => replicaOf(server)?.mode === 'leading');
  if (elected !== undefined) {
    const why =
      replicaOf(elected)!.phase === 'discovery'
        ? say`Discovery: it needs a quorum to accept a new epoch, so that earlier leaders can no longer commit.`
        : say`Synchronization: it leads as soon as a quorum has its history.`;
    return {
      what: say`${nodesWithStatus({ nodes: [elected.node], status: 'campaigning' })} is the prospective leader.`,
      why,
    };
  }
  const why = servers.some((server) => server.roles.includes('looking'))
    ? inSentences(
        say`Each server that looks for a leader should vote for the latest history that it has heard of.`,
        say`A quorum has to agree.`,
      )
    : inSentences(
        say`No server is looking for a leader yet.`,
        say`A server starts an election when it loses touch with its leader.`,
      );
  return { what: say`${leads({ rank: null })}.`, why };
}

/** Matches epochs, transaction numbers and zxids in the sentences of the event log. */
const TERMS = /\bepoch (\d+)\b|\b(?:transaction|index) (\d+)\b|\((\d+), (\d+)\)/g;

function explain(text: string): ExplainedSpan[] {
  return explainMatches(text, TERMS, ([, epoch, slot, zxidEpoch, counter]) => {
    if (epoch !== undefined) return `Epoch ${epoch}: each leader has its own epoch, higher than all earlier ones.`;
    return slot === undefined
      ? `A zxid names a transaction: number ${counter} of epoch ${zxidEpoch}.`
      : slotMeaning(Number(slot));
  });
}

export const zabFace: Face = {
  ...logFaceDefaults,
  words: {
    chosen: 'committed',
    held: 'logged',
    holding: 'A server has the transaction in its history, and could still lose it to a new leader.',
    voter: 'server',
    proposer: 'leader',
    asking: 'The leader adds it to its history, and proposes it to its followers.',
    rank: 'epoch',
    phases: ['Discovery and synchronization', 'Broadcast'],
    slot: ['transaction', 'transactions'],
  },
  roles: {
    leading: {
      letter: 'L',
      duty: 'leads',
      isDutyInStatus: true,
      meaning: 'Leading: handles client requests, and proposes them in its epoch.',
    },
    following: {
      letter: 'F',
      duty: 'follows',
      isDutyInStatus: true,
      meaning: 'Following: adopts its leader’s history, and logs the leader’s proposals.',
    },
    observing: {
      letter: 'O',
      duty: 'observes',
      meaning: 'Observing: receives the leader’s history, but has no vote.',
    },
    looking: {
      letter: '?',
      duty: 'looks for a leader',
      isDutyInStatus: true,
      meaning: 'Looking: votes for the server with the latest history that it has heard of.',
    },
  },
  rolesAt: () => ['looking'],
  costs: {
    agreement: 'Discovery, synchronization and broadcast: what it takes to commit a transaction.',
    lesson: 'The leader establishes its epoch once. While it leads, a transaction takes one round trip: propose, ack.',
  },
  slotMeaning,
  rank: rankOf,
  promised: ({ replica }) => fact('epoch', { round: (replica as ZabReplica).accepted, node: 0 }),
  elections,
  breaches,
  explain,
  held: (slot) => (slot as ZabSlot).entry,
  replaced: (slot) => (slot as ZabSlot).removed,
  entries: {
    position: 'position',
    chosen:
      'A quorum has the transaction on disk: every later leader has it. The server delivers it as soon as it learns of the commit.',
    replaced: 'removed',
    replacedVerb: 'removed',
    replacedMeaning: 'The server had an uncommitted transaction here until it adopted a new leader’s history.',
    electionRule: 'rejects any leader whose history lacks it',
  },
  election,
  promises,
  attempt,
  asks(given, slot) {
    const message = given as ZabMessage;
    return message.type === 'propose' && message.index === slot;
  },
  trying: (slot) => {
    const { copies, entry } = slot as ZabSlot;
    return copies === null ? null : `proposes ${JSON.stringify(entry?.value ?? '')}`;
  },
  now,
  readableValue: readable,
  pill,
  rankedPills: ['new-epoch', 'ack-epoch', 'new-leader', 'ack'],
  owner: ownerBy<ZabMessage['type']>(
    ['new-epoch', 'trunc', 'diff', 'snap', 'new-leader', 'propose', 'commit', 'up-to-date'],
    ['follower-info', 'ack-epoch', 'ack'],
  ),
  cargo(message: ZabMessage) {
    if (message.type === 'propose') return ofTerm(message.entry.epoch);
    return 'epoch' in message && message.type !== 'ping' && message.type !== 'pong' ? ofTerm(message.epoch) : null;
  },
  logRows,
  table: {
    title: 'Copies',
    none: 'Each server’s copy of a transaction appears here as soon as a leader has proposed it.',
    columns: [
      {
        title: 'Transaction',
        meaning: 'The transaction at this position of the server’s history, with its zxid: epoch and counter.',
        ranked: true,
        cell: entryCells((slot) => cellOf((slot as ZabSlot | undefined)?.entry), 'delivered'),
      },
      {
        title: 'Before',
        meaning: 'The previous transaction, which a new leader removed.',
        ranked: false,
        cell: ({ view }, slot) => cellOf(at(view, slot)?.removed),
      },
    ],
  },
  lines: (view, up) => {
    const { accepted, current, last, mode, choice, votes, goal, leader } = view as ZabReplica;
    const vote =
      choice === 0
        ? { ...fact('votes for', null, 'nobody'), more: 'it has no vote' }
        : {
            ...fact('votes for', null, nameOf(choice)),
            more: `${outOf(votes.length, goal)} agree, as far as it knows`,
          };
    return [
      {
        ...fact('current epoch', { round: current, node: leader ?? 0 }, current === 0 ? 'none' : ''),
        more: accepted > current ? `has accepted epoch ${accepted}` : 'has its history',
      },
      { ...fact('last zxid', null, lastText(last)), more: 'of its history' },
      ...(up && mode === 'looking' ? [vote] : []),
    ];
  },
  leader: {
    saves: 'one discovery and synchronization',
    lesson:
      'Both cover the whole history, not one transaction: while an epoch lasts, each further transaction needs a broadcast only.',
  },
  countdown: 'patience',
  island,
};
