/** Reads a program's labels as the two phases of Paxos, for the *Ballots* table and *Why?*. */
import type { ElectionReader } from '#protocols/kit/face/election.ts';
import type { LabelledPhase, PhaseReader } from '#protocols/kit/face/phases.ts';
import { formatRank, sameRank } from '#protocols/kit/votes/rank.ts';
import { phaseOneWords } from '../../paxos-family/face/phase-one.ts';
import type { PaxosSlot } from '../../paxos-family/view.ts';
import type { ProgramMessage } from '../messages.ts';
import { labelIn, mainLabel, type BallotLabel } from './label.ts';
import type { ProposeRequest } from './proposals.ts';
import { shownRank } from './shown-rank.ts';

function phaseOf(label: BallotLabel): LabelledPhase {
  const { is, slot, how, value = '', vote, promised } = label;
  const common = { slot, how, rank: shownRank(label) };
  switch (is) {
    case 'prepare':
      return { ...common, type: 'request', phase: 1 };
    case 'accept':
      return { ...common, type: 'request', phase: 2, value };
    case 'promise': {
      const votes = vote ? [{ slot, rank: shownRank(vote), value: vote.value }] : [];
      return { ...common, type: 'promise', votes, next: 0, edge: 0 };
    }
    case 'accepted':
      return { ...common, type: 'vote', cast: { slot, value } };
    case 'nack':
      return { ...common, type: 'refusal', rival: promised && shownRank(promised) };
  }
}

export function phasesIn({ labels = [] }: ProgramMessage): LabelledPhase[] {
  return labels.map(phaseOf);
}

export const phases: PhaseReader<ProgramMessage> = {
  requests: ['prepare', 'accept'],
  isShared: false,
  read: ({ labels }) => (labels ? phaseOf(mainLabel(labels)!) : null),
  labels: {
    inMessage: phasesIn,
    inEvent(event) {
      const label = labelIn(event);
      return label.is === 'learned' ? null : phaseOf(label);
    },
  },
  wanted(given) {
    const request = given as ProposeRequest | { readonly type: 'configure' };
    return request.type === 'propose' ? { slot: request.instance, value: request.value } : null;
  },
};

const isAbout = (one: LabelledPhase, { slot, rank }: Pick<LabelledPhase, 'slot' | 'rank'>): boolean =>
  one.slot === slot && sameRank(one.rank, rank);

export const elections: ElectionReader<ProgramMessage> = {
  kinds: ['prepare', 'accept'],
  binding: ['prepare', 'promise'],
  request(message) {
    const read = phases.read(message);
    return read?.type === 'request' && read.phase === 1 ? { stage: 'vote', rank: read.rank, slot: read.slot } : null;
  },
  answer(message, { candidacy }) {
    const answer = phasesIn(message).find((one) => isAbout(one, candidacy));
    if (answer?.type !== 'refusal') return answer?.type === 'promise' ? 'granted' : null;
    return answer.rival ? { rule: 'higher rank', rival: answer.rival } : { rule: 'unstated' };
  },
  outcome: (message, candidacy) =>
    phasesIn(message).some((one) => one.type === 'request' && one.phase === 2 && isAbout(one, candidacy))
      ? 'won'
      : null,
  isStillCandidate({ slots }, { rank, slot }) {
    const proposing = (slots.find((one) => one.slot === slot) as PaxosSlot | undefined)?.proposing;
    return proposing != null && sameRank(proposing.ballot, rank);
  },
  words: ({ rank }) => phaseOneWords(rank),
  refusal: ({ rival }) => `The nack names ${rival ? `the promise of ballot ${formatRank(rival)}` : 'no promise'}.`,
};
