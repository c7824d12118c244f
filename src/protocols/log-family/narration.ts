/** The clauses that the logs of Raft and ZAB share. */
import { nodeList } from '../kit/face/listing.ts';
import { effectsOf, type NodeStep, type RoleState } from '../kit/face/narrator.ts';
import type { ReplicaView } from '../kit/protocol.ts';
import { decisionClauses, type SlotNouns } from '../log-service/narration.ts';

/** The line of state for a server's log. A server that is down has forgotten what is committed. */
export function logState({ highest, applied }: ReplicaView, up: boolean, [one]: SlotNouns): RoleState {
  if (highest === 0) return { role: 'log', text: 'empty' };
  const known = applied === 0 ? 'nothing committed that it knows of' : `committed up to ${applied}`;
  return { role: 'log', text: `ends with ${one} ${highest}${up ? `; ${known}` : ''}` };
}

export function commitClauses(step: NodeStep<unknown>, nouns: SlotNouns): string[] {
  return decisionClauses(step, nouns, 'committed', (slots, quorum) => {
    return `commits ${slots}, which ${nodeList(quorum)} ${quorum.length === 1 ? 'has' : 'have'}`;
  });
}

/** The topic of the replies that confirm a leader's log up to an index. Without one, the beginning of all such topics. */
export const copiesTopic = (round: number, upTo?: number): string => `copies ${round} ${upTo ?? ''}`;

/** Returns the topics of the confirmations that a leader's commits have used. */
export function copiesCommitted(step: NodeStep<unknown>): string[] {
  return effectsOf(step, 'chosen').flatMap(({ slot, rank, quorum }) =>
    quorum.length > 0 ? copiesTopic(rank.round, slot) : [],
  );
}
