import { nodeList } from '../../../kit/face/listing.ts';
import type { GivenState } from '../../../kit/given.ts';
import type { PracticeCommand, PracticeKit, PracticeScene } from '../../../kit/practice.ts';
import { CLIENT_FIRST, nameOf, type NodeId } from '../../../kit/protocol.ts';
import { shuffled } from '../../../util/random.ts';
import { whatMustBeSent } from '../../paxos-family/practice/must-send.ts';
import type { AskedSlot } from '../../paxos-family/practice/slot.ts';
import { whatCanBeChosen } from '../../paxos-family/practice/still-chosen.ts';
import { ballotIn, drawQuorum, nodesOf, proposerIn, type SlotAcceptor } from '../../paxos-family/practice/votes.ts';

const SLOTS_MAX = 5;
/** Letters that read as neither a word nor a digit. A run has fewer commands than that. */
const NAMES = 'BCDEFGHJKLMPRSTUVWXYZ';

export const multipaxosPractice: PracticeKit = {
  config: { electionMin: '5 min', electionMax: '10 min', preVote: false, checkQuorum: false, load: { sessions: 0 } },
  sizes: [5],
  rules:
    'Each box is a server’s last vote in a slot: a command, and its ballot. Ballot 3.2 is round 3 of n2. A new leader fills gaps below the last reported slot with no-ops, and no disk is ever lost.',
  kinds: [
    (scene) => slotsOf(scene).flatMap((slot) => whatMustBeSent(slot, scene)),
    (scene) => slotsOf(scene).flatMap((slot) => whatCanBeChosen(slot, scene)),
  ],

  turn(state, nodes, random) {
    const quorum = drawQuorum(acceptorsOf(state, nodes, Math.max(1, lengthOf(state, nodes) - 1)), random);
    const node = proposerIn(quorum);
    return { node, voters: nodesOf(quorum), command: campaignOf(node), isBehind: false };
  },

  /** Renames the commands, because their names follow the ballots and would give the highest vote away. */
  present(state, nodes, random) {
    if (lengthOf(state, nodes) > SLOTS_MAX) return null;
    const names = shuffled(random, [...NAMES]);
    const renamed = (vote: string) => vote.replace(/^[A-Z](?=@)/, (name) => names[name.codePointAt(0)! - 65]!);
    return Object.fromEntries(
      nodes.map((node) => [nameOf(node), { ...state[nameOf(node)], accepted: votesIn(state, node).map(renamed) }]),
    );
  },
};

/** A server's votes from slot 1 on, each as `A@1.1` or `none`. */
function votesIn(state: GivenState, node: NodeId): readonly string[] {
  return (state[nameOf(node)]?.accepted ?? []) as readonly string[];
}

function lengthOf(state: GivenState, nodes: readonly NodeId[]): number {
  return Math.max(...nodes.map((node) => votesIn(state, node).findLastIndex((vote) => vote.includes('@')) + 1));
}

function acceptorsOf(state: GivenState, nodes: readonly NodeId[], slot: number): SlotAcceptor[] {
  return nodes.map((node) => {
    const [value, ballot] = votesIn(state, node)[slot - 1]?.split('@') ?? [];
    return {
      node,
      promised: ballotIn(state[nameOf(node)]?.promised),
      vote: ballot === undefined ? null : { ballot: ballotIn(ballot), value: value! },
      hasLaterVote: lengthOf(state, [node]) > slot,
    };
  });
}

function campaignOf(node: NodeId): PracticeCommand {
  return { type: 'request', node, request: { type: 'campaign' } };
}

function writeOf(leader: NodeId, number: number): PracticeCommand {
  const request = { type: 'operate', operation: `put x = ${number}`, server: nameOf(leader) };
  return { type: 'request', node: CLIENT_FIRST, request };
}

function slotsOf({ state, nodes }: PracticeScene): AskedSlot[] {
  return Array.from({ length: lengthOf(state, nodes) }, (_, at): AskedSlot => {
    const slot = at + 1;
    return {
      slot,
      place: ` in slot ${slot}`,
      acceptors: acceptorsOf(state, nodes, slot),
      noun: 'command',
      proposer: 'leader',
      own: null,
      point: ['logs', `slot ${slot}`],
      setting: 'The servers have voted as shown, there is no leader, and no packet is in flight.',
      whatCanBeChosen: `Any server may lead next, and a new leader fills gaps with no-ops. Which commands can still be chosen in slot ${slot}, or already are?`,
      whatIsSent: (leader, quorum) =>
        `${nameOf(leader)} becomes leader with promises from ${nodeList(quorum)} only, and a client then sends it new commands. What does it propose in slot ${slot}?`,
      propose: (leader, quorum) => [
        [campaignOf(leader)],
        // Enough writes to reach the slot, if the leader has nothing to recover there.
        Array.from({ length: Math.max(1, slot - lengthOf(state, quorum)) }, (_none, i) => writeOf(leader, i + 1)),
      ],
    };
  });
}
