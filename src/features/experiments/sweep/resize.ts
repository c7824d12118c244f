import type { Command } from '#cluster/commands/commands.ts';
import { checkDeployment, type Deployment } from '#cluster/setup/deployment.ts';
import { actorsOf, type RunHeader } from '#cluster/setup/run.ts';
import { isRole } from '#cluster/commands/leader.ts';
import { nodesNamedIn } from '#cluster/script/leader-placeholder.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { assignToRegions, regionPresets } from '#cluster/network/region-presets.ts';
import { protocolNamed } from '#protocols/kits.ts';
import type { Plain } from '#scenario/units.ts';
import { sameJson } from '#util/json.ts';
import { Refusal } from '#util/refusal.ts';

/**
 * Partitions lose the nodes that are gone, and new servers join their largest group.
 * @throws Refusal if any other command names a node that is gone.
 */
export function resized(header: RunHeader, servers: number, clients: number): RunHeader {
  if (servers === header.nodes.length && clients === header.clients) return header;
  const nodes = Array.from({ length: servers }, (_, i) => i + 1);
  const kept = actorsOf({ nodes, clients });
  const gone = actorsOf(header).filter((node) => !kept.includes(node));
  const added = nodes.slice(header.nodes.length);
  const script = header.script?.map((one) => ({ ...one, command: regrouped(one.command, gone, added) }));
  const named = (script ?? []).flatMap((one) => [one.command, ('when' in one && one.when.pattern) || {}]);
  const lost = [header.client, ...named].flatMap(nodesNamedIn).find((node) => gone.includes(node));
  if (lost !== undefined)
    throw new Refusal(
      `the scenario names ${nameOf(lost)}, which would not exist. Name the leader, or a node that every size has`,
    );
  // A setting's default can depend on the number of servers, so replace each old default with the default for the new
  // size.
  const [before, after] = [header.nodes, nodes].map((all) => protocolNamed(header.protocol).config({}, all) as Plain);
  const config = Object.entries(header.config as Plain).map(([key, value]) => [
    key,
    sameJson(value, before![key]) ? after![key] : value,
  ]);
  return {
    ...header,
    ...redeployed(header, kept),
    nodes,
    clients,
    config: Object.fromEntries(config),
    ...(script && { script }),
  };
}

/**
 * Returns the regions and non-voting members for a resized cluster. The number of non-voting members is kept. The
 * servers or clients are spread evenly over all regions if the regions are a preset, and otherwise over the regions
 * that already had some.
 */
function redeployed(header: RunHeader, actors: readonly NodeId[]): Deployment {
  const [servers, clients] = [actors.filter((node) => !isClient(node)), actors.filter(isClient)];
  let { regions = [], nonVoting = [] } = header;
  const movesClients = clients.length !== header.clients;
  if (!movesClients) nonVoting = servers.slice(Math.max(0, servers.length - nonVoting.length));
  const moves = (node: NodeId): boolean => isClient(node) === movesClients;
  const isPreset = regionPresets.some((preset) => preset.regions.every(({ name }, i) => name === regions[i]?.name));
  const hosts = regions.filter(({ nodes }) => isPreset || nodes.some(moves));
  const voters = servers.filter((node) => !nonVoting.includes(node));
  const spread = assignToRegions(hosts.length > 0 ? hosts : regions, { voters, nonVoting, clients });
  regions = regions.map((region) => {
    const arriving = spread.find(({ name }) => name === region.name)?.nodes.filter(moves) ?? [];
    return { ...region, nodes: [...region.nodes.filter((node) => !moves(node)), ...arriving].sort((a, b) => a - b) };
  });
  return checkDeployment(protocolNamed(header.protocol), actors, { regions, nonVoting });
}

function regrouped(command: Command, gone: readonly NodeId[], added: readonly NodeId[]): Command {
  if (command.type !== 'partition') return command;
  const sizes = command.groups.map((group) => group.filter((node) => !isRole(node) && !isClient(node)).length);
  const largest = sizes.indexOf(Math.max(...sizes));
  const unlisted = added.filter((node) => !command.groups.flat().includes(node));
  const groups = command.groups.map((group, i) => [
    ...group.filter((node) => !gone.includes(node)),
    ...(i === largest ? unlisted : []),
  ]);
  return { ...command, groups: groups.filter((group) => group.length > 0) };
}
