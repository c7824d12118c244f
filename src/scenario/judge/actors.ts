/** Finds a condition that nobody in the cluster can bring about, whatever the protocol does. */
import type { Pattern } from '#cluster/script/patterns.ts';
import { isClient, nameOf, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { isProgram } from '#protocols/program/config.ts';
import { plural } from '#util/plural.ts';

interface Actors {
  readonly protocol: AnyProtocol;
  /** The number of servers that the run has had. */
  readonly servers: number;
  /** `null` once the settings have changed. */
  readonly config: unknown;
}

const SERVERS_ONLY: readonly Pattern['type'][] = ['leads', 'learns', 'applies'];

/** Says why the pattern cannot occur `count` times; `null` if it may. */
export function whyNobodyCan(pattern: Pattern, count: number, actors: Actors): string | null {
  const { protocol, servers } = actors;
  const actor = 'node' in pattern ? pattern.node : null;
  if (actor !== null && isClient(actor) && SERVERS_ONLY.includes(pattern.type))
    return `${nameOf(actor)} is a client, and only a server ${pattern.type}`;
  const owner = pattern.type === 'leads' ? (pattern.rank?.node ?? actor) : actor;
  if (actor !== null && owner !== actor) return `that ${faceOf(protocol).words.rank} belongs to ${nameOf(owner!)}`;
  const lack = whyNoRole(pattern, count, actors);
  if (lack !== null) return lack;
  const isPledge = pattern.type === 'promises' || pattern.type === 'votes' || pattern.type === 'accepts';
  if (isPledge && count > servers) return `there are only ${servers} nodes`;
  // A program may send anything.
  if (pattern.type !== 'message' || isProgram(protocol.name)) return null;
  const { name, ofClients } = protocol.messages[pattern.kind]!;
  const client = [pattern.from, pattern.to].find((end) => end !== null && isClient(end));
  return client == null || ofClients ? null : `${nameOf(client)} is a client, and only servers exchange ${name}`;
}

/** In a protocol whose roles are a setting, only a node with the role can act in it. */
function whyNoRole(pattern: Pattern, count: number, { protocol, servers, config }: Actors): string | null {
  if (!protocol.settingTable.names.includes('roles') || config === null) return null;
  const face = faceOf(protocol);
  const { voter, proposer, learner } = face.words;
  const role = { promises: voter, accepts: voter, leads: proposer, learns: learner }[pattern.type as string];
  if (role === undefined || !('node' in pattern)) return null;
  const holders = Array.from({ length: servers }, (_, i) => face.rolesAt(config, i).includes(role));
  if (pattern.node !== null)
    return holders[pattern.node - 1] === false ? `${nameOf(pattern.node)} is no ${role}` : null;
  const total = holders.filter(Boolean).length;
  return role === voter && count > total && total < servers ? `there are only ${plural(total, role)}` : null;
}
