import { describe, expect, it } from 'vitest';
import { gossipIn } from '#protocols/kit/protocol.ts';
import { leaderOf } from '#view/model/leader.ts';
import { layOut } from '#view/stage/layout/layout.ts';
import { NodeMotion } from '#view/stage/layout/motion.ts';
import { LinkPainter } from '#view/stage/paint/paint-links.ts';
import { timerLeft } from '#renderer/stage/nodes/timer-ring.ts';
import { SvgContext } from '#view/stage/paint/svg-context.ts';
import { traced } from '#test/support/traced.ts';

const SECOND = 1_000_000;
type Commands = Parameters<typeof traced>[0]['commands'];

describe('a countdown ring is drawn', () => {
  function at(protocol: string, seconds: number, commands: Commands = []) {
    const now = seconds * SECOND;
    const { world } = traced({ protocol, commands, until: now });
    const ringed = (more = {}) =>
      [...world.nodes.values()]
        .filter(
          (node) =>
            timerLeft(
              { world, now, countdown: undefined, hiddenTimer: undefined, slow: false, about: null, ...more },
              node,
            ) !== null,
        )
        .map(({ node }) => node);
    return { world, ringed, followers: [1, 2, 3, 4, 5].filter((node) => node !== leaderOf(world)?.node) };
  }

  it.each([10, 12.3, 15.6, 20])(
    'a healthy replicated log draws countdown rings only around waiting clients, at %d s',
    (seconds) => {
      const { world, ringed } = at('multipaxos', seconds);
      expect(ringed()).toEqual([16, 17].filter((client) => world.nodes.get(client)!.view!.client!.waitingCount > 0));
      expect(ringed({ about: 2 })).toContain(2);
      expect(ringed({ slow: true })).toEqual([1, 2, 3, 4, 5, 16, 17]);
    },
  );

  it('a countdown ring appears on a follower that misses heartbeats, and on all once the leader is down', () => {
    const leader = leaderOf(at('multipaxos', 10).world)!.node;
    const { followers } = at('multipaxos', 10);
    expect(
      at('multipaxos', 12.1, [[10 * SECOND, { type: 'cut', links: [{ from: leader, to: followers[0]! }] }]])
        .ringed()
        .filter((node) => node < 16),
    ).toEqual([followers[0]]);
    expect(at('multipaxos', 10.1, [[10 * SECOND, { type: 'crash', node: leader, point: 'now' }]]).ringed()).toEqual(
      expect.arrayContaining(followers),
    );
  });

  it("the protocol's countdown timer always has a ring, which moves in quarter steps while heartbeats arrive", () => {
    const { world, ringed, followers } = at('raft', 20);
    expect(ringed({ countdown: 'election' })).toEqual(expect.arrayContaining(followers));
    const follower = world.nodes.get(followers[0]!)!;
    const { setAt, due } = follower.timers.get('election')!;
    const left = (gone: number) =>
      timerLeft(
        {
          world,
          now: setAt + gone * (due - setAt),
          countdown: 'election',
          hiddenTimer: undefined,
          slow: false,
          about: null,
        },
        follower,
      );
    expect([0.1, 0.3, 0.6].map(left)).toEqual([1, 0.75, expect.closeTo(0.4)]);
  });
});

describe('links', () => {
  function painted(nodes: number, commands: Commands = [], more = {}) {
    const { world, protocol } = traced({ nodes, commands, until: 10 * SECOND + 1 });
    const motion = new NodeMotion();
    motion.aim(layOut({ groups: world.groups, width: 1000, height: 700, memory: null, drop: null }), true);
    const context = new SvgContext();
    const scene = {
      world,
      motion,
      now: world.at,
      cuts: [],
      heals: [],
      lit: null,
      about: null,
      hidden: gossipIn(protocol.messages),
      fast: false,
      knife: false,
      stroke: [],
      struck: [],
      ...more,
    };
    new LinkPainter().paint(context, scene, {
      line: 'grey',
      danger: 'red',
      warn: 'orange',
      ok: 'green',
    } as never);
    return { svg: context.inside, motion };
  }

  const drawn = (...given: Parameters<typeof painted>): number => painted(...given).svg.match(/M[\d-]/g)?.length ?? 0;

  it.each([
    [1, 3],
    [3, 1],
  ])('the red line of a cut from n%i to n%i leaves the sender, and its arrow points at the receiver', (from, to) => {
    const { svg, motion } = painted(5, [[10 * SECOND, { type: 'cut', links: [{ from, to }] }]]);
    const [stroke, arrow] = [...svg.matchAll(/<path [^>]*"red"[^>]*>/g)].map(([path]) =>
      [...path.matchAll(/[ML](-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) =>
        Math.hypot(Number(x) - motion.x[to]!, Number(y) - motion.y[to]!),
      ),
    );
    expect(stroke[0]).toBeGreaterThan(stroke[1]);
    expect(arrow[0]).toBeLessThan(Math.min(arrow[1], arrow[2]));
  });

  it('with more than nine servers, a link is drawn only while it carries a packet', () => {
    expect([drawn(9), drawn(15)]).toEqual([36, 0]);
    expect(drawn(15, [[10 * SECOND, { type: 'propose', node: 3, value: 'red', slot: 1 }]])).toBe(14);
  });

  it('idle links are drawn for a hovered node, for the knife, and when cut', () => {
    expect([drawn(15, [], { about: 4 }), drawn(15, [], { knife: true })]).toEqual([14, 105]);
    expect(drawn(15, [[SECOND, { type: 'cut', links: [{ from: 1, to: 2 }] }]])).toBeGreaterThanOrEqual(105);
  });
});
