/** Which value must this proposer send? The run answers it (*Paxos Made Simple*, P2c). */
import { orList } from '#protocols/kit/face/listing.ts';
import { rolledOrder, type PracticeOption, type PracticeQuestion, type QuestionKind } from '#protocols/kit/practice.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { capital } from '#util/format.ts';
import { compareBallots, formatBallot } from '../ballot.ts';
import { QUESTION_ROW } from './sample.ts';
import type { Beliefs } from './misconceptions.ts';
import { inQuestionState, reportText, valueName, type AskedSlot, type SlotSource } from './slot.ts';
import { boundValueOf, chosenVote, commonestOf, GAP_FILLER, islandsOf, keyOf, nodesOf, proposerIn } from './votes.ts';
import { holdersOf, valuesOf, votesOf, type SlotAcceptor } from './votes.ts';

/** `null` stands for a new value. */
type Sent = string | null;
type Belief = (quorum: readonly SlotAcceptor[], all: readonly SlotAcceptor[]) => Sent;

const beliefs: Beliefs<Belief> = {
  'most-votes-win': (quorum) => commonestOf(quorum) ?? boundValueOf(quorum),
  'free-until-chosen': (quorum, all) => chosenVote(quorum, all.length)?.value ?? null,
  'highest-vote-wins': (_, all) => boundValueOf(all),
  'highest-promise-wins': (quorum) => valueByPromise(quorum) ?? boundValueOf(quorum),
  'first-vote-wins': (quorum) => votesOf(quorum).at(-1)?.value ?? boundValueOf(quorum),
};
const logBeliefs: Beliefs<Belief> = {
  ...beliefs,
  'no-op-unless-chosen': (quorum, all) => chosenVote(quorum, all.length)?.value ?? GAP_FILLER,
};

const formOf = (value: Sent): string => (value === null ? 'new' : value === GAP_FILLER ? 'no-op' : 'voted');

export function whatMustBeSent({ sizes, hasLog, sample }: SlotSource): QuestionKind {
  const known = hasLog ? logBeliefs : beliefs;
  return {
    misconceptions: Object.keys(known),
    sizes,
    draft(dice, nodes) {
      const roll = dice(QUESTION_ROW);
      const [order, prefersCommon] = [rolledOrder(roll, nodes), roll(3) > 0];
      return sample(dice, nodes).flatMap((asked) => {
        const { acceptors } = asked;
        const values = [...new Set([...valuesOf(acceptors), ...(hasLog ? [GAP_FILLER] : []), null])];
        if (values.length < (hasLog ? 4 : 3)) return [];
        // Counting votes misleads only where all but one of the quorum agree, which is rare by chance.
        const common = prefersCommon ? nodesOf(holdersOf(acceptors, commonestOf(acceptors)!)) : [];
        const heard = [...new Set([order[0], ...common, ...order])].slice(0, majorityOf(nodes.length));
        const quorum = acceptors.filter(({ node }) => heard.includes(node));
        const bound = boundValueOf(quorum);
        const believed = Object.values(known).map((belief) => belief(quorum, acceptors));
        return {
          key: () => keyOf(acceptors, (one) => (quorum.includes(one) ? '*' : '')),
          form: formOf(bound),
          catches: believed.map((value) => value !== bound),
          write: () => questionAbout(asked, quorum, values, believed),
        };
      });
    },
  };
}

function questionAbout(
  asked: AskedSlot,
  quorum: readonly SlotAcceptor[],
  values: readonly Sent[],
  believed: readonly Sent[],
): PracticeQuestion {
  const { acceptors, own } = asked;
  const bound = boundValueOf(quorum);
  const proposer = proposerIn(quorum);
  const optionOf = (value: string | null): PracticeOption => {
    const sends = (sent: string) => `${nameOf(proposer)} accepts ${sent}${asked.place}`;
    const sent = value ?? own;
    return {
      text: capital(sent === null ? `a new ${asked.noun}` : valueName(sent)),
      size: 1,
      form: formOf(value),
      expect:
        sent === null ? values.flatMap((other) => (other === null ? [] : `never ${sends(other)}`)) : [sends(sent)],
    };
  };
  const report = reportText(asked, quorum);
  return {
    given: asked.given(),
    say: `${asked.setting} ${asked.whatIsSent(proposer, nodesOf(quorum))}`,
    hint: 'Write down what each promise reports.',
    point: [...asked.point, nameOf(proposer)],
    right: optionOf(bound),
    wrong: [...values, ...asked.strays().slice(0, 1)]
      .filter((value) => value !== bound)
      .map((value) => ({ ...optionOf(value), why: correctionOf(value, asked, quorum) })),
    believed: believed.map((value) => optionOf(value).text),
    explain: `${inQuestionState(report)} What the other servers held did not matter, because ${nameOf(proposer)} could not know it.`,
    way: {
      islands: islandsOf(acceptors, quorum),
      stages: asked.propose(proposer, nodesOf(quorum)),
      until: `${quorum.length} nodes accept${asked.place}`,
      expect: [],
    },
  };
}

/** The value of the voter with the highest promise. The highest vote breaks a tie. */
function valueByPromise(quorum: readonly SlotAcceptor[]): string | undefined {
  const voters = quorum.filter(({ vote }) => vote !== null);
  return valuesOf(
    voters.filter((one) => voters.every(({ promised }) => compareBallots(promised, one.promised) <= 0)),
  )[0];
}

function correctionOf(value: string | null, asked: AskedSlot, quorum: readonly SlotAcceptor[]): string {
  const { acceptors, noun, proposer } = asked;
  const vote = votesOf(quorum).find((one) => one.value === value);
  const isReported = votesOf(quorum).length > 0;
  if (value === null)
    return isReported
      ? `A ${proposer} must adopt a reported vote even if it sees nothing chosen. Any reported vote may be part of a majority.`
      : 'New commands go after the last reported slot. A gap is filled at once, so that the later slots can be applied.';
  if (vote === undefined) {
    const holders = nodesOf(acceptors.filter((one) => one.vote?.value === value));
    if (holders.length > 0)
      return `A ${proposer} adopts only a vote that it hears of, and no promise came from ${orList(holders.map(nameOf))}.`;
    if (value !== GAP_FILLER) return `${value} had votes only in another slot, and each slot is decided on its own.`;
    return isReported
      ? 'A no-op only fills a slot in which no vote is reported. A reported vote may be part of a majority.'
      : `No later slot was reported, so there was no gap to fill, and the slot was free for a new ${noun}.`;
  }
  const older = `The vote for ${valueName(value)} was from ballot ${formatBallot(vote.ballot)}, and a higher one was reported.`;
  if (commonestOf(quorum) === value) return `The ballots of the votes matter, not the number of votes. ${older}`;
  if (valueByPromise(quorum) === value)
    return `The ballot in which an acceptor voted counts, not the one that it has promised since. ${older}`;
  return `A ${proposer} cannot pick among the reported votes, and the first does not win. ${older}`;
}
