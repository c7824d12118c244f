/** Explains the latest ballot of a slot, if it asked for the value of an earlier vote. */
import { say } from '#protocols/kit/face/claim.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { sameRank } from '#protocols/kit/votes/rank.ts';
import { adoptionIn, isOthers } from '../headline/adoption.ts';
import { isDecided } from '../headline/chosen.ts';
import { faceIn } from '../cluster.ts';
import { groundsOf, quorumVoted } from '../grounds.ts';
import { reportedItsVote, slotSuffix, valueInSentence } from '../headline/phases.ts';
import { askedFor, bindingReasons, hadVoted, knowledgeOf, wantedBy } from './chain.ts';
import { namesOf, reasonOf, type Explanation, type WhyContext } from './reason.ts';

/** Returns `null` if that ballot was free to pick, decided the slot itself, or is too long ago. */
export function whyAdopted(context: WhyContext, slot: number): Explanation | null {
  const { trace, world, protocol } = context;
  const [adoption, chosen, face] = [adoptionIn(world, slot), world.chosen.get(slot), faceIn(world)];
  if (adoption === null) return null;
  const { forcing, wanted, seq } = adoption;
  const { rank, value } = forcing;
  if (chosen && (chosen.value !== value || !isDecided(chosen) || sameRank(chosen.rank!, rank))) return null;
  const call = trace.flights.find(({ from, sentSeq }) => from === rank.node && sentSeq >= seq)?.sentBy;
  if (!call || call.seq > seq) return null;
  const knowledge = knowledgeOf(context, slot, rank, call);
  if (knowledge.highest?.value !== value) return null;

  const votes = trace.signs.filter((one) => one.type === 'voted' && one.slot === slot && sameRank(one.rank!, rank));
  const voted = hadVoted({ slot, nodes: votes.map(({ node }) => node), value, rank }, face, false, '');
  const name = valueInSentence(face, value);
  const action = isOthers(adoption) ? `adopt ${name}` : `ask for ${name} again`;
  const asked = say`${askedFor({ slot, rank, value }, face, 'asked for')}${wantedBy(rank.node, wanted, value)}.`;
  const earlier =
    chosen &&
    say` That value was ${face.words.chosen} already: ${quorumVoted(groundsOf(chosen, null), protocol, namesOf)}.`;
  return {
    title: `Why did ${nameOf(rank.node)} ${action}${slotSuffix(world, slot)}?`,
    summary: say`Because ${reportedItsVote(forcing, face)}.${earlier ?? ''}`,
    reasons: [
      ...votes.slice(-1).map((last) =>
        reasonOf(
          last,
          say`${voted}.`,
          votes.map(({ step }) => step),
        ),
      ),
      reasonOf(call, asked, [call], knowledge.promises),
      ...bindingReasons(context, { slot, rank, value }, call, knowledge, isOthers(adoption)),
    ],
    remedies: [],
  };
}
