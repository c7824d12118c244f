/** Words why a step about a replicated log is impossible. */
import { obstaclesOf, type ObstacleContext, type ObstacleWords } from '#protocols/kit/obstacle.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';

type At = { readonly node: NodeId };
type InRound = At & { readonly round: number; readonly own: number };

/** The most elections that one step holds to reach the rank that it names. */
export const ROUNDS_SKIPPED_MAX = 50;

export const logObstacles = {
  'earlier-engine': (_: object) =>
    'this run was begun with Synod 1.1 or earlier, and has steps only for single messages. Start a new run, or save this one as a scenario and open that',
  'no-server': ({ node }: At, name) => `${name(node)} is a client, not a server`,
  down: ({ node }: At, name) => `${name(node)} is down; it must restart first`,
  'no-member': ({ node }: At, name) => `${name(node)} is not a voting member, so it cannot lead`,
  leased: ({ node, timer }: At & { timer: string }, name) =>
    `${name(node)} has granted a lease, and cannot stand while it runs. "${name(node)} fires ${timer}" ends it`,
  'round-passed': ({ node, round, own }: InRound, name, { rank }) =>
    `${rank} ${round} has passed: ${name(node)} knows of ${rank} ${own}, and a new ${rank} must be higher`,
  'round-far': ({ node, round, own }: InRound, name, { rank }) =>
    `${rank} ${round} is out of reach: the next ${rank} of ${name(node)} is ${own}, and a step skips at most ${ROUNDS_SKIPPED_MAX}`,
  'round-unreached': ({ node, round }: At & { round: number }, name, { rank }) =>
    `${rank} ${round} is out of reach for ${name(node)}`,
  'not-elected': ({ node }: At, name) => `${name(node)} is not elected`,
  'not-leading': ({ node }: At, name) =>
    `${name(node)} does not lead. It must win an election first: "${name(node)} is elected by …"`,
  'no-entry': ({ node, index, last }: At & { index: number; last: number }, name, { slot }) =>
    `${name(node)} has no ${slot} ${index}: its log ${last === 0 ? 'is empty' : `ends at ${last}`}`,
  'no-transfer': (_: object, _name, { title }) =>
    `a leader of ${title} cannot hand over. Elect the other server instead`,
  'nobody-asks': (_: object) =>
    'only a client can ask for that, and none is running. A scenario needs "clients: 1" or more',
} satisfies ObstacleWords<ObstacleContext>;

export const impossible = obstaclesOf<typeof logObstacles>();
