/** A slot to ask about, with the words and commands in which its protocol differs from the rest of the family. */
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { GivenState } from '#protocols/kit/given.ts';
import type { Dice, PracticeCommand } from '#protocols/kit/practice.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { formatBallot } from '../ballot.ts';
import { boundValueOf, GAP_FILLER, nodesOf, votesOf, type SlotAcceptor } from './votes.ts';

/** How a protocol of the family draws a state. */
export interface SlotSource {
  readonly sizes: readonly number[];
  readonly hasLog: boolean;
  sample(dice: Dice, nodes: readonly NodeId[]): AskedSlot[];
}

export interface AskedSlot {
  given(): GivenState;
  readonly slot: number;
  /** The end of an expectation about the slot: ` in slot 3`, or nothing if there is only one. */
  readonly place: string;
  readonly acceptors: readonly SlotAcceptor[];
  /** `value` or `command`, and `proposer` or `leader`. */
  readonly noun: string;
  readonly proposer: string;
  /** The value of a proposer that is free, where the question can name it. */
  readonly own: string | null;
  /** Values of other slots, for wrong options that look like the votes of this one. */
  strays(): readonly string[];
  readonly point: readonly string[];
  /** The assumptions, as one sentence. */
  readonly setting: string;
  readonly whatCanBeChosen: string;
  whatIsSent(proposer: NodeId, quorum: readonly NodeId[]): string;
  /** The stages in which a member of the quorum gets the slot decided, with a new value if it is free. */
  propose(proposer: NodeId, quorum: readonly NodeId[]): PracticeCommand[][];
}

export function valueName(value: string): string {
  return value === GAP_FILLER ? 'a no-op' : value;
}

/** Opens an explanation. It may be read beside a later state, so it names its own and is in the past tense. */
export function inQuestionState(sentence: string): string {
  return `In the question’s state, ${sentence[0]!.toLowerCase()}${sentence.slice(1)}`;
}

/** Says what a proposer that heard from the quorum had to send, and why. */
export function reportText({ noun, proposer, place }: AskedSlot, quorum: readonly SlotAcceptor[]): string {
  const [highest] = votesOf(quorum);
  const names = nodeList(nodesOf(quorum));
  if (highest !== undefined) {
    const { value, ballot } = highest;
    return `The highest vote that ${names} held was ${valueName(value)} in ballot ${formatBallot(ballot)}, so a ${proposer} that heard from them had to send ${valueName(value)}.`;
  }
  return boundValueOf(quorum) === null
    ? `${names} held no vote${place === '' ? '' : ' in this slot or a later one'}, so a ${proposer} that heard from them was free to send a new ${noun}.`
    : `${names} held no vote in this slot but one in a later slot, so a ${proposer} that heard from them had to fill the gap with a no-op.`;
}
