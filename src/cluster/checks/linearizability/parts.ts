/**
 * Splits a history into parts that share no object. It is linearizable if every part is. (Herlihy and Wing's locality;
 * Horn and Kroening, *Faster Linearizability Checking via P-Compositionality*.)
 */
import type { Call } from './history.ts';
import { processOf } from './local-reads.ts';
import type { SequentialModel } from './model.ts';

export interface HistoryPart {
  readonly objects: readonly string[];
  readonly calls: readonly number[];
}

/** @param indices the operations to split, in invocation order */
export function splitIntoParts(
  model: SequentialModel<unknown>,
  calls: readonly Call[],
  indices: readonly number[],
): HistoryPart[] {
  const objects = new Map<string, number>();
  const parents: number[] = [];
  const rootOf = (object: number): number => {
    let root = object;
    while (parents[root] !== root) root = parents[root] = parents[parents[root]!]!;
    return root;
  };
  // Local reads depend on what their client did with other keys, so such a client counts as an object.
  const readers = new Set(indices.flatMap((index) => (calls[index]!.isLocal ? processOf(calls[index]!) : [])));
  const homes = indices.map((index) => {
    const { reads, writes } = model.touched(calls[index]!);
    const reader = readers.size > 0 && readers.has(processOf(calls[index]!)) ? [calls[index]!.client] : [];
    const touched = [...reads, ...writes, ...reader].map((name) => {
      const object = objects.get(name) ?? parents.push(parents.length) - 1;
      objects.set(name, object);
      return object;
    });
    for (const object of touched) parents[rootOf(object)] = rootOf(touched[0]!);
    return touched[0]!;
  });
  const parts = new Map<number, { objects: string[]; calls: number[] }>();
  for (const [name, object] of objects) {
    const root = rootOf(object);
    const part = parts.get(root);
    if (part === undefined) parts.set(root, { objects: [name], calls: [] });
    else part.objects.push(name);
  }
  for (const [i, index] of indices.entries()) parts.get(rootOf(homes[i]!))!.calls.push(index);
  return [...parts.values()];
}

export function mergeOrders(calls: readonly Call[], orders: readonly (readonly number[])[]): number[] {
  const placed = orders.flatMap((order) => {
    let place = 0;
    return order.map((index) => ({ index, place: (place = Math.max(place, calls[index]!.invoked)) }));
  });
  return placed.sort((a, b) => a.place - b.place).map(({ index }) => index);
}
