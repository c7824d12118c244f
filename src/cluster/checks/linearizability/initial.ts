import type { Call, ClientHistory } from './history.ts';

/**
 * Gives the keys one initial value, or each its own, by adding writes that precede all other operations. The
 * existing operations keep their indexes.
 */
export function withInitial(
  history: ClientHistory,
  initial: string | ReadonlyMap<string, string> | null,
): ClientHistory {
  if (initial === null) return history;
  const { model, guarantee } = history;
  const keys = new Set(history.calls.flatMap(({ operation }) => ('key' in operation ? [operation.key] : [])));
  const later = history.calls.map((call): Call => {
    const written = { invoked: String(call.invoked), returned: call.result && String(call.returned) };
    return { written, ...call, invoked: call.invoked + 1, returned: call.returned + 1 };
  });
  const values = typeof initial === 'string' ? [...keys].map((key) => [key, initial] as const) : [...initial];
  const writes = values.map(([key, value], session): Call => ({
    client: 'initial',
    session,
    operation: { type: 'put', key, value },
    result: { type: 'done' },
    invoked: 0,
    returned: 0,
    at: { invoked: 0, returned: 0 },
  }));
  return { model, calls: [...later, ...writes], ...(guarantee && { guarantee }) };
}
