/** Turns a step into moves, or says why it is impossible. The engine and the window both ask this function. */
import { listText } from '#kit/face/listing.ts';
import { isClient, type AnyProtocol, type NodeId } from '#kit/protocol.ts';
import { isPhaseStep, STEP_SLOT_DEFAULT } from '#kit/trace.ts';
import type { HandAction, HandView, MessageStep, StepPlan, TraceStep } from '#kit/trace.ts';
import { faceOf, kitNamed } from '#protocols/kits.ts';
import { CLIENT_TIMEOUT } from '#service/client/client.ts';
import { messageText, nodesIn, rankText } from './step-text.ts';
import { isNamedBy, placeOf } from './waiting.ts';

export const NOT_BY_HAND = 'steps are played By hand, and the run is not in that mode';

/** Returns the write that stands for a proposal in a replicated log. */
export const operationFor = (value: string) => ({ type: 'put', key: 'x', value }) as const;

/** The most waiting messages that a refusal lists. */
const LISTED_MAX = 6;

/** @param isOrdered whether messages between these nodes travel on a connection */
export function planStep(
  protocol: AnyProtocol,
  view: HandView,
  step: TraceStep,
  isOrdered: (from: NodeId, to: NodeId) => boolean,
): StepPlan {
  const stranger = nodesIn(step).find((node) => !view.actors.includes(node));
  if (stranger !== undefined) return `there is no ${view.name(stranger)}`;
  const frozen = actingIn(step).find(view.isFrozen);
  if (frozen !== undefined) return `${view.name(frozen)} is frozen, and thaws only while time passes`;
  if (isPhaseStep(step)) return kitNamed(protocol.name).hand?.phases?.plan(view, step) ?? noPhasesText(protocol);
  switch (step.type) {
    case 'crash': {
      const down = step.nodes.find((node) => !view.isUp(node));
      if (down !== undefined) return `${view.name(down)} is down already`;
      return step.nodes.map((node) => ({ type: 'crash', node }));
    }
    case 'restart': {
      const up = step.nodes.find(view.isUp);
      if (up !== undefined) return `${view.name(up)} is running; it must crash first`;
      return step.nodes.map((node) => ({ type: 'restart', node, erased: step.erased === true }));
    }
    case 'timeout':
      return planTimeout(protocol, view, step.node, step.timer);
    case 'propose':
      return planProposal(protocol, view, step);
    default:
      return planMessages(protocol, view, step, isOrdered);
  }
}

export function noPhasesText({ title }: AnyProtocol): string {
  return `a node of ${title} begins its phases by itself; use "times out", "proposes" and "deliver"`;
}

/** Returns the nodes that must take an input for the step to happen. */
function actingIn(step: TraceStep): readonly NodeId[] {
  if (step.type === 'deliver') return step.to;
  return ['drop', 'duplicate', 'crash', 'restart'].includes(step.type) ? [] : nodesIn(step);
}

function planTimeout(protocol: AnyProtocol, view: HandView, node: NodeId, named: string | undefined): StepPlan {
  const name = view.name(node);
  if (!view.isUp(node)) return `${name} is down, so it has no timers`;
  const set = view.timers(node).toSorted();
  const prefixes = isClient(node) ? [CLIENT_TIMEOUT] : (kitNamed(protocol.name).hand?.timeouts ?? ['']);
  const timer =
    named === undefined
      ? prefixes.flatMap((prefix) => set.filter((one) => one.startsWith(prefix)))[0]
      : set.find((one) => one === named);
  if (timer !== undefined) return [{ type: 'fire', node, timer }];
  const lack = named === undefined ? 'has no election or retry timer running' : `has no timer called ${named}`;
  return set.length === 0 ? `${name} ${lack}` : `${name} ${lack}; it has only ${listText(set)}`;
}

function planProposal(protocol: AnyProtocol, view: HandView, step: Extract<TraceStep, { type: 'propose' }>): StepPlan {
  const { node, value, slot = STEP_SLOT_DEFAULT } = step;
  const name = view.name(node);
  if (!view.isUp(node)) return `${name} is down, so it cannot propose`;
  if (protocol.propose !== null) {
    if (protocol.proposers(view.config, view.actors).includes(node))
      return [{ type: 'ask', node, request: protocol.propose(slot, value) }];
    return `${name} is not a ${faceOf(protocol).words.proposer}`;
  }
  if (isClient(node)) return `${name} is a client; name the server that it asks`;
  const client = view.actors.find((one) => isClient(one) && view.isUp(one) && !view.isFrozen(one));
  if (client === undefined) return `a server of ${protocol.title} takes values from a client, and none is running`;
  const request = { type: 'operate', operation: operationFor(value), server: node };
  return [
    { type: 'ask', node: client, request },
    { type: 'deliver-new', from: client, to: node, labels: [] },
  ];
}

function planMessages(
  protocol: AnyProtocol,
  view: HandView,
  step: MessageStep,
  isOrdered: (from: NodeId, to: NodeId) => boolean,
): StepPlan {
  const actions: HandAction[] = [];
  for (const from of step.from)
    for (const to of step.to) {
      const waiting = view.waiting(from, to);
      const found = waiting.filter((one) => isNamedBy(protocol, one, step))[(step.nth ?? 1) - 1];
      const way = `from ${view.name(from)} to ${view.name(to)}`;
      if (found === undefined) {
        const others = waiting.map((one) => `${one.label} ${rankText(placeOf(protocol, one).rank)}`.trim());
        const listed = [...new Set(others)].slice(-LISTED_MAX);
        const only = listed.length === 0 ? '' : `, only ${listText(listed)}`;
        const isTold = kitNamed(protocol.name).hand?.phases !== undefined && step.message === 'accept';
        const hint = isTold ? `. An accept leaves with "${view.name(from)} sends accept to ${view.name(to)}"` : '';
        return `no ${messageText(step)} is on its way ${way}${only}${hint}`;
      }
      if (step.type === 'duplicate' && from !== to && isOrdered(from, to))
        return `the connection ${way} delivers each message once`;
      actions.push({ type: step.type, packet: found.packet });
    }
  return actions;
}
