/** Turns a typed value into a proposal, or into a client's write if the protocol serves a database. */
import type { World } from '#cluster/world/world.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { KEY_LENGTH_MAX, VALUE_LENGTH_MAX, type Operation } from '#protocols/log-service/operation.ts';
import { faceIn } from '#view/model/cluster.ts';
import { islandStatus } from '#view/model/network/islands.ts';
import { rolesOf } from '#view/model/voters.ts';

/** Parses `y = 5`, or a bare value for `usualKey`. Returns the write or an error message. */
export function parseWriteText(text: string, usualKey = 'x'): Operation | string {
  const [, key = usualKey, value = text] = /^(.*?)\s*=\s*(.*)$/s.exec(text) ?? [];
  if (!/^\S+$/u.test(key)) return `Put a key of one word before the equals sign, as in ${usualKey} = 5.`;
  if (value === '') return `Put a value after the equals sign, as in ${usualKey} = 5.`;
  if (key.length > KEY_LENGTH_MAX) return `Shorten the key to ${KEY_LENGTH_MAX} characters.`;
  if (value.length > VALUE_LENGTH_MAX) return `Shorten the value to ${VALUE_LENGTH_MAX} characters.`;
  return { type: 'put', key, value };
}

/**
 * Returns the running proposer or client to send from: the selected one, else preferably one whose island can decide.
 * @param isFree whether a node can take the value. If the selected one cannot, a neighbour on its island stands in.
 */
export function pickProposalSender(
  world: World,
  selected: NodeId | null,
  isFree: (node: NodeId) => boolean = () => true,
): NodeId | null {
  const isWrite = protocolNamed(world.protocol).propose === null;
  const { proposer } = faceIn(world).words;
  const senders = [...world.nodes.values()]
    .filter(({ up, incarnation, view }) => up || (incarnation === 0 && view === null))
    .map(({ node }) => node)
    .filter((node) => (isWrite ? isClient(node) : rolesOf(world, node).includes(proposer)));
  const free = senders.filter(isFree);
  if (selected !== null && senders.includes(selected)) {
    const island = world.groups.find((nodes) => nodes.includes(selected))!;
    return [selected, ...island].find((node) => free.includes(node)) ?? free[0] ?? selected;
  }
  const able = world.groups.filter((nodes) => islandStatus(world, nodes).able).flat();
  return free.find((node) => able.includes(node)) ?? free[0] ?? senders[0] ?? null;
}
