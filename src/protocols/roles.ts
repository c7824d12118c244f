/** The scenario field that lists the nodes that vote: the short form of the setting `roles`. */
import { ProtocolError, type AnyProtocol, type NodeId } from './kit/protocol.ts';
import { majorityOf } from './kit/votes/quorum.ts';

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
  if (settingTable.names.includes(VOTERS_FIELD)) return { ...config, ...programVoters(nodes, voters) };
  if (!settingTable.names.includes('roles'))
    throw new ProtocolError(VOTERS_FIELD, `is only for Paxos: every server of ${title} has every role`);
  if ('roles' in config)
    throw new ProtocolError(VOTERS_FIELD, 'cannot be combined with config.roles: keep one of them');
  // If every node accepts, no other is left to propose.
  if (nodes.every((node) => voters.includes(node))) return config;
  return { ...config, roles: nodes.map((node) => (voters.includes(node) ? ['acceptor'] : ['proposer', 'learner'])) };
}

/**
 * Every server of a program is an acceptor. A trace for separate proposers still plays if a majority of its acceptors
 * and the proposer itself are just a majority of all.
 */
function programVoters(nodes: readonly NodeId[], voters: readonly NodeId[]) {
  const listed = nodes.filter((node) => voters.includes(node));
  if (listed.length === nodes.length) return {};
  if (majorityOf(listed.length) + 1 === majorityOf(nodes.length)) return { [VOTERS_FIELD]: listed };
  const problem = `does not fit a program, which counts a majority of all ${nodes.length} servers`;
  throw new ProtocolError(VOTERS_FIELD, `${problem}: leave it out, or have exactly two other nodes`);
}
