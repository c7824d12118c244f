import { compareBallots } from '../ballot.ts';
import { headCount, needing, unableTo } from '#protocols/kit/face/phrases.ts';
import type { FaceCluster, IslandStatus, FaceServer } from '#protocols/kit/face/face.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import {
  isQuorum,
  majorityOf,
  quorumsIn,
  smallestQuorum,
  type Phase,
  type QuorumSystem,
} from '#protocols/kit/votes/quorum.ts';
import type { PaxosReplica } from '../view.ts';

export function islandOf(cluster: FaceCluster, nodes: readonly NodeId[]): IslandStatus {
  const { config, voters: all } = cluster;
  const here = cluster.servers.filter(({ node, up }) => up && nodes.includes(node));
  // A new member counts before it knows, if a neighbour can tell it. After a restart, its disk may be another.
  const isAdmitted = ({ node, view, hasRestarted }: FaceServer): boolean =>
    view?.replica?.memberStatus === 'joining' &&
    !hasRestarted &&
    here.some((one) => one.view?.replica?.members.includes(node));
  const acceptors = here.filter(
    (one) => all.includes(one.node) && ((one.view?.replica?.memberStatus ?? 'member') === 'member' || isAdmitted(one)),
  );
  const voters = acceptors.filter(({ responsive }) => responsive);
  const proposers = here.filter(({ roles, responsive }) => responsive && roles.includes('proposer'));
  const able = abilitiesOf(cluster, voters, proposers, false);
  const [phase1, phase2] = neededOf(quorumsIn(config), all);
  const isCounted = ['majority', 'counted'].includes(quorumsIn(config).type);
  // A leader has already completed phase 1.
  const goal =
    voters.length < phase2 && proposers.some(({ leads }) => leads !== null) ? phase2 : Math.max(phase1, phase2);
  const isLossy = () => isAble(abilitiesOf(cluster, voters, proposers, true));
  const frozen = () =>
    isAble(
      abilitiesOf(
        cluster,
        acceptors,
        here.filter(({ roles }) => roles.includes('proposer')),
        false,
      ),
    )
      ? acceptors.length - voters.length
      : 0;
  const leaderless = proposers.every(({ view, leads }) => view?.replica !== undefined && leads === null);
  const missing = isAble(able) || !isCounted ? 0 : Math.max(0, goal - voters.length);
  return {
    strength: voters.length,
    able: isAble(able),
    ...(phase1 === phase2
      ? needing(phase1, isAble(able))
      : {
          needed: `${phase1} needed to promise, ${phase2} to vote`,
          needs: `needs ${phase1} to promise, ${phase2} to vote`,
        }),
    missing,
    ...headCount([{ members: all, counted: voters.map(({ node }) => node) }], 'acceptor'),
    leaderless,
    verb: 'choose',
    ...(isAble(able) ? ableVerdict(able, leaderless) : unableVerdict(able, missing, frozen(), isLossy)),
  };
}

function neededOf(system: QuorumSystem, acceptors: readonly NodeId[]): readonly [number, number] {
  const least = (phase: Phase): number =>
    system.type === 'majority'
      ? majorityOf(acceptors.length)
      : (smallestQuorum(system, phase, acceptors, acceptors)?.length ?? 0);
  return [least(1), least(2)];
}

interface Abilities {
  /** Whether the island has a quorum of the phase, ignoring links. */
  readonly phase1: boolean;
  readonly phase2: boolean;
  readonly proposer: boolean;
  /** Whether the links let some proposer complete both phases. */
  readonly joined: boolean;
  /** A leader that has completed phase 1 and still reaches a phase-2 quorum. */
  readonly leader: NodeId | null;
}

function abilitiesOf(
  cluster: FaceCluster,
  voters: readonly FaceServer[],
  proposers: readonly FaceServer[],
  lossless: boolean,
): Abilities {
  const system = quorumsIn(cluster.config);
  const has = (phase: Phase, present: readonly FaceServer[]) =>
    isQuorum(
      system,
      phase,
      cluster.voters,
      present.map(({ node }) => node),
    );
  const heardOf = (from: FaceServer) => voters.filter((to) => cluster.reaches(from.node, to.node, lossless));
  const leader = proposers.find(
    (from) =>
      from.leads !== null &&
      has(
        2,
        heardOf(from).filter((to) => follows(to, from)),
      ),
  );
  return {
    phase1: has(1, voters),
    phase2: has(2, voters),
    proposer: proposers.length > 0,
    // A promise must reach the proposer, but a vote counts even if its reply is lost.
    joined: proposers.some((from) => {
      const heard = heardOf(from);
      return (
        has(
          1,
          heard.filter((to) => cluster.reaches(to.node, from.node, lossless)),
        ) && has(2, heard)
      );
    }),
    leader: leader?.node ?? null,
  };
}

function isAble({ phase1, phase2, joined, leader }: Abilities): boolean {
  return phase2 && ((phase1 && joined) || leader !== null);
}

function follows(server: FaceServer, leader: FaceServer): boolean {
  const [own, its] = [server, leader].map(({ view }) => (view?.replica as PaxosReplica | undefined)?.promised ?? null);
  return own == null || (its != null && compareBallots(own, its) <= 0);
}

type Verdict = Pick<IslandStatus, 'verdict' | 'obstacle' | 'proviso'>;

function ableVerdict({ phase1, leader }: Abilities, leaderless: boolean): Verdict {
  if (phase1) return { verdict: leaderless ? 'can elect a leader' : 'can choose' };
  const proviso = ` while ${nameOf(leader!)} leads`;
  return { verdict: `can choose${proviso}`, proviso };
}

/**
 * @param frozen the number of frozen acceptors, if thawing them would let the island choose
 * @param withoutLoss whether the island could choose without packet loss
 */
function unableVerdict(
  { phase1, phase2, proposer }: Abilities,
  missing: number,
  frozen: number,
  withoutLoss: () => boolean,
): Verdict {
  const lacking = (verdict: string): Verdict => ({ verdict, obstacle: missing > 0 ? undefined : verdict });
  if (frozen > 0 && !(phase1 && phase2)) return unableTo('choose', `${frozen} frozen`);
  if (!phase2) return phase1 ? lacking('phase 1 only') : unableTo('choose');
  if (!phase1) return lacking('phase 2 only');
  if (!proposer) return lacking('no proposer');
  return withoutLoss() ? unableTo('choose', '100 % loss') : lacking('cuts leave no quorum');
}
