/** What the sentences about a step of a replicated log are made from. */
import { listText } from '#protocols/kit/face/listing.ts';
import type { ServerLog } from '#protocols/kit/log-steps.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { LogRules, StepRecord } from '#protocols/kit/trace.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import type { OpenStep, World } from '../../world-types.ts';

export interface OutcomeContext extends StepRecord {
  readonly world: World;
  readonly open: OpenStep;
  readonly servers: readonly ServerLog[];
  readonly face: Face;
  readonly log: LogRules;
  /** Whether an entry keeps the rank in which it was made. Otherwise each slot has a vote of its own. */
  readonly hasEntries: boolean;
  readonly slotWords: readonly [one: string, many: string];
}

/** What a node did, after its name: as said of one node, and of several. */
export type Predicate = readonly [node: NodeId, ofOne: string, ofMany: string];

/** Says a regular verb of one node and of several: `votes` and `vote`. @param verb in the plural */
export const conjugated = (node: NodeId, verb: string, rest: string): Predicate => [
  node,
  `${verb}s${rest}`,
  verb + rest,
];

/** Returns one sentence for all nodes of which the same is said. */
export function predicateSentences({ view }: OutcomeContext, predicates: readonly Predicate[]): string[] {
  const groups = new Map<string, { readonly ofMany: string; readonly nodes: Set<NodeId> }>();
  for (const [node, ofOne, ofMany] of predicates)
    groups.set(ofOne, { ofMany, nodes: (groups.get(ofOne)?.nodes ?? new Set<NodeId>()).add(node) });
  return [...groups].map(([ofOne, { ofMany, nodes }]) => {
    return `${listText([...nodes].sort((a, b) => a - b).map(view.name))} ${nodes.size === 1 ? ofOne : ofMany}.`;
  });
}

/** A reason is said of one node, so several each have it. */
export function conjugatedWithReason(node: NodeId, verb: string, what: string, why: string): Predicate {
  const reason = why === '' ? '' : `, because ${why}`;
  return [node, `${verb}s${what}${reason}`, `${verb}${what}${why === '' ? '' : `, each because ${why}`}`];
}

export const capitalized = (text: string): string => text[0]!.toUpperCase() + text.slice(1);
