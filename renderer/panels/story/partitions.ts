/** Describes what a partition changed, since its event holds only the new islands. */
import { cutOff, sameGroups, serverCountOf, type Groups } from '#engine/network/topology.ts';
import { nodeList } from '#kit/face/listing.ts';
import type { NodeId } from '#kit/protocol.ts';

export function partitionTitle(before: Groups | null, now: Groups, isUsers = false): string {
  const cutText = (nodes: readonly NodeId[]): string =>
    isUsers ? `You cut off ${nodeList(nodes)}` : `${nodeList(nodes)} ${nodes.length === 1 ? 'is' : 'are'} cut off`;
  if (now.length === 1) return isUsers ? 'You heal the network' : 'All islands are joined';
  const moved = before === null ? undefined : movedBetween(before, now);
  if (before === null || moved === undefined)
    return cutText(
      cutOff(now, serverCountOf)
        .flat()
        .sort((a, b) => a - b),
    );
  const beside = (groups: Groups): NodeId[] =>
    without(
      groups.find((group) => group.includes(moved[0]!))!,
      moved,
    );
  const [left, hosts] = [beside(before), beside(now)];
  if (hosts.length === 0) return cutText(moved);
  return left.length > 0 && left.length < moved.length
    ? cutText(left)
    : `${nodeList(moved)} ${moved.length === 1 ? 'joins' : 'join'} ${nodeList(hosts)}`;
}

/** Returns the smallest set of nodes whose joint move explains the whole change, if there is one. */
function movedBetween(before: Groups, now: Groups): NodeId[] | undefined {
  if (sameGroups(before, now)) return undefined;
  const parts = before
    .flatMap((old) => now.map((group) => group.filter((node) => old.includes(node))))
    .filter((part) => part.length > 0);
  const rest = (groups: Groups, part: readonly NodeId[]): Groups =>
    groups
      .map((group) => without(group, part))
      .filter((group) => group.length > 0)
      .sort((a, b) => a[0]! - b[0]!);
  return parts
    .sort((a, b) => serverCountOf(b) - serverCountOf(a) || b.length - a.length)
    .findLast((part) => sameGroups(rest(before, part), rest(now, part)));
}

function without(nodes: readonly NodeId[], others: readonly NodeId[]): NodeId[] {
  return nodes.filter((node) => !others.includes(node));
}
