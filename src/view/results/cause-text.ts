/** Words a cause. Nothing here works anything out. */
import { nodeList } from '#protocols/kit/face/listing.ts';
import { shortList } from '#protocols/kit/face/phrases.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { latencyText } from '#util/format.ts';
import { plural, pluralOf } from '#util/plural.ts';
import { FAILING_FROM, type Cause } from '#cluster/results/cause/cause.ts';

type Nodes = readonly NodeId[];

/** A few words, for a table: `2 of 5, needs 3`. */
export function causeBrief(cause: Cause, protocol: AnyProtocol): string {
  const { nodes } = cause;
  switch (cause.kind) {
    case 'split-vote':
      return 'split vote';
    case 'no-quorum':
      return `${nodes.length} of ${cause.members.length}, ${cause.needed === null ? 'no quorum' : `needs ${cause.needed}`}`;
    case 'no-learner':
      return `no ${faceOf(protocol).words.learner}`;
    case 'unreachable':
      if (cause.unheard) return `${nodeList(nodes)} cannot hear ${shortList(cause.unheard)}`;
      if (isSeveral(cause)) return `no ${roleOf(cause, protocol)}`;
      return cause.state === 'cut off'
        ? `${nameOf(cause.from)} cut off from ${nodeList(nodes)}`
        : `${nodeList(nodes)} ${cause.state}`;
    case 'disk':
      return `${cause.sync === null ? 'full' : 'slow'} ${nodes.length === 1 ? 'disk' : 'disks'} of ${shortList(nodes)}`;
    case 'timeout':
      return `timeout ${timesOf(cause).join(cause.trips > 1 ? ', needs ' : ', answer ')}`;
    case 'loss':
      if (cause.isTotal) return 'all messages lost';
      return `${cause.lost} of ${cause.sent} ${cause.isResent ? 'resent' : 'lost'}${nodes.length === 1 ? `, for ${nodeList(nodes)}` : ''}`;
    case 'no-leader':
      return cause.frozen === null ? 'no leader' : 'frozen leader';
    case 'duel':
      return `duel of ${shortList(nodes)}`;
    case 'retry':
      return cause.after === null ? 'wait for TCP' : 'wait for a retry';
    case 'unknown':
      return 'unknown';
  }
}

/** A clause in lower case: `n5 gives up after 4 s, and an answer takes 6 s`. @param isCurrent for the present tense */
export function causeClause(cause: Cause, protocol: AnyProtocol, isCurrent = true): string {
  const { nodes } = cause;
  const { words } = faceOf(protocol);
  const tense = (present: string, past: string): string => (isCurrent ? present : past);
  const are = (count: number): string => (count === 1 ? tense('is', 'was') : tense('are', 'were'));
  const can = tense('can', 'could');
  switch (cause.kind) {
    case 'split-vote':
      return `the votes of ${shortList(nodes)} ${are(2)} split, and final`;
    case 'no-quorum': {
      const { from, members, needed, down } = cause;
      const all = `${members.length} ${pluralOf(voterOf(protocol))}`;
      if (down.length + nodes.length === members.length) {
        const run = `${nodes.length || 'none'} of the ${all} ${tense(nodes.length > 1 ? 'run' : 'runs', 'ran')}`;
        if (needed === null) return `${run}, which ${are(1)} no quorum`;
        return `${run}, and ${needed === members.length ? 'all' : needed} ${are(needed)} needed`;
      }
      const reaches = `${nameOf(from)} ${tense('reaches', 'reached')} ${nodes.length} of ${all}`;
      if (needed === null) return `${reaches}, which ${are(1)} no quorum`;
      return `${reaches}, and ${tense('needs', 'needed')} ${needed === members.length ? 'all' : needed}`;
    }
    case 'no-learner':
      return `no ${words.learner} ${can} tell ${shortList(nodes)} what ${are(1)} ${words.chosen}`;
    case 'unreachable': {
      const [from, role] = [nameOf(cause.from), roleOf(cause, protocol)];
      if (cause.unheard)
        return `the leader, ${nodeList(nodes)}, ${tense('cannot', 'could not')} hear ${shortList(cause.unheard)}`;
      if (isSeveral(cause)) return `${from} ${can} reach no ${role}`;
      const who = cause.role === 'server' ? nodeList(nodes) : `the ${role}, ${nodeList(nodes)}`;
      if (cause.state !== 'cut off') return `${who}${cause.role === 'server' ? '' : ','} ${are(1)} ${cause.state}`;
      const [link, back] = cause.links;
      const isOnlyBack = back === undefined && link?.to === cause.from;
      return `${from} ${tense('cannot', 'could not')} ${isOnlyBack ? 'hear' : 'reach'} ${who}`;
    }
    case 'disk': {
      const disks = `the ${nodes.length === 1 ? 'disk' : 'disks'} of ${shortList(nodes)}`;
      if (cause.sync === null) return `${disks} ${are(nodes.length)} full`;
      const take = nodes.length === 1 ? tense('takes', 'took') : `${tense('take', 'took')} up to`;
      return `${disks} ${take} ${latencyText(cause.sync)} to sync`;
    }
    case 'timeout': {
      const [after, answer] = timesOf(cause);
      const takes = cause.isTail ? `${can} take` : tense('takes', 'took');
      const clock = cause.clockRate === undefined ? '' : `, whose clock ${are(1)} fast,`;
      return `${nodeList(nodes)}${clock} ${tense('gives', 'gave')} up after ${after}, and ${cause.trips > 1 ? 'installing a leader' : 'an answer'} ${takes} ${answer}`;
    }
    case 'loss':
      if (cause.isTotal) return `the links of ${shortList(nodes)} ${tense('lose', 'lost')} every message`;
      if (cause.isResent)
        return `${cause.lost} of the ${plural(cause.sent, 'TCP segment')} that ${shortList(nodes)} needed had to be resent`;
      return `${cause.lost} of the ${plural(cause.sent, 'message')} that ${shortList(nodes)} needed ${cause.lost === 1 ? 'was' : 'were'} lost`;
    case 'no-leader':
      if (cause.frozen !== null && cause.rounds < FAILING_FROM)
        return `the leader, ${nameOf(cause.frozen)}, ${are(1)} frozen and not yet replaced`;
      if (cause.rounds < FAILING_FROM) return `there ${are(1)} no leader`;
      // Afterwards, the last of these rounds may have been won.
      return `${tense('no leader has been elected in', 'the election went on for')} ${roundsText(cause, protocol)}`;
    case 'duel':
      return `${shortList(nodes)} ${tense('keep', 'kept')} overtaking each other`;
    case 'retry':
      if (cause.after === null) return `TCP ${tense('has', 'had')} yet to resend a message of ${nodeList(nodes)}`;
      if (cause.server !== null)
        return `${nodeList(nodes)} asked ${nameOf(cause.server)} in vain, and ${tense('tries', 'tried')} another after ${roundedText(cause.after, 2)}`;
      return `${nodeList(nodes)} ${tense('asks', 'asked')} again only after its timeout of ${roundedText(cause.after, 2)}`;
    case 'unknown':
      return 'Synod cannot tell why';
  }
}

