import { deploymentOf } from '#cluster/setup/deployment.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { actorNamed, idOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { FailingRun } from '../finding.ts';
import type { FuzzRun } from '../fuzz-run.ts';
import { withConfig } from './settings.ts';

export function* simplerStarts({ fuzzed }: FailingRun): Generator<FuzzRun, void, FailingRun | null> {
  // Keep non-voting members if liveness is checked: with more voters, the healed servers might not form a quorum.
  const fields = [
    'given',
    'regions',
    'transport',
    ...(fuzzed.liveness === null ? (['nonVoting'] as const) : []),
  ] as const;
  for (const field of fields) {
    const { [field]: dropped, ...header } = fuzzed.header;
    const simpler = dropped === undefined ? null : withConfig({ ...fuzzed, header }, {});
    if (simpler !== null) fuzzed = (yield simpler)?.fuzzed ?? fuzzed;
  }
  const { header } = fuzzed;
  if (header.client.enabled) yield { ...fuzzed, header: { ...header, client: { ...header.client, enabled: false } } };
}

/**
 * Renames the nodes in a header's regions, non-voting members, proposers and given state. The given state may be
 * impossible afterwards; `withConfig` checks it.
 * @param rename returns `null` for a node that is left out
 */
export function renamedStart(header: RunHeader, rename: (node: NodeId) => NodeId | null): RunHeader {
  const { regions = [], nonVoting = [], given = {}, ...rest } = header;
  const all = (nodes: readonly NodeId[]): NodeId[] => nodes.flatMap((node) => rename(node) ?? []);
  const servers = Object.entries(given).flatMap(([name, server]) =>
    all([actorNamed(name)!]).map((node) => [idOf(node), server] as const),
  );
  return {
    ...rest,
    client: { ...header.client, proposers: all(header.client.proposers) },
    ...deploymentOf({
      regions: regions.map((region) => ({ ...region, nodes: all(region.nodes) })),
      nonVoting: all(nonVoting),
    }),
    ...(servers.length > 0 && { given: Object.fromEntries(servers) }),
  };
}
