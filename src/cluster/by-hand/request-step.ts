/** `is asked to` and `proposes`, in a store that has no other steps of a log. */
import { isClient, ProtocolError } from '#protocols/kit/protocol.ts';
import type { HandView, RequestRules, StepPlan, TraceStep } from '#protocols/kit/trace.ts';
import { impossible } from './obstacles.ts';

type RequestStep = Extract<TraceStep, { type: 'operate' | 'propose' }>;

function operationOf({ key }: RequestRules, step: RequestStep): object {
  return step.type === 'operate' ? step.operation : { type: 'put', key, value: step.value };
}

/** Returns why the store cannot take a step's operation, as a clause; otherwise `null`. */
export function whyBadRequest(rules: RequestRules, step: RequestStep): string | null {
  try {
    rules.check(operationOf(rules, step));
    return null;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return operationProblem(error);
  }
}

/** Names a part of the operation as a step's writer knows it: `the key must be…`. */
export function operationProblem({ keys: [, part], problem }: ProtocolError): string {
  return part === undefined ? problem : `the ${part} ${problem}`;
}

export function planRequest(rules: RequestRules, view: HandView, step: RequestStep): StepPlan {
  const { node } = step;
  if (isClient(node)) return impossible('is-client', { node });
  if (!view.isUp(node)) return impossible('down-no-request', { node });
  const why = whyBadRequest(rules, step);
  if (why !== null) return impossible('bad-request', { why });
  const side = view.groups.find((group) => group.includes(node))!;
  const clients = rules.clientsFor(view, node);
  const client = clients.find((one) => side.includes(one)) ?? clients[0];
  if (client === undefined) return impossible('no-client', {});
  const groups = view.groups.map((group) =>
    group === side ? [...group, client] : group.filter((one) => one !== client),
  );
  return [
    ...(side.includes(client) ? [] : [{ type: 'partition' as const, groups }]),
    { type: 'ask', node: client, request: { type: 'operate', operation: operationOf(rules, step), server: node } },
    { type: 'deliver-new', from: client, to: node, labels: [] },
  ];
}
