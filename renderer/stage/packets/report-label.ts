/** The label of a promise that reports an earlier vote. Such a promise is the reason for phase 1. */
import { phrase, type Statement } from '#protocols/kit/face/claim.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import type { PhasePromise } from '#protocols/kit/face/phases.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { valueInSentence } from '#view/model/headline/phases.ts';

const VALUE_MAX = 9;

const reports = phrase('reported', (_, text: string) => text);

/**
 * Returns the wordings from longest to shortest; none if the promise reports no vote.
 * @param label the packet's label without the report, such as `promise 2.5`
 * @param noun the word for a slot
 */
export function reportLabels(
  face: Face,
  label: string,
  from: NodeId,
  { rank, votes }: PhasePromise,
  noun: string,
): Statement[] {
  const [vote] = votes;
  if (vote === undefined) return [];
  const claims = votes.flatMap((one) => reports({ slot: one.slot, nodes: [from], rank, vote: one.rank }, '').claims);
  const cast = `${valueInSentence(face, vote.value, VALUE_MAX)} in ${face.rank(vote.rank).text}`;
  const wordings =
    votes.length > 1
      ? [`reports ${votes.length} votes`, `${votes.length} votes`]
      : face.phases!.isShared
        ? [`voted ${cast}, ${noun} ${vote.slot}`, `voted in ${noun} ${vote.slot}`]
        : [`voted ${cast}`, cast];
  return [`${label}, ${wordings[0]}`, ...wordings].map((text) => ({ text, claims }));
}
