import { nodeList } from '#protocols/kit/face/listing.ts';
import { stateOf } from '#protocols/kit/given.ts';
import type { Dice, PracticeCommand, PracticeKit } from '#protocols/kit/practice.ts';
import { CLIENT_FIRST, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { promiseText } from '../../paxos-family/given/ballots.ts';
import { sampleVotes, inSlot } from '../../paxos-family/practice/sample.ts';
import { misconceptions } from '../../paxos-family/practice/misconceptions.ts';
import { whatMustBeSent } from '../../paxos-family/practice/must-send.ts';
import type { AskedSlot, SlotSource } from '../../paxos-family/practice/slot.ts';
import { whatCanBeChosen } from '../../paxos-family/practice/still-chosen.ts';
import { GAP_FILLER, valuesOf } from '../../paxos-family/practice/votes.ts';
import { voteText } from '../given/votes.ts';

const SLOTS = 3;
/** Letters that read as neither a word nor a digit. */
const NAMES = 'BCDEFGHJKLMPRSTUVWXYZ'.split('');

const source: SlotSource = { sizes: [5, 7], hasLog: true, sample: sampleSlots };

export const multipaxosPractice: PracticeKit = {
  config: { electionMin: '5 min', electionMax: '10 min', preVote: false, checkQuorum: false, load: { sessions: 0 } },
  rules:
    'Each box is a server’s last vote in a slot: a command, and its ballot. Ballot 3.2 is round 3 of n2. A new leader fills gaps below the last reported slot with no-ops, and no disk is ever lost.',
  kinds: [whatMustBeSent(source), whatCanBeChosen(source)],
  misconceptions,
};

function campaignOf(node: NodeId): PracticeCommand {
  return { type: 'request', node, request: { type: 'campaign' } };
}

function writeOf(leader: NodeId, number: number): PracticeCommand {
  const request = { type: 'operate', operation: `put x = ${number}`, server: nameOf(leader) };
  return { type: 'request', node: CLIENT_FIRST, request };
}

function sampleSlots(dice: Dice, nodes: readonly NodeId[]): AskedSlot[] {
  const servers = sampleVotes(dice, nodes, SLOTS, NAMES);
  const lengthOf = (some: readonly NodeId[]): number =>
    Math.max(...servers.map(({ node, votes }) => (some.includes(node) ? votes.length : 0)));
  const given = () =>
    stateOf(servers, ({ promised, votes }) => ({
      promised: promiseText(promised),
      accepted: Array.from(votes, (vote) => voteText(vote ?? null)),
    }));
  return Array.from({ length: lengthOf(nodes) }, (_, at): AskedSlot => {
    const slot = at + 1;
    return {
      given,
      slot,
      place: ` in slot ${slot}`,
      acceptors: inSlot(servers, slot),
      noun: 'command',
      proposer: 'leader',
      own: null,
      strays: () =>
        [slot + 1, slot - 1]
          .flatMap((other) => valuesOf(inSlot(servers, other)))
          .filter((value) => value !== GAP_FILLER),
      point: ['logs', `slot ${slot}`],
      setting: 'There is no leader, and no packet is in flight.',
      whatCanBeChosen: `Any server may lead next, and a new leader fills gaps with no-ops. Which commands can still be chosen in slot ${slot}, or already are?`,
      whatIsSent: (leader, quorum) =>
        `${nameOf(leader)} becomes leader with promises from ${nodeList(quorum)} only, and a client then sends it new commands. What does it propose in slot ${slot}?`,
      propose: (leader, quorum) => [
        [campaignOf(leader)],
        // Enough writes to reach the slot, if the leader has nothing to recover there.
        Array.from({ length: Math.max(1, slot - lengthOf(quorum)) }, (_none, i) => writeOf(leader, i + 1)),
      ],
    };
  });
}
