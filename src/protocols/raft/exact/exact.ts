/**
 * Decides which entries can still be committed at an index. A committed entry is in the log of every later leader
 * (paper, section 5.4.3), so the possible entries are those of the contenders that can win an election.
 */
import { nodeList } from '../../../kit/face/listing.ts';
import { MEMBERS_CHANGE, type ExactKit, type PossibleOutcome } from '../../../kit/proofs/exact.ts';
import type { NodeId } from '../../../kit/protocol.ts';
import { textOf } from '../../../service/command.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { termAt } from '../machine/log.ts';
import { ENTRIES_MAX, type RaftMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { contendersOf, type Contender, type RaftDirector, type RaftScene } from './contenders.ts';
import { electorsOf, endOf, firstConflict, isAtLeastAsUpToDate, majorityWith } from './logs.ts';
import { commitUpTo, elect, electLater } from './ways.ts';

type RaftOutcome = PossibleOutcome<ServerState, RaftMessage>;

export const raftExact: ExactKit<ServerState, RaftMessage> = {
  electable: (scene) => (scene.servers.some(changesMembers) ? MEMBERS_CHANGE : electable(votersIn(scene))),
  analyse(scene, index) {
    if (scene.servers.some(changesMembers)) return MEMBERS_CHANGE;
    const voters = votersIn(scene);
    const contenders = contendersOf(voters, scene);
    const canWin = ({ server }: Contender): boolean => electorsOf(server.node, endOf(server), voters) !== null;
    const winners = contenders.filter(canWin);
    const outcomes = winners.map((winner) => outcomeOf(winner, voters, index));
    const argument = argumentOf(voters, outcomes);
    const isNew = ({ server }: Contender): boolean =>
      !winners.some((winner) => termAt(winner.server, index) === termAt(server, index));
    const outsiders = contenders.filter((one) => !canWin(one) && isNew(one));
    if (!outsiders.some((outsider) => gainsFromTruncation(outsider, winners))) return { outcomes, argument };
    return contenders.some(({ server }) => server.last - server.compacted >= ENTRIES_MAX)
      ? { outside: 'the logs conflict, and are too long to be repaired with one message' }
      : { outcomes, argument, isStricterThanPaper: true };
  },
};

function votersIn({ servers }: RaftScene): readonly ServerState[] {
  return servers.filter(({ node, founders }) => founders.includes(node));
}

function changesMembers({ configs, leading }: ServerState): boolean {
  return configs.at(-1)!.index > 0 || (leading !== null && leading.change !== null);
}

function electable(voters: readonly ServerState[]): NodeId[] {
  const nodes = voters.flatMap((one) => (electorsOf(one.node, endOf(one), voters) === null ? [] : one.node));
  return nodes.sort((a, b) => a - b);
}

function outcomeOf({ server, reach }: Contender, voters: readonly ServerState[], index: number): RaftOutcome {
  const electors = electorsOf(server.node, endOf(server), voters)!;
  const followers = majorityWith(server.node, voters, ({ term }) => term <= server.term);
  const way = (majority: readonly NodeId[], lead?: typeof elect) => (director: RaftDirector) => {
    reach(director);
    lead?.(director, majority);
    commitUpTo(director, majority, index);
  };
  const ways = [...(server.mode === 'leader' && followers !== null ? [way(followers)] : []), way(electors, elect)];
  const entry = entryAt(server, index);
  if (entry !== undefined)
    return { value: textOf(entry.command), entry: { round: entry.term, node: entry.leader }, free: false, ways };
  // If only a new leader's no-op can go here, it takes two different terms to show that the entry is open.
  return { value: '', entry: null, free: true, ways: [...ways, way(electors, electLater)] };
}

/**
 * Whether a leader that repaired another log only in part could make that log less up to date than the outsider's, and
 * so win the outsider a vote. The paper allows that. Here an append carries the leader's whole log from the conflict
 * on, up to `ENTRIES_MAX` entries.
 */
function gainsFromTruncation(outsider: Contender, winners: readonly Contender[]): boolean {
  return winners.some(({ server: leader }) =>
    winners.some(({ server: follower }) => {
      const index = firstConflict(leader, follower);
      return index !== null && isAtLeastAsUpToDate(endOf(outsider.server), { index, term: termAt(leader, index)! });
    }),
  );
}

function argumentOf(voters: readonly ServerState[], outcomes: readonly RaftOutcome[]): string {
  const can = electable(voters);
  const who =
    can.length === voters.length
      ? 'Any server can win an election.'
      : `Only ${nodeList(can)} can win an election; the other logs are less up to date than those of a majority.`;
  const isFinal = outcomes.every(({ entry }) => entry !== null && entry.round === outcomes[0]!.entry?.round);
  const holds = can.length === 1 ? `${nodeList(can)} holds it` : 'They all hold it';
  const why = isFinal
    ? `${holds}, and a leader never overwrites its own entries.`
    : 'A leader commits only what its own log holds, or what it appends.';
  return `${who} ${why} No packet in flight and no election in progress leads to anything else.`;
}
