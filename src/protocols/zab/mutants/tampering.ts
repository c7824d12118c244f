import type { Effect, Input } from '#protocols/kit/protocol.ts';
import { saving, tampering, type WrappedStep } from '../../log-family/mutants/tampering.ts';
import type { ZabRequest } from '../machine/config.ts';
import type { ZabMessage } from '../machine/messages.ts';
import { readRecord, type StoredFact } from '../machine/records.ts';
import type { ServerState } from '../machine/state.ts';
import { zab } from '../machine/zab.ts';

export type ZabInput = Input<ZabMessage, ZabRequest>;
export type ZabEffects = Effect<ZabMessage>[];

export type ZabMutantStep = WrappedStep<ServerState, ZabMessage, ZabRequest>;

type MessageOf<Type extends ZabMessage['type']> = Extract<ZabMessage, { type: Type }>;

export const {
  mutant: zabMutant,
  syncMutant,
  messageOf,
  alterIncoming,
} = tampering<ServerState, ZabMessage, ZabRequest>(zab.name);

export function alterOutgoing<Type extends ZabMessage['type']>(
  type: Type,
  change: (message: MessageOf<Type>, state: ServerState) => readonly ZabMessage[],
): ZabMutantStep {
  return (state, input, step) =>
    step(input).flatMap((effect): ZabEffects => {
      if (effect.type !== 'send' || effect.message.type !== type) return [effect];
      return change(effect.message as MessageOf<Type>, state).map((message) => ({ ...effect, message }));
    });
}

export function forgetting(effects: ZabEffects, type: StoredFact['type']): ZabEffects {
  return saving(effects, (record) => (readRecord(record)?.type === type ? null : record));
}
