/** The scenario field that lists the nodes that vote: the short form of the setting `roles`. */
import { ProtocolError, type AnyProtocol, type NodeId } from '#kit/protocol.ts';

export const VOTERS_FIELD = 'acceptors';

export const VOTERS_MEANING =
  'Only for Paxos, instead of `config.roles`: the nodes that accept, such as `[A, B, C]`. The others propose and learn.';

/** Returns `config` with the roles that these voters stand for. @throws ProtocolError */
export function configWithVoters(
  { title, settingTable }: AnyProtocol,
  config: { readonly [field: string]: unknown },
  nodes: readonly NodeId[],
  voters: readonly NodeId[] | undefined,
): { readonly [field: string]: unknown } {
  if (voters === undefined) return config;
  if (!settingTable.names.includes('roles'))
    throw new ProtocolError(VOTERS_FIELD, `is only for Paxos: every server of ${title} has every role`);
  if ('roles' in config)
    throw new ProtocolError(VOTERS_FIELD, 'cannot be combined with config.roles: keep one of them');
  // If every node accepts, no other is left to propose.
  if (nodes.every((node) => voters.includes(node))) return config;
  return { ...config, roles: nodes.map((node) => (voters.includes(node) ? ['acceptor'] : ['proposer', 'learner'])) };
}
