/** The log of a program that decides values, by role and instance. */
import type { Activity } from '#protocols/kit/face/activity.ts';
import { messageIn, type Narrator, type NodeStep } from '#protocols/kit/face/narrator.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import { instanceActivities } from '../../paxos-family/narration.ts';
import type { PaxosRole, PaxosSlot } from '../../paxos-family/view.ts';
import type { ProgramMessage } from '../messages.ts';
import { programClauses, programActivities, programNarrator } from '../narrator.ts';
import { instanceText, type Label, type LabelKind } from './label.ts';
import { saidIn, shownValue } from './narration.ts';
import { phases } from './phases.ts';
import { shownRank } from './shown-rank.ts';

type Step = NodeStep<ProgramMessage>;

const senders: Readonly<Record<Label['is'], PaxosRole>> = {
  prepare: 'proposer',
  accept: 'proposer',
  promise: 'acceptor',
  accepted: 'acceptor',
  nack: 'acceptor',
  learned: 'learner',
};
const receivers: Readonly<Record<LabelKind, PaxosRole>> = {
  prepare: 'acceptor',
  accept: 'acceptor',
  promise: 'proposer',
  accepted: 'learner',
  nack: 'proposer',
};

const askedIn = ({ input }: Step) => (input.type === 'request' ? phases.wanted!(input.request) : null);

function roleOf(step: Step): PaxosRole | '' {
  const [heard, said] = [messageIn(step)?.labels?.[0], saidIn(step)[0]];
  if (askedIn(step)) return 'proposer';
  return heard ? receivers[heard.is] : said ? senders[said.is] : '';
}

function slotOf(step: Step): number {
  return (askedIn(step) ?? messageIn(step)?.labels?.[0] ?? saidIn(step)[0])?.slot ?? 0;
}

function labelActivity(step: Step, label: Label): Activity {
  const { slot, value = '' } = label;
  if (label.is === 'learned') return instanceActivities.learned({ slot, value });
  const rank = shownRank(label);
  // A program's ballot need not name its proposer.
  const proposer = label.how === 'sent' && step.input.type === 'message' ? step.input.from : rank.node;
  switch (label.is) {
    case 'prepare':
      return instanceActivities.prepare(slot, rank, askedIn(step)?.value);
    case 'promise':
      return instanceActivities.promise(slot, rank, proposer, label.vote?.value);
    case 'accept':
      return instanceActivities.accept({ slot, value, rank });
    case 'accepted':
      return instanceActivities.accepted({ slot, value, rank });
    case 'nack':
      return instanceActivities.nack(slot, rank, proposer);
  }
}

/** An instance that has a key instead of a number gets no heading, and its tries cannot be told from those of another. */
function placedActivity(step: Step, label: Label): Activity {
  const own = labelActivity(step, label);
  return label.slot > 0 ? own : { words: [...own.words, 'in', instanceText(label)] };
}

function proposerState({ proposing }: PaxosSlot): string | null {
  if (proposing === null) return null;
  const ballot = formatRank(proposing.ballot);
  return proposing.value === null
    ? `has prepared ${ballot}`
    : `has proposed ${shownValue(proposing.value)} in ${ballot}`;
}

function acceptorState({ promised, accepted }: PaxosSlot): string | null {
  const vote = accepted ? `${shownValue(accepted.value)} in ${formatRank(accepted.ballot)}` : 'nothing';
  return (promised ?? accepted) && `promised ${promised ? formatRank(promised) : 'nothing'}, accepted ${vote}`;
}

export const decidingProgramNarrator: Narrator<ProgramMessage> = {
  ...programNarrator,
  recall: (step) => ({ role: roleOf(step) }),
  tell(step, wording) {
    const asked = askedIn(step);
    return [
      asked ? `is asked to propose ${shownValue(asked.value)}` : '',
      ...programClauses(step, wording, slotOf(step)),
      ...step.replies.map(({ ok, text }) => (ok ? 'answers the client' : `answers: ${namedText(text)}`)),
    ];
  },
  activities: (step) => [...saidIn(step).map((label) => placedActivity(step, label)), ...programActivities(step)],
  slotOf,
  state({ slots }, up) {
    const latest = (textOf: (slot: PaxosSlot) => string | null, none: string): string => {
      const found = (slots as readonly PaxosSlot[]).findLast(textOf);
      return found ? `${textOf(found)} (instance ${found.slot})` : none;
    };
    const acceptor = { role: 'acceptor', text: latest(acceptorState, 'shows no promise or vote') };
    if (!up) return [{ ...acceptor, text: `before its crash: ${acceptor.text}` }];
    const learned = ({ chosen }: PaxosSlot) => chosen && `reports ${shownValue(chosen.value)}`;
    return [
      { role: 'proposer', text: latest(proposerState, 'shows no open ballot') },
      acceptor,
      { role: 'learner', text: latest(learned, 'reports no decision') },
    ];
  },
};