/** Where every server nominates itself, a round of an election need not raise the rank. */
export function roundsText({ rounds }: Cause<'no-leader'>, protocol: AnyProtocol): string {
  const { elections, words } = faceOf(protocol);
  return plural(rounds, elections?.hasSelfNomination ? 'round' : words.rank);
}

/** What the clause leaves out, as further clauses: who is missing from a quorum, and which change waits for it. */
export function causeDetails(cause: Cause, isCurrent = true): string[] {
  const told = (nodes: Nodes, one: string, several: string, past: readonly [string, string], rest: string): string[] =>
    nodes.length === 0
      ? []
      : [`${nodeList(nodes)} ${(isCurrent ? [one, several] : past)[Number(nodes.length > 1)]} ${rest}`];
  const are = (nodes: Nodes, rest: string): string[] => told(nodes, 'is', 'are', ['was', 'were'], rest);
  if (cause.kind !== 'no-quorum') return [];
  const { down, frozen, cutOff, voteless, adding, removing } = cause;
  return [
    ...are(down, 'down'),
    ...are(frozen, 'frozen'),
    ...are(
      cutOff.filter((node) => !down.includes(node)),
      'cut off',
    ),
    ...told(voteless, 'has', 'have', ['had', 'had'], 'no vote, after the loss of a disk'),
    ...told(adding, 'waits', 'wait', ['waited', 'waited'], 'to be added'),
    ...told(removing, 'waits', 'wait', ['waited', 'waited'], 'to be removed'),
  ];
}

function isSeveral({ nodes }: Cause<'unreachable'>): boolean {
  return nodes.length !== 1;
}

function roleOf({ role }: Cause<'unreachable'>, protocol: AnyProtocol): string {
  return role === 'proposer' ? faceOf(protocol).words.proposer : role;
}

/** Without quorums, the proposer votes too. */
function voterOf(protocol: AnyProtocol): string {
  const { words, isOpaque, outcome } = faceOf(protocol);
  return isOpaque || outcome ? 'server' : protocol.membership ? 'member' : words.voter;
}

/** With as few digits as tell the two apart. */
function timesOf({ after, answer }: Cause<'timeout'>): [after: string, answer: string] {
  const digits = roundedText(after, 2) === roundedText(answer, 2) ? 3 : 2;
  return [roundedText(after, digits), roundedText(answer, digits)];
}

function roundedText(us: number, digits: number): string {
  return latencyText(Number(us.toPrecision(digits)));
}
