import type { Period } from '#cluster/results/period.ts';
import { nameOf, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { readable, slotWord } from '#view/model/words.ts';
import type { StoryEntry } from './entries.ts';

/** Returns an entry for each step in which a server gave up entries of its log for those of another leader. */
export function discardEntries(protocol: AnyProtocol, periods: readonly Period[], isMutant: boolean): StoryEntry[] {
  const face = faceOf(protocol);
  const steps = periods.flatMap(({ islands }) => islands.flatMap(({ latestDiscards }) => latestDiscards));
  return steps.map(({ seq, at, node, count, ends }) => {
    const slots = `${slotWord(protocol, count)} ${ends.map(({ slot }) => slot).join(count === 2 ? ' and ' : ' to ')}`;
    const values = [...new Set(ends.map(({ value }) => readable(face, value)))];
    // The leader may hold the same command elsewhere, from a client's retry. A mutant may cut what the leader has.
    const lacks = isMutant
      ? undefined
      : count <= 2
        ? `It had ${values.join(' and ')} there, and the leader does not.`
        : 'The leader does not have them.';
    return {
      seq,
      at,
      node,
      tone: 'node',
      title: face.entries
        ? `${nameOf(node)} ${face.entries.replacedVerb} ${slots}`
        : `What ${nameOf(node)} had accepted in ${slots} was superseded`,
      detail: lacks,
    };
  });
}
