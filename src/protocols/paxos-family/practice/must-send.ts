/** Which value must this proposer send? The run answers it (*Paxos Made Simple*, P2c). */
import { nodeList } from '../../../kit/face/listing.ts';
import type { PracticeOption, PracticeQuestion, PracticeScene } from '../../../kit/practice.ts';
import { nameOf } from '../../../kit/protocol.ts';
import { compareBallots, formatBallot } from '../ballot.ts';
import { capitalized, inQuestionState, reportText, valueName, type AskedSlot } from './slot.ts';
import { boundValueOf, commonestOf, GAP_FILLER, islandsOf, keyOf, nodesOf, proposerIn, quorumsOf } from './votes.ts';
import { valuesOf, votesOf, type SlotAcceptor } from './votes.ts';

export function whatMustBeSent(asked: AskedSlot, { random, isNew }: PracticeScene): PracticeQuestion[] {
  const { acceptors, own } = asked;
  // In a log, a no-op is always among the candidates. `null` stands for a new value.
  const values = [...new Set([...valuesOf(acceptors), ...(own === null ? [GAP_FILLER] : []), null])];
  if (values.length < 3) return [];
  return quorumsOf(acceptors, random).flatMap((quorum) => {
    const bound = boundValueOf(quorum);
    const guesses = [valuesOf(acceptors)[0], commonestOf(quorum), highestPromiser(quorum).vote?.value];
    if (guesses.every((guess) => guess == null || guess === bound)) return [];
    const key = keyOf(acceptors, (one) => (quorum.includes(one) ? '*' : ''));
    if (!isNew(key)) return [];
    const proposer = proposerIn(quorum);
    const optionOf = (value: string | null): PracticeOption => {
      const sends = (sent: string) => `${nameOf(proposer)} accepts ${sent}${asked.place}`;
      const sent = value ?? own;
      return {
        text: capitalized(sent === null ? `a new ${asked.noun}` : valueName(sent)),
        size: 1,
        form: value === null ? 'new' : value === GAP_FILLER ? 'no-op' : 'voted',
        expect:
          sent === null ? values.flatMap((other) => (other === null ? [] : `never ${sends(other)}`)) : [sends(sent)],
      };
    };
    const report = reportText(asked, quorum);
    return {
      key,
      interest: Number(
        bound === null ||
          [commonestOf(quorum), commonestOf(acceptors)].some((guess) => guess !== null && guess !== bound),
      ),
      say: `${asked.setting} ${asked.whatIsSent(proposer, nodesOf(quorum))}`,
      hint: 'Write down what each promise reports.',
      point: [...asked.point, nameOf(proposer)],
      right: optionOf(bound),
      wrong: values
        .filter((value) => value !== bound)
        .map((value) => ({ ...optionOf(value), why: correctionOf(value, asked, quorum) })),
      explain: `${inQuestionState(report)} What the other servers held did not matter, because ${nameOf(proposer)} could not know it.`,
      way: {
        islands: islandsOf(acceptors, quorum),
        stages: asked.propose(proposer, nodesOf(quorum)),
        until: `${quorum.length} nodes accept${asked.place}`,
        expect: [],
      },
    };
  });
}

function highestPromiser(quorum: readonly SlotAcceptor[]): SlotAcceptor {
  return quorum.toSorted((a, b) => compareBallots(b.promised, a.promised))[0]!;
}

function correctionOf(value: string | null, asked: AskedSlot, quorum: readonly SlotAcceptor[]): string {
  const { acceptors, noun, proposer } = asked;
  const vote = votesOf(quorum).find((one) => one.value === value);
  const isReported = votesOf(quorum).length > 0;
  if (value === null)
    return isReported
      ? `A ${proposer} is not free just because it sees nothing chosen. Any reported vote may be part of a majority.`
      : 'New commands go after the last reported slot. A gap is filled at once, so that the later slots can be applied.';
  if (vote === undefined) {
    const holders = nodesOf(acceptors.filter((one) => one.vote?.value === value));
    if (holders.length > 0)
      return `A vote binds only a ${proposer} that hears of it, and no promise came from ${nodeList(holders).replace(' and ', ' or ')}.`;
    return isReported
      ? 'A no-op only fills a slot in which no vote is reported. A reported vote may be part of a majority.'
      : `No later slot was reported, so there was no gap to fill, and the slot was free for a new ${noun}.`;
  }
  const older = `The vote for ${valueName(value)} was from ballot ${formatBallot(vote.ballot)}, and a higher one was reported.`;
  if (commonestOf(quorum) === value) return `The number of votes does not count, only their ballots. ${older}`;
  if (highestPromiser(quorum).vote?.value === value)
    return `The ballot in which an acceptor voted counts, not the one that it has promised since. ${older}`;
  return `A ${proposer} cannot pick among the reported votes, and the first does not win. ${older}`;
}
