/** `is asked to`: a client's operation, or the operator's change of members. */
import type { MemberStep, OperateStep } from '#protocols/kit/log-steps.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { HandAction, HandView, StepPlan, WaitingMessage } from '#protocols/kit/trace.ts';
import { impossible } from './obstacles.ts';
import { clientIn } from './standing.ts';

export function planOperation(view: HandView, { node, operation }: OperateStep): StepPlan {
  const client = clientFor(view, node, operation['transaction']);
  if (client === undefined) return impossible('nobody-asks', {});
  const groups = view.groups.map((group) => {
    return [...group.filter((one) => one !== client), ...(group.includes(node) ? [client] : [])];
  });
  // In a fixed order of fields, because the request enters the digest.
  const fields = Object.fromEntries(
    Object.entries(operation).sort(([a], [b]) => (a === 'type' || (b !== 'type' && a < b) ? -1 : 1)),
  );
  return [
    ...(sideOf(view, node).includes(client) ? [] : [{ type: 'partition' as const, groups }]),
    { type: 'ask', node: client, request: { type: 'operate', operation: fields, server: node, isStep: true } },
    { type: 'deliver-new', from: client, to: node, labels: ['request'] },
  ];
}

const sideOf = ({ groups }: HandView, node: NodeId) => groups.find((group) => group.includes(node))!;

/** A transaction belongs to the client that began it. Otherwise a free client asks, and goes to the server if it must. */
function clientFor(view: HandView, server: NodeId, transaction: unknown): NodeId | undefined {
  const clients = view.actors.filter((one) => isClient(one) && clientIn(view, one) && !view.isFrozen(one));
  const free = clients.filter((one) => clientIn(view, one)!.open === 0);
  const isNear = (one: NodeId): boolean => sideOf(view, server).includes(one);
  return (
    clients.find((one) => clientIn(view, one)!.transactions.includes(transaction as number)) ??
    free.find(isNear) ??
    free.find((one) => sideOf(view, one).filter(isClient).length > 1) ??
    clients.find(isNear) ??
    free[0] ??
    clients[0]
  );
}

export function planMembers(view: HandView, { type, node, member }: MemberStep): StepPlan {
  if (type === 'transfer') return [{ type: 'ask', node, request: { type, to: member } }];
  const start: HandAction[] = view.actors.includes(member) ? [] : [{ type: 'add', server: member, beside: node }];
  const request = { type: 'change-members', add: [], remove: [], [type]: [member] };
  return [...start, { type: 'ask', node, request }];
}

/** Whether a message answers an operation that `is asked to` has begun. */
export function isAwaitedReply(view: HandView, { to, message }: WaitingMessage): boolean {
  const session = (message as { readonly session?: number } | null)?.session;
  return isClient(to) && session !== undefined && clientIn(view, to)?.sessions.includes(session) === true;
}
