import { isClient, type NodeId } from '#protocols/kit/actors.ts';
import type { Mutant } from '#protocols/kit/mutants/mutant.ts';
import type { Effect, Input, Protocol, Saved } from '#protocols/kit/protocol.ts';
import type { ClientRequest } from '#protocols/log-service/messages/client-messages.ts';
import type { SyncMode, SyncRules } from '#protocols/kit/syncing.ts';

/** A faulty server's step. It may call `step` to run the correct implementation on any input. */
export type WrappedStep<State, Message, Request> = (
  state: State,
  input: Input<Message, Request>,
  step: (input: Input<Message, Request>) => Effect<Message>[],
) => Effect<Message>[];

export function tampering<State, Message extends { readonly type: string }, Request>(protocol: string) {
  type Step = WrappedStep<State, Message, Request>;
  type Of<Type> = Extract<Message, { type: Type }>;

  /** Defines a mutant. It must keep all of its memory in the server's state, so that forks stay independent. */
  function mutant(name: string, meaning: string, broken: Step, control = false): Mutant {
    const change = (correct: Protocol<{ readonly node: NodeId }, Message, unknown, Request>): typeof correct => ({
      ...correct,
      step(state, input) {
        const step = (given: typeof input): Effect<Message>[] => correct.step(state, given);
        return isClient(state.node) ? step(input) : broken(state as State, input, step);
      },
    });
    return { name, protocol, meaning, control, change };
  }

  /** Defines a mutant with faulty rules for shared syncs. It always runs in `syncMode`, where the bug can show. */
  function syncMutant(
    name: string,
    meaning: string,
    syncMode: SyncMode,
    broken: Partial<SyncRules<State, Message, Effect<Message>>>,
  ): Mutant {
    const change: Mutant['change'] = (correct) => ({
      ...correct,
      config: (given, nodes) => correct.config({ ...correct.config(given, nodes), syncMode }, nodes),
      syncing: { ...correct.syncing!, ...broken },
    });
    return { name, protocol, meaning, control: false, change };
  }

  function messageOf<Type extends Message['type']>(input: Input<Message, Request>, type: Type): Of<Type> | null {
    return input.type === 'message' && input.message.type === type ? (input.message as Of<Type>) : null;
  }

  function alterIncoming<Type extends Message['type']>(
    type: Type,
    change: (message: Of<Type>, state: State) => Message,
  ): Step {
    return (state, input, step) => {
      const message = messageOf(input, type);
      return step(message === null || input.type !== 'message' ? input : { ...input, message: change(message, state) });
    };
  }

  return { mutant, syncMutant, messageOf, alterIncoming };
}

/** Alters the records that a step saves. A record that `change` maps to `null` is not saved. */
export function saving<Message>(
  effects: Effect<Message>[],
  change: (record: Saved) => Saved | null,
): Effect<Message>[] {
  return effects.flatMap((effect): Effect<Message>[] => {
    if (effect.type !== 'save') return [effect];
    const records = effect.records.flatMap((record) => change(record) ?? []);
    return records.length === 0 ? [] : [{ ...effect, records }];
  });
}

export function withInventedValue(request: ClientRequest): ClientRequest {
  const { operation } = request;
  return operation.type === 'put' ? { ...request, operation: { ...operation, value: 'invented' } } : request;
}
