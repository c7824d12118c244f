/** The moves that the steps of replicated logs are made of. */
import type { CampaignStep, LogStep, ReplicateStep } from '#protocols/kit/log-steps.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { HandAction, HandView } from '#protocols/kit/trace.ts';
import type { Prompt } from './standing.ts';

type WithoutType<One> = One extends unknown ? Omit<One, 'type'> : never;

export function prompt(node: NodeId, request: WithoutType<Prompt>): HandAction {
  return { type: 'prompt', node, request: { type: 'prompt', ...request } };
}

/** Plans the step again after the moves before this one. `progress` is plain data, since checkpoints keep it. */
export function next(step: LogStep, progress: object): HandAction {
  return { type: 'continue', step, stage: 1, progress };
}

/** Delivers what the protocol's `passes` lets through between the step's node and these others. */
export function exchange(step: LogStep, peers: readonly NodeId[], round: number): HandAction {
  return { type: 'exchange', selection: { step, peers, round } };
}

/** Returns the other ends of a step. Naming the node itself is harmless. */
export function peersOf({ actors }: Pick<HandView, 'actors'>, { node, to }: CampaignStep | ReplicateStep): NodeId[] {
  return (to ?? actors.filter((one) => !isClient(one))).filter((one) => one !== node);
}

/** Whether a message from `node` would reach `peer` now. */
export function isInReach(view: HandView, node: NodeId, peer: NodeId): boolean {
  return view.actors.includes(peer) && view.isUp(peer) && !view.isFrozen(peer) && view.isOpen(node, peer);
}

/** Whether the step before has asked for votes in the same way, so that this one continues its campaign. */
export function continuesCampaign({ previous }: HandView, { node, round }: CampaignStep): boolean {
  return previous?.type === 'ask-votes' && previous.node === node && previous.round === round;
}
