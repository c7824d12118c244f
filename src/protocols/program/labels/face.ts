/** The face of a program that decides values: that of Paxos, less all that would predict the program's next step. */
import { phrase, say } from '#protocols/kit/face/claim.ts';
import { withoutRanks, type Face, type FaceCluster, type FaceHeadline } from '#protocols/kit/face/face.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { attemptOf } from '../../paxos-family/face/attempts.ts';
import { breaches } from '../../paxos-family/face/breaches.ts';
import { instanceFace } from '../../paxos-family/face/instance.ts';
import { instanceHeadline, instancePhase, pendingProposalOf } from '../../paxos-family/face/now.ts';
import { rankOf } from '../../paxos-family/face/ranks.ts';
import { ALL_ROLES, held, isBegun, roles, trying, words } from '../../paxos-family/face/words.ts';
import type { PaxosSlot } from '../../paxos-family/view.ts';
import { programFace } from '../face.ts';
import { decidingKinds, type ProgramMessage } from '../messages.ts';
import { elections, phases, phasesIn } from './phases.ts';
import { paxosPill, pillName } from './pill.ts';
import { LATEST_SHOWN } from './view.ts';
import { labelBreaches } from './unchecked.ts';

const saidFirst = phrase('firstKnower', ({ node }) => `${nameOf(node)} said so first`);

/** A node that prepares unasked may well have a value, which no label shows yet. */
function now(cluster: FaceCluster, slot: number): FaceHeadline | null {
  const [line, phase] = [instanceHeadline(cluster, slot), instancePhase(cluster, slot)];
  return line && phase?.wanted === ''
    ? { ...line, what: say`${nameOf(phase.rank.node)} has proposed nothing yet.`, subject: phase.rank.node }
    : line;
}

export const decidingProgramFace: Face = {
  // A number in a sentence need not be a round and a node.
  ...withoutRanks,
  ...instanceFace(LATEST_SHOWN),
  isOpaque: true,
  words: {
    ...words,
    asking: 'Your program is asked to get it chosen. An instance chooses one value, so another may win.',
    crown: 'It has asked for votes.',
    primer: [
      'Each node is a process of your program. Its promises and votes are those that the labels of its messages state.',
      'A value is chosen once a majority, or the quorum that the program states, has voted for it in one ballot. Synod cannot tell what a node remembers.',
    ],
  },
  roles,
  rolesAt: () => ALL_ROLES,
  costs: { agreement: 'Phase 1, phase 2 and nacks.', lesson: 'Messages are grouped by their labels.' },
  rank: rankOf,
  held,
  isBegun,
  elections,
  phases,
  asks: (message, slot) =>
    phasesIn(message as ProgramMessage).some((one) => one.type === 'request' && one.slot === slot),
  reported: (message, slot) =>
    phasesIn(message as ProgramMessage).flatMap((one) =>
      one.type === 'promise' && one.slot === slot ? one.votes : [],
    )[0]?.rank ?? null,
  owner: (message) => phases.read(message as ProgramMessage)?.rank.node ?? null,
  pill: (message: ProgramMessage) => paxosPill(message, decidingKinds[message.kind]!.name),
  pillName,
  pendingProposal(cluster, slot, hidesGoal) {
    const proposal = pendingProposalOf(cluster, slot, hidesGoal);
    return proposal && { ...proposal, value: (slot as PaxosSlot).proposing!.wanted || 'a value' };
  },
  now,
  phaseNow: instancePhase,
  attempt: attemptOf,
  trying: (slot) => ((slot as PaxosSlot).proposing?.wanted === '' ? 'asks for promises' : trying(slot)),
  whyDecided: (_, { slot, learnedFirst: node }) =>
    node === null
      ? say``
      : say`${saidFirst({ slot, node })}. No message had the label accepted, so Synod sees no votes.`,
  breaches: { Agreement: breaches!.Agreement!, Validity: breaches!.Validity!, ...labelBreaches },
  island: programFace.island,
  stuck: programFace.stuck,
};
