/** By hand, clicks in the logs act for one leader or candidate. This finds that server, and how the others answered it. */
import { standingOf } from '#cluster/by-hand/standings.ts';
import type { World } from '#cluster/world/world.ts';
import { ENGINE_PROGRAM_STEPS, ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import { isLogStep, type VoteCast } from '#protocols/kit/log-steps.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { kitNamed } from '#protocols/kits.ts';
import { serverIn, type ServerStanding } from '#protocols/log-service/hand/standing.ts';

/** A server's report, with the fields that only some protocols have. */
export interface ServerReport extends ServerStanding {
  /** Its vote in its current term. */
  readonly vote?: NodeId | null;
  /** A leader's match index for each follower. */
  readonly match?: { readonly [node: NodeId]: number };
  /** For each open slot of a leader, the members whose votes it lacks. */
  readonly lacking?: { readonly [slot: number]: readonly NodeId[] };
}

/** The server that the user selected after `seq` events. */
export interface PickedServer {
  readonly node: NodeId;
  readonly seq: number;
}

export function hasLogSteps({ byHand, engine, protocol }: World): boolean {
  return byHand && engine >= ENGINE_STEP_RULES && kitNamed(protocol).hand?.log !== undefined;
}

/** Returns `undefined` while the server is down. */
export function reportOf(world: World, node: NodeId): ServerReport | undefined {
  if (!world.nodes.has(node)) return undefined;
  return serverIn({ standing: () => standingOf(world.standings, node).held }, node);
}

/** The role of a server without a leader, in a protocol where all such servers stand. */
export const candidateWord = (world: World): string | undefined => kitNamed(world.protocol).hand?.log?.candidateWord;

export const isContender = (world: World, node: NodeId): boolean =>
  (reportOf(world, node)?.role ?? 'follower') !== 'follower';

/** Returns the leader or candidate that last took a step or was picked; otherwise the one of the highest rank. */
export function actingServer(world: World, picked: PickedServer | null = null): NodeId | null {
  const kept = picked !== null && picked.seq <= world.seq && isContender(world, picked.node) ? picked : null;
  const since = kept?.seq ?? world.handSpans.at(-1)?.seq ?? 0;
  const leads = (node: NodeId | null): boolean => node !== null && reportOf(world, node)?.role === 'leader';
  for (const [age, { step, end }] of world.steps.toReversed().entries()) {
    if ((end ?? Infinity) <= since) break;
    if (!isLogStep(step) && step.type !== 'timeout') continue;
    const own = reportOf(world, step.node);
    if (own === undefined) continue;
    const isCampaign = step.type === 'ask-votes' || step.type === 'elect';
    if (isCampaign || step.type === 'timeout' ? own.role !== 'follower' : leads(step.node)) return step.node;
    if (isCampaign && leads(own.leader)) return own.leader;
    // A candidate that has just given up stays, so that the refusals can be read.
    if (isCampaign && age === 0) return step.node;
  }
  if (kept !== null) return kept.node;
  const stands = (node: NodeId): boolean => candidateWord(world) === undefined && isContender(world, node);
  const order = (node: NodeId): number => 2 * reportOf(world, node)!.rank.round + Number(leads(node));
  const contenders = [...world.nodes.keys()].filter((node) => leads(node) || stands(node));
  return contenders.sort((a, b) => order(b) - order(a))[0] ?? null;
}

/** Returns each voter's last answer in the latest campaign of a server that is up. */
export function answersTo(world: World, node: NodeId): Map<NodeId, VoteCast> {
  const { role, round } = reportOf(world, node)!;
  const answers = new Map<NodeId, VoteCast>();
  const hasGivenUp = role === 'follower';
  for (const { seq, servers, votes } of world.steps.slice(hasGivenUp ? -1 : 0).reverse()) {
    const then = servers.find((server) => server.node === node);
    if (then === undefined || seq < world.handSpans.at(-1)!.seq) break;
    const hadRank = then.role === 'leader' || (then.role === 'candidate' && candidateWord(world) === undefined);
    const isEarlier =
      !['leader', 'candidate', 'pre-candidate'].includes(then.role) || (hadRank && then.rank?.round !== round);
    if (isEarlier && !hasGivenUp) break;
    for (const vote of votes) {
      const isCurrent = hasGivenUp || (vote.rank?.round ?? round) === round;
      const isSpent = vote.isPreVote && vote.refusal === null && (role === 'candidate' || role === 'leader');
      if (vote.candidate === node && isCurrent && !isSpent && !answers.has(vote.voter)) answers.set(vote.voter, vote);
    }
  }
  return answers;
}

/** Whether a server can be asked for an operation By hand, although there are no other steps of a log. */
export function hasRequestSteps({ byHand, engine, protocol }: World): boolean {
  return byHand && engine >= ENGINE_PROGRAM_STEPS && kitNamed(protocol).hand?.requests !== undefined;
}
