/** What a form of the grammar consists of, and the subject with which most forms begin. */
import { nameOrNumber, type NodeId } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { faceOf } from '#protocols/kits.ts';
import type { Roster } from './roster.ts';
import { nodes, type Everyone } from './nodes.ts';
import { anyOf, type Found, type Rule } from './rules.ts';
import { roundRangeText } from './terms.ts';

/** A line that has matched a form. */
interface Match extends Found {
  readonly roster: Roster;
  readonly refuse: (problem: string) => never;
}

/** A step whose optional fields may be undefined. */
type Draft<Step = TraceStep> = {
  [Field in keyof Step]: Step[Field] | (object extends Pick<Step, Field> ? undefined : never);
};

export interface Form {
  /** As errors and the manual show it. */
  readonly syntax: string;
  readonly meaning: string;
  /** For the voters A, B and C and the proposers P1 and P2, or for a log on A to D. A test reads each. */
  readonly examples: readonly string[];
  /** Proposers that are told when to begin each phase, or a replicated log. */
  readonly needs?: 'phases' | 'log';
  /** Whether a store without the other steps of a log has it too. */
  readonly isRequest?: true;
  /** Whether an error suggests the form for a line that resembles none. */
  readonly isUsual?: true;
  /** Each must match a whole line. */
  readonly spellings: readonly Rule[];
  readonly step: (match: Match) => Draft;
}

export const adverbs = anyOf([
  (cursor) => cursor.roster.node(cursor.word().text) === null,
  'then|now|also|both|only|and',
]);
/** In `2, A crashes`, the singular verb suggests that 2 is a label. */
const noLabel: Rule = (cursor) => {
  const { text } = cursor.words[0]!;
  const isDoubtful = /^\d+$/.test(text) && cursor.found.from!.length > 1 && cursor.word().key.endsWith('s');
  return (
    !isDoubtful || cursor.warn({ message: `"${text}" was read as a node. If it numbers the line, write "${text}."` })
  );
};
export const subject = (everyone?: Everyone): Rule => [nodes('from', everyone), adverbs, noLabel];

export function actors({ from, refuse }: Match): readonly NodeId[] {
  return from?.length ? from : refuse('it does not say which node acts');
}

export function actor(match: Match): NodeId {
  const all = actors(match);
  return all.length === 1 ? all[0]! : match.refuse(`only one node can act in this step, not ${match.roster.list(all)}`);
}

/** Returns the round of a rank that must be the subject's own. */
export function ownRound(match: Match): number | undefined {
  const { rank, roster, refuse } = match;
  const node = actor(match);
  if (rank?.round === 0) refuse(roundRangeText(0));
  if (rank?.node === undefined || rank.node === node) return rank?.round;
  const { round } = rank;
  const own = `${faceOf(roster.protocol).words.rank} of ${roster.name(node)} is ${round}.${nameOrNumber(node)}`;
  return refuse(`${round}.${rank.node} belongs to ${roster.name(rank.node)}; the ${own}, or just ${round}`);
}
