import { isClient, type NodeId } from '#protocols/kit/actors.ts';
import type { Fact, Violation } from '#protocols/kit/proofs/checker.ts';
import type { Effect, Saved } from '#protocols/kit/protocol.ts';
import { onInvoke, onReturn, type ClientFacts } from '#protocols/log-service/client/checks.ts';

export type EffectOf<Type> = Extract<Effect<never>, { type: Type }>;

type Handler<Facts, Subject> = (facts: Facts, seq: number, node: NodeId, subject: Subject) => Violation | null;

interface Handlers<Facts, Message> {
  readonly onStart: Handler<Facts, readonly Saved[]>;
  readonly onSave: Handler<Facts, readonly Saved[]>;
  readonly onSend: (facts: Facts, seq: number, node: NodeId, message: Message, to: NodeId) => Violation | null;
  readonly onLead: Handler<Facts, EffectOf<'lead'>>;
  readonly onChosen: Handler<Facts, EffectOf<'chosen'>>;
  readonly onApply: Handler<Facts, EffectOf<'apply'>>;
}

export function logObserver<Facts extends ClientFacts, Message>(handlers: Handlers<Facts, Message>) {
  const { onStart, onSave, onSend, onLead, onChosen, onApply } = handlers;
  function observe(facts: Facts, fact: Fact<Message, unknown>): Violation | null {
    const { seq, node } = fact;
    if ('input' in fact)
      return !isClient(node) && fact.input.type === 'start' ? onStart(facts, seq, node, fact.input.stored) : null;
    const { effect } = fact;
    switch (effect.type) {
      case 'save':
        return onSave(facts, seq, node, effect.records);
      case 'send':
        return isClient(node) ? null : onSend(facts, seq, node, effect.message, effect.to);
      case 'lead':
        return onLead(facts, seq, node, effect);
      case 'chosen':
        return onChosen(facts, seq, node, effect);
      case 'apply':
        return onApply(facts, seq, node, effect);
      case 'invoke':
        return onInvoke(facts, seq, node, effect);
      case 'return':
        return onReturn(facts, seq, node, effect);
      default:
        return null;
    }
  }
  return { sees: ['lead', 'chosen', 'apply', 'invoke', 'return'] as const, observe };
}
