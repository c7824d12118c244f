import { describe, expect, it } from 'vitest';
import type { World } from '#cluster/world/world.ts';
import { markOf } from '#cluster/replayer/marks.ts';
import { eventsOf } from '#test/support/events.ts';
import { headerWith, Played } from '#test/support/trace.ts';
import { linkOffersOf } from '#view/model/network/link-offers.ts';
import { situationOf } from '#view/model/headline/situation.ts';
import { overlaps, squareAround } from '#view/stage/layout/geometry.ts';
import { layOut } from '#view/stage/layout/layout.ts';
import { plateRect, reachOf } from '#view/stage/layout/plate.ts';
import { linkNotesOf, placeLinkLabels } from '#view/stage/link-labels.ts';
import { sceneOf } from '#view/stage/scene.ts';
import { drawStill } from '#view/stage/svg/draw-scene.ts';
import { slowUnless } from '#test/support/tiers.ts';

const [SLOW, LOSSY] = [{ latency: '3 s' }, { loss: '30 %' }];
const pair = (from: unknown, to: unknown, settings: object) => ({ from, to, both: true, settings });
const play = (links: object[], more: object = {}) => new Played(headerWith({ nodes: 5, links, ...more })).runUntil(1);
const textsOf = (world: World) => linkNotesOf(world).map(({ nodes, lines }) => `${nodes.join()} ${lines.join(' / ')}`);
const layoutOf = ({ groups }: World) => layOut({ groups, width: 1064, height: 406, memory: null, drop: null });

