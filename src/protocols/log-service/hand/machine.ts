/** The part of By hand that runs in the nodes of a replicated log. */
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import { isClient, type Effect, type NodeId } from '#protocols/kit/protocol.ts';
import { replyWith } from '#protocols/kit/reply.ts';
import type { HandMachine, StandingReader } from '#protocols/kit/trace.ts';
import type { Belief } from '#protocols/kit/mutants/belief.ts';
import type { Database } from '../database/database.ts';
import type { LogClientState } from '../client/state.ts';
import { CLIENT_ENTRY, SERVER_ENTRY, type Prompt, type ServerStanding } from './standing.ts';

/** Both fields exist only By hand. */
export interface ServerByHand {
  asked?: readonly NodeId[];
  /** The round in which this server leads or campaigns, if a step has told it to let another candidate try. */
  yieldsIn?: number;
}

export function logHand<
  State extends ServerByHand & { readonly node: NodeId; readonly engine: number; readonly database: Database },
>(
  standingOf: (state: State) => Omit<ServerStanding, 'asked'>,
  beliefsOf: (state: State) => readonly Belief[],
): HandMachine<State | LogClientState, never> {
  const isClientState = (state: State | LogClientState): state is LogClientState => isClient(state.node);
  return {
    set(state, on) {
      if (on) return;
      if (isClientState(state)) delete state.hand;
      else {
        delete state.asked;
        delete state.yieldsIn;
      }
    },
    beliefs(state) {
      if (isClientState(state)) return [];
      const { rank, mayLead, members } = standingOf(state);
      const all: Belief[] = [...beliefsOf(state), ...members.map((nodes) => ({ type: 'members' as const, nodes }))];
      if (rank.round > 0) all.unshift({ type: 'promise', slot: 0, rank });
      if (mayLead) all.push({ type: 'voter' });
      if (state.database.sessions.count > 0) all.push({ type: 'sessions' });
      return all;
    },
    watch: (state) => () => {
      if (state.engine < ENGINE_STEP_RULES) return {};
      const entry = isClientState(state)
        ? { [CLIENT_ENTRY]: { open: state.waiting.length, sessions: [], transactions: [], ...state.hand } }
        : { [SERVER_ENTRY]: { ...standingOf(state), asked: state.asked ?? [] } };
      return entry as unknown as ReturnType<StandingReader>;
    },
  };
}

/** Does what every protocol does with a prompt. */
export function acknowledge<Message>(state: ServerByHand, id: number, prompt: Prompt, out: Effect<Message>[]): void {
  if (prompt.action === 'include') state.asked = prompt.asked;
  out.push({ type: 'reply', id, reply: replyWith('done', 'done') });
}
