import type { Check, Checker } from '../proofs/checker.ts';
import type { Outlook } from '../proofs/outlook.ts';
import type { FieldClasses } from '../proofs/renaming.ts';
import { createArchive, forkPaged, getPaged, setPaged, type Paged } from '#util/paged.ts';
import { nameOf, type NodeId } from '../protocol.ts';
import type { Rules, RulesMessage } from './rules.ts';
import { violationOf } from '../proofs/violation.ts';

type Decisions = Paged<{ readonly node: NodeId; readonly value: string; readonly seq: number }>;

/** The invariant that no two servers decide differently in a slot, under the protocol's name for it. */
export function oneDecision(check: Check): Checker<Decisions, unknown, unknown, unknown> {
  return {
    checks: [check],
    sees: ['decided'],
    create: createArchive,
    fork: forkPaged,
    observe(facts, fact) {
      if (!('effect' in fact) || fact.effect.type !== 'decided') return null;
      const {
        node,
        seq,
        effect: { slot, value },
      } = fact;
      const first = getPaged(facts, slot);
      if (first === undefined) setPaged(facts, slot, { node, value, seq });
      if (first === undefined || first.value === value) return null;
      // The text uses the past tense, because the first server may have lost its disk since.
      const text = `${nameOf(first.node)} decided "${first.value}", but ${nameOf(node)} later decided "${value}"`;
      const released = `${nameOf(first.node)} knows "${first.value}", and ${nameOf(node)} "${value}"`;
      return { ...violationOf(check.name, slot, text, [first.seq, seq], released), ofEngine4: released };
    },
  };
}

/**
 * Builds the search for a slot's possible outcomes. Servers must save their decisions to disk.
 * @param news message types that only announce a decision
 * @param unordered list fields of a slot whose order is irrelevant
 */
export function outlookOf<Slot, Message extends RulesMessage>(
  rules: Rules<Slot, Message>,
  {
    news,
    unordered,
  }: { readonly news: readonly Message['type'][]; readonly unordered: readonly (keyof Slot & string)[] },
): Outlook {
  const words: FieldClasses = {
    nodes: new Set(),
    values: new Set(),
    unordered: new Set(unordered),
    ignored: new Set(['config', 'owner', 'count']),
  };
  return {
    round: () => 0,
    timeouts: (slot) => ({ group: [], favourite: [String(slot)] }),
    model: ({ slot }) => ({
      words,
      asks: () => [],
      within: () => true,
      fires: (timer) => timer === String(slot),
      inert: (message) => (message as Message).slot !== slot || news.includes((message as Message).type),
    }),
    decided: ({ key, value }, slot) => (key === String(slot) ? rules.decided(value as Slot) : null),
  };
}
