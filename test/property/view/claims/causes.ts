/** Checks what the diagnosis names against the ledger. The law *Cause* tests its remedies. */
import { directionKey } from '#cluster/network/topology.ts';
import type { ClaimFields } from '#protocols/kit/face/claim.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { quorumTests } from './islands.ts';
import { nodesOf } from './ledger.ts';
import type { AuditScene } from './scene.ts';

export function isTrueCause(
  { kind, nodes, from, absent, able = [] }: ClaimFields['stalled'],
  scene: AuditScene,
): boolean {
  const { ledger, face, header, world } = scene;
  // A server that has yet to start for the first time counts as running.
  const unstarted = header.nodes.filter(
    (node) => !ledger.events.some((one) => one.node === node && (one.type === 'start' || one.type === 'crash')),
  );
  const responsive = [...new Set([...nodesOf(ledger.responsiveServers()), ...unstarted])];
  const sends = (a: number, b: number): boolean =>
    a === b || (scene.shareIsland(a, b) && !ledger.isCut(a, b) && !(world.transport === 'tcp' && ledger.isCut(b, a)));
  const flaps = (a: number, b: number): boolean =>
    (world.links.get(directionKey(a, b)) ?? world.network).flapping?.down > 0;
  const isSure = (a: number, b: number): boolean => sends(a, b) && !scene.losesAll(a, b) && !flaps(a, b);
  const hasQuorum = (node: number, works: typeof sends): boolean =>
    quorumTests(scene, node).every((suffice) =>
      suffice(responsive.filter((one) => one === node || (works(node, one) && works(one, node)))),
    );
  const did = (node: number, type: string): number =>
    ledger.events.filter((event) => event.type === type && event.node === node).length;
  switch (kind) {
    case 'split-vote': {
      const disks = nodes.map((node) => new Map(scene.cluster.stored(node).map(({ key, value }) => [key, value])));
      const isSplit = (key: string): boolean => new Set(disks.map((disk) => disk.get(key)?.accepted?.[2])).size > 1;
      return header.mutant === 'one-phase-final-votes' && [...disks[0]!.keys()].some(isSplit);
    }
    case 'no-quorum': {
      const isThere = nodes.every((node) => responsive.includes(node) && sends(from, node) && sends(node, from));
      if (scene.protocol.votes == null || !scene.isSound) return isThere;
      return isThere && quorumTests(scene, from).some((suffice) => !suffice(nodes));
    }
    case 'no-learner': {
      const learners = responsive.filter((node) =>
        face.rolesAt(world.config, header.nodes.indexOf(node)).includes('learner'),
      );
      const isDeaf = (node: number): boolean => responsive.some((voter) => !sends(voter, node));
      return nodes.every((to) => learners.every((learner) => !sends(learner, to) || isDeaf(learner)));
    }
    case 'unreachable':
      return nodes.every((node) => !responsive.includes(node) || !isSure(from, node) || !isSure(node, from));
    case 'disk':
      return nodes.every((node) => ledger.events.some((one) => one.node === node && one.fault?.endsWith('disk')));
    case 'timeout':
      return nodes.every((node) => did(node, 'timer') > 0);
    case 'loss':
      return (
        ledger.events.some(({ type }) => type === 'lost' || type === 'waiting') ||
        nodes.every((node) => header.nodes.some((other) => scene.losesAll(node, other) || scene.losesAll(other, node)))
      );
    case 'no-leader':
      if (from !== 0 && absent.some((node) => !sends(from, node) || isSure(node, from))) return false;
      if (scene.isSound && !able.every((node) => hasQuorum(node, sends))) return false;
      return nodes.every((node) => did(node, 'send') > 0);
    case 'duel':
      // A rival that is gone is not named.
      if (nodes.length === 1) return header.nodes.some((node) => node !== nodes[0] && did(node, 'send') > 0);
      return nodes.every((node) => responsive.includes(node) && scene.shareIsland(node, nodes[0]));
    default:
      return nodes.every((node) => isClient(node) || responsive.includes(node) || world.transport === 'tcp');
  }
}
