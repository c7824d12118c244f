/** What the voters have answered By hand, against which a stated outcome is checked. The scheduler and the world fold it alike. */
import type { AnyProtocol, NodeId, Saved } from '#protocols/kit/protocol.ts';
import type { VoterAnswer, Answers, TraceStep, WaitingMessage } from '#protocols/kit/trace.ts';
import { NO_SAVED_VOTES, withSavedVote, type SavedVotes } from '#protocols/kit/votes/saved-votes.ts';
import { kitNamed } from '#protocols/kits.ts';

export const NO_ANSWERS: Answers = { given: {}, seen: {}, saved: NO_SAVED_VOTES, isComplete: true };

function answersIn({ name, votes }: AnyProtocol, records: readonly Saved[]): VoterAnswer[] {
  if (votes === undefined || kitNamed(name).hand?.phases === undefined) return [];
  return records.flatMap((record): VoterAnswer[] => {
    const slot = votes.slotOf(record);
    if (slot === 0) return [];
    const [vote, promised] = [votes.voteOf(record), votes.promiseOf?.(record)];
    return [
      ...(vote ? [{ slot, rank: vote.rank, value: votes.valueOf(vote.command), isGranted: true }] : []),
      ...(promised?.round ? [{ slot, rank: promised, value: null, isGranted: true }] : []),
    ];
  });
}

function withVotes(before: SavedVotes, node: NodeId, answers: readonly VoterAnswer[]): SavedVotes {
  return answers.reduce(
    (saved, { slot, rank, value }) => (value === null ? saved : withSavedVote(saved, node, { slot, rank, value })),
    before,
  );
}

/** Adds the votes that a node's disk starts with. */
export function withGiven(protocol: AnyProtocol, answers: Answers, node: NodeId, records: readonly Saved[]): Answers {
  const own = answersIn(protocol, records);
  return { ...answers, given: { ...answers.given, [node]: own }, saved: withVotes(answers.saved, node, own) };
}

/** Keeps only what the disks started with. */
export function onlyGiven({ given }: Answers, isComplete: boolean): Answers {
  const saved = Object.entries(given).reduce((all, [node, own]) => withVotes(all, Number(node), own), NO_SAVED_VOTES);
  return { given, seen: {}, saved, isComplete };
}

export function withSave(protocol: AnyProtocol, answers: Answers, node: NodeId, records: readonly Saved[]): Answers {
  const saved = withVotes(answers.saved, node, answersIn(protocol, records));
  return saved === answers.saved ? answers : { ...answers, saved };
}

/** Takes note of a message that has reached `message.to`, or that `message.from` has sent. */
export function withMessage(protocol: AnyProtocol, answers: Answers, message: WaitingMessage, hasArrived: boolean) {
  const { phases, labels } = kitNamed(protocol.name).hand ?? {};
  if (labels?.phases && hasArrived) return { ...answers, arrived: [...(answers.arrived ?? []), message] };
  if (labels?.phases) return { ...answers, sent: [...(answers.sent ?? []), message] };
  const seen = phases?.answered(answers.seen, message, hasArrived);
  return seen === undefined ? answers : { ...answers, seen };
}

/** Takes note of a program's label, which is JSON. */
export function withLabel(answers: Answers, node: NodeId, label: string, step: TraceStep | null): Answers {
  return { ...answers, said: [...(answers.said ?? []), { node, label: JSON.parse(label), step }] };
}
