import { nameOf, type NodeId } from '#protocols/kit/actors.ts';
import type { PropertyViolation, CheckFilter } from '#protocols/kit/proofs/model.ts';

export function firstBroken<Args extends unknown[]>(
  checks: Readonly<Record<string, (...args: Args) => string | null>>,
  selected: CheckFilter,
): (...args: Args) => PropertyViolation | null {
  const wanted = Object.entries(checks).filter(([name]) => selected(name));
  return (...args) => {
    for (const [check, find] of wanted) {
      const text = find(...args);
      if (text !== null) return { check, text };
    }
    return null;
  };
}

export function findDisagreement<Server extends { readonly node: NodeId }>(
  servers: readonly Server[],
  entriesOf: (server: Server) => readonly { readonly index: number; readonly value: string }[],
  verb: string,
): string | null {
  const seen = new Map<number, { readonly node: NodeId; readonly value: string }>();
  for (const server of servers) {
    for (const { index, value } of entriesOf(server)) {
      const other = seen.get(index);
      if (other !== undefined && other.value !== value)
        return `${nameOf(other.node)} ${verb} ${JSON.stringify(other.value)} at index ${index}, and ${nameOf(server.node)} ${JSON.stringify(value)}`;
      seen.set(index, { node: server.node, value });
    }
  }
  return null;
}
