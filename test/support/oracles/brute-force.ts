/**
 * A brute-force linearizability oracle with its own model. It tries every order of every subset of unanswered
 * operations.
 */
import type { Call } from '#cluster/checks/linearizability/history.ts';
import type { OperationResult } from '#protocols/log-service/operation.ts';

export interface ModelService {
  next: number;
  readonly open: Map<number, { readonly client: string; readonly writes: [string, string][] }>;
  readonly table: Map<string, string>;
}

/** Practical for up to about eight calls. */
export function isLinearizableByBruteForce(all: readonly Call[]): boolean {
  const calls = all.filter((call) => !hadNoEffect(call));
  const unanswered = calls.filter(({ result }) => result === null);
  for (let choice = 0; choice < 2 ** unanswered.length; choice++) {
    const chosen = calls.filter((call) => call.result !== null || (choice >> unanswered.indexOf(call)) % 2 === 1);
    if (someOrder([], chosen)) return true;
  }
  return false;
}

function hadNoEffect({ operation, result }: Call): boolean {
  return (
    result?.type === 'did-not-happen' ||
    (result?.type === 'refused' && ['get', 'put', 'cas', 'append'].includes(operation.type))
  );
}

function someOrder(order: readonly Call[], rest: readonly Call[]): boolean {
  if (rest.length === 0) return explains(order);
  return rest.some((call) => {
    const others = rest.filter((other) => other !== call);
    return !others.some((other) => mustPrecede(other, call)) && someOrder([...order, call], others);
  });
}

/** A local read follows only the operations of its own client, since that client's last restart. */
function mustPrecede(earlier: Call, later: Call): boolean {
  const incarnation = ({ client, session }: Call): string => `${client}/${Math.trunc(session / 1000)}`;
  return earlier.returned < later.invoked && (!later.isLocal || incarnation(earlier) === incarnation(later));
}

function explains(order: readonly Call[]): boolean {
  const service = createService();
  return order.every((call) => {
    const answer = applyToModel(service, call);
    const { result } = call;
    if (result === null) return true;
    if (result.type === 'not-swapped') return answer.type === 'swapped' && !answer.swapped;
    return answer.type === 'refused' ? result.type === 'refused' : JSON.stringify(answer) === JSON.stringify(result);
  });
}

export function createService(): ModelService {
  return { next: 1, open: new Map(), table: new Map() };
}

export function applyToModel(
  service: ModelService,
  { client, operation }: Pick<Call, 'client' | 'operation'>,
): OperationResult {
  const { open, table } = service;
  switch (operation.type) {
    case 'get':
      return { type: 'value', value: table.get(operation.key) ?? null };
    case 'put':
      table.set(operation.key, operation.value);
      return { type: 'done' };
    case 'append':
      table.set(operation.key, (table.get(operation.key) ?? '') + operation.value);
      return { type: 'done' };
    case 'cas': {
      const value = table.get(operation.key) ?? null;
      const swapped = value === operation.expected;
      if (swapped) table.set(operation.key, operation.value);
      return { type: 'swapped', swapped, value };
    }
    case 'begin': {
      const transaction = service.next++;
      open.set(transaction, { client, writes: [] });
      return { type: 'begun', transaction };
    }
    default: {
      const transaction = open.get(operation.transaction);
      if (transaction?.client !== client) return { type: 'refused', why: 'not open' };
      if (operation.type === 'write') transaction.writes.push([operation.key, operation.value]);
      else open.delete(operation.transaction);
      if (operation.type === 'commit') for (const [key, value] of transaction.writes) table.set(key, value);
      return { type: 'done' };
    }
  }
}
