/**
 * The face of a user's program. Its rules are unknown, so captions describe only the network and the program's reports.
 */
import { ofTerm } from '../kit/face/cargo.ts';
import { inSentences, phrase, say } from '../kit/face/claim.ts';
import {
  withoutRanks,
  type FaceCluster,
  type Face,
  type LabelledValue,
  type FaceHeadline,
  type IslandStatus,
} from '../kit/face/face.ts';
import { haveStatus, headCount, shortList } from '../kit/face/phrases.ts';
import { isClient, nameOf, type NodeId, type ReplicaView } from '../kit/protocol.ts';
import type { Rank } from '../kit/votes/rank.ts';
import { leadersIn, progressFact } from '../log-service/log-face.ts';
import { entryCells } from '../log-family/face.ts';
import { briefEntry, readableEntry } from './lin-kv.ts';
import { parsed } from './json-text.ts';
import { messageKinds, type ProgramMessage } from './messages.ts';
import type { ReportedReplica, ReportedSlot } from './report.ts';
import { labelBreaches } from './labels/unchecked.ts';
import { paxosPill, pillName } from './labels/pill.ts';
import { quorumNoun, sizesIn } from './labels/quorums.ts';

const rankOf: Face['rank'] = ({ round, node }) => ({
  text: String(round),
  order: round,
  node,
  meaning: `Term ${round}, as the program reports it.`,
  name: `term ${round}`,
});

function fact(what: string, rank: Rank | null, text = ''): LabelledValue {
  return { what, rank: rank === null || rank.round === 0 ? null : rankOf(rank), text };
}

const termOf = (replica: ReplicaView | undefined): LabelledValue =>
  fact('term', (replica as ReportedReplica | undefined)?.term ?? null);

/** Counts servers. Unless the program states its quorums, it is not known whether it needs a majority. */
function island({ servers, voters, config }: FaceCluster, nodes: readonly NodeId[]): IslandStatus {
  const counted = servers.filter(({ node, responsive }) => responsive && nodes.includes(node)).map(({ node }) => node);
  const { phase1, phase2 } = sizesIn(config, voters.length);
  const needed = Math.max(phase1, phase2);
  const [able, noun] = [counted.length >= needed, quorumNoun(needed, voters.length)];
  return {
    ...headCount([{ members: voters, counted }], 'server'),
    needed: '',
    verb: 'decide',
    strength: counted.length,
    able,
    ...(able ? { verdict: noun } : { verdict: `no ${noun}`, obstacle: `no ${noun}` }),
  };
}

const reportsLeading = phrase('leader', ({ rank }) => {
  if (rank === null) return 'No server reports that it leads';
  return `${nameOf(rank.node)} reports that it leads${rank.round === 0 ? '' : ` term ${rank.round}`}`;
});
const reportedEntries = phrase('progress', ({ count }) =>
  count === 1 ? 'One entry is reported as committed.' : `${count} entries are reported as committed.`,
);
const alsoLead = phrase(
  'status',
  ({ nodes }) => `${shortList(nodes)} also ${nodes.length === 1 ? 'reports' : 'report'} leading`,
);
const reportedFirst = phrase('firstKnower', ({ node }) => `${nameOf(node)} reported it first`);

function now(cluster: FaceCluster): FaceHeadline {
  const { servers, chosenCount: count } = cluster;
  const [leader, ...others] = leadersIn(cluster);
  const why = count === 0 ? say`` : reportedEntries({ count });
  if (servers.some(({ up, roles }) => up && roles.length > 0) || leader !== undefined) {
    const what = say`${reportsLeading({ rank: leader?.leads ?? null })}.`;
    if (others.length === 0) return { what, why };
    return { what, why: say`${alsoLead({ nodes: others.map(({ node }) => node), status: 'deposed' })}.` };
  }
  const down = servers.filter(({ up, view }) => !up && view !== null).map(({ node }) => node);
  if (down.length > 0) return { what: say`${haveStatus({ nodes: down, status: 'down' }, shortList)}.`, why };
  const isStarting = servers.some(({ view }) => view === null || view.isStarting);
  return { what: isStarting ? say`The servers are starting.` : say`Every server is up.`, why };
}

