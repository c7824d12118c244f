/** `NODES talk`: what waits among them arrives until nothing does; then a leader's heartbeat, and the same again. */
import { isClient, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import type { HandAction, HandView, StepPlan, TalkStep, WaitingMessage } from '#protocols/kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';
import { isAwaitedReply } from '#protocols/log-service/hand/requests.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import { impossible } from './obstacles.ts';
import type { LinkQueue, MessageIndex } from './message-index.ts';

/** The most messages that one exchange may cause. An election among 15 servers takes about 3,000. */
const EXCHANGE_MESSAGES_MAX = 5000;

type Exchange = Extract<HandAction, { type: 'exchange' }>;

export function planTalk(protocol: AnyProtocol, view: HandView, step: TalkStep, stage: number): StepPlan {
  const nodes = step.nodes ?? view.actors.filter((node) => !isClient(node) && !view.isFrozen(node));
  const exchange: Exchange = { type: 'exchange', selection: { among: nodes } };
  if (stage === 0) return [exchange, { type: 'continue', step, stage: 1 }];
  const timer = kitNamed(protocol.name).hand?.heartbeat;
  if (timer === undefined) return [];
  const leaders = nodes.filter((node) => view.isUp(node) && view.timers(node).includes(timer));
  return [...leaders.map((node) => ({ type: 'fire' as const, node, timer })), exchange];
}

/** Returns the delivery of an exchange's oldest message, followed by the rest of the exchange. */
export function nextInExchange(
  protocol: AnyProtocol,
  view: HandView,
  held: MessageIndex,
  exchange: Exchange,
): StepPlan {
  const { selection, after = 0 } = exchange;
  const rules = kitNamed(protocol.name).hand?.log;
  const isWanted = ({ from, to, label }: Pick<LinkQueue, 'from' | 'to' | 'label'>): boolean => {
    if (selection === 'answers') return isClient(to);
    if ('among' in selection) return selection.among.includes(from) && selection.among.includes(to);
    const { step, peers } = selection;
    const takesPart = (node: NodeId) =>
      node === step.node || peers.includes(node) || serverIn(view, node)?.leader === step.node;
    if (rules!.bypassed?.includes(label)) return false;
    return (peers.includes(from) && takesPart(to)) || (peers.includes(to) && takesPart(from));
  };
  const isSelected = (one: WaitingMessage): boolean => {
    if (selection === 'answers') return (rules === undefined || isAwaitedReply(view, one)) && !view.isFrozen(one.to);
    if ('among' in selection) return true;
    return view.actors.includes(one.to) && !view.isFrozen(one.to) && rules!.passes(view, selection, one);
  };
  const candidatesOn = (lane: LinkQueue): readonly WaitingMessage[] => {
    if (!isWanted(lane)) return [];
    const isBound = selection !== 'answers' && 'round' in selection && rules!.roundBound?.includes(lane.label);
    return isBound ? (lane.byRound.get(selection.round) ?? []) : lane.all;
  };
  const packet = held.oldest(after, candidatesOn, isSelected)?.packet;
  if (packet === undefined) return [];
  const last = exchange.last ?? held.newest + EXCHANGE_MESSAGES_MAX;
  if (held.oldest(last, candidatesOn, isSelected) !== undefined) {
    const left = held.select(null, null, { after }).filter((one) => isWanted(one) && isSelected(one));
    return impossible('endless', {
      count: EXCHANGE_MESSAGES_MAX,
      labels: [...new Set(left.map(({ label }) => label))],
    });
  }
  return [
    { type: 'deliver', packet },
    { ...exchange, after: packet, last },
  ];
}
