import type { GivenServer, GivenState } from '../../../kit/given.ts';
import { nodeList } from '../../../kit/face/listing.ts';
import type { PracticeKit, PracticeScene } from '../../../kit/practice.ts';
import { nameOf, type NodeId } from '../../../kit/protocol.ts';
import { nextItem, type Random } from '../../../util/random.ts';
import { whatMustBeSent } from '../../paxos-family/practice/must-send.ts';
import type { AskedSlot } from '../../paxos-family/practice/slot.ts';
import { whatCanBeChosen } from '../../paxos-family/practice/still-chosen.ts';
import { ballotIn, drawQuorum, nodesOf, proposerIn, valuesOf } from '../../paxos-family/practice/votes.ts';
import type { SlotAcceptor } from '../../paxos-family/practice/votes.ts';

const INSTANCE = 1;
/** All are equally long, so that the length of an answer says nothing about it. */
const VALUES = ['blue', 'gold', 'jade', 'lime', 'pink', 'plum', 'ruby', 'teal'];

export const paxosPractice: PracticeKit = {
  config: {},
  // Among five acceptors, only one pattern of votes leaves a proposer free.
  sizes: [5, 7],
  rules:
    'Every server is an acceptor and can propose; no disk is ever lost. Ballot 3.2 is round 3 of n2, and ballots are ordered by round, then by server.',
  kinds: [(scene) => whatMustBeSent(instanceOf(scene), scene), (scene) => whatCanBeChosen(instanceOf(scene), scene)],

  turn(state, nodes, random) {
    const acceptors = acceptorsOf(state, nodes);
    const quorum = drawQuorum(acceptors, random);
    const node = proposerIn(quorum);
    const command = { type: 'propose', node, value: newValue(acceptors, random), slot: INSTANCE } as const;
    return { node, voters: nodesOf(quorum), command, isBehind: false };
  },

  present: (state) => state,
};

function acceptorsOf(state: GivenState, nodes: readonly NodeId[]): SlotAcceptor[] {
  return nodes.map((node) => {
    const { promised, accepted } = state[nameOf(node)] ?? {};
    const { ballot, value } = (accepted ?? {}) as GivenServer;
    const vote = typeof value === 'string' ? { ballot: ballotIn(ballot), value } : null;
    return { node, promised: ballotIn(promised), vote, hasLaterVote: false };
  });
}

function newValue(acceptors: readonly SlotAcceptor[], random: Random): string {
  const voted = valuesOf(acceptors);
  return nextItem(
    random,
    VALUES.filter((value) => !voted.includes(value)),
  );
}

function instanceOf({ state, nodes, random }: PracticeScene): AskedSlot {
  const acceptors = acceptorsOf(state, nodes);
  const own = newValue(acceptors, random);
  return {
    slot: INSTANCE,
    place: '',
    acceptors,
    noun: 'value',
    proposer: 'proposer',
    own,
    point: [],
    setting:
      'The acceptors have promised and voted as shown, all earlier proposers have stopped, and none of their packets is in flight.',
    whatCanBeChosen: 'Any server may now propose any value. Which values can still be chosen, or already are?',
    whatIsSent: (proposer, quorum) =>
      `${nameOf(proposer)} wants ${own}, starts a new ballot, and gets promises from ${nodeList(quorum)} only. Which value must it ask the acceptors to accept?`,
    propose: (node) => [[{ type: 'propose', node, value: own, slot: INSTANCE }]],
  };
}