describe('the label of a changed link', () => {
  it.each<[object[], string[], object?]>([
    [
      [pair(3, 4, SLOW), pair(1, 2, LOSSY)],
      ['3,4 3 s', '1,2 30 % lost'],
    ],
    [[pair(1, 2, { ...SLOW, ...LOSSY })], ['1,2 30 % lost, 3 s']],
    [[{ from: 2, to: 1, settings: { latency: '1-3 s' } }], ['1,2 n2 → n1: 1–3 s']],
    [
      [
        { from: 1, to: 2, settings: SLOW },
        { from: 2, to: 1, settings: LOSSY },
      ],
      ['1,2 n1 → n2: 3 s / n2 → n1: 30 % lost'],
    ],
    [[pair(1, 2, { latency: '50 ms' })], ['1,2 only 50 ms']],
    [[pair(1, 2, { loss: 0 })], ['1,2 nothing lost'], { network: LOSSY }],
    [[pair(1, 2, { duplication: '20 %' })], ['1,2 duplication 20 %']],
    [[pair(1, 2, LOSSY)], [], { network: LOSSY }],
    [
      [pair(3, 'all', SLOW), pair(3, 4, LOSSY)],
      ['3 n3 ↔ all: 3 s', '3,4 30 % lost'],
    ],
    [[pair([1, 2], 'all', SLOW)], ['1 n1 ↔ all: 3 s', '2 n2 ↔ all: 3 s']],
    [
      [
        { from: 3, settings: SLOW },
        { to: 3, settings: LOSSY },
      ],
      ['3 n3 → all: 3 s / all → n3: 30 % lost'],
    ],
    [[pair(1, [2, 3, 4], SLOW)], ['1 n1 ↔ 3 nodes: 3 s']],
    [[pair(1, [2, 3, 4, 5], SLOW)], ['1 n1 ↔ servers: 3 s'], { protocol: 'raft' }],
    [[pair('c1', 2, LOSSY)], ['2,16 30 % lost'], { protocol: 'raft' }],
    [[{ settings: SLOW }], [' all links: 3 s']],
    [[pair([1, 2, 3, 4, 5], [1, 2, 3, 4, 5], SLOW)], [' links between servers: 3 s'], { protocol: 'raft' }],
    [[{ settings: SLOW }, pair(1, 2, { latency: '9 s' })], [' most links: 3 s', '1,2 9 s'], { nodes: 15 }],
  ])('%j reads %j', (links, texts, more) => expect(textsOf(play(links, more).world)).toEqual(texts));

  it('goes while its link is cut or partitioned, and when the network catches up', () => {
    const played = play([pair(1, 2, LOSSY), pair(3, 4, LOSSY)]);
    expect(textsOf(played.command({ type: 'partition', groups: [[1], [2, 3, 4, 5]] }).world)).toEqual([
      '3,4 30 % lost',
    ]);
    expect(
      textsOf(
        played.command({
          type: 'cut',
          links: [
            { from: 3, to: 4 },
            { from: 4, to: 3 },
          ],
        }).world,
      ),
    ).toEqual([]);
    played.command({ type: 'mend' }).command({ type: 'network', settings: { loss: { probability: 0.3 } } });
    expect(textsOf(played.world)).toEqual([]);
  });

  for (const nodes of [3, 5, 9, 15])
    it(`covers no node, caption or other label among ${nodes} nodes`, slowUnless(nodes === 5), () => {
      const links = [
        pair(1, 2, SLOW),
        { from: 2, to: 3, settings: { duplication: '20 %' } },
        pair(nodes, 'all', LOSSY),
      ];
      const played = play(links, { nodes, protocol: 'raft' });
      for (const away of [[], [1, 2]]) {
        const rest = [...played.world.nodes.keys()].filter((node) => !away.includes(node));
        const { world } = played.command({
          type: 'partition',
          groups: [away, rest].filter(({ length }) => length > 0),
        });
        const [layout, notes] = [layoutOf(world), linkNotesOf(world)];
        const boxes = placeLinkLabels(notes, layout, { regions: [], step: null, worded: [...world.nodes.keys()] }).map(
          ({ box }) => box,
        );
        const others = [...layout.nodes]
          .flatMap(([node, place]) => [
            squareAround(place, reachOf(node, layout.look.radius) * Math.SQRT1_2),
            plateRect(layout.look, { node, ...place }) ?? [],
          ])
          .flat();
        const all = [...boxes, ...others, ...layout.islands.map(({ caption }) => caption)];
        expect(boxes).toHaveLength(notes.length);
        expect(boxes.filter((box) => all.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
      }
    });
});

it.each<[string, object, boolean[]]>([
  ['30 % lost', pair(1, 2, LOSSY), [true, false, false]],
  ['3 s', pair(1, 2, SLOW), [false, true, false]],
  ['n1 → n2: 30 % lost, 3 s', { from: 1, to: 2, settings: { ...SLOW, ...LOSSY } }, [true, true, true]],
  ['only 50 ms', pair(1, 2, { latency: '50 ms' }), [false, false, false]],
])('an exported picture says "%s", with dots if lossy, a wave if slow and a head if one-way', (text, link, looks) => {
  const { world } = play([link]);
  const scene = sceneOf(world, layoutOf(world), { slot: 0, picked: false, now: 0, leaving: world.retiring });
  const svg = drawStill(scene, new Set());
  const amber = [...svg.matchAll(/<path [^>]*"--warn"[^>]*>/g)].join();
  expect([/dasharray/.test(amber), /\dQ/.test(amber), /fill="--warn"/.test(amber)]).toEqual(looks);
  expect(svg).toContain(`>${text}</text>`);
});

it.each([
  [[pair(3, 4, SLOW)], 'Link n3–n4 takes 3 s.'],
  [[{ to: 3, settings: { ...SLOW, ...LOSSY } }], 'Links to n3 lose 30 % and take 3 s.'],
  [[1, 2, 3, 4].map((node) => pair(node, 5, { latency: `${node} s` })), '4 links are slow.'],
])('the headline tells of %j', (links, text) => expect(situationOf(play(links).world).text).toContain(text));

it('the mark on the timeline names the value', () => {
  const played = play([]);
  const { world } = played;
  const { scheduler } = played.command({
    type: 'link',
    from: 1,
    to: 2,
    settings: { loss: { probability: 0.8 } },
  }).cluster;
  const event = eventsOf(scheduler.log).find(({ type }) => type === 'link')!;
  expect(markOf(scheduler.protocol, world, event)!.text).toBe('the link n1 → n2 was changed: loss 80 %');
});

it('a node’s menu offers only what is worse than the network', () => {
  const labelsOn = (network: unknown) => linkOffersOf(play([], { network }).world, 1).map(({ label }) => label);
  expect(labelsOn({ latency: '1 ms', loss: '30 %' })).toEqual([
    'Slow: 2 ms',
    'Slow: 5 ms',
    'Slow: 20 ms',
    'Lossy: 80 % lost',
  ]);
  expect(labelsOn({ latency: '60 s', loss: '100 %' })).toEqual([]);
});
