/** Says which roles the servers have: on the nodes where they differ, otherwise once for the whole stage. */
import type { NodeWorld, World } from '#cluster/world/world.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { listText, nodeList } from '#protocols/kit/face/listing.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { faceIn } from '../../model/cluster.ts';
import { rolesOf } from '../../model/voters.ts';

/** Whether a server's one role changes with elections. The crown and the word beside a candidate show such a role. */
export function hasElectedRoles(world: World): boolean {
  const face = faceIn(world);
  return face.logRows !== undefined && face.rolesAt(world.config, 0).length <= 1;
}

/** Returns the roles that all founding servers have; `null` if they differ. */
function commonRoles(world: World): readonly string[] | null {
  const [first = [], ...others] = world.founders.map((_, i) => faceIn(world).rolesAt(world.config, i));
  return others.every((roles) => roles.join() === first.join()) ? first : null;
}

export function hasOwnRoles(world: World, { node }: NodeWorld): boolean {
  return !isClient(node) && !hasElectedRoles(world) && rolesOf(world, node).join() !== commonRoles(world)?.join();
}

/** A node that also learns is known by its other role. */
export function mainRoleOf({ words }: Face, roles: readonly string[]): string {
  const main = roles.length > 1 ? roles.filter((role) => role !== words.learner) : roles;
  return main.length === 1 ? main[0]! : '';
}

/**
 * Returns the line about roles, or nothing.
 * @param onNodes whether the nodes have room for their own roles
 */
export function rolesLine(world: World, onNodes: boolean): string {
  if (hasElectedRoles(world)) return '';
  const common = commonRoles(world);
  const servers = [...world.nodes.keys()].filter((node) => !isClient(node));
  if (common !== null) {
    const who = servers.every((node) => rolesOf(world, node).length === common.length) ? 'node' : 'voting member';
    return `Every ${who} is ${listText(common)}`;
  }
  if (onNodes) return '';
  return Object.keys(faceIn(world).roles)
    .flatMap((role) => {
      const nodes = servers.filter((node) => rolesOf(world, node).includes(role));
      return nodes.length === 0 ? [] : `${capital(role)}${nodes.length > 1 ? 's' : ''}: ${nodeList(nodes)}`;
    })
    .join(' · ');
}

/** Returns the line about roles only where they differ between the nodes. */
export function unequalRolesLine(world: World, onNodes: boolean): string {
  return commonRoles(world) === null ? rolesLine(world, onNodes) : '';
}
