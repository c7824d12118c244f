import { isClient } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { cutOff, isolate, normalise, sameGroups, withClients, type Groups } from '../network/topology.ts';

/** Returns the shortest step that gives these groups. @param before the current groups, if they are known */
export function stepForPartition(wanted: Groups, before?: Groups): TraceStep {
  const actors = (before ?? wanted).flat();
  const groups = normalise(withClients(wanted, actors));
  if (groups.length === 1) return { type: 'heal' };
  const nodes = before && cutOff(groups).find((group) => sameGroups(isolate(before, group), groups));
  if (nodes !== undefined) return { type: 'cut-off', nodes };
  if (before === undefined) return { type: 'partition', groups: wanted.filter((group) => group.length > 0) };
  const servers = normalise(groups.map((group) => group.filter((node) => !isClient(node))));
  return { type: 'partition', groups: sameGroups(normalise(withClients(servers, actors)), groups) ? servers : groups };
}