export const programFace: Face = {
  ...withoutRanks,
  isOpaque: true,
  words: {
    chosen: 'committed',
    held: 'appended',
    holding: 'The server reports the entry in its log, beyond its commit index.',
    voter: 'server',
    proposer: 'server',
    asking: 'A client sends the request to its server, once.',
    rank: 'term',
    primer: [
      'Each server is a process of your program. Clients read, write and swap keys, each at its own server.',
      'Roles, terms and logs appear only if the program reports them.',
    ],
    phases: ['Elections', 'Replication'],
    slot: ['entry', 'entries'],
    crown: 'This server reports that it leads.',
  },
  roles: {
    leader: { letter: 'L', duty: 'leads', meaning: 'Leader, as the program reports.' },
    candidate: { letter: 'C', duty: 'wants to lead', meaning: 'Candidate, as the program reports.' },
    follower: { letter: 'F', duty: 'follows', isDutyInStatus: true, meaning: 'Follower, as the program reports.' },
  },
  rolesAt: () => [],
  costs: {
    agreement: 'Messages whose type suggests an election or replication.',
    lesson: 'Messages are grouped by the words in their type. Each packet shows its own type and body.',
  },
  slotMeaning: (slot) => `Entry ${slot} of the log that the program reports.`,
  rank: rankOf,
  promised: ({ replica }) => termOf(replica),
  isBegun: () => true,
  held: (slot) => (slot as ReportedSlot).entry,
  attempt: () => null,
  trying: () => null,
  now,
  whyDecided: (_, { slot, learnedFirst: node }) =>
    node === null
      ? say``
      : inSentences(say`${reportedFirst({ slot, node })}.`, say`Synod cannot see the votes behind a report.`),
  readableValue: (value) => readableEntry(value),
  briefValue: briefEntry,
  breaches: {
    ...labelBreaches,
    Agreement: {
      headline: 'There are two versions of committed {slot}',
      rule: 'every server commits the same entry at an index',
      kind: 'harm',
    },
    Durability: { headline: '{node} lost committed {slot}', rule: 'a server keeps the entries that it has committed' },
    ElectionSafety: { headline: 'One term has two leaders', rule: 'a term has at most one leader' },
    TermNeverFalls: {
      headline: '{node} went back to an earlier term',
      rule: 'a server saves its term before it acts on it, and never goes back',
    },
    LogMatching: {
      headline: 'Two logs agree on the term of an entry, but differ up to it',
      rule: 'logs with the same term at an index are identical up to that index',
    },
    LeaderCompleteness: {
      headline: '{node} leads without committed {slot}',
      rule: 'a leader has every entry that was committed in an earlier term',
    },
  },
  owner(message, from, to) {
    const kind = messageKinds[(message as ProgramMessage).kind]!;
    if ('ofClients' in kind || isClient(to)) return null;
    const proposer = (message as ProgramMessage).labels?.[0]?.rank.node;
    return proposer ?? (('within' in kind ? kind.within : kind.name).endsWith('reply') ? to : from);
  },
  cargo({ kind, labels, body }: ProgramMessage) {
    if (messageKinds[kind]!.family !== 'phase2') return null;
    const term: unknown = labels?.[0]?.rank.round ?? (parsed(body) as { term?: unknown } | undefined)?.term;
    return typeof term === 'number' && Number.isSafeInteger(term) ? ofTerm(term) : null;
  },
  pill: (message: ProgramMessage) => paxosPill(message, messageKinds[message.kind]!.name),
  pillName,
  logRows: (replica) => [
    termOf(replica),
    replica.highest > 0 ? progressFact('committed', replica) : fact('', null, (replica as ReportedReplica).role),
  ],
  table: {
    title: 'Copies',
    none: 'Each server’s copy of an entry appears here if the program reports its log.',
    columns: [
      {
        title: 'Entry',
        meaning: 'The entry that the server reports at this index, and its term.',
        ranked: true,
        cell: entryCells((slot) => {
          const entry = (slot as ReportedSlot | undefined)?.entry;
          return fact('', entry?.rank ?? null, entry?.value);
        }, 'committed'),
      },
    ],
  },
  lines: (replica) => [{ ...termOf(replica), more: '' }],
  countdown: 'election',
  island,
  stuck: 'no island has a majority',
};
